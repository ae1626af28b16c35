package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.ConsumerCheck;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.KafkaConfig;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.KafkaSizing;
import dev.statefulstack.internal.systems.kafka.plan.AdminCommands;
import dev.statefulstack.internal.systems.kafka.plan.BatchSettings;
import dev.statefulstack.internal.systems.kafka.plan.BrokerTools;
import dev.statefulstack.internal.systems.kafka.plan.Cordons;
import dev.statefulstack.internal.systems.kafka.plan.Reassignment;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer Kafka.
 *
 * <p>The leader and the lag are those of the KRaft quorum, because each partition has its own. The tools run on brokers.
 */
public record KafkaOps(StackSpec spec) implements StackOps {
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // apache/kafka MetaPropertiesEnsemble.verify, of 3.7 and newer.
                new FatalMessage(
                        "Invalid cluster.id in",
                        "the volume belongs to a Kafka cluster whose id differs from CLUSTER_ID. Set CLUSTER_ID to the"
                                + " id after \"but read\""),
                // apache/kafka MetaPropertiesEnsemble.verify.
                new FatalMessage(
                        "If you moved your data, make sure your configured",
                        "the pod's node id has changed, but its volume has the old one: the number after the"
                                + " word \"stored\". Set KAFKA_NODE_ID so that each pod gets its old id again."
                                + " You do not need to delete anything"),
                // apache/kafka KafkaRaftServer.initializeLogDirs.
                new FatalMessage(
                        "No readable meta.properties files found|No `meta.properties` found in",
                        "a log directory is not formatted: the image does not format one that is added to log.dirs"
                                + " later. Add an init container that runs kafka-storage.sh format"
                                + " --ignore-formatted -t <cluster id> -c <server.properties> on the same"
                                + " volumes"),
                // apache/kafka LocalLog.parseTopicPartitionName; tested on 3.7 and 4.4.
                new FatalMessage(
                        "is not in the form of topic-partition",
                        "the log directory is the root of the volume, which contains a directory such as lost+found. Set"
                                + " KAFKA_LOG_DIRS to a subdirectory, such as /var/lib/kafka/data/kafka-log."
                                + " If the root already holds partitions, move the other directory away instead"),
                // apache/kafka LogManager.handleLogDirFailure; the reason is too far up for the termination
                // message.
                new FatalMessage(
                        "Shutdown broker because all log dirs in .* have failed",
                        "the broker could not write to its volume, which is full, read-only or broken. The exception"
                                + " above this line in the log has the cause. If the volume is full, expand it"),
                // apache/kafka KafkaRaftClient.maybeTransition; tested on 4.4.
                new FatalMessage(
                        "which is inconsistent with current leader OptionalInt.empty and epoch 0",
                        "this controller was the KRaft leader before it lost its volume. It can rejoin after the"
                                + " other voters have elected a new leader, so a majority of them must be running"));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return KafkaHealth.questions(set, pod);
    }

    // Only the bootstrap gate reports empty members, and it rebuilds the cluster too.
    @Override
    public Recovery recovery() {
        return loss -> List.of();
    }

    /** One Service, named after the stack, leads to all brokers. A StatefulSet with a component has it in its name. */
    @Override
    public List<String> clientServices(Workload set, String group) {
        KafkaServer server = KafkaServer.nodeOf(set.document());
        boolean hasSuffix = set.podLabels().containsKey(Labels.COMPONENT) && group.equals(set.name());
        return server == null || !server.isBroker()
                ? List.of()
                : List.of(hasSuffix ? group.replaceFirst("-(controller|broker)$", "") : group);
    }

    @Override
    public boolean servesClients(Workload set) {
        return server(set).isBroker();
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        return List.of(
                servesClients(set)
                        ? ContainerUsage.of(
                                set,
                                "(?!controller$|metrics$).*",
                                UsageCheck.sum(server(set).env(KafkaConfig.variable(KafkaSizing.CONNECTIONS)), "^"))
                        : ContainerUsage.of(set));
    }

    @Override
    public UserComparison users() {
        return new KafkaUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.ELECTED;
    }

    @Override
    public @Nullable RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        return servesClients(set)
                ? RoleCheck.ofCluster(KafkaHealth.quorum(server(set), pod), answer -> roles(answer, sets))
                : null;
    }

    private static List<Role> roles(String answer, List<Workload> sets) {
        List<Role> roles = new ArrayList<>();
        for (QuorumState.Row row : QuorumState.parse(answer).nodes()) {
            Role role = row.isLeader()
                    ? Role.leader(row.status())
                    : Role.follower(row.status()).behind(Math.max(0, row.lag()));
            pod(row.id(), sets).ifPresent(pod -> roles.add(role.at(row.end()).about(pod)));
        }
        return roles;
    }

    /** The voter list names the controllers. The id of any other node follows from its ordinal. */
    private static Optional<String> pod(String id, List<Workload> sets) {
        for (Workload set : sets) {
            KafkaServer server = server(set);
            String voter = KafkaHealth.pod(server, id);
            if (!voter.isEmpty()) {
                return Optional.of(voter);
            }
            for (int ordinal = set.firstOrdinal(); set.hasOrdinal(ordinal); ordinal++) {
                if (!server.isController() && id.equals(Integer.toString(server.idOf(ordinal)))) {
                    return Optional.of(set.name() + "-" + ordinal);
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public @Nullable ConsumerCheck consumers(Workload set, String pod) {
        return servesClients(set) ? ConsumerGroups.check(server(set), pod) : null;
    }

    @Override
    public String lagUnit() {
        return "records";
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return new KafkaReplacementSteps();
    }

    @Override
    public Action rebalance(List<Workload> sets, List<String> leaving, Map<String, Integer> factors) {
        return Reassignment.action(brokers(sets), leaving, factors);
    }

    @Override
    public void abandon(List<Workload> sets, Console console) {
        if (BatchSettings.areOwed(console) || Cordons.areOwed(console)) {
            BrokerTools tools = BrokerTools.ofAny(console, brokers(sets));
            new BatchSettings(console, tools).cancel();
            new Cordons(console, tools).lift();
        }
    }

    static List<KafkaServer> brokers(List<Workload> sets) {
        return sets.stream().map(KafkaOps::server).filter(KafkaServer::isBroker).toList();
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return ClientShell.bash(new AdminCommands(server(set), pod).shellFunctions(), "kafka-topics.sh", "--list");
    }

    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        return ScramShell.of(server(set), pod, shell(set, pod), account);
    }

    @Override
    public List<Document> local(List<Document> stack, LocalHost host) {
        return HostListeners.addTo(stack, host);
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        return new ForwardedListener(server(set), pod).forwarding(account);
    }

    @Override
    public boolean admitsEveryone(Workload set) {
        return new ForwardedListener(server(set), set.firstPod()).admitsEveryone();
    }

    @Override
    public String frameworkVariables() {
        return "SPRING_KAFKA_.*|KAFKA_(BOOTSTRAP_SERVERS|SECURITY_PROTOCOL|GROUP_ID|(SASL|SSL)_.*)";
    }

    static KafkaServer server(Workload set) {
        return Objects.requireNonNull(KafkaServer.nodeOf(set.document()));
    }

    @Override
    public DenialCheck denials(Workload set) {
        return KafkaDenials.CHECK;
    }
}
