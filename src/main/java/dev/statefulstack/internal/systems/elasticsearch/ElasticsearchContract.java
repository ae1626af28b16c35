package dev.statefulstack.internal.systems.elasticsearch;

import static dev.statefulstack.internal.generate.ConfigContract.ANY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.HEAP;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.LOOPBACK;
import static dev.statefulstack.internal.generate.ConfigContract.above;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an Elasticsearch stack needs from the values of {@code config}. */
public final class ElasticsearchContract {
    private ElasticsearchContract() {}

    private static final String ALLOCATION = "cluster\\.routing\\.allocation\\.";

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract();
        String local = LOOPBACK + "|_local.*";
        contract.impairs("http\\.(bind_)?host", local, "the Service and the Jobs cannot reach the nodes");
        if (!Topology.isSingleNode(settings)) {
            contract.impairs("transport\\.(bind_|publish_)?host", local, "the nodes cannot reach each other");
            contract.impairs("transport\\.publish_port", otherThan("9300|-1"), "the nodes listen on port 9300");
        }
        contract.impairs(
                "gateway\\.recover_after_data_nodes",
                above(settings.replicas()),
                "after a full stop, the cluster waits for more data nodes than the stack has");
        contract.impairs(
                ALLOCATION + "enable",
                otherThan("all"),
                "replicas stay unassigned, so rolling updates and scale-downs do not finish");
        contract.impairs(
                ALLOCATION + "node_concurrent_((incoming|outgoing)_)?recoveries",
                "0",
                "no shard recovers after a restart");
        contract.impairs(ALLOCATION + "exclude\\._name", ANY, "a scale-down replaces this list with its own");
        contract.impairs(
                ALLOCATION + "awareness\\.attributes",
                names -> lacksAttribute(settings, names),
                "the nodes have no such node.attr setting, so no shard is allocated");
        contract.impairs(
                "xpack\\.security\\.(http|transport)\\.filter\\.deny",
                ".*_all.*",
                "nodes and Jobs get a new address with each pod");
        if (settings.backup() != null || settings.restore() != null) {
            contract.impairs(
                    "(s3|gcs|azure)\\.client\\.statefulstack_.*\\.(endpoint|protocol|region|path_style_access)",
                    ANY,
                    "the snapshots and the catalog of backups must be in the same store");
        }
        for (String watermark : List.of("low", "high", "flood_stage")) {
            contract.limits(
                    VOLUME,
                    80,
                    "with less free space, a node gets no shards or rejects writes",
                    Size.inBytes(ALLOCATION + "disk\\.watermark\\." + watermark));
        }
        contract.limits(
                HEAP,
                90,
                "the circuit breaker rejects requests before they are full",
                Size.inBytes("indices\\.(memory\\.index_buffer_size|(fielddata|queries|requests)\\.cache\\.size)"));
        for (String limit : List.of(
                "indices\\.breaker\\.total\\.limit",
                "indexing_pressure\\.memory\\.limit",
                "http\\.max_content_length")) {
            contract.limits(HEAP, 100, "the heap is full before this limit applies", Size.inBytes(limit));
        }
        return contract;
    }

    private static boolean lacksAttribute(Settings settings, String names) {
        List<@Nullable String> keys = new ArrayList<>(
                settings.options().sorted(ElasticsearchOptions.CONFIG).keySet());
        settings.envSettings()
                .forEach(variable ->
                        keys.add(ElasticsearchConfig.key(variable.get().name())));
        return Stream.of(names.split("[^\\w.-]+", -1))
                .anyMatch(name -> !name.isEmpty() && !keys.contains("node.attr." + name));
    }
}
