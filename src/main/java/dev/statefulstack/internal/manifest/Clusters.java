package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Groups the manifests of a repository by the Kubernetes cluster that they are applied to.
 *
 * <p>No file declares this, but an object exists only once in a cluster. So two folders that define the same object belong
 * to different clusters, and so does each sibling folder. Files in parent folders apply to all clusters. A duplicate within one
 * folder remains a mistake. What a kustomization builds counts as a subfolder of its folder, because it is applied without the
 * kustomizations below it.
 *
 * <p>All revisions of a repository have the same clusters: a split in one revision applies to all.
 *
 * @param <T> a manifest
 */
public final class Clusters<T> {
    /** The name of the subfolder for the output of a kustomization. */
    private static final String OWN = ".";

    /** Names of sibling folders that apply to all clusters, unless one of their objects is also defined elsewhere. */
    private static final List<String> FOR_ALL = List.of(OWN, "all", "base", "common", "global", "shared");

    /**
     * The manifests of one cluster.
     *
     * @param folders of the cluster; empty if there is only one cluster
     * @param versions the manifests of each revision, in the order of {@link #add}
     */
    public record Cluster<T>(List<String> folders, List<List<T>> versions) {
        /** The folders in one line. */
        public String name() {
            return String.join(", ", folders);
        }
    }

    /** One revision of the repository. */
    private record Version<T>(List<T> manifests, Map<String, List<Integer>> byFolder) {}

    /** The folders of one cluster. */
    private record Group(Set<String> names, List<List<Folder>> parts) {}

    private final Function<T, String> file;
    private final Function<T, String> kustomization;
    private final Function<T, MapNode> root;
    private final List<Version<T>> versions = new ArrayList<>();
    private final Folder top = new Folder("");

    /**
     * Creates an instance without manifests.
     *
     * @param file the path of a manifest's file
     * @param kustomization the path of the kustomization file that applies a manifest; empty if there is none
     * @param root the content of a manifest
     */
    public Clusters(Function<T, String> file, Function<T, String> kustomization, Function<T, MapNode> root) {
        this.kustomization = kustomization;
        this.file = file;
        this.root = root;
    }

    /** Adds a version. */
    public Clusters<T> add(List<T> manifests) {
        Map<String, List<Integer>> byFolder = new TreeMap<>();
        Map<String, Set<String>> places = new HashMap<>();
        Set<String> aboveKustomizations = aboveKustomizations(manifests);
        for (int i = 0; i < manifests.size(); i++) {
            T manifest = manifests.get(i);
            String applying = kustomization.apply(manifest);
            String home = parent(applying.isEmpty() ? file.apply(manifest) : applying);
            if (aboveKustomizations.contains(home)) {
                home = home.isEmpty() ? OWN : home + "/" + OWN;
            }
            Groups.add(byFolder, home, i);
            String name = object(root.apply(manifest));
            if (!name.isEmpty()) {
                places.computeIfAbsent(name, each -> new LinkedHashSet<>()).add(home);
            }
        }
        byFolder.keySet().forEach(this::folder);
        places.values().forEach(this::split);
        versions.add(new Version<>(manifests, byFolder));
        return this;
    }

    /** Returns the folders of the kustomizations, and all folders above them. */
    private Set<String> aboveKustomizations(List<T> manifests) {
        Set<String> folders = new HashSet<>();
        for (T manifest : manifests) {
            String path = kustomization.apply(manifest);
            while (!path.isEmpty() && folders.add(parent(path))) {
                path = parent(path);
            }
        }
        return folders;
    }

    /** Returns the folder of a file or folder, or an empty string at the top. */
    private static String parent(String path) {
        String slashes = path.replace('\\', '/');
        return slashes.substring(0, Math.max(0, slashes.lastIndexOf('/')));
    }

    /** Returns the object's identity, or an empty string if a duplicate would not indicate two clusters. */
    private static String object(MapNode root) {
        String kind = Nodes.text(root, "kind");
        String name = Nodes.text(root, "metadata", "name");
        // Several systems often each define the Namespace that they share.
        if (name.isEmpty() || kind.equals("Namespace")) {
            return "";
        }
        String version = Nodes.text(root, "apiVersion");
        String group = version.substring(0, Math.max(0, version.indexOf('/')));
        return String.join("/", group, kind, Nodes.text(root, "metadata", "namespace"), name);
    }

