package dev.statefulstack.stack;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DevelopmentTest {
    private static final String ON_DATA = "development-on-existing-data";
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka");

    private static AnyStack small(AnyStack stack) {
        return Environment.only(stack).development().stacks().getFirst();
    }

    /** All systems, including their cases with every option. */
    static Stream<Named<StackBase<?>>> goldenCases() {
        return Samples.of(Golden.all().entrySet()).stream().map(each -> Named.of(each.getKey(), each.getValue()));
    }

    @ParameterizedTest
    @MethodSource("goldenCases")
    void everyStackHasOneMemberAndNoNewFinding(StackBase<?> full) {
        AnyStack small = small(full);

        assertThat(small.resources())
                .filteredOn(object -> replicas(object) > 0)
                .filteredOn(object -> !object.getMetadata().getName().matches(".+-(metrics|exporter|pooler)"))
                .extracting(DevelopmentTest::replicas)
                .containsExactly(1);
        assertThat(ids(small.findings())).isSubsetOf(ids(full.findings()));
        assertThat(lint(small)).isSubsetOf(lint(full));
        assertThat(full.yaml()).doesNotContain(Labels.DEVELOPMENT);
    }

    static Stream<Named<List<StackBase<?>>>> largeAndPlain() {
        var search = StatefulStack.elasticsearch("search").insecure();
        var db = StatefulStack.postgresql("db");
        var cache = StatefulStack.valkey("cache");
        var rabbit = StatefulStack.rabbitmq("rabbit");
        var etcd = StatefulStack.etcd("etcd");
        var zk = StatefulStack.zookeeper("zk");
        var ring = StatefulStack.cassandra("ring");
        return Stream.of(
                pair(
                        KAFKA.dedicatedControllers(3)
                                .controllerSize("2", "4Gi", "20Gi")
                                .heap("6Gi"),
                        KAFKA),
                pair(KAFKA.moreBrokers(2).racksFromZones().requireZoneSpread(), KAFKA),
                pair(search.dedicatedMasters(3).masterMemory("4Gi").heap("8Gi").bootstrapped(), search),
                pair(db.synchronousReplication().config("shared_buffers", "4GB").leaderIn(etcd.clientView()), db),
                pair(cache.proxy("haproxy:3.2").config("min-replicas-to-write", "1"), cache),
                pair(rabbit.config("vm_memory_high_watermark.absolute", "8GB"), rabbit),
                pair(etcd.quota("8Gi").bootstrapped(), etcd),
                pair(zk.env("ZK_SERVER_HEAP", "8000"), zk),
                pair(ring.heap("8Gi").initialReplicas(3).externalSeeds("seed.example.com"), ring),
                pair(ring.rack("a", "zone-a").rack("b", "zone-b").laterRack("c"), ring.rack("a")),
                pair(
                        ring.dataCenter("eu", dc -> dc.racks("a", "b").replicas(4))
                                .dataCenter("us", dc -> dc),
                        ring.dataCenter("eu", dc -> dc.rack("a"))));
    }

    private static Named<List<StackBase<?>>> pair(StackBase<?> large, StackBase<?> plain) {
        return Named.of(
                plain.name(),
                List.of(large.replicas(5).cpu("4", "8").memory("16Gi").storage("1Ti"), plain));
    }

    @ParameterizedTest
    @MethodSource("largeAndPlain")
    void itOverridesTheSettingsThatDependOnSize(List<StackBase<?>> pair) {
        assertThat(small(pair.get(0)).yaml()).isEqualTo(small(pair.get(1)).yaml());
    }

    @Test
    void aShopRequestsAtMost4Gi() {
        Environment shop = Environment.only(Shop.servers("dev")).development();
        Environment monitored = shop.monitoring(Prometheus.operator("release", "kube-prometheus-stack"));

        assertThat(objects(shop).mapToLong(DevelopmentTest::memory).sum()).isBetween(3L << 30, 4L << 30);
        // A finished Job releases its memory.
        assertThat(objects(monitored)
                        .filter(object -> !(object instanceof Job))
                        .mapToLong(DevelopmentTest::memory)
                        .sum())
                .isBetween(3L << 30, 4L << 30);
        assertThat(ids(shop.manifests().findings()))
                .isSubsetOf(
                        ids(Environment.only(Shop.servers("dev")).manifests().findings()));
    }

    private static Stream<HasMetadata> objects(Environment environment) {
        return environment.stacks().stream().flatMap(stack -> stack.resources().stream());
    }

    @Test
    void theAddressesOfServicesStay() {
        CassandraStack ring =
                StatefulStack.cassandra("ring").dataCenter("eu", dc -> dc).dataCenter("us", dc -> dc);
        for (AnyStack full : List.of(
                KAFKA.dedicatedControllers(3),
                ring,
                StatefulStack.cassandra("racks").racks("a", "b", "c"),
                StatefulStack.elasticsearch("search").insecure().dedicatedMasters(3),
                StatefulStack.postgresql("db"),
                StatefulStack.rabbitmq("rabbit"),
                StatefulStack.etcd("etcd"),
                StatefulStack.zookeeper("zk"))) {
            assertThat(small(full).clientView().address())
                    .isEqualTo(full.clientView().address());
            assertThat(withClient(full, full.clientView().address()).yaml())
                    .contains(full.clientView().address());
        }
        assertThat(((CassandraStack) small(ring)).localDataCenter()).isEqualTo(ring.localDataCenter());
    }

    @Test
    void aRemovedAddressIsAnErrorWhoseFixWorks() {
        var cache = StatefulStack.valkey("cache");
        var ring = StatefulStack.cassandra("ring").dataCenter("eu", dc -> dc).dataCenter("us", dc -> dc);
        for (Environment broken : List.of(
                withClient(cache, cache.clientView().address()),
                withClient(KAFKA, String.join(",", KAFKA.clientView().members())),
                withClient(ring, ring.contactPoint("us")))) {
            assertThatThrownBy(broken::yaml)
                    .hasMessageContaining("address-not-in-development")
                    .hasMessageContaining("stacks().get(0).clientView()");
        }
        assertThat(withClient(cache, small(cache).clientView().address()).yaml())
                .contains("cache.default.svc.cluster.local:6379");
    }

    @Test
    void kafkaMayAdvertiseLocalhostOnlyInDevelopment() {
        KafkaStack forwarded = KAFKA.replicas(1)
                .allow("kafka-external-plaintext", "behind a firewall")
                .external(ExternalAccess.nodePorts("localhost", 31100));

        assertThat(small(forwarded).yaml()).contains("EXTERNAL://localhost:3110");
        assertThatThrownBy(forwarded::yaml).hasMessageContaining("kafka-advertised-not-own");
    }

    @Test
    void planFlagsItOnlyWhereItIsNewAndVolumesExist() {
        for (AnyStack full : List.of(KAFKA, KAFKA.replicas(1), KAFKA.dedicatedControllers(3))) {
            assertThat(verdicts(full, small(full))).containsOnlyOnce(ON_DATA);
        }
        AnyStack withoutVolumes = StatefulStack.valkey("cache").replicas(1).withoutDisk();
        assertThat(verdicts(withoutVolumes, small(withoutVolumes))).doesNotContain(ON_DATA);
        assertThat(verdicts(small(KAFKA), small(KAFKA.label("team", "a")))).doesNotContain(ON_DATA);
    }

    private static List<String> verdicts(AnyStack old, AnyStack now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()))
                .verdicts()
                .stream()
                .map(Verdict::id)
                .toList();
    }

    private static Environment withClient(AnyStack server, String address) {
        return Environment.only(
                        server,
                        StatefulStack.of("orders")
                                .image("registry.example.com/orders:1.4.2")
                                .user(1000)
                                .port("http", 8080)
                                .env("SERVER", address))
                .development();
    }

    private static List<String> lint(AnyStack stack) {
        return ids(StatefulStack.lint().text("stack.yaml", stack.yaml()).run().findings());
    }

    private static List<String> ids(List<Finding> findings) {
        return findings.stream().map(Finding::id).toList();
    }

    private static int replicas(HasMetadata object) {
        if (object instanceof StatefulSet set) {
            return set.getSpec().getReplicas();
        }
        return object instanceof Deployment deployment ? deployment.getSpec().getReplicas() : 0;
    }

    private static long memory(HasMetadata object) {
        if (object instanceof StatefulSet set) {
            return replicas(set) * memory(set.getSpec().getTemplate().getSpec());
        }
        if (object instanceof Deployment deployment) {
            return replicas(deployment)
                    * memory(deployment.getSpec().getTemplate().getSpec());
        }
        return object instanceof Job job ? memory(job.getSpec().getTemplate().getSpec()) : 0;
    }

    private static long memory(PodSpec pod) {
        long bytes = 0;
        for (Container container : pod.getContainers()) {
            bytes += container
                    .getResources()
                    .getRequests()
                    .get("memory")
                    .getNumericalAmount()
                    .longValue();
        }
        return bytes;
    }

    @Test
    void anEditOfARemovedObjectIsSkippedButAMisspeltOneIsNot() {
        PostgreSqlStack db =
                StatefulStack.postgresql("db").namespace("dev").secure().external("db.example.com", "203.0.113.0/24");
        Consumer<Service> internal = service -> service.getMetadata().setAnnotations(Map.of("internal", "true"));

        assertThat(withoutCalls(Environment.only(db.edit(Service.class, "db-external", internal))
                        .development()
                        .yaml()))
                .isEqualTo(withoutCalls(Environment.only(db).development().yaml()));
        assertThatThrownBy(Environment.only(db.edit(Service.class, "db-extern", internal))
                        .development()::yaml)
                .hasMessageContaining("edit-matches-nothing");
    }
}
