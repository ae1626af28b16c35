package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ParallelCalls;
import dev.statefulstack.internal.ops.cluster.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads what {@link Doctor} needs from a live cluster. What it cannot read is reported, and never taken for absent. */
public final class ClusterReader {
    public static final String KINDS =
            "statefulsets,pods,services,endpointslices,persistentvolumeclaims,poddisruptionbudgets,events";

    private final Kube kube;
    private final Duration timeout;
    private final List<String> problems;

    /**
     * The objects of a namespace.
     *
     * @param unseen the kinds of which it is unknown whether they have objects
     */
    public record Found(List<Document> objects, List<String> unseen) {}

    /**
     * Creates a reader.
     *
     * @param timeout for each log, and for each command in a pod
     * @param problems receives a line for everything that cannot be read
     */
    public ClusterReader(Kube kube, Duration timeout, List<String> problems) {
        this.kube = kube;
        this.timeout = timeout;
        this.problems = problems;
    }

    /** Returns those of {@link #KINDS} that none of the objects has. */
    public static List<String> kindsWithout(List<Document> objects) {
        List<String> kinds = new ArrayList<>(List.of(KINDS.split(",", -1)));
        objects.forEach(object -> kinds.remove(object.kind().toLowerCase(Locale.ROOT) + "s"));
        return kinds;
    }

    /**
     * Reads the objects.
     *
     * @param namespace empty for that of the context
     * @throws UnusableInputException if nothing can be read
     */
    public Found objects(String namespace) {
        // kubectl prints the kinds that it could list, and exits with 1 for the others.
        Kube.Result result = list(namespace, KINDS).result();
        if (!result.isSuccess() && (result.exitCode() != 1 || result.out().isBlank())) {
            throw new UnusableInputException("kubectl cannot read the cluster: " + result.problem()
                    + "\n  fix: correct that error, or pass a file with saved output of kubectl get (see --help)");
        }
        result.err().lines().forEach(problems::add);
        List<Document> objects =
                new ArrayList<>(Snapshot.ofText("kubectl", result.out()).documents());
        boolean namesAllKinds =
                !result.err().isBlank() && result.err().lines().allMatch(line -> line.contains("cannot list resource"));
        List<String> unseen = new ArrayList<>(kindsWithout(objects));
        unseen.removeIf(kind -> result.isSuccess()
                || (namesAllKinds && !result.err().contains("cannot list resource \"" + kind + "\"")));
        if (Doctor.needsCronJobs(objects)) {
            Read cronJobs = list(namespace, "cronjobs,jobs");
            if (cronJobs.isUnknown()) {
                problems.add("the CronJobs: " + cronJobs.result().problem());
            } else {
                objects.addAll(cronJobs.documents());
            }
        }
        // Without the DNS pods, the report mentions them where they matter.
        Read dns = new Read(
                kube.call("", "", "get", "pods", "-n", Doctor.DNS_NAMESPACE, "-l", Doctor.DNS_LABEL, "-o", "yaml"));
        objects.addAll(dns.isUnknown() ? List.of() : dns.documents());
        return new Found(objects, unseen);
    }

    private Read list(String namespace, String kinds) {
        List<String> get = new ArrayList<>(List.of("get", kinds, "-o", "yaml"));
        if (!namespace.isEmpty()) {
            get.addAll(List.of("-n", namespace));
        }
        return new Read(kube.run(Kube.QUICK, "", get));
    }

    /** Reads the logs that the doctor asks for. */
    public List<Log.Text> logs(Doctor doctor) {
        List<Log> logs = doctor.logs();
        List<Kube.Result> results = ParallelCalls.map(logs, log -> kube.run(timeout, "", log.arguments()));
        List<Log.Text> texts = new ArrayList<>();
        for (int i = 0; i < logs.size(); i++) {
            texts.add(new Log.Text(logs.get(i), results.get(i).out()));
        }
        List<Kube.Result> failures =
                results.stream().filter(result -> !result.isSuccess()).toList();
        if (!failures.isEmpty()) {
            problems.add(failures.size() + " of " + Counts.of(texts.size(), "log") + ": "
                    + failures.getFirst().problem().lines().findFirst().orElse(""));
        }
        return texts;
    }

    /** Runs the doctor's commands in the pods. */
    public List<Question.Answer> answers(Doctor doctor) {
        return ParallelCalls.map(doctor.questions(), question -> {
            Kube.Result result = kube.run(timeout, "", question.arguments());
            return new Question.Answer(question, result.out() + result.err(), result.isUnfinished());
        });
    }
}
