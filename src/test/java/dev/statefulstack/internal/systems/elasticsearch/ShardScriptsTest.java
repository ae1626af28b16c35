package dev.statefulstack.internal.systems.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.script.Processes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the readiness check and the preStop hook against a series of health responses, all of which they must request. */
class ShardScriptsTest {
    private static final String SIMULATION = """
            sleep() { :; }
            curl() {
              echo "$*" >>requests
              read -r code health < <(sed -n "$(grep -c /health requests)p" responses)
              case "$* $health" in
                */health*) printf %s "$health"; return "$code" ;;
                *routing_nodes*restoring*) copy='[{"recovery_source":{"type":"SNAPSHOT"}}]'
                  echo '{"routing_nodes":{"unassigned":'"$copy"',"nodes":{"a":'"$copy"'}}} 200' ;;
                *routing_nodes*) echo '{"routing_nodes":{"nodes":{"a":[{"recovery_source":{"type":"PEER"}}]}}} 200' ;;
                *_cat/recovery*copying*) printf '%s\\n' '900 100' ' 50  20' ' 200' ;;
                *_local*) echo '{"uptime_in_millis":50000} 200' ;;
                *cold-start*) echo '{"failed":0,"uptime_in_millis":60000,"uptime_in_millis":50000} 200' ;;
                *silent-peer*) echo '{"failed":1,"uptime_in_millis":50000} 200' ;;
                *) echo '{"failed":0,"uptime_in_millis":100000,"uptime_in_millis":50000} 200' ;;
              esac
            }
            . "./$0"
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        green               | 0  | ''
        rebalancing         | 0  | ''
        restoring           | 0  | ''
        idle idle idle      | 0  | ''
        idle idle copying   | 1  | 5 of the cluster's shard copies to recover, and 830 KiB of
        queued              | 1  | 3 of
        delayed             | 1  | 3 of
        fetching            | 1  | 3 of
        cold-start          | 75 | 5 of
        silent-peer         | 1  | 5 of
        slow                | 1  | it does not answer
        no-master           | 1  | it has not discovered a master
        locked-out          | 75 | ''
        rejected copying    | 1  | 5 of
        rejected rejected rejected | 0 | ''
        """)
    void readiness(String responses, int code, String report) throws Exception {
        Processes.Result result = run("caught-up.sh", responses);
        assertThat(result.exitCode() + " " + result.out()).startsWith(code + " " + report);
        assertThat(Files.exists(folder.resolve("log"))).isEqualTo(responses.endsWith("rejected"));
    }

    @ParameterizedTest
    @CsvSource({
        "green",
        "restoring",
        "rejected",
        "down",
        "slow slow slow copying slow slow slow no-master green",
        "idle idle queued delayed fetching idle idle idle",
        "slow slow slow slow slow slow",
        "no-master no-master no-master"
    })
    void theHookEndsAfter(String responses) throws Exception {
        assertThat(run("before-stop.sh", responses).exitCode()).isZero();
    }

    /** Returns curl's exit code and output. */
    private static String response(String name) {
        return switch (name) {
            case "green" -> health(name, 0, 0, 0, 0, 0);
            case "rebalancing" -> health(name, 2, 0, 0, 0, 0);
            case "restoring" -> health(name, 0, 1, 1, 0, 0);
            case "idle" -> health(name, 0, 0, 3, 0, 0);
            case "copying", "cold-start", "silent-peer" -> health(name, 0, 2, 3, 0, 0);
            case "queued" -> health(name, 2, 0, 3, 0, 0);
            case "delayed" -> health(name, 0, 0, 3, 3, 0);
            case "fetching" -> health(name, 0, 0, 3, 0, 1);
            case "slow" -> "28 000";
            case "down" -> "7 000";
            case "rejected" -> "0 {} 401";
            case "no-master" -> "0 master_not_discovered_exception 503";
            case "locked-out" -> "0 index [.security-7] is unavailable 503";
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static String health(
            String name, int relocating, int initializing, int unassigned, int delayed, int fetches) {
        return """
                0 {"cluster_name":"%s","relocating_shards":%s,"initializing_shards":%s,"unassigned_shards":%s,\
                "delayed_unassigned_shards":%s,"number_of_in_flight_fetch":%s} 200""".formatted(name, relocating, initializing, unassigned, delayed, fetches);
    }

    private Processes.Result run(String script, String names) throws Exception {
        ElasticsearchStack stack = StatefulStack.elasticsearch("search")
                .namespace("production")
                .replicas(3)
                .insecure()
                .bootstrapped();
        for (ConfigMap config : Resources.all(stack, ConfigMap.class)) {
            for (Map.Entry<String, String> file : config.getData().entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue().replace("/proc/1/fd/1", "log"));
            }
        }
        List<String> responses =
                Stream.of(names.split(" ", -1)).map(ShardScriptsTest::response).toList();
        Files.write(folder.resolve("responses"), responses);
        Processes.Result result =
                Processes.run(folder, Map.of("ELASTIC_PASSWORD", "secret"), List.of("bash", "-c", SIMULATION, script));
        assertThat(Files.readAllLines(folder.resolve("requests")))
                .noneMatch(request -> request.contains("secret") || request.contains("Basic"))
                .filteredOn(request -> request.contains("/health"))
                .hasSameSizeAs(responses);
        return result;
    }
}
