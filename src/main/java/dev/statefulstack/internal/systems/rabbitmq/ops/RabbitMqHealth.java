package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqSizing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Interprets a RabbitMQ node's cluster status and log for {@code doctor}. */
final class RabbitMqHealth {
    private RabbitMqHealth() {}

    /** Reads the limits from the node's files, because asking it would start an Erlang VM. */
    static UsageCheck usage(Workload set) {
        String limits = "grep -shE '^(%s|%s|%s)[. ]' /etc/rabbitmq/rabbitmq.conf /etc/rabbitmq/conf.d/*.conf; "
                .formatted(RabbitMqSizing.CONNECTIONS, RabbitMqSizing.TOTAL, RabbitMqSizing.WATERMARK);
        return new UsageCheck(ContainerUsage.question(set, "amqps?", limits), answer -> {
            Map<String, String> config = new HashMap<>();
            answer.lines()
                    .map(line -> line.split(" = ", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> config.put(pair[0], pair[1]));
            return List.of(
                    ContainerUsage.memory(
                            answer,
                            Math.max(0, RabbitMqSizing.watermark(config, 0).bytes())),
                    ContainerUsage.connections(answer, UsageCheck.sum(answer, RabbitMqSizing.CONNECTIONS + " = ")));
        });
    }

    static HealthCheck question(Server server) {
        return HealthCheck.of(
                        server.text("name"),
                        List.of("rabbitmqctl", "cluster_status", "--formatter", "json"),
                        "\"running_nodes\"",
                        answer -> {
                            List<Fact> facts = new ArrayList<>(alarms(answer));
                            String problem = membership(answer, server.replicas());
                            if (!problem.isEmpty()) {
                                facts.add(Fact.degraded(problem));
                            }
                            return facts;
                        })
                .slow();
    }

    /** Source: rabbitmq/rabbitmq-server rabbit_alarm.erl. A node logs only its own alarms as set. */
    static LogMessage[] logMessages() {
        return new LogMessage[] {
            LogMessage.of("disk resource limit alarm set on node", alarm("disk"))
                    .until("disk resource limit alarm cleared (on|across)"),
            LogMessage.of("memory resource limit alarm set on node", alarm("memory"))
                    .until("memory resource limit alarm cleared (on|across)")
        };
    }

    /** Each node reports the alarms of all. Source: rabbitmq/rabbitmq-server rabbitmq_cli core/alarms.ex. */
    private static List<Fact> alarms(String status) {
        List<Fact> facts = new ArrayList<>();
        for (String alarm : array(status, "alarms").split("}", -1)) {
            String resource = field(alarm, "resource");
            if (resource.equals("disk") || resource.equals("memory")) {
                facts.add(alarm(resource).about(pod(field(alarm, "node"))));
            }
        }
        return facts;
    }

    private static Fact alarm(String resource) {
        return resource.equals("disk")
                ? Fact.volumeFull("free space is below disk_free_limit, and the alarm blocks publishers on all nodes")
                : Fact.cause("its memory alarm blocks publishers on all nodes")
                        .why("the node is above vm_memory_high_watermark. Let consumers drain the queues, or give it"
                                + " more memory")
                        .next("rabbitmq-diagnostics", "memory_breakdown");
    }

    private static String membership(String status, int replicas) {
        List<String> members = list(status, "disk_nodes");
        if (members.size() == 1 && replicas > 1) {
            return pod(members.getFirst())
                    + " has formed a separate cluster: its clients do not see the other nodes' queues. The manual's"
                    + " RabbitMQ page explains how to repair a split cluster";
        }
        List<String> running = list(status, "running_nodes");
        if (running.size() < replicas) {
            return "it sees " + running.size() + " of " + replicas + " nodes running: " + running;
        }
        return status.contains("\"partitions\":{\"") ? "the cluster has a network partition" : "";
    }

    private static String pod(String node) {
        return node.replaceAll("^[^@]*@([^.]*).*", "$1");
    }

    private static List<String> list(String json, String name) {
        String items = array(json, name);
        return items.isEmpty() ? List.of() : List.of(items.replace("\"", "").split(","));
    }

    private static String array(String json, String name) {
        return find(json, "\"" + name + "\":\\[([^]]*)]");
    }

    private static String field(String json, String name) {
        return find(json, "\"" + name + "\":\"([^\"]*)\"");
    }

    private static String find(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        return found.find() ? found.group(1) : "";
    }
}
