package dev.statefulstack.internal.systems.catalog;
import dev.statefulstack.change.VersionComparison;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.cassandra.Cassandra;
import dev.statefulstack.cassandra.CassandraChange;
import dev.statefulstack.cassandra.CassandraImport;
import dev.statefulstack.cassandra.CassandraOps;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.StackSystems;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.connect.ConnectChange;
import dev.statefulstack.connect.ConnectOps;
import dev.statefulstack.connect.KafkaConnect;
import dev.statefulstack.elasticsearch.Elasticsearch;
import dev.statefulstack.elasticsearch.ElasticsearchChange;
import dev.statefulstack.elasticsearch.ElasticsearchImport;
import dev.statefulstack.elasticsearch.ElasticsearchOps;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.elasticsearch.OpenSearch;
import dev.statefulstack.elasticsearch.OpenSearchOps;
import dev.statefulstack.etcd.Etcd;
import dev.statefulstack.etcd.EtcdImport;
import dev.statefulstack.etcd.EtcdOps;
import dev.statefulstack.etcd.EtcdPlan;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.systems.adopt.ImportBase;
import dev.statefulstack.internal.systems.system.ImageCompatibility;
import dev.statefulstack.internal.systems.system.StackSpec;
import dev.statefulstack.internal.systems.system.SystemOps;
import dev.statefulstack.internal.systems.system.SystemPlan;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.kafka.Kafka;
import dev.statefulstack.kafka.KafkaChange;
import dev.statefulstack.kafka.KafkaImport;
import dev.statefulstack.kafka.KafkaOps;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.postgresql.Patroni;
import dev.statefulstack.postgresql.PatroniOps;
import dev.statefulstack.postgresql.PatroniPlan;
import dev.statefulstack.postgresql.PostgreSql;
import dev.statefulstack.postgresql.PostgreSqlImport;
import dev.statefulstack.postgresql.PostgreSqlOps;
import dev.statefulstack.postgresql.PostgreSqlPlan;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMq;
import dev.statefulstack.rabbitmq.RabbitMqImport;
import dev.statefulstack.rabbitmq.RabbitMqOps;
import dev.statefulstack.rabbitmq.RabbitMqPlan;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.valkey.Valkey;
import dev.statefulstack.valkey.ValkeyImport;
import dev.statefulstack.valkey.ValkeyOps;
import dev.statefulstack.valkey.ValkeyPlan;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeper;
import dev.statefulstack.zookeeper.ZooKeeperImport;
import dev.statefulstack.zookeeper.ZooKeeperOps;
import dev.statefulstack.zookeeper.ZooKeeperPlan;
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
@Internal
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
            Known.of("kafka", Kafka.SPEC, KafkaStack::named, KafkaImport::new, ".dedicatedControllers(3)", ".storage(\"200Gi\")", ".memory(\"8Gi\")"),
            Known.of("cassandra", Cassandra.SPEC, CassandraStack::named, CassandraImport::new, ".storage(\"200Gi\")", ".memory(\"16Gi\")"),
            new Known("elasticsearch", Elasticsearch.SPEC, ElasticsearchStack::named, ElasticsearchImport::new, List.of(".insecure()"), List.of(".storage(\"200Gi\")")),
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
                        new KafkaChange(Kafka.SPEC),
                        new CassandraChange(Cassandra.SPEC),
                        new ElasticsearchChange(Elasticsearch.SPEC),
                        new ZooKeeperPlan(ZooKeeper.SPEC),
                        new EtcdPlan(Etcd.SPEC),
                        new RabbitMqPlan(RabbitMq.SPEC),
                        new ValkeyPlan(Valkey.SPEC),
                        new PatroniPlan(Patroni.SPEC),
                        new ConnectChange(KafkaConnect.SPEC),
                        new ElasticsearchChange(OpenSearch.SPEC),
                        new PostgreSqlPlan(PostgreSql.SPEC)),
                OtherSystems.all());
    }

    /** The operations of all systems, in the same order. */
    static List<SystemOps> operations() {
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
                        new OpenSearchOps(OpenSearch.SPEC),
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
        changes.add(new StackSystems(administrations()));
        return changes;
    }

    /** The {@code doctor} diagnostics of all systems. */
    public static List<Diagnostics> diagnostics() {
        return operations().stream().map(SystemOps::diagnostics).toList();
    }

    /** How to administer running stacks, by the system's name in their labels. */
    public static Map<String, Administration> administrations() {
        Map<SystemSpec, Administration> bySpec = new HashMap<>();
        for (SystemOps system : operations()) {
            if (system.spec() instanceof StackSpec) {
                bySpec.put(system.spec(), Objects.requireNonNull(system.administration()));
            }
        }
        Map<String, Administration> all = new TreeMap<>();
        bySpec.forEach((spec, administration) -> all.put(spec.name(), administration));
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
