package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** Alerts and panels for the server's own metrics. Source: etcd documentation, Metrics. */
public final class EtcdSignals {
    private static final List<Alert> ALERTS = List.of(
            Alert.critical(
                    "NoLeader",
                    2,
                    "etcd_server_has_leader{$own} == 0",
                    "{{ $labels.pod }} has no leader.",
                    "Its clients can neither read nor write. A majority of the members must be running and "
                            + "reach each other."),
            Alert.warning(
                            "LeaderChangesOften",
                            1,
                            "max(increase(etcd_server_leader_changes_seen_total{$own}[10m])) > 3",
                            "The leader has changed more than three times in ten minutes.",
                            "Writes wait during each election. Look for slow disks, a slow network, or too little "
                                    + "CPU.")
                    .exceptInUpdates(),
            Alert.warning(
                    "QuotaNearlyUsed",
                    10,
                    "etcd_mvcc_db_total_size_in_bytes{$own} / etcd_server_quota_backend_bytes{$own} > 0.8",
                    "The database of {{ $labels.pod }} uses more than 80% of its quota.",
                    "At the quota, etcd raises the NOSPACE alarm and rejects all writes. Delete keys and run etcdctl defrag, or "
                            + "raise .quota(...)."));

    private static final List<Panel> PANELS = List.of(
            Panel.ofPods("Leader", Unit.NUMBER, "etcd_server_is_leader{$own}"),
            Panel.ofPods(
                    "Changes of the leader in an hour",
                    Unit.NUMBER,
                    "increase(etcd_server_leader_changes_seen_total{$own}[1h])"),
            Panel.ofPods(
                    "Proposals committed", Unit.PER_SECOND, Panel.rate("etcd_server_proposals_committed_total{$own}")),
            Panel.ofPods("Proposals pending", Unit.NUMBER, "etcd_server_proposals_pending{$own}"),
            Panel.ofPods("Proposals failed", Unit.PER_SECOND, Panel.rate("etcd_server_proposals_failed_total{$own}")),
            new Panel(
                    "Time of an fsync, 99th percentile",
                    Unit.SECONDS,
                    "{{pod}}",
                    "histogram_quantile(0.99, sum by (pod, le) "
                            + "(rate(etcd_disk_wal_fsync_duration_seconds_bucket{$own}[$__rate_interval])))"),
            new Panel(
                    "Time of a commit, 99th percentile",
                    Unit.SECONDS,
                    "{{pod}}",
                    "histogram_quantile(0.99, sum by (pod, le) "
                            + "(rate(etcd_disk_backend_commit_duration_seconds_bucket{$own}[$__rate_interval])))"),
            Panel.ofPods(
                    "Quota used",
                    Unit.RATIO,
                    "etcd_mvcc_db_total_size_in_bytes{$own} / etcd_server_quota_backend_bytes{$own}"),
            Panel.ofPods(
                    "Bytes to clients",
                    Unit.BYTES_PER_SECOND,
                    Panel.rate("etcd_network_client_grpc_sent_bytes_total{$own}")),
            Panel.ofPods("Memory", Unit.BYTES, "process_resident_memory_bytes{$own}"));

    private EtcdSignals() {}

    /** etcd's own metric of its memory includes the mapped database, which the kernel can reclaim. */
    public static Signals of(Settings settings) {
        return new Signals("Etcd", ALERTS, PANELS)
                .with(List.of(Alert.warning(
                        "MemoryNearlyUsed",
                        2,
                        CapacityAlerts.memoryAbove(
                                settings.target().namespace(), settings.name(), 0.9, MemoryUse.limit(settings)),
                        "{{ $labels.pod }} uses more than 90% of its memory.",
                        "At the limit, it is OOM-killed. Write smaller values, or raise .memory(...).")));
    }
}
