package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;

/** The exporter, its alerts and its panels. Source: prometheus-community/elasticsearch_exporter v1.10.0 README.md. */
public final class ElasticsearchSignals {
    private static final List<Alert> ALERTS = List.of(
            CapacityAlerts.heap("elasticsearch_jvm_memory", "name"),
            Alert.critical(
                    "NoAnswer",
                    5,
                    "up{$own,service=~\".*-metrics\"} == 1\nunless on () "
                            + "elasticsearch_cluster_health_status{$own}",
                    "The cluster does not report its health.",
                    "It has no elected master and rejects writes, or the exporter's password is wrong."),
            Alert.critical(
                    "ShardsMissing",
                    5,
                    "max(elasticsearch_cluster_health_status{$own,color=\"red\"}) == 1",
                    "The cluster is red: some primary shards are unassigned.",
                    "Searches miss the documents in these shards, and writes to them fail. GET "
                            + "_cluster/allocation/explain shows why."),

            // A single node cannot allocate replica shards.
            Alert.warning(
                            "ReplicasMissing",
                            30,
                            "max(elasticsearch_cluster_health_status{$own,color=\"yellow\"}) == 1\nand "
                                    + "max(elasticsearch_cluster_health_number_of_data_nodes{$own}) > 1",
                            "The cluster is yellow: some replica shards are unassigned.",
                            "Losing one more node can lose data. GET _cluster/allocation/explain shows why.")
                    .exceptInUpdates());

    private static final List<Panel> PANELS = List.of(
            Panel.by("color", "Health", Unit.NUMBER, "elasticsearch_cluster_health_status{$own}"),
            Panel.by(
                    "cluster",
                    "Unassigned shards",
                    Unit.NUMBER,
                    "elasticsearch_cluster_health_unassigned_shards{$own}"),
            Panel.by(
                    "cluster",
                    "Pending tasks of the master",
                    Unit.NUMBER,
                    "elasticsearch_cluster_health_number_of_pending_tasks{$own}"),
            Panel.by("name", "Searches", Unit.PER_SECOND, Panel.rate("elasticsearch_indices_search_query_total{$own}")),
            Panel.by(
                    "name",
                    "Time of a search",
                    Unit.SECONDS,
                    "rate(elasticsearch_indices_search_query_time_seconds{$own}[$__rate_interval]) / "
                            + "rate(elasticsearch_indices_search_query_total{$own}[$__rate_interval])"),
            Panel.by(
                    "name",
                    "Documents indexed",
                    Unit.PER_SECOND,
                    Panel.rate("elasticsearch_indices_indexing_index_total{$own}")),
            Panel.by(
                    "name",
                    "Time to index a document",
                    Unit.SECONDS,
                    "rate(elasticsearch_indices_indexing_index_time_seconds_total{$own}[$__rate_interval])"
                            + " / rate(elasticsearch_indices_indexing_index_total{$own}[$__rate_interval])"),
            Panel.by(
                    "name",
                    "Rejected tasks",
                    Unit.PER_SECOND,
                    Panel.rate("elasticsearch_thread_pool_rejected_count{$own}")),
            Panel.by(
                    "name",
                    "Heap used",
                    Unit.RATIO,
                    "elasticsearch_jvm_memory_used_bytes{$own,area=\"heap\"} / "
                            + "elasticsearch_jvm_memory_max_bytes{$own}"),
            Panel.by(
                    "name",
                    "Time in garbage collection",
                    Unit.RATIO,
                    Panel.rate("elasticsearch_jvm_gc_collection_seconds_sum{$own}")));

    private static final String IMAGE = "quay.io/prometheuscommunity/elasticsearch-exporter:v1.10.0";
    private static final String CA = "/etc/elasticsearch/ca.crt";

    private ElasticsearchSignals() {}

    /** One exporter queries any node for the metrics of all nodes. */
    public static Signals of(Settings settings) {
        Port http = ElasticsearchModeler.http(settings);
        List<String> arguments = new ArrayList<>(List.of("--es.uri=" + ElasticsearchModeler.url(settings), "--es.all"));
        List<Storage.Files> files = new ArrayList<>();
        List<Env> env = new ArrayList<>();
        Env.SecretKey ca = ElasticsearchModeler.clientNeeds(settings).ca();
        Security security = settings.security();
        if (ElasticsearchSecurityMode.of(security).managesUsers()) {
            arguments.add("--es.ca=" + SecurePaths.CA + "/ca.crt");
            files.add(security.caFiles());
            env.add(Env.of("ES_USERNAME", Security.MONITORING_USER));
            env.add(new Env("ES_PASSWORD", security.monitoringPassword()));
        } else if (ca != null) {
            arguments.add("--es.ca=" + CA);
            files.add(new Storage.Files("ca", CA, Storage.Files.Source.SECRET, ca.secret(), ca.key()));
            Env.SecretKey own = settings.options().find(ElasticsearchOptions.MONITORING_PASSWORD);
            env.add(Env.of("ES_USERNAME", own == null ? ElasticsearchUsers.ADMINISTRATOR : "remote_monitoring_user"));
            env.add(new Env("ES_PASSWORD", own == null ? security.adminPassword() : own));
        }
        return new Signals(
                "Elasticsearch",
                ALERTS,
                PANELS,
                List.of(Exporter.of("metrics", 9114, IMAGE, arguments, env, files, http)),
                List.of(),
                "");
    }
}
