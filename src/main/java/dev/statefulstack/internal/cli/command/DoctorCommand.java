package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.doctor.BlockedClients;
import dev.statefulstack.internal.ops.doctor.ClusterReader;
import dev.statefulstack.internal.ops.doctor.Doctor;
import dev.statefulstack.internal.ops.doctor.Question;
import dev.statefulstack.internal.ops.doctor.StackFilter;
import dev.statefulstack.internal.ops.drift.Drift;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.secrets.CertificateExpiry;
import dev.statefulstack.internal.ops.status.Denials;
import dev.statefulstack.internal.ops.status.Suspensions;
import dev.statefulstack.internal.ops.status.UnfinishedOperations;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.files.FileNames;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code doctor}: explains why the pods of a StatefulSet are not ready. */
@Command(
        name = "doctor",
        description = {
            "Diagnoses unhealthy StatefulSets: the root cause first, then its effects.",
            "Reads objects and logs with your kubectl, and changes nothing. From Secrets, it reads only server certificates."
        },
        exitCodeList = {"0:no problem was found", "1:a problem was found", "2:no StatefulSet can be read"})
final class DoctorCommand extends CommandBase {
    private static final String KINDS = ClusterReader.KINDS;

    private static final String SERVERS = "disk space, alarms, free connections and replication";
    private static final String NOT_ASKED = "not checked: " + SERVERS + "; add --ask-servers";
    private static final String NOT_READ =
            "not checked: logs, " + SERVERS + "; run doctor --ask-servers on the cluster";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace to diagnose. Default: the namespace of the kubectl context")
    private @Nullable String namespace;

    @Option(names = "--context", paramLabel = "NAME", description = "The kubectl context. Default: the current one")
    private @Nullable String context;

    @Option(
            names = "--stack",
            paramLabel = "NAME",
            description = "Diagnoses only this stack or StatefulSet. Repeatable. Default: all")
    private final List<String> stacks = new ArrayList<>();

