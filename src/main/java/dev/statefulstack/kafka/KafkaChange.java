package dev.statefulstack.kafka;

import dev.statefulstack.change.Action;
import dev.statefulstack.change.Credential;
import dev.statefulstack.change.Documents;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Pair;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.ScaleContract;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.SystemRules;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.plan.Version;
import dev.statefulstack.system.SystemSpec;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/** What Kafka's nodes make of another version of their manifests. */
public final class KafkaChange implements SystemRules {
    private static final Rule VOTERS = Rule.error(
            "kafka-voters-changed",
            "the voters of a static quorum are fixed when it first forms: Kafka 3.6 refuses to start with others;"
                    + " later versions start, and nodes without data can form a majority that has lost all metadata",
            "Kafka 3.6.1 to 4.4.0, tried; Apache Kafka documentation: KRaft, dynamic controller quorum");
    private static final Rule CLUSTER_ID = Rule.error(
            "kafka-cluster-id-changed",
            "a disk keeps the cluster id that it was formatted with, and a node with another id stops",
            "Apache Kafka: kafka.server.BrokerServer, meta.properties");
    private static final Rule NODE_ID = Rule.error(
            "kafka-node-id-changed",
            "a disk keeps the id of its node, and partitions and votes belong to that id; a node with another id stops",
            "Apache Kafka: meta.properties");
    private static final Rule ROLES = Rule.error(
            "kafka-roles-changed",
            "a node that no longer votes counts against the majority, and the replicas on a node that is no longer a"
                    + " broker are lost",
            "Apache Kafka documentation: process.roles");
    private static final Rule NEWER = Rule.info(
            "kafka-metadata-version",
            "after an upgrade, the cluster keeps the old metadata.version, and features of the new version stay off until it"
                    + " is raised",
            "Apache Kafka documentation: upgrading");
    private static final Rule OLDER = Rule.warning(
            "kafka-image-older",
            "a node stops when it does not know the cluster's metadata.version: that of the version that formatted"
                    + " the disks,"
                    + " or that was set after an upgrade, and it can be lowered only over versions that changed no"
                    + " metadata",
            "Apache Kafka documentation: upgrading to 4.0.1, metadata downgrade; KIP-778");

    private static final Rule PROTOCOL = Rule.warning(
            "kafka-listener-protocol-changed",
            "a listener speaks one protocol, so during a rolling restart, its clients reach only some of the brokers, and"
                    + " brokers that use it do not reach each other",
            "Apache Kafka documentation: listener.security.protocol.map");

    static final String CLUSTER_VARIABLE = "CLUSTER_ID";

    @Override
    public List<Rule> rules() {
        return Rule.in(KafkaChange.class, BrokerChange.class, RemovedUsers.class);
    }

    @Override
    public boolean owns(Workload set) {
        return Server.nodeOf(set.document()) != null;
    }

    @Override
    public String identity(Workload set) {
        Server server = Server.nodeOf(set.document());
        String id = server == null ? "" : server.env(CLUSTER_VARIABLE);
        return id.isEmpty() ? "" : set.document().isGenerated() ? clusterId(id) : CLUSTER_VARIABLE + "=" + id;
    }

