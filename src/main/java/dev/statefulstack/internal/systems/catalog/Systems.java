package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.VersionComparison;
import dev.statefulstack.internal.plan.system.ImageCompatibility;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.importer.CassandraImport;
import dev.statefulstack.internal.systems.cassandra.ops.CassandraOps;
import dev.statefulstack.internal.systems.cassandra.plan.CassandraPlan;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.systems.connect.ops.ConnectOps;
import dev.statefulstack.internal.systems.connect.plan.ConnectPlan;
import dev.statefulstack.internal.systems.elasticsearch.Elasticsearch;
import dev.statefulstack.internal.systems.elasticsearch.SearchSpecBase;
import dev.statefulstack.internal.systems.elasticsearch.importer.ElasticsearchImport;
import dev.statefulstack.internal.systems.elasticsearch.ops.ElasticsearchOps;
import dev.statefulstack.internal.systems.elasticsearch.ops.OpenSearchOps;
import dev.statefulstack.internal.systems.elasticsearch.plan.ElasticsearchPlan;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.importer.EtcdImport;
import dev.statefulstack.internal.systems.etcd.ops.EtcdOps;
import dev.statefulstack.internal.systems.etcd.plan.EtcdPlan;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.importer.KafkaImport;
import dev.statefulstack.internal.systems.kafka.ops.KafkaOps;
import dev.statefulstack.internal.systems.kafka.plan.KafkaPlan;
import dev.statefulstack.internal.systems.others.OtherSystems;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSql;
import dev.statefulstack.internal.systems.postgresql.importer.PostgreSqlImport;
import dev.statefulstack.internal.systems.postgresql.ops.PatroniOps;
import dev.statefulstack.internal.systems.postgresql.ops.PostgreSqlOps;
import dev.statefulstack.internal.systems.postgresql.plan.PatroniPlan;
import dev.statefulstack.internal.systems.postgresql.plan.PostgreSqlPlan;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.importer.RabbitMqImport;
import dev.statefulstack.internal.systems.rabbitmq.ops.RabbitMqOps;
import dev.statefulstack.internal.systems.rabbitmq.plan.RabbitMqPlan;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.importer.ValkeyImport;
import dev.statefulstack.internal.systems.valkey.ops.ValkeyOps;
import dev.statefulstack.internal.systems.valkey.plan.ValkeyPlan;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.importer.ZooKeeperImport;
import dev.statefulstack.internal.systems.zookeeper.ops.ZooKeeperOps;
import dev.statefulstack.internal.systems.zookeeper.plan.ZooKeeperPlan;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Joins the jobs of all supported systems. {@link SystemChecks} lists their lint rules. */
public final class Systems {
    /**
     * A system with a stack.
     *
     * @param name the name of its factory method, and of the folder of its golden files
     * @param servers the description of its servers
     * @param stack creates a stack with the given name
     * @param imports creates the importer that derives stack options from existing manifests
     * @param inStaging the options that {@code init} writes for the staging environment
     * @param inProduction the same for production
     */
    public record Known(
            String name,
            SystemSpec servers,
            Function<String, ? extends StackBase<?>> stack,
            Supplier<ImportBase<?>> imports,
            List<String> inStaging,
            List<String> inProduction) {
        public String defaultImage() {
            return Settings.imageOf(stack.apply(name));
        }

        /** Returns the image that {@code init} writes. Unlike the default, it follows new series. */
        public String newestImage() {
            String frozen = defaultImage();
            return servers.releases().stream()
                    .filter(known -> known.defaultImage().equals(frozen))
                    .findFirst()
                    .orElseThrow()
                    .newestImage();
        }

        private static Known of(
                String name,
                SystemSpec servers,
                Function<String, ? extends StackBase<?>> stack,
                Supplier<ImportBase<?>> imports,
                String... inProduction) {
            return new Known(name, servers, stack, imports, List.of(), List.of(inProduction));
        }
    }

