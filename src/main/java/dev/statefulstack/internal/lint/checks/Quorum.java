package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/** Checks the number of voters, for systems that declare where their voters are listed. */
final class Quorum implements ManifestCheck {
    private static final Rule DIFFER = Rule.error(
            "quorum-voters-differ-from-replicas",
            "a voter without a pod counts against the majority, and a pod that is not a voter does not join",
            "etcd documentation: --initial-cluster; ZooKeeper documentation: server.x");
    private static final Rule MALFORMED = Rule.warning(
            "quorum-voters-malformed",
            "the image copies each entry into the server's configuration, where it must be the address of one voter",
            "confluentinc/kafka-images zookeeper/include/etc/confluent/docker/zookeeper.properties.template");

    /**
     * The voters of a StatefulSet.
     *
     * @param system that they belong to
     * @param items the listed voters; empty if the manifests have no list
     * @param value the node of the list, or else of the StatefulSet
     * @param path of that node
     */
    record Voters(ServerFacts system, List<String> items, Node value, String path) {
        int listed() {
            return items.size();
        }

        /** Returns the number of listed voters, or else of replicas. */
        int of(Workload set) {
            return items.isEmpty() ? set.replicas() : items.size();
        }
    }

    @Override
    public List<Rule> rules() {
        return List.of(QuorumRules.EVEN, QuorumRules.TOO_SMALL, DIFFER, MALFORMED);
    }

    @Override
    public void check(Inventory all) {
        for (Workload set : all.sets()) {
            Voters voters = votersOf(set, all);
            if (voters != null) {
                check(set, voters);
                for (ServerFacts.ListedIn place : voters.system().voters().lists()) {
                    for (MapNode container : set.containers()) {
                        checkSyntax(set, container, voters.system(), place);
                    }
                }
            }
        }
    }

    private static void checkSyntax(Workload set, MapNode container, ServerFacts system, ServerFacts.ListedIn place) {
        ServerFacts.ListSyntax syntax = place.syntax();
        ImageReference image = Workload.image(container);
        if (syntax == null || image == null || !image.lastSegment().equals(syntax.image())) {
            return;
        }
        Voters voters = listed(system, container, place);
        String entry = voters == null ? null : firstMalformed(voters, place);
        // A variable or the container's command may still produce a valid list.
        if (voters != null && entry != null && !entry.contains("$") && !Nodes.contains(container, place.name() + "=")) {
            set.report(
                    MALFORMED,
                    voters.value(),
                    voters.path(),
                    syntax.image() + " reads '" + entry + "' as the address of one voter",
                    "write the list as " + syntax.example());
        }
    }

    /** Returns the first entry that is not one voter, or null. A list with such an entry cannot be counted. */
    private static @Nullable String firstMalformed(Voters voters, ServerFacts.ListedIn place) {
        ServerFacts.ListSyntax syntax = place.syntax();
        for (String item : voters.items()) {
            if (syntax != null && !item.matches(syntax.entry())) {
                return item;
            }
        }
        return null;
    }

    private static void check(Workload set, Voters voters) {
        Violation even = QuorumRules.checkCount(voters.of(set));
        if (set.document().isFromFile()) {
            set.document().report(voters.value(), voters.path(), even);
        } else if (even != null && !set.document().isReported(even.rule())) {
            // A stack derives the list from its replicas, so the finding points there.
            set.document().report("spec.replicas", even);
        }
        if (voters.listed() > 0
                && !voters.system().voters().haveRules()
                && voters.listed() != set.replicas()
                && areAllOf(set, voters.items())) {
            set.report(
                    DIFFER,
                    voters.value(),
                    voters.path(),
                    "the voter list has " + Counts.of(voters.listed(), "entry", "entries")
                            + ", but the StatefulSet has " + Counts.of(set.replicas(), "pod"),
                    "list every pod once");
        }
    }

    private static boolean areAllOf(Workload set, List<String> items) {
        for (String item : items) {
            if (!item.contains(set.name() + "-")) {
                return false;
            }
        }
        return true;
    }

    /** Returns the voters, or null if the StatefulSet runs no known quorum-based system. */
    static @Nullable Voters votersOf(Workload set, Inventory all) {
        for (MapNode container : set.containers()) {
            Voters voters = votersOf(set, container, all);
            if (voters != null) {
                return voters;
            }
        }
        return null;
    }

    private static @Nullable Voters votersOf(Workload set, MapNode container, Inventory all) {
        for (ServerFacts system : all.facts()) {
            for (ServerFacts.ListedIn place : system.voters().lists()) {
                Voters listed = listed(system, container, place);
                if (listed != null && firstMalformed(listed, place) == null) {
                    return listed;
                }
            }
        }
        ImageReference image = Workload.image(container);
        Node replicas = Nodes.find(set.document().root(), "spec", "replicas");
        for (ServerFacts system : all.facts()) {
            if (image != null && system.voters().images().contains(image.lastSegment())) {
                Node place = replicas == null ? set.document().root() : replicas;
                return new Voters(system, List.of(), place, "spec.replicas");
            }
        }
        return null;
    }

    private static @Nullable Voters listed(ServerFacts system, MapNode container, ServerFacts.ListedIn place) {
        String name = Workload.containerName(container);
        if (place.name().startsWith("--")) {
            Nodes.Argument list = Nodes.argument(container, place.name());
            return list == null
                    ? null
                    : new Voters(system, items(list.value(), place), list.word(), name + " " + list.field());
        }
        MapNode found = Nodes.named(Nodes.maps(container, "env"), place.name());
        Node value = found == null ? null : found.get("value");
        return value == null
                ? null
                : new Voters(system, items(Nodes.text(value), place), value, name + " env " + place.name());
    }

    /** One item for each voter; ZooKeeper's observers do not vote. */
    private static List<String> items(String list, ServerFacts.ListedIn place) {
        List<String> items = new ArrayList<>();
        StringTokenizer tokens = new StringTokenizer(list, place.separators());
        while (tokens.hasMoreTokens()) {
            String item = tokens.nextToken().strip();
            if (!item.isEmpty() && !item.contains(":observer")) {
                items.add(item);
            }
        }
        return items;
    }
}
