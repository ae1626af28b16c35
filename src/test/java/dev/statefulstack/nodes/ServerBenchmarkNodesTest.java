package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.health.UsageCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints the ratios of {@code sizing.md}. It fails if a server does not work, and never for its speed. */
@Tag("extended")
class ServerBenchmarkNodesTest {
    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 7;
    private static final int IDLE_SECONDS = 60;

    @Test
    void postgresql() throws IOException {
        compare(ServerBenchmark.POSTGRESQL);
    }

    @Test
    void valkey() throws IOException {
        compare(ServerBenchmark.VALKEY);
    }

    @Test
    void kafka() throws IOException {
        compare(ServerBenchmark.KAFKA);
    }

    private static void compare(ServerBenchmark benchmark) throws IOException {
        try (BackupRun run = new BackupRun(benchmark.system())) {
            Scenario scenario = run.scenario;
            scenario.diagnose(false);
            scenario.kubectl("apply -f " + scenario.file("upstream.yaml", benchmark.upstreamYaml()));
            scenario.start(benchmark.yaml());
            scenario.kubectl("wait --for=condition=Ready --timeout=1m pod/upstream");
            List<String> order = new ArrayList<>(benchmark.variants());
            List<Map<String, Double>> rounds = new ArrayList<>();
            for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
                Collections.rotate(order, 1);
                rounds.add(order.stream()
                        .collect(Collectors.toMap(each -> each, each -> measure(scenario, benchmark, each))));
                scenario.say("operations per second: " + rounds.get(round));
            }
            for (String variant : benchmark.variants()) {
                double[] ratios = rounds.stream()
                        .skip(WARM_UP_ROUNDS)
                        .mapToDouble(round -> round.get(variant) / round.get("upstream"))
                        .sorted()
                        .toArray();
                scenario.say("%s: median %.2f, from %.2f to %.2f"
                        .formatted(variant, ratios[ROUNDS / 2], ratios[0], ratios[ROUNDS - 1]));
            }
        }
    }

    /** All servers share a disk, so each first waits for the writes of the last. */
    private static double measure(Scenario scenario, ServerBenchmark benchmark, String variant) {
        String output = scenario.type("sync; kubectl -n production exec deployment/orders -- bash -ec \"$(cat "
                + scenario.file("client.sh", benchmark.clientOf(variant)) + ")\" 2>&1");
        double rate = Pattern.compile(benchmark.rate())
                .matcher(output)
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .reduce(0, (first, last) -> last);
        assertThat(rate).as(output).isPositive();
        return rate;
    }

    @Test
    void idleValkey() throws IOException {
        try (Scenario scenario = new Scenario("valkey", "valkey-helpers")) {
            scenario.diagnose(false);
            scenario.start(StatefulStack.valkey("cache")
                    .namespace("production")
                    .cpu("200m")
                    .proxy("haproxy:3.2.27")
                    .secure()
                    .yaml());
            // cgroup v1 counts nanoseconds, and v2 microseconds.
            String table = scenario.type("""
                    used='cat /sys/fs/cgroup/cpuacct/cpuacct.usage || sed -n "s/$/000/; s/^usage_usec //p" /sys/fs/cgroup/cpu.stat'
                    for pod in $(kubectl -n production get pods -o name); do
                      kubectl -n production exec -q $pod -- sh -c \\
                        "sleep 10; first=\\$($used); sleep %1$d; echo $pod \\$(((\\$($used) - first) / %1$d / 1000000))" &
                    done | sort
                    """.formatted(IDLE_SECONDS));
            assertThat(table.lines()).hasSize(8);
            scenario.say("millicores: " + UsageCheck.sum(table, "cache\\S+ ") + "\n" + table);
        }
    }
}
