package dev.statefulstack.internal.systems.rabbitmq.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.ServerConfiguration;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.util.List;
import java.util.regex.Pattern;

/** Checks any RabbitMQ for the protective settings of {@link RabbitMqStack}, and for IPv6. */
final class RabbitMqCheck implements ManifestCheck {
    private static final Rule ORDERED = Rule.warning(
            "rabbitmq-ordered-start",
            "after all pods have stopped, the first one waits for its peers, which Kubernetes creates only when it is ready",
            "RabbitMQ documentation: cluster formation, Kubernetes; clustering, restarts and readiness probes");

    private static final Rule MEMORY = Rule.info(
            "rabbitmq-memory-limit-unknown",
            "a node may not detect its container's limit, and is then OOM-killed before the memory alarm blocks publishers",
            "RabbitMQ documentation: memory alarm threshold");

    private static final Rule DISK = Rule.info(
            "rabbitmq-disk-limit-default",
            "publishers are blocked only below 50 MB of free space, so the volume can fill up between two checks",
            "RabbitMQ documentation: free disk space alarms");

    private static final Rule STOP = Rule.info(
            "rabbitmq-stop-without-quorum-check",
            "a rolling update can stop a node while another one still catches up, and quorum queues then lose their majority",
            "rabbitmq/cluster-operator: the preStop hook");

    private static final Rule GUEST = Rule.info(
            "rabbitmq-default-password",
            "a new node creates the administrator guest with the password guest",
            "RabbitMQ documentation: access control, default user");

    private static final Rule UNLISTED = Rule.info(
            "rabbitmq-peers-unlisted",
            "each node starts as a cluster of its own, with its own queues",
            "RabbitMQ documentation: cluster formation");

    private static final Rule IPV6 = Rule.warning(
            "rabbitmq-ipv6-distribution",
            "Erlang looks up only IPv4 addresses by default, so nodes and CLI tools fail with nxdomain",
            "RabbitMQ documentation: networking, IPv6 for inter-node communication");

    /** These succeed only after the node has booted; ping and epmd answer earlier. */
    private static final Pattern AFTER_BOOT =
            Pattern.compile("/api/|check_|node_health_check|await_startup|\\bstatus\\b|/dev/tcp/[^/]+/567[12]\\b");

    @Override
    public void check(Inventory all) {
        for (Server server : Server.in(all.documents(), RabbitMq.SPEC::recognizes)) {
            if (isMain(server)) {
                ipFamily(server, all);
            }
        }
        for (Server server : Server.inFiles(all.documents(), RabbitMq.SPEC::recognizes)) {
            if (isMain(server)) {
                settings(server, new ServerConfiguration(server.set(), all));
            }
        }
    }

    /** Sidecars use the image for its CLI tools. */
    private static boolean isMain(Server server) {
        return server.set().isMain(server.container());
    }

    private static void settings(Server server, ServerConfiguration configuration) {
        alarms(server, configuration);
        if (server.replicas() > 1) {
            peers(server, configuration);
            restarts(server, configuration);
        }
        if (configuration.lacks("default_pass", "rabbitmq_password", "definitions", "auth_backends")) {
            server.report(
                    GUEST,
                    "env",
                    "no password is set",
                    "set RABBITMQ_DEFAULT_USER, and RABBITMQ_DEFAULT_PASS from a Secret");
        }
    }

    private static void alarms(Server server, ServerConfiguration configuration) {
        if (!server.text("resources", "limits", "memory").isEmpty()
                && configuration.lacks(
                        "total_memory_available", "watermark_absolute", "{absolute", "rabbitmq_vm_memory")) {
            server.report(
                    MEMORY,
                    "resources.limits.memory",
                    "the configuration does not state the container's memory limit",
                    "set total_memory_available_override_value to 80% of the limit, or set vm_memory_high_watermark.absolute");
        }
        if (!server.set().claimTemplates().isEmpty() && configuration.lacks("disk_free")) {
            server.report(
                    DISK, "volumeMounts", "disk_free_limit is not set", "set disk_free_limit.absolute to 2GB or more");
        }
    }

    private static void peers(Server server, ServerConfiguration configuration) {
        if (configuration.lacks(
                "classic_config_nodes",
                "k8s",
                "formation_dns",
                "formation_consul",
                "formation_etcd",
                "cluster_nodes",
                "cluster_node_name",
                "join_cluster",
                "autocluster")) {
            server.report(
                    UNLISTED,
                    "volumeMounts",
                    "peer discovery is not configured",
                    "list the nodes in cluster_formation.classic_config.nodes");
        }
    }

    private static void restarts(Server server, ServerConfiguration configuration) {
        if (!server.set().isParallel()
                && !server.set().claimTemplates().isEmpty()
                && isReadyOnlyAfterBoot(server)
                && !server.env("RABBITMQ_FORCE_BOOT").matches("yes|true")
                && !configuration.mentions("force_load", "rabbitmqctl force_boot")) {
            server.reportSet(
                    ORDERED,
                    "spec.podManagementPolicy",
                    "pods start one at a time, and the readiness probe succeeds only after the node has found its peers",
                    ProbeAdvice.START_IN_PARALLEL);
        }
        if (Nodes.find(server.container(), "lifecycle", "preStop") == null) {
            server.report(
                    STOP,
                    "lifecycle.preStop",
                    "the node stops without checking that its queues keep a majority",
                    "add a preStop hook with rabbitmq-upgrade await_online_quorum_plus_one, and a grace period that covers it");
        }
    }

    private static boolean isReadyOnlyAfterBoot(Server server) {
        return ProbeAdvice.matches(server, ProbeAdvice.READINESS, AFTER_BOOT)
                || server.text(ProbeAdvice.READINESS, "tcpSocket", "port").matches("amqps?|567[12]");
    }

    /** In a dual-stack Service, the nodes' names also have IPv4 addresses. */
    private static void ipFamily(Server server, Inventory all) {
        ServiceDocument service = all.governing(server.set());
        if (service == null || service.text("ipFamilyPolicy").endsWith("DualStack")) {
            return;
        }
        List<Node> families = Nodes.items(service.document().root(), "spec", "ipFamilies");
        if (families.size() == 1
                && Nodes.text(families.getFirst()).equals("IPv6")
                && new ServerConfiguration(server.set(), all).lacks("inet6")) {
            server.report(
                    IPV6,
                    "env",
                    "the Service " + service.name() + " has only IPv6 addresses, and Erlang is not set to inet6",
                    "set RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS and RABBITMQ_CTL_ERL_ARGS to -proto_dist inet6_tcp, and ERL_INETRC"
                            + " to a file with the line '{inet6, true}.'. For a stack, call .ipv6()");
        }
    }
}
