package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.LabelSelectors;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodPatch;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.plan.KubectlOutput;
import dev.statefulstack.internal.plan.UnusedConfigMaps;
import dev.statefulstack.internal.plan.checks.RequiredSpread;
import dev.statefulstack.internal.plan.steps.StuckPods;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.plan.KubernetesVersion;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A live cluster, accessed through the user's kubectl. {@code plan} only reads it, and never reads Secrets. */
public final class Cluster {
    /** The kinds that stacks generate, apart from custom resources. */
    private static final String KINDS =
            "statefulsets,deployments,services,configmaps,poddisruptionbudgets,networkpolicies,jobs,cronjobs";

    /** No object can exist of a kind that the API server does not serve. */
    private static final Pattern UNKNOWN_TYPE =
            Pattern.compile("(error: )?resource mapping not found .*|ensure CRDs .*");

    /** Lists of a whole namespace can be large. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Before 1.28, kubectl prints a Go struct with the version in it. */
    private static final Pattern SERVER_VERSION = Pattern.compile("Server Version: .*?\\bv([0-9]+\\.[0-9]+)");

    private final Kube kube;
    private final Timer timer;
    private final String context;
    private final PrintStream err;

    /** @param context a kubeconfig context, or null for whichever is current at each call */
    public Cluster(@Nullable String context, PrintStream err) {
        this(new KubectlProcess(context == null ? "" : context), Timer.SYSTEM, context == null ? "" : context, err);
    }

    /** Creates one with another kubectl and clock, for tests. */
    public Cluster(Kube kube, Timer timer, String context, PrintStream err) {
        this.kube = kube;
        this.timer = timer;
        this.context = context;
        this.err = err;
    }

    /** Returns the cluster of the current context, fixed, so that a switch in another terminal does not redirect later calls. */
    public static Cluster current(PrintStream err) {
        Cluster current = new Cluster(null, err);
        Kube.Result name = current.kube.call("", "", "config", "current-context");
        // In a pod, kubectl has no context and uses the service account.
        if (name.err().contains("current-context is not set")) {
            return current;
        }
        return new Cluster(new Read(name).orThrow("its current context").text().strip(), err);
    }

    public Kube kube() {
        return kube;
    }

    public Timer timer() {
        return timer;
    }

    /** Empty for the current one. */
    public String context() {
        return context;
    }

    /** Returns the line that tells the user which cluster a command changes. */
    public String contextLine() {
        return Printable.line("context: " + (context.isEmpty() ? "(in-cluster)" : context));
    }

    /** Replaces what client-side apply remembers of some objects, and throws unless the effect shows. */
    public void setLastApplied(
            String purpose, BooleanSupplier effect, String namespace, List<MapNode> manifests, String... options) {
        List<String> call = Lists.concat(List.of("apply", "set-last-applied"), List.of(options), List.of("-f", "-"));
        kube.write(purpose, effect, namespace, YamlWriter.write(manifests), call.toArray(String[]::new));
    }

    /** Returns the API server's version, or the oldest supported one if it is older. */
    public KubernetesVersion version() {
        Matcher printed = SERVER_VERSION.matcher(new Read(kube.call("", "", "version")).text());
        KubernetesVersion version =
                KubernetesVersion.parse(printed.find() ? printed.group(1) : KubernetesVersion.DEFAULT);
        return version == null || version.compareTo(KubernetesVersion.FLOOR) < 0 ? KubernetesVersion.FLOOR : version;
    }

    /** Creates a namespace, with the annotation that a later {@code kubectl apply} of a Namespace expects. */
    public void createNamespace(String name) {
        String json =
                Json.write(Json.object("apiVersion", "v1", "kind", "Namespace", "metadata", Json.object("name", name)));
        kube.write(
                "create the namespace " + name,
                () -> !kube.get("", "namespace/" + name).isEmpty(),
                "",
                json,
                "create",
                "--save-config",
                "-f",
                "-");
    }

    /**
     * Reads the live objects for a version, including those that its stacks generated earlier.
     *
     * @throws UnusableInputException if not all of it can be read
     */
    public Snapshot stored(Snapshot version) {
        return stored(version.documents());
    }

