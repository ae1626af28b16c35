package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.health.SystemOps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What is wrong with a StatefulSet.
 *
 * @param problems the root cause first; empty for a healthy StatefulSet
 */
record Diagnosis(DiagnosedSet members, List<DiagnosedProblem> problems) {
    /** Root causes first, healthy StatefulSets last. */
    static final Comparator<Diagnosis> ORDER = Comparator.comparing(Diagnosis::isHealthy)
            .thenComparing(each ->
                    each.isHealthy() ? Kind.UNRELATED : each.problems.getFirst().kind());

    /** The maximum number of pod names in one line. */
    private static final int MAX_PODS = 5;

    Diagnosis {
        problems = problems.stream()
                .sorted(Comparator.comparing(DiagnosedProblem::kind))
                .toList();
    }

    boolean isHealthy() {
        return problems.isEmpty();
    }

    /** Adds the worst StatefulSet of the same system as the root cause, if the problems here can follow from it. */
    Diagnosis after(Diagnosis worst) {
        if (isHealthy()
                || worst.isHealthy()
                || instance().isEmpty()
                || !problems.getFirst().canFollowFrom(worst.problems.getFirst())) {
            return this;
        }
        DiagnosedProblem cause = worst.problems.getFirst();
        List<DiagnosedProblem> all = new ArrayList<>(List.of(new DiagnosedProblem(
                cause.kind(),
                "",
                "the " + worst.members.set().document() + " of the same system is unhealthy",
                "",
                cause.next())));
        all.addAll(problems);
        return new Diagnosis(members, all);
    }

    /** Identifies the system that the StatefulSet belongs to; empty if it has no instance label. */
    String instance() {
        Workload set = members.set();
        return set.document().label(Labels.INSTANCE).isEmpty()
                ? ""
                : set.document().stackId();
    }

    String text() {
        Workload set = members.set();
        StringBuilder text =
                new StringBuilder(DiagnosedProblem.line(set.document().toString())).append(": ");
        text.append(members.ready()).append(" of ").append(set.replicas()).append(" pods are ready\n");
        if (isHealthy()) {
            return text + notes();
        }
        DiagnosedProblem cause = problems.getFirst();
        Map<String, List<DiagnosedProblem>> lines = lines(problems);
        List<String> besides = new ArrayList<>();
        List<String> consequences = new ArrayList<>();
        String first = "";
        for (Map.Entry<String, List<DiagnosedProblem>> line : lines.entrySet()) {
            DiagnosedProblem reason = line.getValue().getFirst();
            String told = pods(line.getValue()) + reason.what();
            if (first.isEmpty()) {
                first = told;
            } else {
                (reason.canFollowFrom(cause) ? consequences : besides).add(told);
            }
        }
        text.append("  cause: ").append(first).append('\n');
        text.append(cause.why().isEmpty() ? "" : "  why:   " + cause.why() + "\n");
        list("likely consequences", consequences, text);
        list("other problems", besides, text);
        text.append(cause.next().isEmpty() ? "" : "  next:  " + cause.next() + "\n");
        text.append(cause.recover().isEmpty() ? "" : "  recover: " + cause.recover());
        return text.toString();
    }

    /** Notes would distract from a cause, so only a healthy StatefulSet gets them. */
    private String notes() {
        StringBuilder text = new StringBuilder();
        for (SystemOps system : members.systems()) {
            String note = system.spec().onceRunning(members.set());
            text.append(note.isEmpty() ? "" : "  note:  " + note + "\n");
        }
        String restore = BackupJobs.onceRestored(members.set());
        return text + (restore.isEmpty() ? "" : "  note:  " + restore + "\n");
    }

    private static void list(String title, List<String> lines, StringBuilder text) {
        if (!lines.isEmpty()) {
            text.append("  ").append(title).append(":\n");
            lines.forEach(line -> text.append("  - ").append(line).append('\n'));
        }
    }

    /** Groups identical reasons of several pods into one line. */
    static Map<String, List<DiagnosedProblem>> lines(List<DiagnosedProblem> reasons) {
        Map<String, List<DiagnosedProblem>> lines = new LinkedHashMap<>();
        for (DiagnosedProblem reason : reasons) {
            lines.computeIfAbsent(
                            reason.kind() + (reason.pod().isEmpty() ? " " : " pod ") + reason.what(),
                            key -> new ArrayList<>())
                    .add(reason);
        }
        return lines;
    }

    static String pods(List<DiagnosedProblem> reasons) {
        List<String> pods =
                reasons.stream().map(DiagnosedProblem::pod).distinct().toList();
        if (pods.getFirst().isEmpty()) {
            return "";
        }
        return (pods.size() == 1 ? "pod " : "pods ") + abbreviate(pods) + ": ";
    }

    /** The first names, and how many more there are. */
    static String abbreviate(List<String> pods) {
        int more = pods.size() - MAX_PODS;
        return String.join(", ", pods.subList(0, Math.min(MAX_PODS, pods.size())))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
