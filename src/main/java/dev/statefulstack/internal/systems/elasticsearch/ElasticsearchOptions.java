package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.NamedImage;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.SecretKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options that only Elasticsearch has. */
public final class ElasticsearchOptions {
    public static final Option<Env.SecretKey> MONITORING_PASSWORD = Option.of("monitoringPassword");
    public static final Option<String> CLUSTER_NAME = Option.of("clusterName");
    public static final Option<Integer> INITIAL_REPLICAS = Option.of("initialReplicas");
    public static final Option<Boolean> BOOTSTRAPPED = Option.of("bootstrapped");
    public static final Option<Integer> MASTERS = Option.of("dedicatedMasters");
    public static final Option<String> MASTER_MEMORY = Option.of("masterMemory");
    public static final Option<String> MASTER_CPU = Option.of("masterCpu");
    public static final Option<Disk> MASTER_STORAGE = Option.withOptionalArgument(
            "masterStorage", disk -> disk.storageClass() == null ? null : "the StorageClass");
    public static final Option<NodeConstraints> MASTER_NODES = Option.of("masterNodes");
    public static final Option<List<String>> DATA_ROLES = Option.holding("dataRoles", "roles", roles -> roles);
    public static final Option<String> HEAP = Option.of("heap");
    public static final Option<Boolean> MEMORY_MAP = Option.of("withoutMemoryMap");
    public static final Option<KeyValue> CONFIG = Option.of("config");
    public static final Option<SecureSetting> SECURE_SETTING = Option.of("secureSetting");
    public static final Option<NamedImage<ElasticsearchDistribution>> IMAGE = Option.of("image");

    /** A volume's size and StorageClass; null means the StorageClass of the data nodes. */
    public record Disk(String size, @Nullable String storageClass) {}

    /** A setting that the server reads from its keystore only. */
    public record SecureSetting(String name, Env.SecretKey value) implements SecretKeys {
        @Override
        public List<Env.SecretKey> secretKeys() {
            return List.of(value);
        }
    }

    private ElasticsearchOptions() {}
}
