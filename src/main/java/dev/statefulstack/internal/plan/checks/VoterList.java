package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a list that names every member of a StatefulSet, which suggests that the members vote: ZooKeeper's servers, etcd's
 * initial cluster, Kafka's voters. A seed list names only some members, so it does not count.
 */
final class VoterList {
    private static final Pattern RANGE = Pattern.compile("([a-z0-9][a-z0-9.-]*)-\\{([0-9]{1,4})\\.{2,3}([0-9]{1,4})}");

    private VoterList() {}

    static boolean isOf(Workload set, Documents documents) {
        if (set.replicas() < 2) {
            return false;
        }
        // Most lists are in the StatefulSet itself.
        if (hasList(set.document(), set)) {
            return true;
        }
        for (Document document : documents.naming(set.namespace(), set.firstPod())) {
            if (hasList(document, set)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasList(Document document, Workload set) {
        Node from = switch (document.kind()) {
            case "ConfigMap" -> Nodes.find(document.root(), "data");
            case "StatefulSet" -> Nodes.find(document.root(), "spec", "template", "spec");
            default -> null;
        };
        return from != null
                && from.scalars().stream()
                        .map(ScalarNode::text)
                        .anyMatch(text -> text.contains(set.name() + "-")
                                && named(text, set).containsAll(set.pods()));
    }

    /** The members that a string names one by one, or as {@code minio-{0...3}}. */
    private static Set<String> named(String text, Workload set) {
        Set<String> members = new TreeSet<>();
        for (String name : Documents.names(text)) {
            if (isMember(name, set)) {
                members.add(name);
            }
        }
        Matcher range = RANGE.matcher(text);
        while (range.find()) {
            int last = Integer.parseInt(range.group(3));
            for (int i = Integer.parseInt(range.group(2));
                    i <= last && range.group(1).equals(set.name());
                    i++) {
                members.add(set.name() + "-" + i);
            }
        }
        return members;
    }

    private static boolean isMember(String name, Workload set) {
        return name.startsWith(set.name() + "-")
                && Names.isDecimal(name.substring(set.name().length() + 1), 4);
    }

    /** The members that the pod template and its own ConfigMaps name, whatever the number of replicas. */
    static Set<String> named(Workload set, Documents documents) {
        Set<String> members = new TreeSet<>();
        peers(set.template(), set, 1, members);
        for (Document document : documents.configMapsOf(set)) {
            Node data = Nodes.find(document.root(), "data");
            if (data != null) {
                peers(data, set, 1, members);
                members.addAll(BootstrapGate.podsIn(Nodes.text(data, BootstrapGate.SYSTEM_FILE), set.name()));
            }
        }
        return members;
    }

    /** The members in all lists of the StatefulSet and its ConfigMaps. A single name is not a list. */
    static Set<String> peers(Workload set, Documents documents) {
        Set<String> peers = new TreeSet<>();
        peers(set.template(), set, 2, peers);
        for (Document document : documents.naming(set.namespace(), set.firstPod())) {
            Node data = Nodes.find(document.root(), "data");
            if (document.kind().equals("ConfigMap") && data != null) {
                peers(data, set, 2, peers);
            }
        }
        return peers;
    }

    private static void peers(Node node, Workload set, int shortest, Set<String> peers) {
        for (ScalarNode scalar : node.scalars()) {
            if (scalar.text().contains(set.name() + "-")) {
                Set<String> named = named(scalar.text(), set);
                if (named.size() >= shortest) {
                    peers.addAll(named);
                }
            }
        }
    }
}
