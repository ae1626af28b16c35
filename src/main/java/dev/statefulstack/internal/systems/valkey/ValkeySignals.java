package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Lists;
import java.util.List;

/** Alerts and panels for the exporters, each of which has its server's ordinal. Source: oliver006/redis_exporter v1.86.0. */
public final class ValkeySignals {
    private static final List<Alert> ALERTS = List.of(
            Alert.warning(
                            "ReplicaCutOff",
                            5,
                            "min by (pod) (redis_master_link_up{$own}) == 0",
                            "The replica monitored by {{ $labels.pod }} has lost its link to the primary.",
                            "It serves stale data, and a failover to it loses writes.")
                    .exceptInUpdates(),

            // A cache is meant to be full.
            Alert.warning(
                    "MemoryNearlyUsed",
                    5,
                    "redis_memory_used_bytes{$own} / (redis_memory_max_bytes{$own} > 0) > 0.9\nand on (pod)"
                            + " redis_instance_info{$own,maxmemory_policy!~\"allkeys-.*\"}",
                    "The server monitored by {{ $labels.pod }} uses more than 90% of maxmemory.",
                    "At the limit, it refuses writes. Delete keys, or raise .memory(...)."),
            Alert.warning(
                    "ConnectionsNearlyUsed",
                    5,
                    "redis_connected_clients{$own} / redis_max_clients{$own} > 0.8",
                    "The server monitored by {{ $labels.pod }} uses more than 80% of maxclients.",
                    "At the limit, it refuses clients, replicas and Sentinels. Raise .memory(...), and maxclients with .config(...)."),
            Alert.critical(
                    "ConnectionsRefused",
                    2,
                    "increase(redis_rejected_connections_total{$own}[5m]) > 0",
                    "The server monitored by {{ $labels.pod }} has reached maxclients.",
                    "New connections are rejected. Look for a client that leaks connections."));

    private static final List<Panel> PANELS = List.of(
            Panel.ofPods("Commands", Unit.PER_SECOND, Panel.rate("redis_commands_processed_total{$own}")),
            Panel.ofPods("Time in commands", Unit.RATIO, Panel.rate("redis_commands_duration_seconds_total{$own}")),
            Panel.ofPods(
                    "Memory used, of maxmemory",
                    Unit.RATIO,
                    "redis_memory_used_bytes{$own} / (redis_memory_max_bytes{$own} > 0)"),
            Panel.ofPods("Clients", Unit.NUMBER, "redis_connected_clients{$own}"),
            Panel.ofPods("Replicas", Unit.NUMBER, "redis_connected_slaves{$own}"),
            Panel.ofPods("Keys", Unit.NUMBER, "redis_db_keys{$own}"),
            Panel.ofPods("Hits", Unit.PER_SECOND, Panel.rate("redis_keyspace_hits_total{$own}")),
            Panel.ofPods("Misses", Unit.PER_SECOND, Panel.rate("redis_keyspace_misses_total{$own}")),
            Panel.ofPods("Keys evicted", Unit.PER_SECOND, Panel.rate("redis_evicted_keys_total{$own}")),
            Panel.ofPods("Bytes out", Unit.BYTES_PER_SECOND, Panel.rate("redis_net_output_bytes_total{$own}")));

    public static final String EXPORTER = "oliver006/redis_exporter:v1.86.0";

    private ValkeySignals() {}

    public static Signals of(String system, Settings settings) {
        Signals signals = new Signals(
                system.equals("redis") ? "Redis" : "Valkey",
                Lists.concat(List.of(noPrimary(settings)), ALERTS),
                PANELS);
        return settings.replicas() == 1 ? signals : signals.with(List.of(sentinelConnections(settings)));
    }

    private static Alert noPrimary(Settings settings) {
        return Alert.critical(
                "NoPrimary",
                3,
                "count(redis_up{$own})\nunless on () redis_instance_info{$own,role=\"master\"}"
                        // The primary's exporter may be down.
                        + "\nunless on () redis_master_link_up{$own} == 1",
                "No server is the primary.",
                settings.replicas() > 1 && ValkeyDurability.isDurable(settings.options())
                        ? "Clients cannot write until the primary returns. "
                                + ValkeyDurability.advice(
                                        settings.name(), settings.target().namespace())
                        : "Clients cannot write. A failover needs two running Sentinels.");
    }

    /** No exporter reads the Sentinels, but only connections fill their memory. Measured with TLS: half of it is 80% of maxclients. */
    private static Alert sentinelConnections(Settings settings) {
        return Alert.warning(
                "SentinelConnectionsNearlyUsed",
                5,
                CapacityAlerts.memoryAbove(
                        settings.target().namespace(),
                        settings.name() + "-" + ValkeySizing.SENTINEL,
                        0.5,
                        new ValkeySizing(settings).sentinelBytes()),
                "The connections of {{ $labels.pod }} use more than half of its memory.",
                "At maxclients, new clients cannot find the primary. Look for a client that leaks connections, or raise the memory with .helperResources(\"sentinel\", ...).");
    }
}