    /** The same for some manifests. */
    public Snapshot stored(List<Document> version) {
        List<Document> names = new ArrayList<>();
        Set<String> namespaces = new LinkedHashSet<>();
        for (Document document : version) {
            if (!document.kind().equals("Secret")) {
                names.add(document);
                namespaces.add(document.namespace());
            }
        }
        if (names.isEmpty()) {
            return Snapshot.ofCluster(List.of());
        }
        List<String> printed = new ArrayList<>();
        printed.add(named(names));
        for (String namespace : namespaces) {
            List<String> words = new ArrayList<>(List.of("get", KINDS, "-l", LabelSelectors.ofGenerated(names)));
            if (!namespace.isEmpty()) {
                words.addAll(List.of("-n", namespace));
            }
            printed.add(read("", words.toArray(String[]::new)));
        }
        Snapshot stored = Snapshot.ofCluster(printed);
        List<MapNode> routes = formerRoutes(stored, version);
        if (!routes.isEmpty()) {
            printed.add(read(YamlWriter.write(routes), "get", "-f", "-", "--ignore-not-found"));
            stored = Snapshot.ofCluster(printed);
        }
        Set<String> withPods = new TreeSet<>();
        UnusedConfigMaps.superseded(stored.documents(), version).forEach(each -> withPods.add(each.namespace()));
        stored.documents().stream().filter(StuckPods::mayExist).forEach(each -> withPods.add(each.namespace()));
        withPods.addAll(ofChangedExternalApplications(stored, version));
        withPods.addAll(ofRequiredSpreads(stored, version));
        for (String namespace : withPods) {
            printed.add(pods(namespace));
        }
        List<String> orphans = orphans(stored, version);
        printed.addAll(orphans);
        return withPods.isEmpty() && orphans.isEmpty() ? stored : Snapshot.ofCluster(printed);
    }

    /** Returns the namespaces in which the workloads of other tools may read a ConfigMap that changes. */
    private static List<String> ofChangedExternalApplications(Snapshot stored, List<Document> version) {
        Map<String, Document> live = new HashMap<>();
        stored.documents().stream().filter(ExternalPods::areIn).forEach(each -> live.put(each.key(), each));
        return version.stream()
                .filter(ExternalPods::areIn)
                .filter(each -> PodPatch.hasOtherSettings(live.getOrDefault(each.key(), each), each))
                .map(Document::namespace)
                .toList();
    }

    /** Returns the namespaces of the StatefulSets whose members must newly run on different nodes. */
    private static List<String> ofRequiredSpreads(Snapshot stored, List<Document> version) {
        Map<String, List<Workload>> wanted =
                Workload.statefulSetsIn(version).stream().collect(Collectors.groupingBy(Workload::name));
        return Workload.statefulSetsIn(stored.documents()).stream()
                .filter(live -> wanted.getOrDefault(live.name(), List.of()).stream()
                        .filter(set ->
                                set.namespace().isEmpty() || set.namespace().equals(live.namespace()))
                        .anyMatch(set -> RequiredSpread.isAdded(live, set)))
                .map(Workload::namespace)
                .toList();
    }

    /** Reads the pods of StatefulSets that are missing although their Service exists, as after {@code delete --cascade=orphan}. */
    private List<String> orphans(Snapshot stored, List<Document> version) {
        Set<List<String>> existing = stored.documents().stream()
                .map(each -> List.of(each.kind(), each.namespace(), each.name()))
                .collect(Collectors.toSet());
        return Workload.statefulSetsIn(version).stream()
                .filter(set -> !existing.contains(List.of("StatefulSet", set.namespace(), set.name()))
                        && existing.contains(List.of("Service", set.namespace(), set.serviceName())))
                .map(set -> kube.read(set.namespace(), "pods", set.selectorOption())
                        .orThrowUnlessForbidden("the pods of " + set.document()))
                .filter(pods -> !pods.isUnknown())
                .map(Read::text)
                .toList();
    }

