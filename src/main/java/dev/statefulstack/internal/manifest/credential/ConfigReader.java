package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * What pods read of a ConfigMap or a Secret.
 *
 * @param keys the keys that changed; empty if any key may have
 */
public record ConfigReader(Workload workload, String kind, String name, Set<String> keys) {
    /**
     * A mount with changed files.
     *
     * @param isSubPath whether the files stay as they are until the container starts again
     */
    public record Mount(String path, boolean isSubPath) {}

    private boolean isSecret() {
        return kind.equals("Secret");
    }

    private boolean isChanged(String key) {
        return keys.isEmpty() || keys.contains(key);
    }

    /** Whether any container reads one of the keys. */
    public boolean reads() {
        return workload.allContainers().stream()
                .anyMatch(container ->
                        !variables(container).isEmpty() || !mounts(container).isEmpty());
    }

    /** The container's variables whose values changed. With {@code envFrom}, each key is a variable. */
    public List<String> variables(MapNode container) {
        List<String> variables = new ArrayList<>();
        String reference = isSecret() ? "secretKeyRef" : "configMapKeyRef";
        for (MapNode variable : Nodes.maps(container, "env")) {
            if (Nodes.text(variable, "valueFrom", reference, "name").equals(name)
                    && isChanged(Nodes.text(variable, "valueFrom", reference, "key"))) {
                variables.add(Nodes.text(variable, "name"));
            }
        }
        for (MapNode source : Nodes.maps(container, "envFrom")) {
            if (Nodes.text(source, isSecret() ? "secretRef" : "configMapRef", "name")
                    .equals(name)) {
                (keys.isEmpty() ? Collections.singleton("") : keys)
                        .forEach(key -> variables.add(Nodes.text(source, "prefix") + key));
            }
        }
        return variables;
    }

    public List<Mount> mounts(MapNode container) {
        List<Mount> mounts = new ArrayList<>();
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            boolean isFixed = mount.get("subPath") != null || mount.get("subPathExpr") != null;
            MapNode volume = Nodes.named(workload.volumes(), Nodes.text(mount, "name"));
            if (volume != null && hasChanged(volume, Nodes.text(mount, "subPath"))) {
                mounts.add(new Mount(Nodes.text(mount, "mountPath"), isFixed));
            }
        }
        return mounts;
    }

    /** Whether a file at the path of the volume, or below it, is a changed key. */
    private boolean hasChanged(MapNode volume, String path) {
        List<MapNode> sources = new ArrayList<>(Nodes.maps(volume, "projected", "sources"));
        sources.add(volume);
        for (MapNode source : sources) {
            Node files = Nodes.find(source, isSecret() ? "secret" : "configMap");
            if (files == null || !name.equals(Nodes.text(files, "name") + Nodes.text(files, "secretName"))) {
                continue;
            }
            List<MapNode> items = Nodes.maps(files, "items");
            if (items.isEmpty() && (path.isEmpty() || isChanged(path))) {
                return true;
            }
            for (MapNode item : items) {
                if (isChanged(Nodes.text(item, "key"))
                        && (path.isEmpty() || (Nodes.text(item, "path") + "/").startsWith(path + "/"))) {
                    return true;
                }
            }
        }
        return false;
    }
}
