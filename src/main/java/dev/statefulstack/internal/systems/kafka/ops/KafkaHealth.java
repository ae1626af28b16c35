package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.plan.AdminCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The queries of {@code doctor --ask-servers}. They run on brokers, because dedicated controllers have no listener for the tools. */
final class KafkaHealth {

    /** A rotation changes the mounted password before the brokers restart, and a custom authorizer may deny the broker's user. */
    private static final String REJECTED =
            "(SaslAuthentication|ClusterAuthorization)Exception|Authentication failed: Invalid username or password";

    /** Source: apache/kafka tools/TopicCommand.java. It does not count the replicas that a reassignment is adding. */
    private static final Pattern PARTITION = Pattern.compile(
            "Topic: (\\S+)\\s+Partition: (\\d+)\\s+Leader: (\\S+)\\s+Replicas: ([\\d,]*)\\s+Isr: ?([\\d,]*)");

    private KafkaHealth() {}

    static List<HealthCheck> questions(Workload set, String pod) {
        KafkaServer server = KafkaServer.nodeOf(set.document());
        if (server == null || !server.isBroker()) {
            return List.of();
        }
        String container = server.text("name");
        List<HealthCheck> questions = new ArrayList<>();
        AdminCommands tools = new AdminCommands(server, pod);
        // Each tool is a JVM, so a broker starts only one if the others can describe the quorum.
        boolean isFirst = pod.equals(set.firstPod());
        if (!server.needsZooKeeper() && (!isFirst || set.replicas() == 1)) {
            questions.add(quorum(server, pod));
        }
        if (isFirst) {
            // The tool prints nothing if all is well.
            String describe = tools.script(
                    "kafka-topics", "--describe", "--under-replicated-partitions", "--unavailable-partitions");
            questions.add(HealthCheck.of(
                            container,
                            List.of("bash", "-c", describe + " && echo described"),
                            "(?m)^described$",
                            KafkaHealth::partitions)
                    .slow()
                    .unless(REJECTED));
        }
        if (!server.setting(ConfigKey.LOG_DIRS).isEmpty()) {
            questions.add(HealthCheck.of(
                    container,
                    // Prints the stray directories that hold records.
                    List.of(
                            "bash",
                            "-c",
                            ("for d in ${%s//,/ }; do for f in \"$d\"/*-stray/*.log; do"
                                            + " [ -s \"$f\" ] && echo \"${f%%/*}\"; done; done; echo checked")
                                    .formatted(server.variableOf(ConfigKey.LOG_DIRS))),
                    "(?m)^checked$",
                    KafkaHealth::strays));
        }
        return List.copyOf(questions);
    }

    static HealthCheck quorum(KafkaServer broker, String pod) {
        String describe = new AdminCommands(broker, pod).script("kafka-metadata-quorum", "describe", "--replication");
        return HealthCheck.of(
                        broker.text("name"),
                        List.of("bash", "-c", describe),
                        "(?m)^NodeId\\s",
                        answer -> laggingVoters(broker, answer))
                .slow()
                .unless(REJECTED);
    }

    private static List<Fact> partitions(String answer) {
        List<String> offline = new ArrayList<>();
        List<String> underReplicated = new ArrayList<>();
        Set<String> behind = new TreeSet<>();
        long missingReplicas = 0;
        for (MatchResult row : PARTITION.matcher(answer).results().toList()) {
            List<String> missing = new ArrayList<>(List.of(row.group(4).split(",")));
            missing.removeAll(List.of(row.group(5).split(",")));
            // A row with all replicas in sync is listed because its leader is not a live broker.
            boolean isOffline = !row.group(3).matches("\\d+") || missing.isEmpty();
            (isOffline ? offline : underReplicated).add(row.group(1) + "-" + row.group(2));
            behind.addAll(isOffline ? List.of() : missing);
            missingReplicas += isOffline ? 0 : missing.size();
        }
        List<Fact> facts = new ArrayList<>();
        if (!offline.isEmpty()) {
            facts.add(Fact.degraded(Counts.of(offline.size(), "offline partition") + ", such as " + offline.getFirst())
                    .behind(offline.size())
                    .aboutCluster()
                    .why("a partition without a leader serves no reads or writes. Start a broker that has its data"));
        }
        if (!underReplicated.isEmpty()) {
            facts.add(
                    Fact.degraded(Counts.of(underReplicated.size(), "under-replicated partition") + ", such as "
                                    + underReplicated.getFirst() + "; not in sync: "
                                    + (behind.size() == 1 ? "broker " : "brokers ") + String.join(", ", behind))
                            .behind(missingReplicas)
                            .aboutCluster()
                            .why(
                                    "a broker that has restarted catches up by itself. Otherwise, check its log, its disk, and replication throttles"));
        }
        return facts;
    }

    private static List<Fact> laggingVoters(KafkaServer server, String answer) {
        QuorumState quorum = QuorumState.parse(answer);
        List<Fact> facts = new ArrayList<>();
        // The voter of a former volume lags forever, which is only a symptom.
        for (QuorumState.Row row : quorum.nodes()) {
            String pod = pod(server, row.id());
            String about = pod.replaceFirst("-\\d+$", "").equals(server.set().name()) ? pod : Fact.CLUSTER;
            if (row.isVoter() && quorum.lags(row)) {
                // The message has no lag figures: they differ per broker, and one finding is enough.
                facts.add(Fact.degraded("voter " + row.id() + (pod.isEmpty() ? "" : " (" + pod + ")")
                                + " lags behind the leader of the KRaft quorum")
                        .behind(row.lag())
                        .about(about));
            } else if (!pod.isEmpty()
                    && quorum.isDynamic()
                    && quorum.voters().stream()
                            .noneMatch(voter -> voter.id().equals(row.id()) && !quorum.lags(voter))) {
                facts.add(Fact.degraded("controller " + row.id() + " (" + pod + ") only observes the KRaft quorum")
                        .about(about)
                        // The quorum proves no copy of the partitions. Without --delete-data, replace deletes nothing.
                        .why(
                                "with kraft.version=1, a controller on a new volume has no vote, so restart no other controller."
                                        + " For the steps that check the other copies, rebuild it and restore its vote, run "
                                        + KubectlText.statefulstack(
                                                server.set().namespace(), "replace", pod, "--repair")));
            }
        }
        return facts;
    }

    /** The first label of the voter's host; empty if the manifest does not list it. */
    static String pod(KafkaServer server, String id) {
        for (String voter : server.items(ConfigKey.VOTERS)) {
            if (voter.startsWith(id + "@")) {
                return voter.substring(id.length() + 1).replaceFirst("[.:].*", "");
            }
        }
        return "";
    }

    private static List<Fact> strays(String answer) {
        List<String> strays = answer.lines()
                .filter(line -> line.endsWith("-stray"))
                .distinct()
                .toList();
        return strays.isEmpty()
                ? List.of()
                : List.of(Fact.problem("this broker has stray partitions that are not in the cluster metadata: "
                                + strays.getFirst()
                                + (strays.size() > 1 ? " and " + (strays.size() - 1) + " more" : ""))
                        .why("either they were deleted or reassigned while the broker was down, or empty controllers"
                                + " have replaced the metadata. If topics are missing, these directories may be the"
                                + " only copy: keep the volume, and do not create the topics again"));
    }
}
