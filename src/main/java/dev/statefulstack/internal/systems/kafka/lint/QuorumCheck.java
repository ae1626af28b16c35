package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.kafka.ClusterId;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaModeler;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Checks that all Kafka nodes in manifests have the same cluster id and voter list, and that every voter exists. */
public final class QuorumCheck implements ManifestCheck {
    private static final Rule ID_DIFFERS = Rule.error(
                    "kafka-cluster-id-differs",
                    "a volume keeps the cluster id that it was formatted with, and nodes with different cluster ids"
                            + " reject each other",
                    "bitnami/charts issue 31404")
            .fixInJava("call .clusterId(id), which applies to all nodes");
    private static final Rule ID_LOST = Rule.error(
                    "kafka-cluster-id-lost",
                    "without a valid id, Confluent's image does not start, and Apache's uses a default that many"
                            + " clusters share; the volumes keep it forever",
                    "apache/kafka docker/resources/common-scripts/configureDefaults; bitnami/charts issue 31404")
            .fixInJava("keep the computed id, or call .clusterId(id)");
    private static final Rule DIFFER = Rule.error(
                    "kafka-voters-differ",
                    "nodes with different lists of voters form different quorums, or none",
                    "Apache Kafka documentation: controller.quorum.voters")
            .fixInJava("keep the computed list in both StatefulSets");
    private static final Rule TWICE = Rule.error(
            "kafka-voter-twice",
            "Kafka accepts the list silently, and counts a voter that does not exist",
            "tested on Kafka 3.6.1 to 4.4.0");
    private static final Rule INCOMPLETE = Rule.error(
                    "kafka-voters-incomplete",
                    "a controller that is not in the voter list exits, and a voter that does not exist still counts"
                            + " toward the quorum size",
                    "Kafka's own checks in kafka.server.KafkaConfig; bitnami/charts issues 32637 and 34015")
            .fixInJava("call .replicas(n) or .dedicatedControllers(n), which compute both the voter list and the pods");
    private static final Rule NO_NODE = Rule.error(
                    "kafka-voter-is-no-node",
                    "no controller has this id, host name and port",
                    "bitnami/charts issues 17715 and 17797")
            .fixInJava("keep the computed voter list");
    private static final Rule ID_SHARED = Rule.error(
            "kafka-node-id-shared",
            "Kafka rejects a second node with the same id, and a broker with a voter's id exits",
            "Kafka's own checks in kafka.server.KafkaConfig");

    private static final Rule TWO_VOTERS = Rule.error(
                    "kafka-two-voters",
                    "a majority needs both controllers, so restarting either one loses the quorum",
                    "Apache Kafka documentation, KRaft: three or five controllers")
            .replacing("quorum-too-small");

    private static final Rule EVEN_VOTERS = Rule.warning(
                    "kafka-even-voters",
                    "a majority of four is three, so four controllers tolerate no more failures than three",
                    "Apache Kafka documentation, KRaft: three or five controllers")
            .replacing("quorum-even");
    private static final Rule CLUSTER_ID_PUBLIC = Rule.error(
                    "kafka-cluster-id-public",
                    "the image uses this id for every cluster that sets none, so it does not stop a node from"
                            + " joining the wrong cluster",
                    "apache/kafka docker/resources/common-scripts/configureDefaults")
            .fixInJava("keep the computed id, or call .clusterId(id)");

