package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Recreation;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Changes to a StatefulSet after which members may not find, or be unable to read, their data. */
public record DataRisks(ChangedObject subject, StatefulSetPair set, boolean systemChecksDowngrades) {
    private static final Rule USER = Rule.warning(
            "pod-user-changed",
            "existing files keep their old owner, so the process may not be able to read them; or the kubelet changes the"
                    + " owner of every file at mount time, which is slow on a full volume",
            "k8s.io/api core/v1 types.go PodSecurityContext fsGroup, fsGroupChangePolicy");
    private static final Rule PATH = Rule.error(
            "data-path-changed",
            "members start with an empty directory: they copy all data again, or bootstrap a second cluster",
            "statefulstack");
    private static final Rule OLDER = Rule.warning(
            "image-goes-back",
            "an older version may not be able to read what a newer one has written; few systems support downgrades",
            "statefulstack");
    private static final Rule CLAIM_NAME = Rule.error(
            "claim-names-changed",
            "a StatefulSet finds its volumes by PVC name, so members get new, empty volumes; the old ones are"
                    + " orphaned",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getPersistentVolumeClaimName");

    private static final String SEPARATORS = " \t\n,;=\"':";

    public void check() {
        claims();
        for (Difference difference : subject.below("spec", "template", "spec")) {
            String last = difference.path().getLast();
            boolean context = difference.path().contains("securityContext");
            if (context && List.of("fsGroup", "runAsUser", "runAsGroup").contains(last) && !isSame(last)) {
                subject.add(
                        Effect.AT_RISK,
                        USER,
                        difference,
                        difference.values(),
                        "try it on one pod: set spec.updateStrategy.rollingUpdate.partition to "
                                + (set.after().replicas() - 1)
                                + ", apply, check that pod's log, then set the partition to 0");
            }
        }
        for (MapNode container : set.after().containers()) {
            MapNode old = container(set.before(), Nodes.text(container, "name"));
            if (old != null) {
                if (!set.isTakenOver()) {
                    mounts(old, container);
                    paths(old, container);
                }
                image(old, container);
            }
        }
    }

    /** Whether each container's effective value stays the same, whether it is set on the pod or on the container. */
    private boolean isSame(String field) {
        List<MapNode> before = set.before().containers();
        // The only one may have another name now.
        boolean alone = before.size() == 1 && set.after().containers().size() == 1;
        for (MapNode container : set.after().containers()) {
            MapNode old = alone ? before.getFirst() : container(set.before(), Nodes.text(container, "name"));
            if (old == null || !security(set.before(), old, field).equals(security(set.after(), container, field))) {
                return false;
            }
        }
        return true;
    }

    private static String security(Workload set, MapNode container, String field) {
        String own = Nodes.text(container, "securityContext", field);
        return own.isEmpty() ? Nodes.text(set.template(), "spec", "securityContext", field) : own;
    }

    static @Nullable MapNode container(Workload set, String name) {
        return Nodes.named(set.containers(), name);
    }

    private void claims() {
        List<String> gone = new ArrayList<>(Recreation.claims(set.before()).keySet());
        gone.removeAll(Recreation.claims(set.after()).keySet());
        if (gone.isEmpty()) {
            return;
        }
        List<String> volumes = new ArrayList<>();
        for (String claim : gone) {
            for (String pod : set.before().pods()) {
                volumes.add(claim + "-" + pod);
            }
        }
        subject.add(
                Effect.AT_RISK,
                CLAIM_NAME,
                subject.pair().spot("spec", "volumeClaimTemplates"),
                "the volume claim template " + String.join(", ", gone) + " was removed, so new pods no longer mount "
                        + String.join(", ", volumes),
                "keep the name; otherwise, copy or rebind each volume before the StatefulSet is recreated");
    }

    // ---- where data is

    /** The mount paths of each PVC, with their subPaths. */
    private static Map<String, String> claimMounts(Workload set, MapNode container) {
        Map<String, String> mounts = new LinkedHashMap<>();
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            String volume = Nodes.text(mount, "name");
            if (isClaim(set, volume)) {
                String place = Nodes.text(mount, "mountPath");
                String below = Nodes.text(mount, "subPath") + Nodes.text(mount, "subPathExpr");
                mounts.merge(
                        volume,
                        below.isEmpty() ? place : place + " (subPath " + below + ")",
                        (first, second) -> first + ", " + second);
            }
        }
        return mounts;
    }

    private static boolean isClaim(Workload set, String volume) {
        MapNode listed = Nodes.named(set.volumes(), volume);
        return set.hasClaimTemplate(volume) || (listed != null && listed.get("persistentVolumeClaim") != null);
    }