    private Folder folder(String path) {
        Folder found = top;
        for (int end = path.isEmpty() ? -1 : 0; end >= 0 && end < path.length(); ) {
            int slash = path.indexOf('/', end + 1);
            String below = slash < 0 ? path : path.substring(0, slash);
            found = found.children.computeIfAbsent(below, Folder::new);
            end = below.length();
        }
        return found;
    }

    /** Marks the folders where the paths diverge. In tree order, comparing adjacent paths finds all such folders. */
    private void split(Collection<String> places) {
        if (places.size() < 2) {
            return;
        }
        List<String> sorted = new ArrayList<>(places);
        sorted.sort((one, other) -> one.replace('/', '\0').compareTo(other.replace('/', '\0')));
        for (int i = 1; i < sorted.size(); i++) {
            Folder found = top;
            Folder one = found;
            Folder other = found;
            while (one != null && one == other) {
                found = one;
                one = found.towards(sorted.get(i - 1));
                other = found.towards(sorted.get(i));
            }
            if (one != null && other != null) {
                found.isSplit = true;
                one.isTwice = true;
                other.isTwice = true;
            }
        }
    }

    /** The clusters in the order of their folders; at least one. */
    public List<Cluster<T>> all() {
        Map<String, Group> groups = top.groups();
        List<Cluster<T>> clusters = new ArrayList<>();
        for (Group group : groups.values()) {
            boolean isOnly = groups.size() == 1;
            List<List<T>> parts = new ArrayList<>();
            for (Version<T> version : versions) {
                parts.add(isOnly ? version.manifests() : of(group, version));
            }
            clusters.add(new Cluster<>(isOnly ? List.of() : List.copyOf(group.names()), parts));
        }
        return clusters;
    }

    private static <T> List<T> of(Group group, Version<T> version) {
        Set<Integer> found = new TreeSet<>();
        for (List<Folder> folders : group.parts()) {
            for (Folder folder : folders) {
                found.addAll(version.byFolder().getOrDefault(folder.path, List.of()));
            }
        }
        List<T> manifests = new ArrayList<>(found.size());
        found.forEach(index -> manifests.add(version.manifests().get(index)));
        return manifests;
    }

    private static final class Folder {
        private final String path;
        private final Map<String, Folder> children = new TreeMap<>();

        /** Whether its subfolders belong to different clusters. */
        private boolean isSplit;

        /** Whether one of its objects is also defined in a sibling folder. */
        private boolean isTwice;

        Folder(String path) {
            this.path = path;
        }

        /** Returns the subfolder that contains the path, or null if the path is this folder. */
        private @Nullable Folder towards(String below) {
            if (below.length() <= path.length()) {
                return null;
            }
            int slash = below.indexOf('/', path.length() + 1);
            return children.get(slash < 0 ? below : below.substring(0, slash));
        }

        private String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }

        /** Groups by the distinguishing folder names: kafka/eu and redis/eu belong to the same cluster. */
        private Map<String, Group> groups() {
            List<Folder> forAll = new ArrayList<>(List.of(this));
            Map<String, Group> found = new TreeMap<>();
            for (Folder child : children.values()) {
                Map<String, Group> groups = child.groups();
                boolean isOne = groups.size() == 1;
                boolean isForAll = !isSplit || (!child.isTwice && FOR_ALL.contains(child.name()));
                for (Map.Entry<String, Group> group : groups.entrySet()) {
                    if (isOne && isForAll) {
                        group.getValue().parts().forEach(forAll::addAll);
                        continue;
                    }
                    String key = isSplit ? child.name() + (isOne ? "" : "/" + group.getKey()) : group.getKey();
                    Group same =
                            found.computeIfAbsent(key, name -> new Group(new LinkedHashSet<>(), new ArrayList<>()));
                    same.names()
                            .addAll(
                                    isOne
                                            ? List.of(child.name().equals(OWN) && !path.isEmpty() ? path : child.path)
                                            : group.getValue().names());
                    same.parts().addAll(group.getValue().parts());
                }
            }
            if (found.isEmpty()) {
                found.put("", new Group(new LinkedHashSet<>(), new ArrayList<>()));
            }
            found.values().forEach(group -> group.parts().add(forAll));
            return found;
        }
    }
}
