package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.Declarations;
import dev.statefulstack.internal.systems.kafka.KafkaOptions;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.Retention;
import dev.statefulstack.internal.systems.kafka.TopicKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plans a change of the declared topics and quotas, which it reads from the ConfigMap of {@code KafkaState}. */
final class TopicChange {
    private static final Rule REMOVED = Rule.warning(
            "kafka-topic-not-deleted",
            "the Job never deletes a topic, so its records and settings stay",
            "statefulstack");
    private static final Rule FEWER = Rule.error(
            "kafka-partitions-reduced",
            "Kafka cannot remove partitions from a topic",
            "Apache Kafka documentation: modifying topics");
    private static final Rule COLLIDES = Rule.warning(
            "kafka-topic-collides",
            "the removed topic stays, and Kafka refuses a name that differs from it only in dots and underscores",
            "statefulstack");
    private static final Rule REVOKED = Rule.info(
            "kafka-certificate-revoked",
            "the Job removes the certificate's ACLs, so its clients are denied at once, also on open connections",
            "statefulstack");
    private static final Rule MORE = Rule.info(
            "kafka-partitions-added",
            "existing records stay where they are, so new records of a key can go to another partition and be read out of order",
            "Apache Kafka documentation: modifying topics");
    static final Rule RETENTION = Rule.warning(
            "kafka-retention-shortened",
            "brokers delete the records beyond the new limit within minutes, and a revert does not restore them",
            "Apache Kafka documentation: retention.ms, log.retention.check.interval.ms");
    private static final Rule QUOTAS = Rule.warning(
            "kafka-job-removed",
            "the Job goes away with the last declaration, so nothing removes what it has set",
            "statefulstack");

    /** The most names in one message. */
    private static final int SHOWN = 10;

    private final Spot spot;
    private final KafkaServer was;
    private final KafkaServer broker;
    private final Declarations before;
    private final Declarations after;
    private final Versions versions;
    private final Verdicts verdicts;

    private TopicChange(Pair config, KafkaServer was, KafkaServer broker, Versions versions, Verdicts verdicts) {
        this.versions = versions;
        this.spot = config.spot("data", Declarations.FILE);
        this.was = was;
        this.broker = broker;
        this.before = Declarations.parse(text(config.before(), Declarations.FILE));
        this.after = Declarations.parse(text(config.after(), Declarations.FILE));
        this.verdicts = verdicts;
    }

    private static String text(@Nullable Document config, String file) {
        return config == null ? "" : Nodes.text(config.root(), "data", file);
    }

    static void check(Versions versions, Verdicts verdicts) {
        Map<String, Pair> configs = new HashMap<>();
        for (Pair pair : versions.pairs()) {
            if (pair.kind().equals("ConfigMap") && pair.name().endsWith("-" + DesiredState.JOB)) {
                configs.put(pair.document().stackId(), pair);
            }
        }
        for (StatefulSetPair set : configs.isEmpty() ? List.<StatefulSetPair>of() : versions.sets()) {
            KafkaServer was = KafkaServer.nodeOf(set.before().document());
            KafkaServer broker = KafkaServer.nodeOf(set.after().document());
            Pair config = broker != null && broker.isBroker()
                    ? configs.remove(set.after().document().stackId())
                    : null;
            if (config != null && was != null && broker != null) {
                TopicChange change = new TopicChange(config, was, broker, versions, verdicts);
                change.topics();
                change.certificates();
                if (config.after() == null) {
                    change.withoutJob(
                            text(config.before(), DesiredState.LOGINS).lines().toList());
                }
            }
        }
    }

    private void certificates() {
        Map<String, String> revoked = new TreeMap<>(before.certificates());
        revoked.values().removeAll(after.certificates().values());
        report(Effect.IN_PLACE, REVOKED, "the former certificate is revoked: ", List.copyOf(revoked.keySet()), "");
    }