    @Option(
            names = "--ask-servers",
            description = {
                "Also runs read-only commands in the pods with kubectl exec: hostname, getent, df, and the system's admin"
                        + " tools, such as nodetool status. Explains the requests that servers have denied."
            })
    private boolean asksServers;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "20",
            description = "The timeout for each command in a pod, and for reading each log. Default: 20")
    private int timeout;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = {
                "A .jsh script, whose namespaces and context are diagnosed.",
                "Or saved output instead of a live cluster; - reads standard input. Create it with:",
                "kubectl get " + KINDS + " -o yaml"
            })
    private @Nullable String file;

    @Mixin
    private final ScriptOptions scripts = new ScriptOptions();

    @Override
    public Integer call() {
        if (file == null || !ScriptOptions.isScript(file)) {
            return diagnose();
        }
        String script = file;
        file = null;
        return Terminal.exitCode(main, "doctor", () -> diagnose(scripts.manifests(script, main.err)));
    }

    /** Returns the worst exit code of the namespaces that have the script's StatefulSets. */
    private int diagnose(Deployable script) {
        context = script.chooseContext(context, main.err);
        List<String> namespaces = namespace != null
                ? List.of(namespace)
                : Workload.statefulSetsIn(script.manifests().documents()).stream()
                        .map(Workload::namespace)
                        .distinct()
                        .toList();
        if (namespaces.isEmpty()) {
            return refuse("the script has no StatefulSet");
        }
        int exitCode = 0;
        for (String each : namespaces) {
            namespace = each.isEmpty() ? null : each;
            exitCode = Math.max(exitCode, diagnose());
        }
        return exitCode;
    }

    private int diagnose() {
        try {
            if (file != null && (asksServers || namespace != null || context != null)) {
                return refuse(
                        "FILE cannot be combined with --ask-servers, --namespace or --context, which need a live cluster");
            }
            Cluster cluster = new Cluster(context, main.err);
            main.context.set(cluster.context());
            List<String> problems = new ArrayList<>();
            List<Document> objects = new ArrayList<>();
            ClusterReader reader = new ClusterReader(cluster.kube(), Duration.ofSeconds(timeout), problems);
            Doctor doctor = file == null ? ofCluster(reader, objects) : ofFile(file, objects, problems);
            UnfinishedOperations operations = file == null
                    ? UnfinishedOperations.read(
                            cluster.kube(),
                            namespace == null ? "" : namespace,
                            LiveStacks.in(objects, Systems.stackOps()))
                    : UnfinishedOperations.NONE;
            main.out.print(doctor.printable(operations.report()));
            String deployments =
                    doctor.deploymentWarnings(stacks) + (file == null ? blockedClients(cluster, objects) : "");
            if (!doctor.hasStatefulSets()) {
                main.out.print(deployments);
                if (!operations.unfinished().isEmpty()) {
                    return 1;
                }
                return refuse(problems.isEmpty() ? noStatefulSetMessage() : String.join("\n", problems));
            }
            List<Question.Answer> answers = asksServers ? reader.answers(doctor) : List.of();
            List<CertificateExpiry> certificates =
                    file == null ? CertificateExpiry.in(objects, Systems.changes(), cluster, problems) : List.of();
            // Logs are read after df: an error that was logged after df showed free space is still current.
            Doctor.DoctorReport report = doctor.report(file == null ? reader.logs(doctor) : List.of(), answers);
            main.out.print(report.text() + deployments);
            if (asksServers) {
                Denials.diagnose(
                                cluster.kube(),
                                Duration.ofSeconds(timeout),
                                LiveStacks.in(objects, Systems.stackOps()),
                                problems)
                        .forEach(main.out::println);
            }
            Drift drift = Drift.in(objects, file == null ? cluster.kube() : null);
            main.out.print(drift.text());
            List<String> suspended = file == null
                    ? Suspensions.diagnose(cluster.kube(), Objects.requireNonNullElse(namespace, ""), problems)
                    : List.of();
            suspended.forEach(main.out::println);
            for (CertificateExpiry expiry : certificates) {
                main.out.println(Printable.text(expiry.toString()));
            }
            if (!operations.problem().isEmpty()) {
                problems.add(operations.problem());
            }
            problems.forEach(problem -> main.out.println(Printable.line("not seen: " + problem)));
            if (!asksServers) {
                main.out.println(file == null ? NOT_ASKED : NOT_READ);
            }
            return report.isHealthy()
                            && operations.unfinished().isEmpty()
                            && !drift.hasErrors()
                            && suspended.isEmpty()
                            && certificates.stream().noneMatch(CertificateExpiry::hasExpired)
                    ? 0
                    : 1;
        } catch (UnusableInputException e) {
            return refuse(e.getMessage());
        }
    }

    /** Without {@code -n}, only the objects tell the namespace of the context. */
    private String blockedClients(Cluster cluster, List<Document> objects) {
        return Optional.ofNullable(namespace)
                .or(() -> objects.stream()
                        .map(Document::namespace)
                        .filter(each -> !each.equals(Doctor.DNS_NAMESPACE))
                        .findFirst())
                .stream()
                .flatMap(own -> BlockedClients.diagnose(cluster.kube(), own, stacks).stream())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private int refuse(@Nullable String reason) {
        main.failure.println(Printable.text("doctor: " + reason));
        return 2;
    }

    private String noStatefulSetMessage() {
        if (!stacks.isEmpty()) {
            return "no StatefulSet belongs to " + String.join(" or ", stacks)
                    + "; without --stack, doctor diagnoses the whole namespace";
        }
        return file != null
                ? file + ": the file contains no StatefulSet"
                : "there is no StatefulSet in "
                        + (namespace == null ? "the namespace of the kubectl context" : "the namespace " + namespace)
                        + "; select another namespace with -n";
    }

    /** A kind that is missing from the file may still exist in the cluster. */
    private Doctor ofFile(String file, List<Document> objects, List<String> problems) {
        if (!file.equals("-") && !Files.exists(FileNames.path(file))) {
            throw new UnusableInputException("there is no file '" + file + "'; for a namespace, use -n " + file);
        }
        objects.addAll(StackFilter.only(stacks, Snapshot.read(file).documents()));
        List<String> unseen = ClusterReader.kindsWithout(objects);
        if (!unseen.isEmpty()) {
            problems.add("the file contains no " + String.join(", ", unseen));
        }
        unseen.add(Doctor.DNS);
        Doctor doctor = new Doctor(objects, unseen, Systems.operations());
        if (!doctor.hasStatus()) {
            throw new UnusableInputException(
                    file + " contains manifests, not the live state of a cluster\n  fix: kubectl get " + KINDS
                            + " -o yaml > state.yaml");
        }
        return doctor;
    }

    private Doctor ofCluster(ClusterReader reader, List<Document> objects) {
        String readAt = Instant.now().toString();
        ClusterReader.Found found = reader.objects(namespace == null ? "" : namespace);
        objects.addAll(StackFilter.only(stacks, found.objects()));
        return new Doctor(objects, found.unseen(), Systems.operations(), readAt);
    }
}
