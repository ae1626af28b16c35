package dev.statefulstack.internal.ops.gitops;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.plan.Commit;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Source: argoproj/argo-cd v3.6.7 controller/appcontroller.go, autoSync. */
record ArgoApplication(Document live) implements Reconciler {
    static final String RESOURCE = "applications.argoproj.io";

    private static final List<String> TRANSFORMATIONS = List.of(
            "sources",
            "sourceHydrator",
            "source.chart",
            "source.helm",
            "source.kustomize",
            "source.plugin",
            "source.directory.include",
            "source.directory.exclude");

    @Override
    public List<String> switchPath() {
        return List.of("spec", "syncPolicy", "automated", "enabled");
    }

    @Override
    public boolean suspendedValue() {
        return false;
    }

    @Override
    public boolean isSuspended() {
        return Nodes.find(live.root(), "spec", "syncPolicy", "automated") == null
                || switchValue().equals("false");
    }

    @Override
    public boolean isSyncing() {
        return live.root().get("operation") != null || lastSync("phase").matches("Running|Terminating");
    }

    @Override
    public String lastRequest() {
        return lastSync("startedAt");
    }

    private String lastSync(String... path) {
        return Nodes.text(Nodes.find(live.root(), "status", "operationState"), path);
    }

    @Override
    public boolean lists(Document object) {
        return Nodes.maps(live.root(), "status", "resources").stream()
                .anyMatch(each -> Nodes.text(each, "kind").equals(object.kind())
                        && Nodes.text(each, "namespace").equals(object.namespace())
                        && Nodes.text(each, "name").equals(object.name()));
    }

    @Override
    public Optional<String> transformation(List<Document> manifests) {
        return TRANSFORMATIONS.stream()
                .map(field -> "spec." + field)
                .filter(field -> Nodes.find(live.root(), field.split("\\.", -1)) != null)
                .findFirst();
    }

    @Override
    public Commit commit(Kube kube) {
        return new Commit(revision(), Nodes.text(live.root(), "spec", "source", "path"));
    }

    private String revision() {
        return Nodes.text(live.root(), "status", "sync", "revision");
    }

    /**
     * Also requests a sync, because only that gives the objects their tracking marks again. Argo CD would start none: it tries each commit
     * once, and ignores a missing mark on an object with an instance label. Source: util/argo/resource_tracking.go, Normalize.
     */
    @Override
    public Map<String, @Nullable Object> resumingPatch(@Nullable Boolean value) {
        Map<String, @Nullable Object> patch = patch(value);
        if (!isSyncing()) {
            List<String> options = Nodes.items(live.root(), "spec", "syncPolicy", "syncOptions").stream()
                    .map(Nodes::text)
                    .toList();
            // It replaces the automated sync of this commit, so it prunes like one, and obeys the same sync windows.
            boolean prunes = Nodes.text(live.root(), "spec", "syncPolicy", "automated", "prune")
                    .equals("true");
            patch.put(
                    "operation",
                    Json.object(
                            "initiatedBy",
                            Json.object("username", "statefulstack", "automated", true),
                            "sync",
                            Json.object("revision", revision(), "prune", prunes, "syncOptions", options)));
        }
        return patch;
    }

    /** Source: docs/operator-manual/applicationset/Controlling-Resource-Modification.md. */
    @Override
    public Optional<String> reversal(Kube kube) {
        return Nodes.maps(live.root(), "metadata", "ownerReferences").stream()
                .filter(owner -> Nodes.text(owner, "kind").equals("ApplicationSet"))
                .flatMap(owner ->
                        kube.get(live.namespace(), "applicationsets.argoproj.io/" + Nodes.text(owner, "name")).stream())
                .filter(set -> !ignoresSwitch(set))
                .map(
                        set -> set
                                + " would resume it. Add /spec/syncPolicy to the jsonPointers of its ignoreApplicationDifferences")
                .findFirst()
                .or(() -> Reconciler.super.reversal(kube));
    }

    private boolean ignoresSwitch(Document set) {
        String pointer = "/" + String.join("/", switchPath()) + "/";
        return Nodes.maps(set.root(), "spec", "ignoreApplicationDifferences").stream()
                .filter(rule -> List.of("", live.name()).contains(Nodes.text(rule, "name")))
                .flatMap(rule -> Nodes.items(rule, "jsonPointers").stream())
                .anyMatch(ignored -> pointer.startsWith(Nodes.text(ignored) + "/"));
    }
}
