package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqOptions;
import dev.statefulstack.internal.systems.rabbitmq.plan.ReplicaMove;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer RabbitMQ.
 *
 * <p>Each queue has its own leader, so nodes have no roles. The CLI tools authenticate with the Erlang cookie.
 */
public record RabbitMqOps(StackSpec spec) implements StackOps {
    @Override
    public HealthCheck health(Server server) {
        return RabbitMqHealth.question(server);
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return QueueHealth.healthChecks(set);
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

    @Override
    public List<UsageCheck> usage(Workload set) {
        return List.of(RabbitMqHealth.usage(set));
    }

    @Override
    public UserComparison users() {
        return new RabbitMqUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.NONE;
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return new RabbitMqReplacementSteps();
    }

    @Override
    public @Nullable Action rebalance(List<Workload> sets, List<String> leaving, Map<String, Integer> factors) {
        Workload set = sets.getFirst();
        return factors.isEmpty() && QueueReplicas.areReportedBy(RabbitMq.SPEC.version(set))
                ? new ReplicaMove(set, leaving).action()
                : null;
    }

    @Override
    public @Nullable HealthCheck missingReplicas(Workload set) {
        return QueueHealth.count(set).stream().findFirst().orElse(null);
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return ClientShell.bash("", "rabbitmqctl", "list_vhosts");
    }

    /** The image's tools use the cookie or the management API, and a login has only AMQP. So the shell brings a client. */
    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        Forwarding ports = forwarding(set, pod, account);
        String script = Template.load("rabbitmq/shell.sh")
                .fill(
                        "port",
                        Integer.toString(ports.endpoints().getFirst().port()),
                        "ca",
                        KubectlText.word(ports.caSecret().isEmpty() ? "" : RabbitMqOptions.TLS_FOLDER + "/ca.crt"));
        return LoginShell.inPod(ClientShell.bash(script, "amqp", "check"))
                .with("AMQP_PROGRAM", Template.load("rabbitmq/amqp.erl").fill())
                .with("AMQP_USER", account.user())
                .with("AMQP_PASSWORD", account.proof())
                .with("AMQP_VHOST", account.login());
    }

    /** The query parameters are those of RabbitMQ's own URIs, which only some client libraries read. */
    @Override
    public String frameworkVariables() {
        return "(SPRING|QUARKUS|MP).*_RABBITMQ_.*|RABBITMQ_(HOST|PORT|VIRTUAL_HOST|USERNAME|PASSWORD|SSL)";
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        Server server = Server.of(set);
        String ca = BackupJobs.secretAt(set, RabbitMqOptions.TLS_FOLDER);
        String host = ca.isEmpty() ? "" : server.host(pod);
        String user = account == null ? server.env("RABBITMQ_DEFAULT_USER") : account.user();
        String local = (user.isEmpty() ? "" : user + "@") + Forwarding.LOOPBACK + ":" + Forwarding.PORT
                + (account == null ? "" : "/" + account.login());
        List<Forwarding.Endpoint> endpoints = new ArrayList<>();
        for (MapNode port : Nodes.maps(server.container(), "ports")) {
            int number = Nodes.integer(port, 0, "containerPort");
            String name = Nodes.text(port, "name");
            if (name.equals(ca.isEmpty() ? "amqp" : "amqps")) {
                String verified = "?verify=verify_peer&cacertfile=" + Forwarding.CA + "&server_name_indication=" + host;
                endpoints.addFirst(new Forwarding.Endpoint(
                        number, name + "://" + local + (ca.isEmpty() ? "" : verified), List.of(), ""));
            } else if (name.equals("management") && account == null) {
                String url =
                        (ca.isEmpty() ? "http://" + Forwarding.LOOPBACK : "https://" + host) + ":" + Forwarding.PORT;
                endpoints.add(new Forwarding.Endpoint(number, url, List.of(), host));
            }
        }
        return new Forwarding("", endpoints, ca, Forwarding.passwordIn(server, "RABBITMQ_DEFAULT_PASS", account));
    }

    @Override
    public DenialCheck denials(Workload set) {
        return RabbitMqDenials.CHECK;
    }
}
