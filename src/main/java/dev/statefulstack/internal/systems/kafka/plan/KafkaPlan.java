package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.DataOwners;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.Shutdown;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.ExternalAddresses;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaModeler;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Kafka's rules for {@code plan}: how a change of the manifests affects a running cluster. */
public record KafkaPlan(SystemSpec spec) implements SystemPlan {
    private static final Rule VOTERS = Rule.error(
            "kafka-voters-changed",
            "the voters of a static KRaft quorum are fixed at bootstrap: Kafka 3.6 does not start with different voters;"
                    + " later versions start, and empty controllers can form a majority that has lost all metadata",
            "tested on Kafka 3.6.1 to 4.4.0; Apache Kafka documentation: KRaft, dynamic controller quorum");
    private static final Rule CLUSTER_ID = Rule.error(
            "kafka-cluster-id-changed",
            "a volume keeps the cluster id that it was formatted with, and a node with a different id exits",
            "Apache Kafka: kafka.server.BrokerServer, meta.properties");
    private static final Rule NODE_ID = Rule.error(
            "kafka-node-id-changed",
            "a volume keeps its node id, which replicas and votes belong to; a node with a different id exits",
            "Apache Kafka: meta.properties");
    private static final Rule ROLES = Rule.error(
            "kafka-roles-changed",
            "a voter that loses the controller role still counts toward the quorum size, and the replicas on a node that"
                    + " loses the broker role are lost",
            "Apache Kafka documentation: process.roles");
    private static final Rule NEWER = Rule.info(
            "kafka-metadata-version",
            "after an upgrade, the cluster keeps the old metadata.version, and features of the new version stay off until it"
                    + " is upgraded",
            "Apache Kafka documentation: upgrading");
    private static final Rule OLDER = Rule.warning(
            "kafka-image-older",
            "a node exits if it does not support the cluster's metadata.version, which is that of the version that formatted"
                    + " the volumes or was set after an upgrade; it can be downgraded only across versions without"
                    + " metadata changes",
            "Apache Kafka documentation: upgrading to 4.0.1, metadata downgrade; KIP-778");

    private static final Rule PROTOCOL = Rule.warning(
            "kafka-listener-protocol-changed",
            "a listener has one security protocol, so during a rolling restart, its clients reach only some of the brokers, and"
                    + " brokers that use it cannot reach each other",
            "Apache Kafka documentation: listener.security.protocol.map");

    private static final Rule INTER_BROKER = Rule.warning(
            "kafka-inter-broker-listener-changed",
            "a broker replicates only from leaders that advertise its inter-broker listener, so the ISR shrinks during the"
                    + " rolling restart, and writes can fail until the last broker has restarted",
            "tested on Kafka 4.4.0");

    private static final Rule INTERNAL_TOPICS = Rule.warning(
            "kafka-internal-topic-not-changed",
            "these settings apply only when Kafka creates __consumer_offsets or __transaction_state",
            "Apache Kafka documentation: broker configs");

    @Override
    public List<Rule> rules() {
        return Lists.concat(
                List.of(SharedVerdicts.VERSION_REFUSED),
                Rule.in(
                        KafkaPlan.class,
                        BrokerChange.class,
                        RemovedUsers.class,
                        TopicChange.class,
                        FirstDeclarations.class,
                        FactorChange.class));
    }

    @Override
    public boolean checksDowngrades() {
        return true;
    }

    @Override
    public String externalAddress(Document service, Supplier<List<Document>> manifests) {
        return ExternalAddresses.bootstrapIn(service, manifests);
    }

    /** A broker's controlled shutdown needs the controllers' quorum. */
    @Override
    public Shutdown shutdown(Workload set) {
        KafkaServer server = KafkaServer.nodeOf(set.document());
        return server != null && !server.isController() ? Shutdown.EARLY : Shutdown.TOGETHER;
    }

    /** The stack has no backups. A volume stores the cluster id and the node id, and a static quorum no addresses. */
    @Override
    public Relocation relocation(Workload set) {
        KafkaServer server = KafkaServer.nodeOf(set.document());
        String id = server == null ? "" : server.env(Kafka.CLUSTER_VARIABLE);
        String same = id.isEmpty()
                ? "the same cluster id"
                : set.document().isGenerated() ? clusterId(id) : Kafka.CLUSTER_VARIABLE + "=" + id;
        return Relocation.orReuseVolumes(
                "mirror the topics and consumer offsets with MirrorMaker 2, and switch the clients when it has caught up",
                " with " + same + " and the same node ids"
                        + (set.document().isGenerated() ? "" : ", if the controller quorum is static"));
    }

    @Override
    public Stream<DataOwner> owners(Grant grant, DataOwners declared) {
        return GrantReach.owners(grant, declared);
    }

