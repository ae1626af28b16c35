package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.Exclusion;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.TopicKeys;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Plans another replication factor. The Job may change {@code min.insync.replicas} in the same change, so replicas are added before it
 * runs, unless they need new brokers, and removed after it.
 */
record FactorChange(Spot spot, KafkaServer broker, Versions versions, Verdicts verdicts) {
    private static final Rule FACTOR = Rule.warning(
            "kafka-replication-factor-changed",
            "the replication factor applies when a topic is created; later, only a partition reassignment changes it",
            "Apache Kafka documentation: increasing replication factor");

    /** A factor is {@code default} if the manifests do not show it. */
    record Topic(String name, String before, String after, String minInSync) {
        /** Returns what a lower factor needs first; empty for nothing. */
        String obstacle(int brokers) {
            int factor = Integer.parseInt(after);
            if (Integer.parseInt(before) > brokers) {
                return "lower the factor of " + name + " first, and remove the brokers in a second change";
            }
            return factor < Integer.parseInt(before)
                            && Names.isDecimal(minInSync, 9)
                            && factor < Integer.parseInt(minInSync)
                    ? "keep the factor of " + name + ", or also lower its " + TopicKeys.MIN_IN_SYNC + " of " + minInSync
                            + " with .topicConfig"
                    : "";
        }

        /** Whether the lowered factor leaves no replica that a rebuild could take away. */
        boolean losesSpareReplica() {
            int needed = Names.isDecimal(minInSync, 9) ? Integer.parseInt(minInSync) : 1;
            return Integer.parseInt(after) <= needed && Integer.parseInt(before) > needed;
        }

        @Override
        public String toString() {
            return name + " " + before + " -> " + after;
        }
    }

    void check(List<Topic> topics) {
        if (topics.isEmpty()) {
            return;
        }
        String what = "another replication factor: "
                + TopicChange.names(topics.stream().map(Topic::toString).toList());
        List<KafkaServer> former = BrokerChange.brokersOfCluster(broker, versions.before());
        List<KafkaServer> brokers = BrokerChange.brokersOfCluster(broker, versions.after());
        if (broker.replicas() == 0
                || !BrokerChange.areOfStack(brokers, versions)
                || !topics.stream()
                        .allMatch(topic -> Names.isDecimal(topic.before(), 9) && Names.isDecimal(topic.after(), 9))) {
            Fix fix =
                    Fix.of("keep the factor, or also run statefulstack rebalance with --factor while the brokers run");
            verdicts.add(Effect.IGNORED, FACTOR, spot, what, broker.replicas() == 0 ? fix.needingPodsAfter() : fix);
            return;
        }
        int remaining = brokers.stream().mapToInt(KafkaServer::replicas).sum();
        String obstacle = topics.stream()
                .map(topic -> topic.obstacle(remaining))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        boolean isLowered =
                topics.stream().anyMatch(topic -> Integer.parseInt(topic.after()) < Integer.parseInt(topic.before()));
        verdicts.add(
                isLowered ? Effect.AT_RISK : Effect.IN_PLACE,
                FACTOR,
                spot,
                what,
                obstacle.isEmpty() ? steps(topics, former, brokers) : Fix.of(obstacle));
    }

    private Fix steps(List<Topic> topics, List<KafkaServer> former, List<KafkaServer> brokers) {
        int running = former.stream().mapToInt(KafkaServer::replicas).sum();
        Map<String, Integer> early = new TreeMap<>();
        Map<String, Integer> late = new TreeMap<>();
        for (Topic topic : topics) {
            int factor = Integer.parseInt(topic.after());
            boolean isRaised = factor > Integer.parseInt(topic.before());
            (isRaised && factor <= running ? early : late).put(topic.name(), factor);
        }
        // New replicas must not land on brokers that an earlier step has emptied.
        List<String> leaving = new ArrayList<>();
        former.forEach(each -> leaving.addAll(each.set().pods()));
        brokers.forEach(each -> leaving.removeAll(each.set().pods()));
        Fix fix = Fix.steps().partOf(ProcedureKind.REPLICATION_FACTOR);
        // Dedicated controllers can move, because they have no partitions.
        if (brokers.stream().anyMatch(each -> versions.movesVolumes(each.set()))) {
            topics.stream()
                    .filter(Topic::losesSpareReplica)
                    .forEach(topic -> fix.excluding(new Exclusion(
                            ProcedureKind.VOLUME_MOVE,
                            "the topic " + topic.name() + " would reject writes while a broker is rebuilt")));
        }
        if (!early.isEmpty()) {
            fix.before(
                    "add-replicas",
                    "Add replicas to the topics, in throttled batches.",
                    List.of(Reassignment.action(former, leaving, early)));
        }
        if (!late.isEmpty()) {
            List<Action> actions = new ArrayList<>();
            versions.after().in(broker.set().namespace()).stream()
                    .filter(job -> job.kind().equals("Job")
                            && job.name().startsWith(spot.object().name() + "-"))
                    .forEach(job -> actions.add(Actions.completed(job)));
            actions.add(Reassignment.action(brokers, List.of(), late));
            fix.after(
                    "change-factors",
                    "Change the replication factors when the Job has applied the topics' settings.",
                    actions);
        }
        return fix;
    }
}
