package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.steps.RemovedVolumes;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/** Plans adding brokers to a running cluster, and decommissioning them. Kafka does not move existing partitions by itself. */
final class BrokerChange {
    private static final Rule TOO_FEW = Rule.error(
            "kafka-fewer-brokers-than-replicas",
            "existing topics keep their replication factor, so they stay under-replicated, and new topics cannot be"
                    + " created",
            "Apache Kafka documentation: replication");
    private static final Rule FEWER = Rule.warning(
            "kafka-brokers-removed",
            "partitions are assigned to brokers by id, and Kafka does not move them when a broker is removed",
            "Apache Kafka documentation: decommissioning brokers");
    private static final Rule MORE = Rule.info(
            "kafka-brokers-added",
            "new brokers get only new partitions",
            "Apache Kafka documentation: expanding your cluster");

    private BrokerChange() {}

    static ScaleContract scaleUp(StatefulSetPair set, KafkaServer server, Versions versions) {
        return new ScaleContract(Effect.IN_PLACE, MORE, "", rebalance(server, versions));
    }

    /** The steps that reassign existing partitions, so that the new brokers get some. */
    private static Fix rebalance(KafkaServer server, Versions versions) {
        Fix fix = Fix.steps().partOf(ProcedureKind.SCALE_UP).then(Actions.rolled(server.set()));
        reassign(server, versions, versions.after(), "spread-partitions", List.of(), fix::after);
        return fix;
    }

    /** Third-party manifests get the commands of Kafka's own tool, because {@code rebalance} finds only stacks. */
    private static void reassign(
            KafkaServer server,
            Versions versions,
            Documents running,
            String key,
            List<String> leaving,
            Fix.StepAdder add) {
        List<KafkaServer> brokers = brokersOfCluster(server, running);
        if (areOfStack(brokers, versions)
                && brokers.stream()
                        .anyMatch(each -> !leaving.containsAll(each.set().pods()))) {
            add.accept(
                    key,
                    leaving.isEmpty()
                            ? "Spread the partitions over all brokers, in throttled batches."
                            : "Move the partitions off " + String.join(", ", leaving) + ", in throttled batches.",
                    List.of(Reassignment.action(brokers, leaving, Collections.emptyMap())));
        } else {
            new AdminCommands(server).reassign(brokers(server, versions), add);
        }
    }

    static boolean areOfStack(List<KafkaServer> brokers, Versions versions) {
        return brokers.stream().allMatch(each -> versions.ops(each.set()) != null);
    }

    static ScaleContract scaleDown(StatefulSetPair set, KafkaServer server, Versions versions) {
        int brokers = 0;
        for (KafkaServer other : brokersOfCluster(server, versions.after())) {
            brokers += other.replicas();
        }
        int replicas = replicas(brokersOfCluster(server, versions.before()));
        return brokers < replicas
                ? ScaleContract.impossible(
                        TOO_FEW,
                        Counts.of(brokers, "broker") + ", and the replication factor is " + replicas,
                        "keep " + Counts.of(replicas, "broker")
                                + ", or first lower the replication factor of every topic")
                : new ScaleContract(
                        Effect.AT_RISK,
                        FEWER,
                        "",
                        decommission(Fix.steps(), server, set.removedPods(), server, versions)
                                .withoutVolumes(set)
                                .applyRequires(EmptyBrokers.precondition(
                                        server, set.removedPods(), versions.before(), versions))
                                .deletionRequires(EmptyBrokers.precondition(
                                        server, set.removedPods(), versions.after(), versions)));
    }

    /** Partitions are reassigned before their brokers stop, and a broker can be unregistered only after it has stopped. */
    private static Fix decommission(
            Fix fix, KafkaServer leaving, List<String> pods, KafkaServer staying, Versions versions) {
        AdminCommands tools = new AdminCommands(staying);
        reassign(
                staying,
                versions,
                versions.before(),
                "drain-brokers:" + leaving.set().name(),
                pods,
                fix::before);
        List<Action> unregister = new ArrayList<>();
        for (String pod : pods) {
            unregister.add(tools.call("kafka-cluster", "--id", Integer.toString(leaving.idOfPod(pod)))
                    .doneIf("not (currently )?registered")
                    .requiring(List.of(Preconditions.stopped(leaving.set(), pods)))
                    .requiring(EmptyBrokers.precondition(leaving, pods, versions.after(), versions)));
        }
        List<Action> commands = new ArrayList<>(List.of(Actions.gone(leaving.set(), pods)));
        commands.addAll(tools.loggedIn(unregister));
        return fix.partOf(ProcedureKind.SCALE_DOWN)
                .after("unregister-brokers", "Unregister the removed brokers." + tools.manualLoginHint(), commands);
    }