    private static final String CLUSTER_ID = "CLUSTER_ID";
    private static final String NEW_ID =
            "set " + CLUSTER_ID + " to the output of kafka-storage.sh random-uuid, the same on all nodes";
    /** The maximum number of voters that a fix lists. */
    private static final int LISTED = 9;

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        Set<String> seen = new LinkedHashSet<>();
        for (KafkaServer server : servers) {
            if (server.needsZooKeeper()) {
                continue;
            }
            clusterId(server, servers.getFirst());
            if (!server.isUnseenSetting(ConfigKey.VOTERS)) {
                String voters = server.setting(ConfigKey.VOTERS);
                if (seen.add(voters)) {
                    if (seen.size() > 1) {
                        server.reportSetting(
                                DIFFER,
                                ConfigKey.VOTERS,
                                "the voter list is '" + voters + "', and that of "
                                        + servers.getFirst().set().name() + " is '"
                                        + servers.getFirst().setting(ConfigKey.VOTERS) + "'",
                                "use the same list in both");
                    }
                    voters(server, servers);
                    number(server);
                }
            }
        }
        ids(servers);
    }

    private static void clusterId(KafkaServer server, KafkaServer first) {
        String id = server.env(CLUSTER_ID);
        if (server.mayBeSetElsewhere(CLUSTER_ID)) {
            return;
        }
        Violation shared = checkNotPublic(id);
        if (!ClusterId.isLegal(id)) {
            server.reportEnv(
                    ID_LOST,
                    CLUSTER_ID,
                    id.isEmpty() ? CLUSTER_ID + " is not set" : CLUSTER_ID + " is '" + id + "'",
                    NEW_ID);
        } else if (shared != null) {
            server.reportEnv(CLUSTER_ID, shared);
        } else if (!first.mayBeSetElsewhere(CLUSTER_ID) && !id.equals(first.env(CLUSTER_ID))) {
            server.reportEnv(
                    ID_DIFFERS,
                    CLUSTER_ID,
                    CLUSTER_ID + " is " + id + ", and that of " + first.set().name() + " is " + first.env(CLUSTER_ID),
                    "set the same " + CLUSTER_ID + " on all nodes: the id that is on their volumes");
        }
    }

    /** Checks that a cluster id is not the image's default. */
    public static @Nullable Violation checkNotPublic(String id) {
        String what = id + " is the image's default cluster id";
        return id.equals(ClusterId.IMAGE_DEFAULT)
                ? new Violation(CLUSTER_ID_PUBLIC, what, NEW_ID, "remove the call, or use a unique id")
                : null;
    }

    private static void number(KafkaServer server) {
        Violation even = checkCount(server.items(ConfigKey.VOTERS).size());
        if (even != null && !server.set().document().isReportedByStack(even.rule())) {
            server.reportSetting(even.rule(), ConfigKey.VOTERS, even.what(), even.fix());
        }
    }

    /** Checks the number of voters. */
    public static @Nullable Violation checkCount(int voters) {
        if (voters <= 0 || voters % 2 != 0) {
            return null;
        }
        return new Violation(
                voters == 2 ? TWO_VOTERS : EVEN_VOTERS,
                "the KRaft quorum has " + (voters == 2 ? "two" : Integer.toString(voters)) + " voters",
                "use " + (voters + 1) + " or " + (voters - 1));
    }

    private static void voters(KafkaServer server, List<KafkaServer> servers) {
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        List<String> voters = server.items(ConfigKey.VOTERS);
        boolean told = false;
        for (String voter : voters) {
            String id = voter.substring(0, Math.max(0, voter.indexOf('@')));
            String address = voter.substring(voter.indexOf('@') + 1);
            boolean newId = ids.add(id);
            if (!addresses.add(address) || !newId) {
                server.reportSetting(
                        TWICE,
                        ConfigKey.VOTERS,
                        voter + " has the same id or address as an earlier voter",
                        "list each controller once");
            }
            String problem = problem(id, address, servers);
            // Report once: a single cause, such as a renamed StatefulSet, affects all voters.
            if (problem != null && !told) {
                told = true;
                server.reportSetting(NO_NODE, ConfigKey.VOTERS, voter + ": " + problem, listAll(servers));
            }
        }
        int nodes = 0;
        for (KafkaServer other : servers) {
            nodes += other.isController() ? other.replicas() : 0;
        }
        if (voters.size() != nodes) {
            server.reportSetting(
                    INCOMPLETE,
                    ConfigKey.VOTERS,
                    "the list has " + Counts.of(voters.size(), "voter") + ", and the manifests have "
                            + Counts.of(nodes, "controller"),
                    listAll(servers));
        }
    }

    /** The fix, with the correct voter list for these nodes. */
    private static String listAll(List<KafkaServer> servers) {
        StringJoiner voters = new StringJoiner(",");
        int listed = 0;
        for (KafkaServer server : servers) {
            for (int i = 0; server.isController() && i < server.replicas() && listed < LISTED; i++, listed++) {
                int ordinal = server.set().firstOrdinal() + i;
                String id = nodeId(server, ordinal);
                voters.add((id.isEmpty() ? "<id>" : id) + "@" + server.host(ordinal) + ".<cluster domain>:"
                        + controllerPort(server));
            }
        }
        return "list each controller once: " + voters + (listed < LISTED ? "" : ",...");
    }

    private static String controllerPort(KafkaServer server) {
        List<String> names = server.items(ConfigKey.CONTROLLER_LISTENERS);
        for (ListenerAddress listener : server.listeners()) {
            if (names.contains(listener.name())) {
                return listener.port();
            }
        }
        return "<port>";
    }

    /** Why the voter entry matches no controller; null if it matches one. */
    private static @Nullable String problem(String id, String address, List<KafkaServer> servers) {
        int colon = address.lastIndexOf(':');
        int dot = address.indexOf('.');
        String pod = address.substring(0, dot >= 0 ? dot : Math.max(0, colon));
        String port = address.substring(colon + 1);
        for (KafkaServer server : servers) {
            Integer ordinal = server.isController() ? server.ordinal(pod) : null;
            if (ordinal != null) {
                String own = nodeId(server, ordinal);
                if (!own.isEmpty() && !own.equals(id)) {
                    return "the id of " + pod + " is " + own;
                }
                List<String> names = server.items(ConfigKey.CONTROLLER_LISTENERS);
                List<String> ports = new ArrayList<>();
                for (ListenerAddress listener : server.listeners()) {
                    if (names.contains(listener.name())) {
                        ports.add(listener.port());
                    }
                }
                return ports.isEmpty() || ports.contains(port)
                        ? null
                        : "its controller listens on " + String.join(" and ", ports);
            }
        }
        return "'" + pod + "' is not a controller";
    }

    private static void ids(List<KafkaServer> servers) {
        Map<String, KafkaServer> owners = new HashMap<>();
        for (KafkaServer server : servers) {
            List<String> own = new ArrayList<>();
            for (int i = 0; i < server.replicas(); i++) {
                own.add(nodeId(server, server.set().firstOrdinal() + i));
            }
            for (String id : own) {
                KafkaServer owner = id.isEmpty() ? null : owners.putIfAbsent(id, server);
                if (owner != null) {
                    server.reportSetting(
                            ID_SHARED,
                            server.idKey(),
                            "the node id " + id + " is also used in "
                                    + owner.set().name(),
                            "use the pod's ordinal as the id, and start the brokers' ordinals at "
                                    + KafkaModeler.FIRST_BROKER);
                    return;
                }
            }
        }
    }

    /** A pod's node id: its ordinal, unless the manifests set a literal value; empty if unknown. */
    private static String nodeId(KafkaServer server, int ordinal) {
        String text = server.setting(server.idKey());
        if (text.isEmpty() && server.needsZooKeeper()) {
            // ZooKeeper assigns a free id.
            return "";
        }
        if (text.isEmpty()) {
            return Integer.toString(server.idOf(ordinal));
        }
        return Names.isDecimal(text, 9) ? text : "";
    }
}
