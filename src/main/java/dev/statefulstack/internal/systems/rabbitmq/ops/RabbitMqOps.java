package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check, diagnose and administer RabbitMQ. */
public record RabbitMqOps(SystemSpec spec) implements SystemOps {
    @Override
    public HealthCheck health(Server server) {
        return RabbitMqHealth.question(server);
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return QueueHealth.healthChecks(set);
    }

    @Override
    public Administration administration() {
        return new RabbitMqAdministration();
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(RabbitMqHealth.logMessages());
    }

    @Override
    public Recovery recovery() {
        return RabbitMqRecovery::commands;
    }

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // rabbitmq/rabbitmq-server rabbit_ff_registry_factory.erl.
                new FatalMessage(
                        "It must be enabled before upgrading RabbitMQ",
                        "the old version ran without a feature flag that this version requires. Roll back to the old"
                                + " image, wait until all pods are running, run rabbitmqctl enable_feature_flag all in"
                                + " one of them, and then upgrade one minor version at a time",
                        "rabbitmqctl",
                        "list_feature_flags"),
                // erlang/otp lib/kernel/src/auth.erl check_attributes.
                new FatalMessage(
                        "must be accessible by owner only",
                        "fsGroup made the Erlang cookie file group-accessible, which Erlang rejects. Add an"
                                + " init container with the same volume and the same user that runs chmod 600"
                                + " /var/lib/rabbitmq/.erlang.cookie"),
                // rabbitmq/rabbitmq-server rabbit_prelaunch_errors.erl, rabbit_mnesia.erl; cluster-operator pull
                // request 1205.
                new FatalMessage(
                                "timeout_waiting_for_tables|Timeout contacting cluster nodes|you should start the other nodes first, then",
                                "it waits for pods that Kubernetes starts only when this one is ready. Set"
                                        + " podManagementPolicy: Parallel: kubectl delete statefulset <name>"
                                        + " --cascade=orphan, then apply it again",
                                "rabbitmqctl",
                                "cluster_status")
                        .when(set -> !Nodes.text(set.document().root(), "spec", "podManagementPolicy")
                                .equals("Parallel")),
                // rabbitmq/rabbitmq-server rabbit_khepri.erl format_inconsistent_cluster_message.
                new FatalMessage(
                                "thinks it's clustered with node",
                                "the other node no longer lists this one: this node was removed, or the other one lost its"
                                        + " volume",
                                "rabbitmqctl",
                                "cluster_status")
                        .destructive(
                                "{copy} has the cluster's data: delete {pod} and its PVC, and it rejoins as a new node;"
                                        + " queues that exist only on it are lost"));
    }
}