    /** The highest configured replication factor. */
    private static int replicas(List<KafkaServer> servers) {
        int most = 1;
        for (KafkaServer server : servers) {
            for (ConfigKey key : List.of(ConfigKey.FACTOR, ConfigKey.OFFSETS_FACTOR, ConfigKey.TRANSACTIONS_FACTOR)) {
                String text = server.setting(key);
                if (Names.isDecimal(text, 9)) {
                    most = Math.max(most, Integer.parseInt(text));
                }
            }
        }
        return most;
    }

    /** The ids of all brokers of the server's cluster in the new manifests, across StatefulSets. */
    private static String brokers(KafkaServer server, Versions versions) {
        StringJoiner ids = new StringJoiner(",");
        for (KafkaServer other : brokersOfCluster(server, versions.after())) {
            ids.add(ids(other));
        }
        return ids.toString();
    }

    /** The broker StatefulSets with the server's cluster id; only its own if it has no id. */
    static List<KafkaServer> brokersOfCluster(KafkaServer server, Documents documents) {
        String id = cluster(server);
        Collection<Document> near = id.isEmpty()
                ? documents.same(server.set().document())
                : documents.workloadsNaming(server.set().namespace(), id);
        List<KafkaServer> brokers = new ArrayList<>();
        for (KafkaServer other : KafkaServer.in(List.copyOf(near))) {
            if (other.isBroker() && cluster(other).equals(id)) {
                brokers.add(other);
            }
        }
        return brokers;
    }

    /** The cluster id, or the name of the Secret that has it; empty where there is neither. */
    private static String cluster(KafkaServer server) {
        MapNode variable = server.variable(Kafka.CLUSTER_VARIABLE);
        return variable == null
                ? ""
                : Nodes.text(variable, "value") + Nodes.text(variable, "valueFrom", "secretKeyRef", "name");
    }

    private static String ids(KafkaServer server) {
        StringJoiner ids = new StringJoiner(",");
        for (int i = 0; i < server.replicas(); i++) {
            ids.add(Integer.toString(server.idOf(server.set().firstOrdinal() + i)));
        }
        return ids.toString();
    }

    /** Reports a broker StatefulSet that is removed while other brokers of its cluster remain. */
    static void checkRemovedStatefulSets(Versions versions, Verdicts verdicts) {
        for (Pair gone : versions.pairs()) {
            KafkaServer old = gone.after() == null ? KafkaServer.nodeOf(gone.document()) : null;
            if (old == null
                    || old.isController()
                    || old.env(Kafka.CLUSTER_VARIABLE).isEmpty()) {
                continue;
            }
            List<KafkaServer> staying = brokersOfCluster(old, versions.after());
            if (!staying.isEmpty() && old.replicas() == 0) {
                verdicts.add(
                        Effect.AT_RISK,
                        FEWER,
                        gone.spot("spec", "replicas"),
                        "its brokers are stopped, and may still have partitions",
                        "unless you have moved their partitions, start them first, and remove them in a second change");
            } else if (!staying.isEmpty()) {
                String ids = brokers(old, versions);
                verdicts.add(
                        Effect.AT_RISK,
                        FEWER,
                        gone.spot("spec", "replicas"),
                        "removed broker ids: " + ids(old) + "; remaining: " + ids,
                        RemovedVolumes.ofRemovedSet(
                                        decommission(
                                                Fix.steps().delete(gone.document()),
                                                old,
                                                old.set().pods(),
                                                staying.getFirst(),
                                                versions),
                                        old.set(),
                                        staying.stream()
                                                .flatMap(each -> each.set().pods().stream())
                                                .toList())
                                .deletionRequires(
                                        EmptyBrokers.precondition(old, old.set().pods(), versions.after(), versions)));
            }
        }
    }

    /** Reports a broker StatefulSet that is added to a running cluster. */
    static void checkAddedStatefulSets(Versions versions, Verdicts verdicts) {
        for (Pair fresh : versions.pairs()) {
            KafkaServer now = fresh.before() == null ? KafkaServer.nodeOf(fresh.document()) : null;
            if (now == null
                    || now.isController()
                    || now.env(Kafka.CLUSTER_VARIABLE).isEmpty()) {
                continue;
            }
            StringJoiner ids = new StringJoiner(",");
            for (StatefulSetPair set : versions.sets()) {
                KafkaServer other = KafkaServer.nodeOf(set.before().document());
                if (other != null
                        && other.isBroker()
                        && other.env(Kafka.CLUSTER_VARIABLE).equals(now.env(Kafka.CLUSTER_VARIABLE))) {
                    ids.add(ids(other));
                }
            }
            if (ids.length() > 0) {
                verdicts.add(
                        Effect.IN_PLACE,
                        MORE,
                        fresh.spot("spec", "replicas"),
                        "new broker ids: " + ids(now) + "; existing: " + ids,
                        rebalance(now, versions));
            }
        }
    }
}
