package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** Alerts and panels for the server's own metrics, whose names have no prefix. Source: ZooKeeper Monitor Guide. */
public final class ZooKeeperSignals {
    private static final List<Alert> ALERTS = List.of(
            // Only a leader counts followers.
            Alert.critical(
                            "NoLeader",
                            3,
                            "count(up{$own} == 1)\nunless on () synced_followers{$own}",
                            "The ZooKeeper ensemble has no leader.",
                            "Clients can neither read nor write. A majority of the servers must be running.")
                    .exceptIfScrapeFails(),
            Alert.warning(
                            "FollowersBehind",
                            5,
                            "max(synced_followers{$own}) + 1 < max(quorum_size{$own})",
                            "Some followers are not in sync with the leader.",
                            "With one more failure, the ensemble can lose its quorum.")
                    .exceptInUpdates());

    private static final List<Panel> PANELS = List.of(
            Panel.ofPods("Followers in sync", Unit.NUMBER, "synced_followers{$own}"),
            Panel.ofPods("Requests", Unit.PER_SECOND, Panel.rate("packets_received{$own}")),
            Panel.ofPods("Requests that wait", Unit.NUMBER, "outstanding_requests{$own}"),
            Panel.ofPods(
                    "Time of a read",
                    Unit.MILLISECONDS,
                    "rate(readlatency_sum{$own}[$__rate_interval]) / "
                            + "rate(readlatency_count{$own}[$__rate_interval])"),
            Panel.ofPods(
                    "Time of a write",
                    Unit.MILLISECONDS,
                    "rate(updatelatency_sum{$own}[$__rate_interval]) / "
                            + "rate(updatelatency_count{$own}[$__rate_interval])"),
            Panel.ofPods(
                    "Time of an fsync",
                    Unit.MILLISECONDS,
                    "rate(fsynctime_sum{$own}[$__rate_interval]) / " + "rate(fsynctime_count{$own}[$__rate_interval])"),
            Panel.ofPods("Connections", Unit.NUMBER, "num_alive_connections{$own}"),
            Panel.ofPods("Znodes", Unit.NUMBER, "znode_count{$own}"),
            Panel.ofPods("Watches", Unit.NUMBER, "watch_count{$own}"),
            Panel.ofPods("Size of the data", Unit.BYTES, "approximate_data_size{$own}"));

    private ZooKeeperSignals() {}

    public static Signals of(Settings settings) {
        return new Signals("ZooKeeper", ALERTS, PANELS)
                .with(List.of(Alert.warning(
                        "HeapNearlyUsed",
                        10,
                        "approximate_data_size{$own} > 0.8 * "
                                + ZooKeeperSizing.dataIn(new ZooKeeperSizing(settings).knownHeap() << 20),
                        "{{ $labels.pod }} has more than 80% of the data that fits into its heap.",
                        "With a full heap, all servers exit. Delete znodes, or raise .memory(...).")));
    }
}
