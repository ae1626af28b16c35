package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.cassandra.Cassandra;
import dev.statefulstack.cassandra.CassandraImport;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.StackSystems;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.connect.KafkaConnect;
import dev.statefulstack.elasticsearch.Elasticsearch;
import dev.statefulstack.elasticsearch.ElasticsearchImport;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.elasticsearch.OpenSearch;
import dev.statefulstack.etcd.Etcd;
import dev.statefulstack.etcd.EtcdImport;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.systems.adopt.ImportBase;
import dev.statefulstack.internal.systems.system.ImageCompatibility;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.kafka.Kafka;
import dev.statefulstack.kafka.KafkaImport;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.postgresql.Patroni;
import dev.statefulstack.postgresql.PostgreSql;
import dev.statefulstack.postgresql.PostgreSqlImport;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMq;
import dev.statefulstack.rabbitmq.RabbitMqImport;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.valkey.Valkey;
import dev.statefulstack.valkey.ValkeyImport;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeper;
import dev.statefulstack.zookeeper.ZooKeeperImport;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The single list of all supported systems. */
@Internal
public final class Systems {
    /**
     * A system with a stack.
     *
     * @param name the name of its factory method, and of the folder of its golden files
     * @param servers the description of its servers
     * @param stack creates a stack with the given name
     * @param imports creates the importer that derives stack options from existing manifests
     */
    public record Known(
            String name,
            SystemSpec servers,
            Function<String, ? extends StackBase<?>> stack,
            Supplier<ImportBase<?>> imports) {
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

        /** The options that {@code init} writes for the staging environment. */
        public List<String> inStaging() {
            return servers.projectDefaults().staging();
        }

        /** The options that {@code init} writes for the production environment. */
        public List<String> inProduction() {
            return servers.projectDefaults().production();
        }
    }

    public static final List<Known> WITH_STACKS = List.of(
            new Known("kafka", Kafka.SPEC, KafkaStack::named, KafkaImport::new),
            new Known("cassandra", Cassandra.SPEC, CassandraStack::named, CassandraImport::new),
            new Known("elasticsearch", Elasticsearch.SPEC, ElasticsearchStack::named, ElasticsearchImport::new),
            new Known("zookeeper", ZooKeeper.SPEC, ZooKeeperStack::named, ZooKeeperImport::new),
            new Known("etcd", Etcd.SPEC, EtcdStack::named, EtcdImport::new),
            new Known("rabbitmq", RabbitMq.SPEC, RabbitMqStack::named, RabbitMqImport::new),
            new Known("valkey", Valkey.SPEC, ValkeyStack::named, ValkeyImport::new),
            new Known("redis", Valkey.SPEC, ValkeyStack::redis, ValkeyImport::new),
            new Known("postgresql", Patroni.SPEC, PostgreSqlStack::named, PostgreSqlImport::new));

    private Systems() {}

    /** All systems, each once, with those that have no stack. */
    private static Set<SystemSpec> all() {
        Set<SystemSpec> all = new LinkedHashSet<>();
        for (Known system : WITH_STACKS) {
            all.add(system.servers());
        }
        all.add(KafkaConnect.SPEC);
        all.add(OpenSearch.SPEC);
        all.add(PostgreSql.SPEC);
        all.addAll(OtherSystems.ALL);
        return all;
    }

    /** The lint rules of all systems. */
    public static List<ManifestCheck> checks() {
        List<ManifestCheck> checks = new ArrayList<>();
        for (SystemSpec system : all()) {
            checks.add(system.check());
        }
        return checks;
    }

    /** The known releases of all images. */
    public static List<Releases> releases() {
        List<Releases> releases = new ArrayList<>();
        for (SystemSpec system : all()) {
            releases.addAll(system.releases());
        }
        return releases;
    }

    /** A lint with the rules of all systems. */
    public static Lint lint(String... paths) {
        return Lint.of(paths).with(checks());
    }

    /** The {@code plan} rules of all systems. */
    public static List<SystemComparison> changes() {
        List<SystemComparison> changes = new ArrayList<>();
        for (SystemSpec system : all()) {
            changes.add(system.changes());
        }
        changes.add(new ImageCompatibility(List.copyOf(all())));
        changes.add(new StackSystems(administrations()));
        return changes;
    }

    /** The {@code doctor} diagnostics of all systems. */
    public static List<Diagnostics> diagnostics() {
        return all().stream().map(SystemSpec::diagnostics).toList();
    }

    /** How to administer running stacks, by the system's name in their labels. */
    public static Map<String, Administration> administrations() {
        Map<String, Administration> all = new TreeMap<>();
        for (Known system : WITH_STACKS) {
            all.put(system.name(), Objects.requireNonNull(system.servers().administration(), system.name()));
        }
        all.put(KafkaConnect.SPEC.name(), Objects.requireNonNull(KafkaConnect.SPEC.administration()));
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

    /** Compares two versions of manifests. See {@link Change#between}. */
    public static Change change(Snapshot old, Snapshot now, KubernetesVersion from, KubernetesVersion to) {
        return Change.between(old, now, changes(), from, to);
    }
}
