package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Translates the volumes of a pod. ConfigMaps and Secrets become directories of the project, and all others named volumes. */
final class PodVolumes {
    private final LocalPod pod;

    /** The files by their paths in the project. */
    private final SortedMap<String, PodInputs.Content> files = new TreeMap<>();

    private final Set<String> withFiles = new HashSet<>();
    private final Set<String> data = new TreeSet<>();
    private final Set<String> scratch = new TreeSet<>();
    private final Set<String> subdirectories = new TreeSet<>();

    /** The scratch volumes that an init container mounts whole. It may write a file where a later container has its subPath. */
    private final Set<String> prefilled = new HashSet<>();

    /** Reports what the pod lacks locally. */
    PodVolumes(LocalPod pod, PodInputs inputs, Consumer<String> missing) {
        this.pod = pod;
        Workload workload = pod.workload();
        workload.claimTemplates().forEach(claim -> data.add(pod.volume(Nodes.text(claim, "metadata", "name"))));
        for (MapNode volume : workload.volumes()) {
            String name = Nodes.text(volume, "name");
            Map<String, PodInputs.Content> content = inputs.files(workload.namespace(), volume, missing);
            if (content != null) {
                withFiles.add(name);
                files.putAll(inDirectory(directory(workload, name), content));
            } else if (volume.get("emptyDir") != null || volume.get("ephemeral") != null) {
                scratch.add(pod.volume(name));
            } else {
                data.add(pod.volume(name));
                missing.accept("the content of the volume " + name);
            }
        }
    }

    static String directory(Workload pods, String volume) {
        return ComposeFile.FILES + LocalPod.id(pods) + "/" + volume + "/";
    }

    static Map<String, PodInputs.Content> inDirectory(String directory, Map<String, PodInputs.Content> content) {
        Map<String, PodInputs.Content> all = new TreeMap<>();
        content.forEach((path, file) -> all.put(directory + path, file));
        if (all.isEmpty()) {
            // Docker mounts no directory that does not exist. Kubernetes' own have hidden entries too.
            all.put(directory + "..empty", PodInputs.Content.of(new byte[0], false));
        }
        return all;
    }

    /** Call it for each container, in the order of their start. */
    List<MapNode> mounts(MapNode container, Map<String, String> variables, boolean isInit) {
        List<MapNode> mounts = new ArrayList<>();
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            String name = Nodes.text(mount, "name");
            String target = Nodes.text(mount, "mountPath");
            String part =
                    Nodes.text(mount, "subPath") + EnvReferences.expand(Nodes.text(mount, "subPathExpr"), variables);
            if (withFiles.contains(name)) {
                mounts.add(bind(directory(pod.workload(), name) + part, target));
                continue;
            }
            String volume = pod.volume(name);
            mounts.add(
                    volume(volume, part, target, Nodes.text(mount, "readOnly").equals("true")));
            if (!part.isEmpty() && !prefilled.contains(volume)) {
                subdirectories.add(volume + "/" + part);
            } else if (isInit && scratch.contains(volume)) {
                prefilled.add(volume);
            }
        }
        return mounts;
    }

    /** Mounts files of the project. The option {@code z} lets containers read them under SELinux. */
    private static MapNode bind(String path, String target) {
        return Trees.map(
                "type",
                "bind",
                "source",
                "./" + path.replaceFirst("/$", ""),
                "target",
                target,
                "read_only",
                true,
                "bind",
                Trees.map("selinux", "z"));
    }

    /** Without {@code nocopy}, Docker would fill a new volume from the image. */
    static MapNode volume(String name, String subPath, String target, boolean isReadOnly) {
        return Trees.map(
                "type",
                "volume",
                "source",
                name,
                "target",
                target,
                "read_only",
                isReadOnly ? true : null,
                "volume",
                Trees.map("nocopy", true, "subpath", subPath.isEmpty() ? null : subPath));
    }

    SortedMap<String, PodInputs.Content> files() {
        return files;
    }

    /** Returns the named volumes that outlast a change of the pod. */
    Set<String> data() {
        return data;
    }

    /** Returns the named volumes that a changed pod finds empty. */
    Set<String> scratch() {
        return scratch;
    }

    /** Returns the directories in named volumes that containers mount. The kubelet creates them, and Docker does not. */
    Set<String> subdirectories() {
        return subdirectories;
    }
}