    private static String clusterId(String id) {
        return ".clusterId(\"" + id + "\")";
    }

    @Override
    public String switchDowntime(Workload set) {
        KafkaServer server = KafkaServer.nodeOf(set.document());
        return server == null
                        || server.listeners().stream()
                                .noneMatch(listener -> listener.name().equals(ExternalAddresses.LISTENER))
                        || server.protocol(ExternalAddresses.LISTENER).equals("SASL_SSL")
                ? ""
                : "interrupts the external clients, because their port changes its protocol";
    }

    @Override
    public ScaleContract scaling(StatefulSetPair set, Versions versions) {
        KafkaServer after =
                Objects.requireNonNull(KafkaServer.nodeOf(set.after().document()));
        if (after.isController()) {
            return ScaleContract.impossible(
                    VOTERS,
                    set.before().replicas() + " -> " + Counts.of(set.after().replicas(), "voter") + "; a quorum of "
                            + set.after().replicas() + " tolerates "
                            + Counts.of((set.after().replicas() - 1) / 2, "failure"),
                    "keep the number of controllers; "
                            + (set.after().document().isGenerated()
                                    ? "for more brokers, call .moreBrokers(n), which adds broker-only nodes"
                                    : "for more brokers, add a StatefulSet with different node ids, KAFKA_PROCESS_ROLES=broker and the"
                                            + " same voters"));
        }
        return set.after().replicas() > set.before().replicas()
                ? BrokerChange.scaleUp(set, after, versions)
                : BrokerChange.scaleDown(set, after, versions);
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {
        TreeSet<String> told = new TreeSet<>();
        for (StatefulSetPair set : versions.sets()) {
            KafkaServer before = KafkaServer.nodeOf(set.before().document());
            KafkaServer after = KafkaServer.nodeOf(set.after().document());
            if (before != null && after != null) {
                Members nodes = new Members(set, before, after, versions, verdicts);
                nodes.variable(
                        CLUSTER_ID,
                        Kafka.CLUSTER_VARIABLE,
                        set.after().document().isGenerated()
                                ? "call " + clusterId(before.env(Kafka.CLUSTER_VARIABLE))
                                : "keep the old cluster id");
                nodes.variable(NODE_ID, after.variableOf(ConfigKey.NODE_ID), "keep the old source of the node id");
                if (!new TreeSet<>(before.items(ConfigKey.ROLES)).equals(new TreeSet<>(after.items(ConfigKey.ROLES)))) {
                    nodes.variable(
                            ROLES, after.variableOf(ConfigKey.ROLES), "add a separate StatefulSet for the other role");
                }
                nodes.voters(told);
                nodes.internalTopics(told);
                if (!nodes.protocols()) {
                    nodes.interBrokerListener(told);
                }
                nodes.image();
            }
        }
        replaced(versions, verdicts);
        BrokerChange.checkAddedStatefulSets(versions, verdicts);
        BrokerChange.checkRemovedStatefulSets(versions, verdicts);
        RemovedUsers.check(versions, verdicts);
        TopicChange.check(versions, verdicts);
    }

    /** Reports new controllers that replace a removed StatefulSet of the same cluster: they bootstrap an empty one. */
    private static void replaced(Versions versions, Verdicts verdicts) {
        for (Pair gone : versions.pairs()) {
            KafkaServer old = gone.after() == null ? KafkaServer.nodeOf(gone.document()) : null;
            if (old == null || !old.isController()) {
                continue;
            }
            for (Pair fresh : versions.pairs()) {
                KafkaServer now = fresh.before() == null ? KafkaServer.nodeOf(fresh.document()) : null;
                if (now != null && now.isController() && isSameCluster(old, now)) {
                    verdicts.addReplacement(
                            VOTERS,
                            old.set(),
                            fresh.spot("spec", "template"),
                            now.set().document() + " would replace the controllers of "
                                    + old.set().document() + ", and bootstrap an empty cluster",
                            migration(old, now));
                }
            }
        }
    }

    /** A stack can take its cluster id from a Secret. */
    private static boolean isSameCluster(KafkaServer old, KafkaServer now) {
        String id = old.env(Kafka.CLUSTER_VARIABLE);
        return (!id.isEmpty() && id.equals(now.env(Kafka.CLUSTER_VARIABLE))) || isSameStack(old, now);
    }

    private static boolean isSameStack(KafkaServer old, KafkaServer now) {
        Document before = old.set().document();
        Document after = now.set().document();
        return before.isGenerated() && after.isGenerated() && before.stackId().equals(after.stackId());
    }

    private static String migration(KafkaServer old, KafkaServer now) {
        if (!isSameStack(old, now)) {
            return "give the new cluster a different name, mirror the topics to it with MirrorMaker 2, and"
                    + " switch the clients when it has caught up";
        }
        String keep = old.isBroker() == now.isBroker()
                ? "keep " + old.set().document()
                : old.isBroker()
                        ? "remove .dedicatedControllers"
                        : "keep .dedicatedControllers(" + old.replicas() + ")";
        return keep + ". Only a new cluster can have other controllers: add a Kafka stack with a new name, and copy the"
                + " topics and offsets to it with StatefulStack.kafkaConnect(name).uses(newKafka).mirrors(oldKafka)."
                + " All clients stop for the cutover, and .uses(\""
                + old.set().document().stack()
                + "\", newKafka) keeps the names of their variables: see \"Cut over\" on the"
                + " manual's page about Kafka Connect";
    }

    /** One StatefulSet in the old and the new manifests. */
    private record Members(
            StatefulSetPair set, KafkaServer before, KafkaServer after, Versions versions, Verdicts verdicts) {
        /** Reports a change of a variable that must not change. */
        void variable(Rule rule, String name, String instead) {
            MapNode old = before.variable(name);
            MapNode now = after.variable(name);
            if (old == null || now == null || text(old).equals(text(now))) {
                return;
            }
            verdicts.add(
                    Effect.AT_RISK,
                    rule,
                    set.variable(KafkaModeler.CONTAINER, name, before, after),
                    text(old) + " -> " + text(now),
                    instead);
        }

        private static String text(MapNode variable) {
            String value = Nodes.text(variable, "value");
            String field = Nodes.text(variable, "valueFrom", "fieldRef", "fieldPath");
            return value.isEmpty() ? (field.isEmpty() ? "(from a reference)" : field) : value;
        }

        /** Reports a changed voter list once for all StatefulSets. A changed number of voters is reported by {@code scaling}. */
        void voters(Set<String> told) {
            List<String> old = before.items(ConfigKey.VOTERS);
            List<String> now = after.items(ConfigKey.VOTERS);
            if (old.isEmpty() || now.isEmpty() || identities(old).equals(identities(now))) {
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
                        set.variable(KafkaModeler.CONTAINER, name, before, after),
                        lost.size() + " of " + Counts.of(old.size(), "voter") + " changed: " + String.join(", ", lost)
                                + (lost.size() * 2 > old.size() ? "; no majority of the old voters is left" : ""),
                        "keep the voters' ids, host names and port; a new name, namespace, cluster domain, first"
                                + " ordinal or controller port needs a new cluster, to which you mirror the topics with"
                                + " MirrorMaker 2");
            }
        }

        private Set<String> identities(List<String> voters) {
            Set<String> identities = new TreeSet<>();
            voters.forEach(voter -> identities.add(set.switchesPorts() ? voter.replaceFirst(":[0-9]+$", "") : voter));
            return identities;
        }

        /** Reports, once for each stack, the settings that the existing internal topics do not follow. */
        void internalTopics(Set<String> told) {
            for (ConfigKey key : List.of(
                    ConfigKey.OFFSETS_FACTOR,
                    ConfigKey.TRANSACTIONS_FACTOR,
                    ConfigKey.OFFSETS_PARTITIONS,
                    ConfigKey.TRANSACTIONS_PARTITIONS)) {
                boolean isFactor = key.name().endsWith("factor");
                String standard = isFactor ? "3" : "50";
                String old = before.setting(key).isEmpty() ? standard : before.setting(key);
                String now = after.setting(key).isEmpty() ? standard : after.setting(key);
                // A chart keeps its settings in a file.
                boolean isSeen = !before.isUnseenSetting(key)
                        && !after.isUnseenSetting(key)
                        && (set.before().document().isGenerated()
                                || (!before.setting(key).isEmpty()
                                        && !after.setting(key).isEmpty()));
                if (isSeen
                        && after.isBroker()
                        && !old.equals(now)
                        && told.add(set.after().document().stackId() + " " + key.name())) {
                    verdicts.add(
                            Effect.IGNORED,
                            INTERNAL_TOPICS,
                            set.variable(KafkaModeler.CONTAINER, after.variableOf(key), before, after),
                            key.name() + " " + old + " -> " + now + ": an existing topic keeps " + old,
                            isFactor
                                    ? "also change the replicas of the topic's partitions with kafka-reassign-partitions"
                                    : "keep the old value: the number of partitions decides where each group or transaction"
                                            + " is stored");
                }
            }
        }

        /** Reports, once for each stack, a switch to a listener that old and new brokers do not both advertise. */
        void interBrokerListener(Set<String> told) {
            String old = before.interBrokerListener();
            String now = after.interBrokerListener();
            // The rules for secure() know which of its switches are safe.
            if (old.isEmpty() || now.isEmpty() || old.equals(now) || set.changesSecurity() || !mixesBrokers()) {
                return;
            }
            boolean isNew = before.lacksListener(now);
            boolean isRemoved = after.lacksListener(old);
            if (!(isNew || isRemoved) || !told.add(set.after().document().stackId() + " " + INTER_BROKER.id())) {
                return;
            }
            List<String> changes = new ArrayList<>();
            if (isNew) {
                changes.add("add and advertise the listener " + now + " on a port of its own");
            }
            changes.add("set " + ConfigKey.INTER_BROKER_LISTENER + " to " + now);
            if (isRemoved) {
                changes.add("remove the listener " + old);
            }
            verdicts.add(
                    Effect.AT_RISK,
                    INTER_BROKER,
                    set.variable(
                            KafkaModeler.CONTAINER, after.variableOf(ConfigKey.INTER_BROKER_LISTENER), before, after),
                    old + " -> " + now + ", but "
                            + (isNew ? "the running brokers lack " + now : "the restarted brokers lack " + old),
                    Fix.of("make " + (changes.size() == 2 ? "two" : "three") + " changes, and let each rollout finish: "
                                    + String.join("; ", changes))
                            .withDowntime("writes can fail during the rollout"));
        }

        /** Whether brokers of both versions run at the same time. */
        private boolean mixesBrokers() {
            return before.isBroker()
                    && after.isBroker()
                    && before.replicas() > 0
                    && after.replicas() > 0
                    && (after.replicas() > 1
                            || KafkaServer.brokersIn(BrokerChange.brokersOfCluster(after, versions.after())) > 1);
        }

        /** Reports listeners whose security protocol changes, and returns whether all members stop for that. */
        boolean protocols() {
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
                return false;
            }
            Fix fix = Fix.steps();
            if (clients) {
                fix.before(
                        "prepare-clients",
                        "Prepare the clients: the protocol changes for all of them at once. To migrate them one by one, add another"
                                + " listener before this change"
                                + (set.after().document().isGenerated() ? " (.listener(name, port))" : "")
                                + ", and switch them to it.",
                        List.of());
            }
            if (members) {
                fix.stopFirst(set);
            }
            verdicts.add(
                    Effect.AT_RISK,
                    PROTOCOL,
                    set.variable(KafkaModeler.CONTAINER, after.variableOf(ConfigKey.PROTOCOLS), before, after),
                    changes.toString(),
                    fix);
            return members;
        }

