package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqOptions;
import dev.statefulstack.internal.systems.rabbitmq.plan.ReplicaMove;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each queue has its own leader, so nodes have no roles. The CLI tools authenticate with the Erlang cookie. */
final class RabbitMqAdministration implements Administration {
    @Override
    public boolean isMember(Workload set) {
        return RabbitMq.SPEC.isMember(set);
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
