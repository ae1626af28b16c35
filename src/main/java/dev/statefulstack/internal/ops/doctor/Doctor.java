package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.doctor.Question.Answer;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Diagnoses unhealthy StatefulSets from the output of {@code kubectl get -o yaml}. */
public final class Doctor {
    /** The namespace of the cluster DNS pods. */
    public static final String DNS_NAMESPACE = ClusterDns.NAMESPACE;

    public static final String DNS_LABEL = ClusterDns.LABEL;

    /** Listed among the unreadable resources if the caller did not look for the DNS pods. */
    public static final String DNS = "the cluster's DNS";

    private final LiveObjects live;
    private final Redactor redactor;
    private final List<DiagnosedSet> sets = new ArrayList<>();

    /**
     * Takes a snapshot of live objects.
     *
     * @param objects with their status: StatefulSets, pods, Services, EndpointSlices, PVCs, PodDisruptionBudgets, events, and the
     *     cluster DNS pods
     * @param unseen the resources that could not be read, as kubectl names them: {@code services}
     * @param systems the operations of all known systems
     */
    public Doctor(List<Document> objects, List<String> unseen, List<SystemOps> systems) {
        this(objects, unseen, systems, "");
    }

    /** The same for objects that were read at a known time, such as {@code 2026-12-21T10:00:00Z}. */
    public Doctor(List<Document> objects, List<String> unseen, List<SystemOps> systems, String readAt) {
        redactor = Document.redactor(objects);
        List<FatalMessage> endings = new ArrayList<>();
        systems.forEach(system -> endings.addAll(system.fatalMessages()));
        live = new LiveObjects(objects, unseen, endings, LivePod.second(readAt));
        List<Workload> statefulSets = live.statefulSets();
        Selections selections = new Selections(live, statefulSets);
        statefulSets.forEach(set -> sets.add(DiagnosedSet.of(live, selections, systems, set)));
    }

    /** Whether the report needs the CronJobs besides these objects. */
    public static boolean needsCronJobs(List<Document> objects) {
        return BackupProblems.haveRun(objects) || objects.stream().anyMatch(Document::isGenerated);
    }

    public boolean hasStatefulSets() {
        return !sets.isEmpty() || !orphans().isEmpty();
    }

    /** Whether the objects have a status, which means that they come from a cluster. */
    public boolean hasStatus() {
        return sets.isEmpty()
                || sets.stream()
                        .anyMatch(members -> members.set().document().root().get("status") != null);
    }

    /** The logs to read: at most two for each container. */
    public List<Log> logs() {
        return sets.stream().flatMap(members -> Log.of(members).stream()).toList();
    }

    /** The diagnostic commands to run in the running pods. */
    public List<Question> questions() {
        List<Question> questions = new ArrayList<>();
        sets.forEach(members -> questions.addAll(new Questions(members).all()));
        return questions;
    }

    /** Reports on each StatefulSet: the root cause, its likely consequences, and the next command. */
    public DoctorReport report(List<Log.Text> logs, List<Answer> answers) {
        List<Diagnosis> alone = new ArrayList<>();
        Map<Document, List<Answer>> answersBySet = new HashMap<>();
        answers.forEach(answer -> Groups.add(answersBySet, answer.question().set(), answer));
        Map<Document, List<Log.Text>> logsBySet = new HashMap<>();
        logs.forEach(text -> Groups.add(logsBySet, text.log().set(), text));
        DiagnosedProblem dns = ClusterDns.problem(live);
        for (DiagnosedSet members : sets) {
            Document set = members.set().document();
            Evidence evidence = new Evidence(
                    members, logsBySet.getOrDefault(set, List.of()), answersBySet.getOrDefault(set, List.of()));
            alone.add(new Diagnosis(members, problems(members, dns, evidence)));
        }
        alone.sort(Diagnosis.ORDER);
        Map<String, Diagnosis> worstByInstance = new HashMap<>();
        List<Diagnosis> all = new ArrayList<>();
        for (Diagnosis diagnosis : alone) {
            all.add(diagnosis.after(worstByInstance.computeIfAbsent(diagnosis.instance(), instance -> diagnosis)));
        }
        boolean isHealthy = all.stream().allMatch(Diagnosis::isHealthy);

        StringBuilder text = new StringBuilder();
        all.forEach(diagnosis -> text.append(diagnosis.text())
                .append(warnings(
                        answersBySet.getOrDefault(diagnosis.members().set().document(), List.of()))));
        List<LivePod> orphans = live.isReadable("StatefulSet") ? orphans() : List.of();
        for (LivePod orphan : orphans) {
            text.append("pod ")
                    .append(DiagnosedProblem.line(orphan.name()))
                    .append(": its StatefulSet does not exist\n");
            text.append("  why:   no controller recreates the pod if it is lost; apply the manifests again\n");
        }
        if (!isHealthy && live.hasRead(DNS) && ClusterDns.servers(live).isEmpty()) {
            text.append("not seen: the cluster's DNS: no readable pod in " + DNS_NAMESPACE + " has the label "
                    + DNS_LABEL + "\n");
        }
        String backups = BackupProblems.in(live);
        text.append(backups).append(unanswered(answers));
        return new DoctorReport(
                Printable.text(redactor.message(text.toString())), isHealthy && orphans.isEmpty() && backups.isEmpty());
    }

