package dev.statefulstack.internal.ops.gitops;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.plan.Commit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Source: fluxcd/kustomize-controller v1.10.3 internal/controller/kustomization_controller.go. */
record FluxKustomization(Document live) implements Reconciler {
    static final String RESOURCE = "kustomizations.kustomize.toolkit.fluxcd.io";

    private static final List<String> TRANSFORMATIONS =
            List.of("patches", "images", "components", "namePrefix", "nameSuffix");

    @Override
    public List<String> switchPath() {
        return List.of("spec", "suspend");
    }

    @Override
    public boolean suspendedValue() {
        return true;
    }

    @Override
    public boolean isSuspended() {
        return switchValue().equals("true");
    }

    /** The health checks come last and only read. They can last as long as the fault that {@code apply} is to repair. */
    @Override
    public boolean isSyncing() {
        return Nodes.maps(live.root(), "status", "conditions").stream()
                .anyMatch(condition -> Nodes.text(condition, "type").equals("Reconciling")
                        && Nodes.text(condition, "reason").equals("Progressing")
                        && !Nodes.text(condition, "message").startsWith("Running health checks"));
    }

    @Override
    public boolean lists(Document object) {
        String id = String.join("_", object.namespace(), object.name(), object.group(), object.kind());
        return Nodes.maps(live.root(), "status", "inventory", "entries").stream()
                .anyMatch(entry -> Nodes.text(entry, "id").equals(id));
    }

    @Override
    public Optional<String> transformation(List<Document> manifests) {
        List<String> fields = new ArrayList<>(TRANSFORMATIONS);
        if (manifests.stream().anyMatch(FluxKustomization::hasVariables)) {
            fields.add("postBuild");
        }
        return fields.stream()
                .filter(field -> Nodes.find(live.root(), "spec", field) != null)
                .map(field -> "spec." + field)
                .findFirst();
    }

    private static boolean hasVariables(Document manifest) {
        return manifest.placeholders().areSubstitutedByFlux()
                && (Nodes.contains(manifest.root(), "${") || Nodes.contains(manifest.root(), "$$"));
    }

    /** The revision of a source is {@code main@sha1:ID}. */
    @Override
    public Commit commit(Kube kube) {
        Map<String, String> source = Nodes.strings(live.root(), "spec", "sourceRef");
        List<Document> repositories = "GitRepository".equals(source.get("kind"))
                ? kube.get(
                        source.getOrDefault("namespace", live.namespace()),
                        "gitrepositories.source.toolkit.fluxcd.io/" + source.get("name"))
                : List.of();
        String revision = repositories.isEmpty()
                ? ""
                : Nodes.text(repositories.getFirst().root(), "status", "artifact", "revision");
        return new Commit(revision.substring(revision.lastIndexOf(':') + 1), Nodes.text(live.root(), "spec", "path"));
    }

    /** A suspended Kustomization ignores requests. */
    @Override
    public String lastRequest() {
        return "";
    }
}