    public static final List<Known> WITH_STACKS = List.of(
            Known.of(
                    "kafka",
                    Kafka.SPEC,
                    KafkaStack::named,
                    KafkaImport::new,
                    ".dedicatedControllers(3)",
                    ".storage(\"200Gi\")",
                    ".memory(\"8Gi\")"),
            Known.of(
                    "cassandra",
                    Cassandra.SPEC,
                    CassandraStack::named,
                    CassandraImport::new,
                    ".storage(\"200Gi\")",
                    ".memory(\"16Gi\")"),
            new Known(
                    "elasticsearch",
                    Elasticsearch.SPEC,
                    ElasticsearchStack::named,
                    ElasticsearchImport::new,
                    List.of(".insecure()"),
                    List.of(".storage(\"200Gi\")")),
            Known.of("zookeeper", ZooKeeper.SPEC, ZooKeeperStack::named, ZooKeeperImport::new),
            Known.of("etcd", Etcd.SPEC, EtcdStack::named, EtcdImport::new),
            Known.of("rabbitmq", RabbitMq.SPEC, RabbitMqStack::named, RabbitMqImport::new),
            Known.of("valkey", Valkey.SPEC, ValkeyStack::named, ValkeyImport::new, ".memory(\"4Gi\")"),
            Known.of("redis", Valkey.SPEC, ValkeyStack::redis, ValkeyImport::new, ".memory(\"4Gi\")"),
            Known.of("postgresql", Patroni.SPEC, PostgreSqlStack::named, PostgreSqlImport::new));

    private Systems() {}

    /** The rules of all systems for {@code plan}, in the order of {@link SystemChecks}. */
    static List<SystemPlan> plans() {
        return Lists.concat(
                List.of(
                        new KafkaPlan(Kafka.SPEC),
                        new CassandraPlan(Cassandra.SPEC),
                        new ElasticsearchPlan(Elasticsearch.SPEC),
                        new ZooKeeperPlan(ZooKeeper.SPEC),
                        new EtcdPlan(Etcd.SPEC),
                        new RabbitMqPlan(RabbitMq.SPEC),
                        new ValkeyPlan(Valkey.SPEC),
                        new PatroniPlan(Patroni.SPEC),
                        new ConnectPlan(KafkaConnect.SPEC),
                        new ElasticsearchPlan(SearchSpecBase.OPENSEARCH),
                        new PostgreSqlPlan(PostgreSql.SPEC)),
                OtherSystems.all());
    }

    /** The operations of all systems, in the same order. */
    public static List<SystemOps> operations() {
        return Lists.concat(
                List.of(
                        new KafkaOps(Kafka.SPEC),
                        new CassandraOps(Cassandra.SPEC),
                        new ElasticsearchOps(Elasticsearch.SPEC),
                        new ZooKeeperOps(ZooKeeper.SPEC),
                        new EtcdOps(Etcd.SPEC),
                        new RabbitMqOps(RabbitMq.SPEC),
                        new ValkeyOps(Valkey.SPEC),
                        new PatroniOps(Patroni.SPEC),
                        new ConnectOps(KafkaConnect.SPEC),
                        new OpenSearchOps(SearchSpecBase.OPENSEARCH),
                        new PostgreSqlOps(PostgreSql.SPEC)),
                OtherSystems.all());
    }

    /** The known releases of all images. */
    public static List<Releases> releases() {
        return SystemChecks.lints().stream()
                .flatMap(system -> system.spec().releases().stream())
                .toList();
    }

    /** The {@code plan} rules of all systems. */
    public static List<SystemComparison> changes() {
        List<SystemComparison> changes = new ArrayList<>(plans());
        changes.add(new ImageCompatibility(SystemChecks.lints()));
        changes.add(new StackSystems(stackOps()));
        return changes;
    }

    /** How to administer running stacks, by the system's name in their labels. */
    public static Map<String, StackOps> stackOps() {
        Map<SystemSpec, StackOps> bySpec = new HashMap<>();
        for (SystemOps system : operations()) {
            if (system instanceof StackOps stack) {
                bySpec.put(stack.spec(), stack);
            }
        }
        Map<String, StackOps> all = new TreeMap<>();
        bySpec.forEach((spec, stack) -> all.put(spec.name(), stack));
        // One spec can serve several stacks, such as those of Valkey and Redis.
        WITH_STACKS.forEach(system -> all.put(system.name(), Objects.requireNonNull(bySpec.get(system.servers()))));
        return all;
    }

    /** The importers of all stacks. */
    public static List<ImportBase<?>> imports() {
        List<ImportBase<?>> imports = new ArrayList<>();
        for (Known system : WITH_STACKS) {
            imports.add(system.imports().get());
        }
        return imports;
    }

    /** Compares two versions of manifests. See {@link VersionComparison#between}. */
    public static Change change(Snapshot old, Snapshot now, KubernetesVersion from, KubernetesVersion to) {
        return VersionComparison.between(old, now, changes(), from, to);
    }
}