    /**
     * Returns why pods of generated Deployments are not ready. They do not make the {@link #report} unhealthy.
     *
     * @param stacks empty for all
     */
    public String deploymentWarnings(List<String> stacks) {
        return Printable.text(redactor.message(DeploymentProblems.in(live, stacks)));
    }

    /** Returns other text about the cluster, such as its operation records, without secrets. */
    public String printable(String text) {
        return Printable.text(redactor.message(Redactor.text(text)));
    }

    /** A server that is only nearly full, or has another warning, is still healthy. */
    private static String warnings(List<Answer> answers) {
        Stream<String> nearlyFull =
                Usage.fullest(answers.stream()
                                .flatMap(answer -> answer.usage().stream())
                                .toList())
                        .stream()
                        .filter(Usage::isNearLimit)
                        .map(Usage::warning);
        Stream<String> said = answers.stream()
                .filter(Answer::isGiven)
                .flatMap(answer -> answer.observations().stream())
                .map(Observation::fact)
                .filter(fact -> fact.kind() == Fact.Kind.WARNING)
                .map(Fact::what);
        return Stream.concat(nearlyFull, said)
                .distinct()
                .map(warning -> "  warning: " + warning + "\n")
                .collect(Collectors.joining());
    }

    private static String unanswered(List<Answer> answers) {
        if (answers.isEmpty()) {
            return "";
        }
        StringBuilder text =
                new StringBuilder("asked: " + Counts.of(answers.size(), "command") + " in running pods; answers: "
                        + answers.stream().filter(Answer::isGiven).count() + "\n");
        List<DiagnosedProblem> missing = new ArrayList<>();
        List<DiagnosedProblem> unmeasured = new ArrayList<>();
        Map<String, Set<String>> absentTools = new TreeMap<>();
        for (Answer answer : answers) {
            if (!answer.absentTool().isEmpty()) {
                absentTools
                        .computeIfAbsent(answer.question().set().name(), name -> new TreeSet<>())
                        .add(answer.absentTool());
            } else if (!answer.isGiven()) {
                (answer.question().topic() == Question.Topic.DISK_SPACE ? unmeasured : missing).add(answer.missing());
            }
        }
        for (List<DiagnosedProblem> line : Diagnosis.lines(missing).values()) {
            text.append("no answer: " + Diagnosis.pods(line) + line.getFirst().what() + "\n  asked: "
                    + line.getFirst().next() + "\n");
        }
        absentTools.forEach((set, tools) -> text.append("not checked: "
                + tools.stream()
                        .map(tool -> tool.equals("df") ? "disk space" : "DNS names")
                        .distinct()
                        .collect(Collectors.joining(" and "))
                + " of " + set + ", whose image lacks " + String.join(", ", tools) + "\n"));
        if (!unmeasured.isEmpty()) {
            text.append("not checked: disk space of " + Diagnosis.pods(unmeasured)
                    + unmeasured.getFirst().what() + "\n");
        }
        return text.toString();
    }

    /**
     * The text to print.
     *
     * @param isHealthy whether no problem was found
     */
    public record DoctorReport(String text, boolean isHealthy) {}

    /** Pods whose StatefulSet was deleted with {@code --cascade=orphan}. */
    private List<LivePod> orphans() {
        return live.pods().stream()
                .filter(pod -> {
                    String label = pod.labels().getOrDefault(LivePod.NAME_LABEL, "");
                    return !label.isEmpty()
                            && Nodes.items(pod.document().root(), "metadata", "ownerReferences")
                                    .isEmpty();
                })
                .toList();
    }

    private static List<DiagnosedProblem> problems(
            DiagnosedSet members, @Nullable DiagnosedProblem dns, Evidence evidence) {
        List<DiagnosedProblem> reasons = new ArrayList<>();
        if (members.set().replicas() == 0) {
            return reasons;
        }
        if (dns != null) {
            reasons.add(dns);
        }
        // Among reasons of one kind, the first is the likeliest root cause.
        reasons.addAll(DiskSpaceProblems.of(members, evidence));
        reasons.addAll(DataLossProblems.of(members, evidence));
        reasons.addAll(DnsProblems.of(members));
        reasons.addAll(RolloutProblems.of(members, evidence));
        reasons.addAll(PodProblems.of(members, evidence));
        reasons.addAll(ServiceProblems.of(members));
        reasons.addAll(PvcProblems.of(members));
        reasons.addAll(ServerProblems.of(members, evidence));
        if (reasons.isEmpty() && !members.isFullyReady()) {
            reasons.add(members.problem(
                    Kind.NOT_READY,
                    "unknown: the readable objects and logs show no cause",
                    "",
                    "get",
                    "pods",
                    "-o",
                    "wide"));
        }
        return reasons;
    }
}
