package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.Recreation;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Warnings for a system that stores data and has no {@code SystemComparison}. Kubernetes applies these changes without checks, and
 * only the system's documentation says whether its data survives them.
 */
public final class UnknownSystem {
    private static final Rule VERSION = Rule.warning(
            "major-version-unknown",
            "statefulstack has no rules for this system; many do not start on the data of an older major version, or cannot"
                    + " be rolled back",
            "statefulstack");
    private static final Rule JOINING = Rule.warning(
            "new-members-unknown",
            "statefulstack has no rules for this system; new members start with empty volumes, and Kubernetes neither joins"
                    + " them to the cluster nor copies data",
            "statefulstack");
    private static final Rule PEERS = Rule.warning(
            "peers-unknown",
            "statefulstack has no rules for this system; during the rolling restart, some members have the old peer list and"
                    + " some the new one, and some systems read it only at bootstrap",
            "statefulstack");

    private UnknownSystem() {}

    public static void check(ChangedObject subject, StatefulSetPair set) {
        if (!keepsData(set.before()) || !keepsData(set.after())) {
            return;
        }
        for (MapNode container : set.after().containers()) {
            MapNode old = DataRisks.container(set.before(), Nodes.text(container, "name"));
            if (old != null && keepsData(set.after(), container)) {
                version(subject, old, container);
            }
        }
        if (set.before().replicas() == set.after().replicas()) {
            peers(subject, set);
        }
    }

    // ---- persistent data

    static boolean keepsData(Workload set) {
        return set.containers().stream().anyMatch(container -> keepsData(set, container));
    }

    private static boolean keepsData(Workload set, MapNode container) {
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            String volume = Nodes.text(mount, "name");
            MapNode listed = Nodes.named(set.volumes(), volume);
            boolean isClaim = Recreation.claims(set).containsKey(volume)
                    || (listed != null && listed.get("persistentVolumeClaim") != null);
            if (isClaim && !Nodes.text(mount, "readOnly").equals("true")) {
                return true;
            }
        }
        return false;
    }

    // ---- another major version

    private static void version(ChangedObject subject, MapNode before, MapNode after) {
        ImageReference old = Workload.image(before);
        ImageReference now = Workload.image(after);
        if (old == null || now == null || !old.lastSegment().equals(now.lastSegment())) {
            return;
        }
        int was = major(old);
        int is = major(now);
        if (was >= 0 && is > was) {
            String versions = now.lastSegment() + " " + old.tag() + " -> " + now.tag();
            subject.add(
                    Effect.AT_RISK,
                    VERSION,
                    subject.pair().partOf(Nodes.text(after, "name"), "image", before.get("image"), after.get("image")),
                    versions,
                    Fix.steps()
                            .before(
                                    "read-release-notes",
                                    "Read the release notes for " + versions
                                            + ": does the new version read the data of the"
                                            + " old one, or must you convert it first? Can both versions run side"
                                            + " by side? Can you roll back? Then take a backup.",
                                    List.of()));
        }
    }

    /** The first number of the tag; -1 where it shows no major version. */
    private static int major(ImageReference image) {
        String tag = image.tag() == null ? "" : image.tag();
        String number = tag.startsWith("v") ? tag.substring(1) : tag;
        int dash = number.indexOf('-');
        String[] parts = (dash < 0 ? number : number.substring(0, dash)).split("\\.", -1);
        // A single number counts builds, except for those images that Docker itself publishes.
        boolean isVersion = parts.length > 1 || !image.repository().contains("/") || image.hasSegment("library");
        // Four digits are a year, which says nothing about data.
        return isVersion && Names.isDecimal(parts[0], 3) ? Integer.parseInt(parts[0]) : -1;
    }

    // ---- more members

    static ScaleContract joining(StatefulSetPair set) {
        List<String> added = set.addedPods();
        return new ScaleContract(
                Effect.AT_RISK,
                JOINING,
                "",
                Fix.steps()
                        .before(
                                "read-about-joining:" + set.after().name(),
                                "Read how new members join " + set.after().name()
                                        + ": do they discover the others automatically,"
                                        + " how do they get their data, and can clients reach "
                                        + (added.size() == 1 ? added.getFirst() : "them") + " before that?",
                                List.of())
                        .then(Actions.rolled(set.after())));
    }

    // ---- other peers

    private static void peers(ChangedObject subject, StatefulSetPair set) {
        Set<String> old = VoterList.peers(set.before(), subject.versions().before());
        Set<String> now = VoterList.peers(set.after(), subject.versions().after());
        if (old.isEmpty() || now.isEmpty() || old.equals(now)) {
            return;
        }
        List<String> gone = new ArrayList<>(old);
        gone.removeAll(now);
        List<String> fresh = new ArrayList<>(now);
        fresh.removeAll(old);
        String what = (gone.isEmpty() ? "" : "removed from the peer list: " + String.join(", ", gone))
                + (gone.isEmpty() || fresh.isEmpty() ? "" : "; ")
                + (fresh.isEmpty() ? "" : "added to the peer list: " + String.join(", ", fresh));
        subject.add(
                Effect.AT_RISK,
                PEERS,
                subject.pair().spot("spec", "template"),
                what,
                Fix.steps()
                        .before(
                                "read-about-membership:" + set.after().name(),
                                "Read how " + set.after().name()
                                        + " changes its membership: does it read the list again, and"
                                        + " must you run a command first?",
                                List.of()));
    }
}
