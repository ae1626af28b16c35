package dev.statefulstack.elasticsearch;

import dev.statefulstack.internal.model.stack.NodeConstraints;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.SecretKeys;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.NamedImage;
import dev.statefulstack.stack.Option;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options that only Elasticsearch has. */
final class ElasticsearchOptions {
    static final Option<Env.SecretKey> MONITORING_PASSWORD = Option.of("monitoringPassword");
    static final Option<String> CLUSTER_NAME = Option.of("clusterName");
    static final Option<Integer> INITIAL_REPLICAS = Option.of("initialReplicas");
    static final Option<Boolean> BOOTSTRAPPED = Option.of("bootstrapped");
    static final Option<Integer> MASTERS = Option.of("dedicatedMasters");
    static final Option<String> MASTER_MEMORY = Option.of("masterMemory");
    static final Option<String> MASTER_CPU = Option.of("masterCpu");
    static final Option<Disk> MASTER_STORAGE = Option.withOptionalArgument(
            "masterStorage", disk -> disk.storageClass() == null ? null : "the StorageClass");
    static final Option<NodeConstraints> MASTER_NODES = Option.of("masterNodes");
    static final Option<List<String>> DATA_ROLES = Option.holding("dataRoles", "roles", roles -> roles);
    static final Option<String> HEAP = Option.of("heap");
    static final Option<Boolean> MEMORY_MAP = Option.of("withoutMemoryMap");
    static final Option<KeyValue> CONFIG = Option.of("config");
    static final Option<SecureSetting> SECURE_SETTING = Option.of("secureSetting");
    static final Option<NamedImage<ElasticsearchDistribution>> IMAGE = Option.of("image");

    /** A volume's size and StorageClass; null means the StorageClass of the data nodes. */
    record Disk(String size, @Nullable String storageClass) {}

    /** A setting that the server reads from its keystore only. */
    record SecureSetting(String name, Env.SecretKey value) implements SecretKeys {
        @Override
        public List<Env.SecretKey> secretKeys() {
            return List.of(value);
        }
    }

    private ElasticsearchOptions() {}
}