    /** Names the TLSRoutes that the version lacks. Each is named like its Service, and a cluster without the CRD cannot list them. */
    private static List<MapNode> formerRoutes(Snapshot stored, List<Document> version) {
        Set<String> kept = version.stream()
                .filter(each -> each.kind().equals(ServiceModel.Route.KIND))
                .map(Document::name)
                .collect(Collectors.toSet());
        Set<String> stacks = version.stream().map(Document::stack).collect(Collectors.toSet());
        return stored.documents().stream()
                .filter(each -> each.kind().equals("Service")
                        && each.isGenerated()
                        && stacks.contains(each.stack())
                        && !kept.contains(each.name()))
                .filter(each -> each.name().contains("-external-")
                        && Nodes.text(each.root(), "spec", "type").equals("ClusterIP"))
                .map(each -> name(each)
                        .with("apiVersion", ScalarNode.string(ServiceModel.Route.API_VERSION))
                        .with("kind", ScalarNode.string(ServiceModel.Route.KIND)))
                .toList();
    }

    /** Reads all pods and their controllers, since any of them may read a ConfigMap. plan also works without the permission. */
    private String pods(String namespace) {
        Read pods = new Read(kube.run(
                        TIMEOUT,
                        "",
                        List.of("get", "pods,statefulsets,deployments,cronjobs", "-n", namespace, "-o", "yaml")))
                .orThrowUnlessForbidden("the pods of " + namespace);
        if (!pods.isUnknown()) {
            return pods.text();
        }
        err.println(Printable.line(
                "note: not checked for stuck rollouts and unused ConfigMaps, because kubectl cannot list the"
                        + " pods of " + namespace + ": " + pods.result().problem()));
        return "";
    }

    /**
     * Reads the live objects of these manifests, of any kind. Those that do not exist are left out.
     *
     * @throws UnusableInputException if not all of them can be read
     */
    public List<Document> live(List<Document> manifests) {
        return manifests.isEmpty() ? List.of() : KubectlOutput.documents(named(manifests));
    }

    private String named(List<Document> manifests) {
        return read(
                YamlWriter.write(manifests.stream().map(Cluster::name).toList()),
                "get",
                "-f",
                "-",
                "--ignore-not-found");
    }

    /** As much of an object as kubectl needs to find it. */
    private static MapNode name(Document document) {
        List<MapNode.Entry> metadata = new ArrayList<>(List.of(text("name", document.name())));
        if (!document.namespace().isEmpty()) {
            metadata.add(text("namespace", document.namespace()));
        }
        return new MapNode(List.of(
                text("apiVersion", Nodes.text(document.root(), "apiVersion")),
                text("kind", document.kind()),
                new MapNode.Entry("metadata", new MapNode(metadata))));
    }

    private static MapNode.Entry text(String key, String value) {
        return new MapNode.Entry(key, ScalarNode.string(value));
    }

    private String read(String input, String... words) {
        List<String> all = new ArrayList<>(Arrays.asList(words));
        all.addAll(List.of("-o", "yaml", "--show-managed-fields"));
        Kube.Result result = kube.run(TIMEOUT, input, all);
        // A kubectl that was killed prints no error at all.
        boolean lacksOnlyKinds = result.exitCode() == 1
                && !result.err().isBlank()
                && result.err()
                        .lines()
                        .allMatch(line -> UNKNOWN_TYPE.matcher(line).matches());
        return lacksOnlyKinds ? result.out() : new Read(result).text();
    }

    /**
     * Runs a server-side dry run.
     *
     * @return the error for each object that could be validated; empty for those that the API server accepts
     */
    public Map<Document, String> dryRun(Snapshot version) {
        return dryRun(version, document -> true);
    }

    /** The same for some of the version's objects. They may depend on the others. */
    public Map<Document, String> dryRun(Snapshot version, Predicate<Document> which) {
        return new ServerDryRun(this, version.documents(), err).answers(which);
    }

    /** Whether the namespace is known not to exist. A user who may not read namespaces cannot create one either. */
    public boolean lacksNamespace(String namespace) {
        return !namespace.isEmpty()
                && kube().readAs("name", "", "namespace/" + namespace)
                        .orThrowUnlessForbidden("the namespace " + namespace)
                        .isAbsent();
    }
}
