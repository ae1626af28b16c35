package dev.statefulstack.rabbitmq;

import dev.statefulstack.internal.model.health.AdminShell;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Forwarding;
import dev.statefulstack.internal.model.health.Rebuild;
import dev.statefulstack.internal.model.manifest.BackupJobs;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.List;

/** Each queue has its own leader, so nodes have no roles. The CLI tools authenticate with the Erlang cookie. */
final class RabbitMqAdministration implements Administration {
    @Override
    public boolean isMember(Workload set) {
        return Server.first(set).variable(RabbitMq.NODE_NAME) != null;
    }

    @Override
    public Leader leader() {
        return Leader.NONE;
    }

    @Override
    public Rebuild rebuild() {
        return new RabbitMqRebuild();
    }

    @Override
    public AdminShell shell(Workload set, String pod) {
        return AdminShell.bash("", "rabbitmqctl", "list_vhosts");
    }

    /** The query parameters are those of RabbitMQ's own URIs, which only some client libraries read. */
    @Override
    public Forwarding forwarding(Workload set, String pod) {
        Server server = Server.first(set);
        String ca = BackupJobs.secretAt(set, RabbitMqStack.TLS_FOLDER);
        String host = ca.isEmpty() ? "" : server.host(pod);
        String user = server.env("RABBITMQ_DEFAULT_USER");
        String local = (user.isEmpty() ? "" : user + "@") + Forwarding.LOOPBACK + ":" + Forwarding.PORT;
        List<Forwarding.Endpoint> endpoints = new ArrayList<>();
        for (MapNode port : Nodes.maps(server.container(), "ports")) {
            int number = Nodes.integer(port, 0, "containerPort");
            String name = Nodes.text(port, "name");
            if (name.equals(ca.isEmpty() ? "amqp" : "amqps")) {
                String verified = "?verify=verify_peer&cacertfile=" + Forwarding.CA + "&server_name_indication=" + host;
                endpoints.add(
                        0,
                        new Forwarding.Endpoint(
                                number, name + "://" + local + (ca.isEmpty() ? "" : verified), List.of(), ""));
            } else if (name.equals("management")) {
                String url =
                        (ca.isEmpty() ? "http://" + Forwarding.LOOPBACK : "https://" + host) + ":" + Forwarding.PORT;
                endpoints.add(new Forwarding.Endpoint(number, url, List.of(), host));
            }
        }
        return new Forwarding("", endpoints, ca, Forwarding.passwordIn(server, "RABBITMQ_DEFAULT_PASS"));
    }
}
