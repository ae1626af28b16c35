package dev.statefulstack;

import dev.statefulstack.catalog.Systems;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.plan.KubernetesVersion;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * What Kubernetes will do with the next change of manifests, ours or anybody's.
 *
 * <pre>
 * {@code Change change = Changes.between(Snapshot.read("HEAD:deploy"), Snapshot.ofFiles("deploy", stack.manifests().files()));
 * if (change.has(Effect.FAILING)) {
 *     System.out.print(change.text());
 * }
 * }</pre>
 */
public final class Changes {
    private Changes() {}

    /**
     * Compares two folders or files, on Kubernetes 1.28.
     *
     * @throws dev.statefulstack.change.UnusableInputException if one cannot be read, or they have no object in common
     */
    public static Change between(Path old, Path now) {
        return between(Snapshot.of(old), Snapshot.of(now));
    }

    /**
     * Compares two versions, on Kubernetes 1.28.
     *
     * @throws dev.statefulstack.change.UnusableInputException if they have no object in common
     */
    public static Change between(Snapshot old, Snapshot now) {
        KubernetesVersion version = Objects.requireNonNull(KubernetesVersion.parse(KubernetesVersion.DEFAULT));
        return between(old, now, version, version);
    }

    /**
     * Compares two versions of a repository that has the same objects in a folder for each cluster, on Kubernetes 1.28.
     *
     * @return what happens in each cluster, by its folder; a single one has an empty name where there are no such folders
     * @throws dev.statefulstack.change.UnusableInputException if they have no object in common
     */
    public static Map<String, Change> byCluster(Snapshot old, Snapshot now) {
        Map<String, Change> changes = new LinkedHashMap<>();
        Snapshot.byCluster(old, now)
                .forEach(cluster -> changes.put(cluster.name(), between(cluster.before(), cluster.after())));
        return changes;
    }

    /**
     * Compares two versions.
     *
     * @param from the cluster's version that the old manifests run on
     * @param to the cluster's version that the new ones are applied to
     * @throws dev.statefulstack.change.UnusableInputException if they have no object in common
     */
    public static Change between(Snapshot old, Snapshot now, KubernetesVersion from, KubernetesVersion to) {
        return Systems.change(old, now, from, to);
    }
}