        /** Uses a broker, because the tools fail against a controller. Source: apache/kafka issue 19198. */
        private static AdminCommands tools(KafkaServer server, Documents documents) {
            List<KafkaServer> brokers = BrokerChange.brokersOfCluster(server, documents);
            return new AdminCommands(brokers.isEmpty() ? server : brokers.getFirst());
        }

        /** An upgrade keeps the old metadata version, so a rollback stays possible. Source: FeatureCommand of 4.4.0, tested. */
        private void newer(Version was, Version is) {
            String release = is.major() + "." + is.minor();
            AdminCommands tools = tools(after, versions.after());
            Action upgrade = is.major() < 4
                    ? tools.call("kafka-features", "upgrade", "--metadata", release)
                    : tools.raiseFeatures(release);
            verdicts.add(
                    Effect.IN_PLACE,
                    NEWER,
                    set.image(KafkaModeler.CONTAINER, before, after),
                    "Kafka " + was + " -> " + is,
                    Fix.steps()
                            .partOf(ProcedureKind.UPGRADE)
                            .after(
                                    "finalize-upgrade",
                                    "When every node runs Kafka " + release
                                            + " and the cluster is healthy, finalize the upgrade to enable the new"
                                            + " features. You cannot roll back to " + was + " afterwards."
                                            + tools.manualLoginHint(),
                                    tools.loggedIn(
                                            List.of(upgrade.endingRollback().pointOfNoReturn()))));
        }

        void image() {
            KafkaDistribution old = before.running();
            KafkaDistribution now = after.running();
            Version was = old == null ? null : old.kafka();
            Version is = now == null ? null : now.kafka();
            if (was != null && is != null && is.isBeyond(was)) {
                String refusal = KafkaDistribution.RELEASES.unsupportedUpgradeFix(was, is);
                if (refusal.isEmpty()) {
                    newer(was, is);
                } else {
                    verdicts.add(
                            Effect.AT_RISK,
                            SharedVerdicts.VERSION_REFUSED,
                            set.image(KafkaModeler.CONTAINER, before, after),
                            "Kafka " + was + " -> " + is,
                            refusal);
                }
            }
            if (was != null && is != null && was.isBeyond(is)) {
                verdicts.add(
                        Effect.AT_RISK,
                        OLDER,
                        set.image(KafkaModeler.CONTAINER, before, after),
                        "Kafka " + was + " -> " + is,
                        "downgrade only if the older version supports the cluster's metadata.version. Check it with: "
                                + tools(before, versions.before()).printed("kafka-features", "describe"));
            }
        }
    }
}
