package dev.statefulstack.internal.ops.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Systems against the capabilities of the commands for daily operations. */
class AdministrationTest {
    /** A cell in parentheses is empty, and says why. */
    private record Row(String leader, String lag, String disk, String prompt, String url) {}

    private static final String EQUAL = "(all nodes are equal)";
    private static final String EVERY_MEMBER = "(clients connect to every member)";

    private static final Map<String, Row> TABLE = Map.of(
            "postgresql", new Row("PRIMARY", "bytes", "df", "psql", "postgresql://"),
            "valkey", new Row("PRIMARY", "bytes", "df", "(valkey|redis)-cli", "rediss?://"),
            "redis", new Row("PRIMARY", "bytes", "df", "redis-cli", "rediss?://"),
            "kafka", new Row("ELECTED", "records", "df", "bash", "[a-z0-9.-]+:"),
            "etcd", new Row("ELECTED", "entries", "(the image has no df)", "(etcdctl has no prompt)", "https?://"),
            "zookeeper", new Row("ELECTED", "transactions", "df", "zkCli.sh", "[a-z0-9.-]+:"),
            "elasticsearch", new Row("ELECTED", "(each shard replicates by itself)", "df", "bash", "https?://"),
            "rabbitmq", new Row("(each queue has a leader)", "(lag is per queue)", "df", "bash", "amqps?://"),
            "cassandra", new Row(EQUAL, EQUAL, "df", "cqlsh", EVERY_MEMBER));

    private static String cell(String text) {
        return text.matches("\\(.* .*\\)") ? "" : text;
    }

    private static List<LiveStack> stacks(String yaml) {
        return LiveStacks.in(Snapshot.ofText("manifests", yaml).documents(), Systems.stackOps());
    }

    @Test
    void everySystemWithDataHasARow() {
        assertThat(Systems.stackOps().entrySet())
                .filteredOn(system -> system.getValue().storesData())
                .extracting(Map.Entry::getKey)
                .hasSameElementsAs(TABLE.keySet());
    }

    @Test
    void theTableHoldsForTheManifestsOfTodayAndOfTheLastRelease() throws IOException {
        Map<String, String> all = new TreeMap<>(LastRelease.manifests());
        for (String system : TABLE.keySet()) {
            all.put(system + "/today", Golden.read(system, system.equals("redis") ? "secure-one-server" : "secure"));
        }
        all.forEach((name, yaml) -> {
            String system = name.substring(0, name.indexOf('/'));
            if (TABLE.containsKey(system) && !name.contains("/combined-apache-3") && !name.contains("/dedicated-")) {
                // One of Valkey's cases runs Redis.
                List<LiveStack> stacks = stacks(yaml).stream()
                        .filter(stack ->
                                stack.system().equals(system) || stack.system().equals("redis"))
                        .toList();
                assertThat(stacks).as(name).hasSize(1);
                check(name, stacks.getFirst(), TABLE.get(system));
            }
        });
    }

    private static void check(String name, LiveStack stack, Row row) {
        StackOps system = Objects.requireNonNull(stack.ops());
        Workload set =
                stack.sets().stream().filter(system::servesClients).findFirst().orElseThrow();
        ClientShell shell = system.shell(set, set.firstPod());
        Forwarding forwarding = system.forwarding(set, set.firstPod(), null);

        assertThat(stack.sets())
                .as(name)
                .allMatch(each ->
                        each.name().startsWith(stack.name()) && !each.name().endsWith("-metrics"));
        assertThat(system.leader().name().replace("NONE", "")).as(name).isEqualTo(cell(row.leader()));
        assertThat(system.roles(set, set.firstPod(), stack.sets()) == null)
                .as(name)
                .isEqualTo(cell(row.leader()).isEmpty());
        assertThat(system.lagUnit()).as(name).isEqualTo(cell(row.lag()));
        assertThat(system.measuresDisks() ? "df" : "").as(name).isEqualTo(cell(row.disk()));
        assertThat(shell.interactive().stream().findFirst().orElse("")).as(name).matches(cell(row.prompt()));
        assertThat(String.join(" ", shell.command().apply(shell.example())))
                .as(name)
                .doesNotContain("$(POD_NAME)");
        assertThat(forwarding.refusal().isEmpty())
                .as(name)
                .isEqualTo(!cell(row.url()).isEmpty());
        if (forwarding.refusal().isEmpty()) {
            assertThat(forwarding.endpoints().getFirst().url())
                    .as(name)
                    .matches(row.url() + ".*")
                    .contains(Forwarding.PORT);
            assertThat(forwarding.credentials())
                    .as(name)
                    .noneMatch(value -> value.secret().isEmpty() || value.key().isEmpty());
            if (set.document().secureState() == SecureState.SECURE) {
                assertThat(forwarding.caSecret()).as(name).isNotEmpty();
                assertThat(forwarding.credentials()).as(name).hasSize(1);
            }
        }
    }

    /** The answers are those of the pods with the ordinals 0 and 1, or else one for all. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd/secure | {"Status":{"header":{"member_id":18446744073709551000},"leader":18446744073709551000,"raftIndex":90,"raftAppliedIndex":89}} \
            | {"Status":{"header":{"member_id":1844},"leader":18446744073709551000,"raftIndex":90,"raftAppliedIndex":83}} | etcd-0 | etcd-1 | follower | 7
            zookeeper/secure | Zxid: 0x200000009~Mode: leader | Zxid: 0x200000004~Mode: follower | zookeeper-0 | zookeeper-1 | follower | 5
            zookeeper/tls | Zxid: 0x200000000~Mode: leader | Zxid: 0x100000044~Mode: follower | zookeeper-0 | zookeeper-1 | follower | 0
            elasticsearch/three-masters-four-data | elasticsearch-master-1 * m~elasticsearch-data-0   - di~gone-0 * m | \
            | elasticsearch-master-1 | elasticsearch-data-0 | data |
            kafka/release-taken-over-dedicated-controllers | NodeId LogEndOffset~1 900 0 17 17 Leader~101 880 20 17 17 Observer | \
            | kafka-controller-1 | kafka-broker-1 | observer | 20
            valkey/one-server | role:master | | cache-0 | cache-0 | primary |
            """)
    void rolesAndLag(String manifests, String first, String second, String leader, String pod, String role, Long lag)
            throws IOException {
        SimulatedCluster cluster =
                Shop.running(Golden.read(manifests.split("/", -1)[0], manifests.split("/", -1)[1]));
        cluster.answers(second == null ? "exec " : "exec \\S+-0 ", first.replace('~', '\n') + "\n")
                .answers("exec \\S+-1 ", second == null ? "" : second.replace('~', '\n') + "\n");

        Roles roles = Roles.ask(cluster, Shop.stacks(cluster).getFirst(), Kube.QUICK);

        assertThat(roles.leader()).contains(leader);
        assertThat(roles.role(pod).orElseThrow().name()).isEqualTo(role);
        assertThat(roles.lag(pod).orElse(null)).isEqualTo(lag);
    }
}