    private void mounts(MapNode before, MapNode after) {
        Map<String, String> now = claimMounts(set.after(), after);
        for (Map.Entry<String, String> mount : claimMounts(set.before(), before).entrySet()) {
            String place = now.getOrDefault(mount.getKey(), "");
            if (!place.equals(mount.getValue()) && !isClaimGone(mount.getKey())) {
                subject.add(
                        Effect.AT_RISK,
                        PATH,
                        subject.pair()
                                .partOf(
                                        Nodes.text(after, "name"),
                                        "volumeMounts",
                                        Nodes.find(before, "volumeMounts"),
                                        Nodes.find(after, "volumeMounts")),
                        "the volume " + mount.getKey() + " was mounted at " + mount.getValue() + ", and is now "
                                + (place.isEmpty() ? "not mounted" : "at " + place),
                        "keep the path, or move the data on every member first");
            }
        }
    }

    /** A removed volume claim template has its own verdict. */
    private boolean isClaimGone(String claim) {
        return Recreation.claims(set.before()).containsKey(claim)
                && !Recreation.claims(set.after()).containsKey(claim);
    }

    /** Reports variables and arguments that named a directory on a PVC, and now name a different one. */
    private void paths(MapNode before, MapNode after) {
        List<String> roots = mountPaths(set.before(), before);
        for (MapNode variable : Nodes.maps(before, "env")) {
            String name = Nodes.text(variable, "name");
            Node now = Nodes.named(Nodes.maps(after, "env"), name);
            path(
                    "env[" + name + "]",
                    after,
                    on(roots, variable.get("value")),
                    now == null ? null : on(roots, Nodes.find(now, "value")),
                    variable,
                    now);
        }
        for (String words : List.of("command", "args")) {
            Node now = after.get(words);
            path(
                    words,
                    after,
                    on(roots, before.get(words)),
                    now == null ? null : on(roots, now),
                    before.get(words),
                    now);
        }
    }

    private void path(
            String field,
            MapNode container,
            Set<String> before,
            @Nullable Set<String> after,
            @Nullable Node nodeBefore,
            @Nullable Node nodeAfter) {
        // Without the variable, the server uses its default, which is unknown.
        if (before.isEmpty() || after == null || after.containsAll(before)) {
            return;
        }
        TreeSet<String> lost = new TreeSet<>(before);
        lost.removeAll(after);
        subject.add(
                Effect.AT_RISK,
                PATH,
                subject.pair().partOf(Nodes.text(container, "name"), field, nodeBefore, nodeAfter),
                "data is in " + String.join(", ", lost) + ", which the manifest no longer names",
                "keep the directory, or move the data on every member first");
    }

    private static List<String> mountPaths(Workload set, MapNode container) {
        List<String> paths = new ArrayList<>();
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            String volume = Nodes.text(mount, "name");
            if (isClaim(set, volume)) {
                paths.add(Nodes.text(mount, "mountPath"));
            }
        }
        return paths;
    }

    /** The paths at or below {@code roots} that the strings contain. */
    private static Set<String> on(List<String> roots, @Nullable Node node) {
        TreeSet<String> found = new TreeSet<>();
        if (node instanceof ListNode list) {
            for (Node item : list.items()) {
                found.addAll(on(roots, item));
            }
        } else if (node instanceof ScalarNode scalar) {
            for (String token : Lists.tokens(scalar.text(), SEPARATORS)) {
                for (String root : roots) {
                    if (token.equals(root) || token.startsWith(root + "/")) {
                        found.add(token);
                    }
                }
            }
        }
        return found;
    }

    // ---- what wrote the data

    private boolean isServer(Workload members, MapNode container) {
        return members.isMain(container) && subject.versions().ops(members) != null;
    }

    /** Reports a downgrade, unless the system has its own rule for that. */
    private void image(MapNode before, MapNode after) {
        if (systemChecksDowngrades) {
            return;
        }
        ImageReference old = Workload.image(before);
        ImageReference now = Workload.image(after);
        boolean isServer = isServer(set.before(), before) && isServer(set.after(), after);
        if (old == null || now == null || !(isServer || old.lastSegment().equals(now.lastSegment()))) {
            return;
        }
        Version was = isServer ? subject.versions().serverVersion(set.before()) : old.version();
        Version is = isServer ? subject.versions().serverVersion(set.after()) : now.version();
        if (was != null
                && is != null
                && !is.isAtLeast(was)
                && !claimMounts(set.after(), after).isEmpty()) {
            subject.add(
                    Effect.AT_RISK,
                    OLDER,
                    subject.pair().partOf(Nodes.text(after, "name"), "image", before.get("image"), after.get("image")),
                    was + " -> " + is,
                    "read the system's documentation about downgrades, and take a backup first");
        }
    }
}
