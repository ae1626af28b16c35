package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code switchover --accept-risk} does and refuses. The primary is db-1. */
class ForcedPromotionTest {
    private static final ValkeyStack DB = StatefulStack.valkey("db").namespace("shop");
    private static final Procedure PROMOTION = Procedure.promotion(DB.yaml(), "writes-lost");

    private final List<String> promotions = new ArrayList<>();
    private int questions;

    /** @param views for each Sentinel, then again under the lock: the primary is d(own) or u(p), or the Sentinel is s(ilent) */
    private Procedure.Outcome run(String views) {
        SimulatedCluster cluster = PROMOTION.start();
        Kube kube = (timeout, input, words) -> {
            String line = String.join(" ", words);
            if (line.endsWith("info sentinel")) {
                return answer(views, Integer.parseInt(line.replaceFirst(".*db-sentinel-(\\d).*", "$1")));
            }
            if (line.contains("promote.sh")) {
                promotions.add(line.replaceFirst(".*exec (\\S+) .* -- ", "$1 "));
                if (promotions.size() == 1) {
                    return new Kube.Result(1, "waiting: Sentinel has answered OK\n", "");
                }
                cluster.servers.leaders.deleted("db-1", false);
                return SimulatedCluster.ok("the primary is db-2");
            }
            return cluster.run(timeout, input, words);
        };
        return PROMOTION.run(kube, cluster);
    }

    private synchronized Kube.Result answer(String views, int sentinel) {
        char view = views.charAt(questions++ / 3 * 3 + sentinel);
        return view == 's'
                ? SimulatedCluster.error("Could not connect")
                : SimulatedCluster.ok("master0:name=db,status=" + (view == 'd' ? "sdown" : "ok")
                        + ",address=db-1.db-headless.shop.svc.cluster.local:6379,slaves=2,sentinels=3");
    }

    @ParameterizedTest
    @CsvSource({"dddddd, 0", "uddudd, 1", "ssdssd, 2"})
    void aSentinelThatMissesThePrimaryPromotes(String views, int sentinel) {
        Procedure.Outcome outcome = run(views);

        assertThat(outcome.plan()).contains("replaces the unavailable db-1", "are lost");
        assertThat(outcome.output()).contains("promoted db-2");
        assertThat(outcome.isSuccess()).isTrue();
        assertThat(promotions).hasSize(2).containsOnly("db-sentinel-" + sentinel + " sh /etc/valkey/promote.sh db-1");
    }

    @ParameterizedTest
    @CsvSource({
        "uuu, true, is available",
        "duu, true, is available",
        "dus, true, is available",
        "sss, false, no member that watches the primary",
        "ddduuu, false, db-1 is back"
    })
    void withoutEvidenceNothingIsPromoted(String views, boolean isSuccess, String said) {
        Procedure.Outcome outcome = run(views);

        assertThat(outcome.output()).contains(said);
        assertThat(outcome.isSuccess()).isEqualTo(isSuccess);
        assertThat(promotions).isEmpty();
    }

    @Test
    void aSwitchoverWithoutAPrimaryNamesTheFlag() {
        Procedure switchover = Procedure.switchover("", DB.yaml(), "");
        SimulatedCluster cluster = switchover.start();
        Kube withoutPrimary = (timeout, input, words) -> words.contains("db-1") && words.contains(Leaders.QUESTION)
                ? SimulatedCluster.error("Could not connect")
                : cluster.run(timeout, input, words);

        assertThat(switchover.run(withoutPrimary, cluster).output()).contains("add --accept-risk writes-lost");
    }

    static Stream<Arguments> refusals() {
        String postgresql = StatefulStack.postgresql("db").namespace("shop").yaml();
        return Stream.of(
                Arguments.of("write --accept-risk writes-lost", Procedure.promotion(DB.yaml(), "data-lost")),
                Arguments.of("is stopped", Procedure.promotion(DB.stopped().yaml(), "writes-lost")),
                Arguments.of(
                        "remove --accept-risk",
                        Procedure.promotion(DB.mayLoseWrites().yaml(), "writes-lost")),
                Arguments.of(
                        "remove --accept-risk",
                        Procedure.promotion(DB.replicas(1).yaml(), "writes-lost")),
                Arguments.of("remove --accept-risk", Procedure.promotion(postgresql, "writes-lost")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void aRefusalChangesNothing(String message, Procedure procedure) {
        SimulatedCluster cluster = procedure.start();
        Map<String, String> before = cluster.witness.state();

        Procedure.Outcome outcome = procedure.run(cluster, cluster);

        assertThat(outcome.output()).contains(message, "fix: ");
        assertThat(outcome.isSuccess()).isFalse();
        assertThat(cluster.witness.state()).isEqualTo(before);
    }
}
