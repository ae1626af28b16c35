package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.ConsumerCheck;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.KafkaConfig;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.KafkaSizing;
import dev.statefulstack.internal.systems.kafka.plan.AdminCommands;
import dev.statefulstack.internal.systems.kafka.plan.BatchSettings;
import dev.statefulstack.internal.systems.kafka.plan.BrokerTools;
import dev.statefulstack.internal.systems.kafka.plan.Cordons;
import dev.statefulstack.internal.systems.kafka.plan.Reassignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The leader and the lag are those of the KRaft quorum, because each partition has its own. The tools run on brokers. */
final class KafkaAdministration implements Administration {
    @Override
    public boolean isMember(Workload set) {
        return Kafka.SPEC.isMember(set);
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
        return sets.stream()
                .map(KafkaAdministration::server)
                .filter(KafkaServer::isBroker)
                .toList();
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
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        return Forwarding.refused("a Kafka client connects to every broker, at the address that the broker advertises");
    }

    static KafkaServer server(Workload set) {
        return Objects.requireNonNull(KafkaServer.nodeOf(set.document()));
    }

    @Override
    public DenialCheck denials(Workload set) {
        return KafkaDenials.CHECK;
    }
}
