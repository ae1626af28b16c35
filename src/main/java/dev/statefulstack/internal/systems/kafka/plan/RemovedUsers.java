package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.kafka.KafkaCredentials;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.Sasl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** SCRAM users that the Job of {@code ScramUsers} no longer writes. */
final class RemovedUsers {
    private static final Rule KEPT = Rule.warning(
            "kafka-user-not-deleted",
            "SCRAM credentials are in the cluster's metadata, and the Job only adds and updates them",
            "tested on Kafka 4.4.0");

    private RemovedUsers() {}

    static void check(Versions versions, Verdicts verdicts) {
        Map<String, Set<String>> removed = new HashMap<>();
        Map<String, Set<String>> kept = new HashMap<>();
        for (Pair pair : versions.pairs()) {
            if (pair.kind().equals("Job")) {
                collect(pair.before(), removed);
                collect(pair.after(), kept);
            }
        }
        removed.forEach((stack, users) -> users.removeAll(kept.getOrDefault(stack, new TreeSet<>())));
        for (StatefulSetPair set : versions.sets()) {
            Set<String> users = removed.get(set.before().document().stackId());
            KafkaServer broker = users == null || users.isEmpty()
                    ? null
                    : KafkaServer.nodeOf(set.after().document());
            if (users != null && broker != null && broker.isBroker()) {
                report(set, new AdminCommands(broker), users, verdicts);
                users.clear();
            }
        }
    }

    private static void collect(@Nullable Document job, Map<String, Set<String>> users) {
        if (job != null) {
            new Workload(job)
                    .containers()
                    .forEach(container -> users.computeIfAbsent(job.stackId(), name -> new TreeSet<>())
                            .addAll(KafkaCredentials.scramUsers(container).keySet()));
        }
    }

    private static void report(StatefulSetPair set, AdminCommands tools, Set<String> users, Verdicts verdicts) {
        List<Action> commands = new ArrayList<>();
        for (String user : users) {
            commands.add(tools.call(
                            "kafka-configs",
                            "--alter",
                            "--entity-type",
                            "users",
                            "--entity-name",
                            user,
                            "--delete-config",
                            Sasl.SCRAM_MECHANISMS.getFirst())
                    .doneIf("does not exist")
                    .deletingData());
        }
        verdicts.add(
                Effect.IGNORED,
                KEPT,
                set.pair().spot("spec", "template"),
                "removed from the manifests, but still in the Kafka cluster: " + String.join(", ", users),
                Fix.steps()
                        .after(
                                "delete-users",
                                "Delete the removed SCRAM users when no client needs them. Their ACLs stay."
                                        + tools.manualLoginHint(),
                                tools.loggedIn(commands)));
    }
}
