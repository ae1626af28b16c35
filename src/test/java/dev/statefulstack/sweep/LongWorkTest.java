package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Work that takes much longer than the timeout, over a connection that drops. */
@Tag("exhaustive")
class LongWorkTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final CassandraStack RING =
            StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3);
    private static final Duration LONG = Procedure.YES.timeout().multipliedBy(3);
    private static final Kube.Result DROPPED = SimulatedCluster.error("error: unexpected EOF");

    @Test
    void aDecommissionStartsOnceAndShowsItsBytes() {
        Procedure shrink =
                Procedure.apply("", RING.replicas(4).yaml(), RING.replicas(3).yaml());
        SimulatedCluster cluster = shrink.start().copy();
        cluster.detached.takes = LONG;
        AtomicInteger calls = new AtomicInteger();
        Kube streaming = (timeout, input, words) -> {
            Kube.Result result = cluster.run(timeout, input, words);
            if (words.toString().contains("compactionstats")) {
                return SimulatedCluster.ok("Sending 8 files, 1073741824 bytes total. Already sent 2 files (25.00%), "
                        + (cluster.now().toSeconds() << 20) + " bytes total (9.00%)");
            }
            return words.contains("detached") && calls.getAndIncrement() % 2 == 0 ? DROPPED : result;
        };

        assertThat(shrink.run(cluster, cluster).output())
                .contains("no progress for 90 s: running in the background of ring-3");
        assertThat(shrink.run(streaming, cluster).output())
                .containsSubsequence("streamed ", " MiB of 1024 MiB", "applied");
        assertThat(cluster.detached.started).containsExactly("ring-3: nodetool decommission");
    }

    static Stream<Object[]> copies() {
        Procedure replace = Procedure.replace("replace", DB.yaml(), "db-2");
        return Stream.of(new Object[] {replace, true}, new Object[] {replace, false}, new Object[] {
            Procedure.apply("scale-up", DB.replicas(2).yaml(), DB.yaml()), true
        });
    }

    @ParameterizedTest
    @MethodSource("copies")
    void aMemberMayCopyForAsLongAsItsVolumeGrows(Procedure procedure, boolean grows) {
        SimulatedCluster cluster = procedure.start().copy();
        cluster.servers.down.add("db-2");
        cluster.controllers.tick();
        Kube copying = (timeout, input, words) -> {
            if (cluster.now().compareTo(LONG) > 0) {
                cluster.servers.down.clear();
            }
            Kube.Result result = cluster.run(timeout, input, words);
            return words.contains("du")
                    ? SimulatedCluster.ok(((grows ? cluster.now().toSeconds() : 1) << 20) + "\t/data")
                    : result.withStdout(result.out().replace("\"waiting\":", "\"running\":"));
        };

        Procedure.Outcome outcome = procedure.run(copying, cluster);

        assertThat(outcome.output()).containsPattern(grows ? "db-2 has \\d+ MiB so far" : "no progress");
        assertThat(outcome.isSuccess()).as(outcome.output()).isEqualTo(grows);
    }

    @Test
    void aDrainSurvivesTheLossOfEverySecondAnswer() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("shop").replicas(3);
        Procedure shrink = Procedure.apply(
                "", kafka.moreBrokers(2).yaml(), kafka.moreBrokers(1).yaml());
        SimulatedCluster cluster = shrink.start().copy();
        AtomicInteger calls = new AtomicInteger();
        Kube flaky = (timeout, input, words) -> {
            Kube.Result result = cluster.run(timeout, input, words);
            return words.contains("bash") && calls.getAndIncrement() % 2 == 0 ? DROPPED : result;
        };

        assertThat(shrink.run(flaky, cluster).output())
                .containsSubsequence(" cordoned broker 101", "reassigning", "uncordoned broker 101", "applied");
    }
}