    private void topics() {
        List<String> removed = new ArrayList<>();
        List<String> fewer = new ArrayList<>();
        List<String> more = new ArrayList<>();
        List<FactorChange.Topic> factors = new ArrayList<>();
        List<String> shorter = new ArrayList<>();
        before.topics().forEach((name, old) -> {
            KafkaOptions.Topic now = after.topics().get(name);
            if (now == null) {
                removed.add(name);
                return;
            }
            if (now.partitions() != old.partitions()) {
                (now.partitions() < old.partitions() ? fewer : more)
                        .add(name + " " + old.partitions() + " -> " + now.partitions());
            }
            if (!Objects.equals(old.factor(), now.factor())
                    && !factor(old, before).equals(factor(now, after))) {
                factors.add(new FactorChange.Topic(
                        name,
                        factor(old, before),
                        factor(now, after),
                        after.config(name).getOrDefault(TopicKeys.MIN_IN_SYNC, broker.setting(ConfigKey.MIN_IN_SYNC))));
            }
            List<String> losses =
                    Retention.of(after.config(name), broker).lossesSince(Retention.of(before.config(name), was));
            if (!losses.isEmpty()) {
                shorter.add(name + " (" + String.join(", ", losses) + ")");
            }
        });
        List<KafkaOptions.Topic> added = after.topics().values().stream()
                .filter(topic -> !before.topics().containsKey(topic.name()))
                .toList();
        FirstDeclarations first = new FirstDeclarations(spot, was, broker, versions, verdicts);
        shorter.addAll(first.losses(added, after));
        more.addAll(first.morePartitions(added));
        report(
                Effect.IGNORED,
                FEWER,
                "fewer partitions: ",
                fewer,
                "keep the number, or declare a new topic and move its producers and consumers there");
        report(Effect.IN_PLACE, MORE, "more partitions: ", more, "");
        new FactorChange(spot, broker, versions, verdicts).check(factors);
        report(
                Effect.AT_RISK,
                RETENTION,
                "shorter retention: ",
                shorter,
                "keep the old settings until no consumer needs the older records");
        if (!removed.isEmpty()) {
            removed(removed);
            collisions(removed);
        }
    }

    private void collisions(List<String> removed) {
        Map<String, String> kept = new HashMap<>();
        removed.forEach(name -> kept.put(name.replace('.', '_'), name));
        List<String> pairs = new ArrayList<>();
        for (String name : after.topics().keySet()) {
            String other = kept.get(name.replace('.', '_'));
            if (other != null) {
                pairs.add(name + " collides with " + other);
            }
        }
        report(Effect.IGNORED, COLLIDES, "not created: ", pairs, "use another name, or delete the old topic first");
    }

    private static String factor(KafkaOptions.Topic topic, Declarations declared) {
        return topic.factor() != null ? topic.factor().toString() : declared.defaultFactor();
    }

    private void report(Effect effect, Rule rule, String what, List<String> topics, String fix) {
        if (!topics.isEmpty()) {
            verdicts.add(effect, rule, spot, what + names(topics), fix);
        }
    }

    static String names(List<String> all) {
        return Counts.first(SHOWN, all);
    }

    /** The command is in the text and is no step, so that neither {@code apply} nor a pasted procedure runs it. */
    private void removed(List<String> topics) {
        // The tool takes a regular expression.
        String pattern = String.join("|", topics).replace(".", "[.]");
        verdicts.add(
                Effect.LEFT_BEHIND,
                REMOVED,
                spot,
                "no longer declared, but still in the Kafka cluster: " + names(topics),
                "when nobody needs the records any more, delete them with: "
                        + new AdminCommands(broker).printed("kafka-topics", "--delete", "--topic", pattern));
    }

    private void withoutJob(List<String> logins) {
        List<String> left = new ArrayList<>();
        logins.forEach(login -> left.add("the login " + login));
        if (!before.customMinInSync().isEmpty()
                && !before.customMinInSync().equals(broker.setting(ConfigKey.MIN_IN_SYNC))) {
            left.add(TopicKeys.MIN_IN_SYNC + "=" + before.customMinInSync());
        }
        before.quotas().forEach(quota -> left.add(quota.key() + " of " + quota.name()));
        report(
                Effect.IGNORED,
                QUOTAS,
                "still in effect: ",
                left,
                "declare one topic while you remove them, so that the Job runs once more");
    }
}
