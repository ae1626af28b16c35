package dev.statefulstack.internal.ops.gitops;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.Commit;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An Argo CD Application or a Flux Kustomization, as it was when it was read. */
public sealed interface Reconciler permits ArgoApplication, FluxKustomization {
    /** Names one. */
    record Name(Applier.Tool tool, String namespace, String name) {
        /** Returns its name for kubectl. */
        public String resource() {
            return (tool == Applier.Tool.FLUX ? FluxKustomization.RESOURCE : ArgoApplication.RESOURCE) + "/" + name;
        }

        /**
         * Reads it; empty if it does not exist.
         *
         * @throws UnusableInputException if that is unknown
         */
        public Optional<Reconciler> read(Kube kube) {
            return kube.get(namespace, resource(), "--show-managed-fields").stream()
                    .findFirst()
                    .map(live -> tool == Applier.Tool.FLUX ? new FluxKustomization(live) : new ArgoApplication(live));
        }

        @Override
        public String toString() {
            return Printable.line("the " + tool + (tool == Applier.Tool.FLUX ? " Kustomization " : " Application ")
                    + namespace + "/" + name);
        }
    }

    Document live();

    /** Returns the path of the field that suspends it. */
    List<String> switchPath();

    /** Returns the value of that field that suspends it. */
    boolean suspendedValue();

    /** Whether it starts no sync by itself. */
    boolean isSuspended();

    /** Whether a sync that has begun may still write. */
    boolean isSyncing();

    /** Returns a string that changes with each sync that somebody requests during a suspension. */
    String lastRequest();

    /** Whether the object is among those that it applies. Anybody may put its marks on an object. */
    boolean lists(Document object);

    /** Returns a field by which it makes something else of these manifests than {@code apply} does; empty for none. */
    Optional<String> transformation(List<Document> manifests);

    /** Returns what it would apply now, also while it is suspended. */
    Commit commit(Kube kube);

    /** Returns the field's value; empty if it is not set. */
    default String switchValue() {
        return Nodes.text(live().root(), switchPath().toArray(String[]::new));
    }

    /** Returns the JSON merge patch that sets the field, or removes it for null. */
    default Map<String, @Nullable Object> patch(@Nullable Boolean value) {
        List<String> path = switchPath();
        Map<String, @Nullable Object> patch = Json.object(path.getLast(), value);
        for (int i = path.size() - 2; i >= 0; i--) {
            patch = Json.object(path.get(i), patch);
        }
        return patch;
    }

    /** The same, so that a sync follows. */
    default Map<String, @Nullable Object> resumingPatch(@Nullable Boolean value) {
        return patch(value);
    }

    /**
     * Whether somebody else has set the switch. The API server names the field manager that last changed a field, and neither tool's CLI
     * uses ours.
     */
    default boolean isSwitchedByOthers() {
        String[] path = switchPath().stream().map(key -> "f:" + key).toArray(String[]::new);
        return Nodes.maps(live().root(), "metadata", "managedFields").stream()
                .filter(fields -> Nodes.find(fields.get("fieldsV1"), path) != null)
                .anyMatch(fields -> !Nodes.text(fields, "manager").equals(Actions.FIELD_MANAGER));
    }

    /** Returns why its own manager would undo a suspension; empty if none would. A parent leaves a field alone that Git does not set. */
    default Optional<String> reversal(Kube kube) {
        return GitOps.manager(live()) != null
                        && Nodes.find(AppliedManifest.of(live()), switchPath().toArray(String[]::new)) != null
                ? Optional.of("its own manifest sets " + String.join(".", switchPath())
                        + ", so its parent would resume it. Remove that field in Git")
                : Optional.empty();
    }
}
