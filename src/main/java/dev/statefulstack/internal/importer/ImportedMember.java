package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerContainer;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A StatefulSet with its server container and its data volumeClaimTemplate. */
public final class ImportedMember extends ServerContainer {
    private static final MapNode NOTHING = new MapNode(List.of());

    private final MapNode claim;
    private final List<ImportBase<?>> systems;

    private ImportedMember(Workload set, MapNode container, MapNode claim, List<ImportBase<?>> systems) {
        super(set, container);
        this.claim = claim;
        this.systems = systems;
    }

    /**
     * Finds the StatefulSet's server and its data volume.
     *
     * @param systems the candidate systems
     */
    static ImportedMember of(Workload set, List<ImportBase<?>> systems) {
        String volume = set.dataVolume();
        MapNode claim = set.claimTemplates().stream()
                .filter(each -> Nodes.text(each, "metadata", "name").equals(volume))
                .findFirst()
                .orElse(NOTHING);
        return new ImportedMember(set, set.mainContainer(), claim, systems);
    }

    /** The data volumeClaimTemplate; empty if there is none. */
    public MapNode claim() {
        return claim;
    }

    public String storage() {
        return Nodes.text(claim, "spec", "resources", "requests", "storage");
    }

    /** The limit, or the request where there is none. */
    public String memory() {
        String limit = text("resources", "limits", "memory");
        return limit.isEmpty() ? text("resources", "requests", "memory") : limit;
    }

    public @Nullable ImageReference image() {
        return ImageReference.parse(text("image"));
    }

    /** The version from the image tag, or else from the label {@code app.kubernetes.io/version}. */
    public String version() {
        ImageReference image = image();
        Version shown = image == null ? null : image.version();
        return shown == null ? label("version") : shown.toString();
    }

    /** Whether the server runs a Bitnami image. Mount paths identify one from a private registry too. */
    public boolean isBitnami() {
        ImageReference image = image();
        return (image != null && image.isBitnami())
                || Nodes.maps(container(), "volumeMounts").stream()
                        .anyMatch(mount -> Nodes.text(mount, "mountPath").matches("(/opt)?/bitnami/.*"));
    }

    /** The system whose stack can replace the StatefulSet, or null. */
    @Nullable
    ImportBase<?> system() {
        ImageReference image = image();
        boolean readsFiles = set().volumes().stream().anyMatch(volume -> volume.get("configMap") != null);
        // A stack's options cannot express arbitrary configuration files.
        boolean official = image != null && image.version() != null && (!readsFiles || isGenerated());
        for (ImportBase<?> system : systems) {
            if (isBitnami() ? system.labels().contains(label("name")) : official && system.runs(set())) {
                return system;
            }
        }
        return null;
    }

    /** Whether a stack generated it. */
    public boolean isGenerated() {
        return set().document().isGenerated();
    }

    /** One of the labels that Kubernetes recommends. */
    public String label(String key) {
        return Nodes.text(set().document().root(), "metadata", "labels", "app.kubernetes.io/" + key);
    }
}