    private static String clusterId(String id) {
        return ".clusterId(\"" + id + "\")";
    }

    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        return KafkaCredentials.of(workload, container);
    }

    @Override
    public ScaleContract scaling(StatefulSetPair set, Versions versions) {
        Server after = Objects.requireNonNull(Server.nodeOf(set.after().document()));
        if (after.isController()) {
            return ScaleContract.impossible(
                    VOTERS,
                    set.before().replicas() + " -> " + set.after().replicas() + " voters; "
                            + set.after().replicas() + " survive the loss of "
                            + (set.after().replicas() - 1) / 2,
                    "keep the number of nodes that vote; "
                            + (set.after().document().isGenerated()
                                    ? "for more brokers: call .moreBrokers(n), which adds nodes that do not vote"
                                    : "for more brokers: add a StatefulSet with other node ids, KAFKA_PROCESS_ROLES=broker and the"
                                            + " same voters"));
        }
        return set.after().replicas() > set.before().replicas()
                ? BrokerChange.more(set, after, versions)
                : BrokerChange.fewer(set, after, versions);
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {
        TreeSet<String> told = new TreeSet<>();
        for (StatefulSetPair set : versions.sets()) {
            Server before = Server.nodeOf(set.before().document());
            Server after = Server.nodeOf(set.after().document());
            if (before != null && after != null) {
                Members nodes = new Members(set, before, after, versions, verdicts);
                nodes.variable(
                        CLUSTER_ID,
                        CLUSTER_VARIABLE,
                        set.after().document().isGenerated()
                                ? "call " + clusterId(before.env(CLUSTER_VARIABLE))
                                : "keep the old one");
                nodes.variable(NODE_ID, after.variableOf(ConfigKey.NODE_ID), "keep where the id comes from");
                if (!new TreeSet<>(before.items(ConfigKey.ROLES)).equals(new TreeSet<>(after.items(ConfigKey.ROLES)))) {
                    nodes.variable(
                            ROLES, after.variableOf(ConfigKey.ROLES), "make a set of its own for the other role");
                }
                nodes.voters(told);
                nodes.protocols();
                nodes.image();
            }
        }
        replaced(versions, verdicts);
        BrokerChange.joined(versions, verdicts);
        BrokerChange.left(versions, verdicts);
        RemovedUsers.check(versions, verdicts);
    }

    /** Voters whose set is gone, while others found a cluster of the same id: clients would find it empty. */
    private static void replaced(Versions versions, Verdicts verdicts) {
        for (Pair gone : versions.pairs()) {
            Server old = gone.after() == null ? Server.nodeOf(gone.document()) : null;
            if (old == null || !old.isController() || old.env(CLUSTER_VARIABLE).isEmpty()) {
                continue;
            }
            for (Pair fresh : versions.pairs()) {
                Server now = fresh.before() == null ? Server.nodeOf(fresh.document()) : null;
                if (now != null
                        && now.isController()
                        && now.env(CLUSTER_VARIABLE).equals(old.env(CLUSTER_VARIABLE))) {
                    verdicts.add(
                            Effect.AT_RISK,
                            VOTERS,
                            fresh.spot("spec", "template"),
                            now.set().document() + " would vote instead of "
                                    + old.set().document() + ": an empty cluster under the same id",
                            "give the new cluster another name, mirror topics to it"
                                    + " (MirrorMaker 2), and "
                                    + "move clients when it has caught up");
                }
            }
        }
    }

    /** One set of nodes in both versions. */
    private record Members(StatefulSetPair set, Server before, Server after, Versions versions, Verdicts verdicts) {
        /** A variable that must stay as it is. */
        void variable(Rule rule, String name, String instead) {
            MapNode old = before.variable(name);
            MapNode now = after.variable(name);
            if (old == null || now == null || text(old).equals(text(now))) {
                return;
            }
            verdicts.add(
                    Effect.AT_RISK,
                    rule,
                    set.variable(KafkaPlanner.CONTAINER, name, before, after),
                    text(old) + " -> " + text(now),
                    instead);
        }

        private static String text(MapNode variable) {
            String value = Nodes.text(variable, "value");
            String field = Nodes.text(variable, "valueFrom", "fieldRef", "fieldPath");
            return value.isEmpty() ? (field.isEmpty() ? "(from elsewhere)" : field) : value;
        }

        /** One list is many sets' list; where the number of nodes that vote changes, that says it already. */
        void voters(Set<String> told) {
            List<String> old = before.items(ConfigKey.VOTERS);
            List<String> now = after.items(ConfigKey.VOTERS);
            if (old.isEmpty() || now.isEmpty() || new TreeSet<>(old).equals(new TreeSet<>(now))) {
                return;
            }
            boolean counted = old.size() != now.size();
            if (!counted && told.add(old + " " + now)) {
                List<String> lost = new ArrayList<>(old);
                lost.removeAll(now);
                String name = after.variableOf(ConfigKey.VOTERS);
                verdicts.add(
                        Effect.AT_RISK,
                        VOTERS,
                        set.variable(KafkaPlanner.CONTAINER, name, before, after),
                        lost.size() + " of " + old.size() + " voters are different: " + String.join(", ", lost)
                                + (lost.size() * 2 > old.size() ? "; no majority of the old ones is left" : ""),
                        "keep ids, names and port of the voters; a new name, namespace, cluster domain, first"
                                + " ordinal or "
                                + "controller port means another cluster, to which topics are mirrored (MirrorMaker 2)");
            }
        }

        /** A broker speaks one protocol on each of its listeners. */
        void protocols() {
            String between = after.setting(ConfigKey.INTER_BROKER_LISTENER);
            boolean clients = false;
            boolean members = false;
            StringJoiner changes = new StringJoiner(", ");
            for (ListenerAddress listener : after.listeners()) {
                String name = listener.name();
                String old = before.protocol(name);
                String now = after.protocol(name);
                boolean isOld = before.listeners().stream()
                        .anyMatch(other -> other.name().equals(name));
                if (isOld && !old.equals(now)) {
                    boolean internal = name.equalsIgnoreCase(between)
                            || after.items(ConfigKey.CONTROLLER_LISTENERS).contains(name);
                    members |= internal;
                    clients |= !internal || between.isEmpty();
                    changes.add(name + " " + old + " -> " + now);
                }
            }
            if (changes.length() == 0) {
                return;
            }
            Remedy remedy = Remedy.steps();
            if (clients) {
                remedy.before(
                        "Prepare the clients: the protocol changes for all of them at once. To move them one by one, apply another"
                                + " listener before this change"
                                + (set.after().document().isGenerated() ? " (.listener(name, port))" : "")
                                + ", and let them use it.",
                        List.of());
            }
            if (members) {
                remedy.stopFirst(set);
            }
            verdicts.add(
                    Effect.AT_RISK,
                    PROTOCOL,
                    set.variable(KafkaPlanner.CONTAINER, after.variableOf(ConfigKey.PROTOCOLS), before, after),
                    changes.toString(),
                    remedy);
        }

        /** Any broker can answer for the cluster; tools that ask a controller fail. Source: apache/kafka issue 19198. */
        private static AdminTools tools(Server server, Documents documents) {
            List<Server> brokers = BrokerChange.brokersBeside(server, documents);
            return new AdminTools(brokers.isEmpty() ? server : brokers.get(0));
        }

        /** Brokers go on with the old format, so that a way back is left. Source: FeatureCommand of 4.4.0, tried. */
        private void newer(Version was, Version is) {
            String release = is.major() + "." + is.minor();
            AdminTools tools = tools(after, versions.after());
            Action upgrade = is.major() < 4
                    ? tools.call("kafka-features", "upgrade", "--metadata", release)
                    : tools.raiseFeatures(release);
            verdicts.add(
                    Effect.IN_PLACE,
                    NEWER,
                    set.image(KafkaPlanner.CONTAINER, before, after),
                    "Kafka " + was + " -> " + is,
                    Remedy.steps()
                            .after(
                                    "When every node runs Kafka " + release
                                            + " and all works, let the cluster use the new"
                                            + " features. There is no way back to " + was + " afterwards."
                                            + tools.first(),
                                    tools.loggedIn(List.of(upgrade.endingRollback()))));
        }

        void image() {
            KafkaImage old = before.image();
            KafkaImage now = after.image();
            Version was = old == null ? null : old.kafka();
            Version is = now == null ? null : now.kafka();
            if (was != null && is != null && is.isBeyond(was)) {
                String refusal = KafkaImage.RELEASES.refusal(was, is);
                if (refusal.isEmpty()) {
                    newer(was, is);
                } else {
                    verdicts.add(
                            Effect.AT_RISK,
                            SystemSpec.VERSION_REFUSED,
                            set.image(KafkaPlanner.CONTAINER, before, after),
                            "Kafka " + was + " -> " + is,
                            refusal);
                }
            }
            if (was != null && is != null && was.isBeyond(is)) {
                verdicts.add(
                        Effect.AT_RISK,
                        OLDER,
                        set.image(KafkaPlanner.CONTAINER, before, after),
                        "Kafka " + was + " -> " + is,
                        "this works only if the older version knows the cluster's metadata.version, which this tells: "
                                + tools(before, versions.before()).printed("kafka-features", "describe"));
            }
        }
    }
}
