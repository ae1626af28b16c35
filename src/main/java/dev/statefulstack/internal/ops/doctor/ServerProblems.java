package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.doctor.Question.Answer;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The problems that servers report in their logs and answers. */
final class ServerProblems {
    private ServerProblems() {}

    static List<DiagnosedProblem> of(DiagnosedSet members, Evidence evidence) {
        List<DiagnosedProblem> reasons = new ArrayList<>(splitBrain(members, evidence));
        for (Observation seen : evidence.observations()) {
            Fact fact = seen.fact();
            if (fact.kind() != Fact.Kind.PROBLEM
                    && fact.kind() != Fact.Kind.DEGRADED
                    && fact.kind() != Fact.Kind.SOLE_COPY
                    && fact.kind() != Fact.Kind.CAUSE) {
                continue;
            }
            Document pod = members.live().find("Pod", members.set().namespace(), seen.pod());
            reasons.add(new DiagnosedProblem(
                    fact.kind() == Fact.Kind.CAUSE ? Kind.KNOWN_ERROR : Kind.NOT_READY,
                    seen.pod(),
                    seen.text(),
                    evidence.copies().print(fact.advice(), pod == null ? null : new LivePod(pod)),
                    fact.next().isEmpty()
                            ? seen.command()
                            : KubectlText.exec(
                                    members.set(),
                                    seen.witness(),
                                    seen.container(),
                                    fact.next().toArray(String[]::new))));
        }
        for (Answer answer : evidence.answers()) {
            if (answer.hasTimedOut() && answer.question().topic() != Question.Topic.NAMES) {
                reasons.add(new DiagnosedProblem(
                        Kind.NOT_READY,
                        answer.question().pod(),
                        "the diagnostic command timed out, so the server or its disk may be hung",
                        "if it is only slow, raise --timeout",
                        answer.question().next()));
            }
        }
        return reasons;
    }

    /** Members that run in different clusters, each of which may look healthy. */
    private static List<DiagnosedProblem> splitBrain(DiagnosedSet members, Evidence evidence) {
        Map<String, List<String>> podsByCluster = new LinkedHashMap<>();
        for (Observation seen : evidence.observations()) {
            if (seen.fact().kind() == Fact.Kind.MEMBER_OF) {
                Groups.add(podsByCluster, seen.fact().what(), seen.pod());
            }
        }
        if (podsByCluster.size() < 2) {
            return List.of();
        }
        StringJoiner clusters = new StringJoiner("; ", "the members form " + podsByCluster.size() + " clusters: ", "");
        podsByCluster.forEach((id, pods) -> clusters.add(Diagnosis.abbreviate(pods) + " in " + id));
        return List.of(members.problem(
                Kind.KNOWN_ERROR,
                clusters.toString(),
                "each may have writes that the others lack, so keep all volumes. The oldest PVCs belong to the original cluster",
                "get",
                "pvc"));
    }
}
