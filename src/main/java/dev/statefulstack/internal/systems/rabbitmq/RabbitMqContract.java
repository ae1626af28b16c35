package dev.statefulstack.internal.systems.rabbitmq;

import static dev.statefulstack.internal.generate.ConfigContract.ANY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.MEMORY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.LOOPBACK;
import static dev.statefulstack.internal.generate.ConfigContract.above;
import static dev.statefulstack.internal.generate.ConfigContract.below;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.Map;
import java.util.regex.Pattern;

/** What a RabbitMQ stack needs from the values of {@code config}. */
public final class RabbitMqContract {
    private RabbitMqContract() {}

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract(RabbitMqSizing.DECIMAL_UNITS);
        Map<String, String> custom = settings.options().sorted(RabbitMqOptions.CONFIG);
        Map<String, String> effective = new RabbitMqConfig(settings).lines();
        contract.impairs(
                "distribution\\.listener\\.port_range\\.min",
                otherThan("25672"),
                "the NetworkPolicy and the bootstrap gate expect the nodes on port 25672");
        contract.impairs(
                "distribution\\.listener\\.interface",
                LOOPBACK,
                "other nodes, the Jobs and rabbitmqctl cannot reach the node");
        contract.impairs("log\\.console", "false", "doctor reads the container's log");
        if (settings.replicas() > 1) {
            String splits = "a node with an empty volume can form a separate cluster";
            contract.impairs("cluster_formation\\.peer_discovery_backend", otherThan(".*classic.*"), splits);
            contract.impairs("cluster_formation\\.discovery_retry_limit", below(60), splits);
            contract.impairs(
                    "cluster_formation\\.classic_config\\.nodes\\..*", ANY, "the stack lists the nodes itself");
        }
        if (settings.options().find(RabbitMqOptions.DEFINITIONS) != null) {
            contract.impairs(
                    "load_definitions|definitions\\.local\\.path",
                    otherThan(RabbitMqOptions.DEFINITIONS_FOLDER),
                    "it replaces the files of .definitions");
            contract.impairs(
                    "cluster_formation\\.target_cluster_size_hint",
                    above(settings.replicas()),
                    "the import of .definitions waits for more nodes than the stack has");
        }
        if (settings.monitoring() != null) {
            contract.impairs("prometheus\\.path", otherThan("/metrics"), "Prometheus scrapes /metrics");
            contract.impairs("prometheus\\.authentication\\.enabled", "true", "Prometheus scrapes without a password");
        }
        for (PluginProtocol protocol : PluginProtocol.of(settings)) {
            contract.impairs(
                    Pattern.quote(protocol.tlsPortKey()),
                    otherThan("(.*:)?" + protocol.encrypted),
                    "the Services lead to port " + protocol.encrypted);
            contract.impairs(
                    protocol.id() + "\\.listeners\\.tcp\\.default",
                    otherThan("(.*:)?" + protocol.plain),
                    "the Services lead to port " + protocol.plain);
        }
        if (!settings.security().logins().isEmpty()) {
            logins(contract, effective);
        }
        String blocks = "RabbitMQ blocks all publishers while less is free, and its pods stay ready";
        long total = new RabbitMqSizing(settings).total();
        if (effective.containsKey("disk_free_limit.absolute")) {
            contract.impairs(
                    "disk_free_limit\\.relative",
                    ANY,
                    "RabbitMQ ignores it, because disk_free_limit.absolute is set and has precedence");
            contract.limits(VOLUME, 80, blocks, Size.inBytes("disk_free_limit\\.absolute"));
        } else {
            contract.limits(VOLUME, 80, blocks, new Size("disk_free_limit\\.relative", total));
        }
        String killed = "the container is OOM-killed before RabbitMQ blocks the publishers";
        contract.limits(MEMORY, 100, killed, Size.inBytes("total_memory_available_override_value"));
        contract.limits(
                MEMORY,
                90,
                killed,
                custom.containsKey("vm_memory_high_watermark.absolute")
                        ? Size.inBytes("vm_memory_high_watermark\\.absolute")
                        : new Size("vm_memory_high_watermark\\.relative", total));
        contract.limits(
                MEMORY,
                50,
                "a node keeps that much in memory at once",
                Size.inBytes("(raft|quorum_queue)\\.wal_max_size_bytes|max_message_size"));
        return contract;
    }

    private static void logins(ConfigContract contract, Map<String, String> effective) {
        contract.impairs("proxy_protocol", "true", "applications connect to the Service without a PROXY header");
        contract.impairs("ssl_options\\.fail_if_no_peer_cert", "true", "logins have no client certificate");
        if (lacks(effective, "auth_backends\\..*|auth_cache\\.cached_backend.*", ".*internal.*")) {
            contract.impairs(
                    "auth_backends\\..*",
                    otherThan(".*cache"),
                    "the logins are in the backend internal, which the list lacks");
        }
        if (lacks(effective, "auth_mechanisms\\..*", "\\W*PLAIN.*")) {
            contract.impairs("auth_mechanisms\\..*", ANY, "logins use the mechanism PLAIN, which the list lacks");
        }
    }

    private static boolean lacks(Map<String, String> lines, String keys, String values) {
        return lines.entrySet().stream()
                .noneMatch(
                        line -> line.getKey().matches(keys) && line.getValue().matches(values));
    }
}
