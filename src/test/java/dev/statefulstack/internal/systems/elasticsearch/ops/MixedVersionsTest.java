package dev.statefulstack.internal.systems.elasticsearch.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.script.Processes;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the health check against a simulated cluster in which only es-2 is upgraded. */
class MixedVersionsTest {
    private static final String CURL = """
            #!/bin/sh
            for url; do
              case $url in
                */health*) printf %s '{"cluster_name":"es","status":"yellow","relocating_shards":0,"initializing_shards":0,' \\
                  '"unassigned_shards":1,"delayed_unassigned_shards":0,"number_of_in_flight_fetch":0}' ;;
                *h=version) printf '%s\\n' 9.5.7 9.4.10 ;;
                */nodes*) printf '%s\\n' 'es-2 9.5.7  cdfhilmrstw' 'es-1 9.4.10 di' ;;
                */shards*) touch listed; printf '%s\\n' 'orders 0 p STARTED    es-2' 'orders 0 r UNASSIGNED ' 'cache 0 p STARTED es-1' ;;
              esac
            done
            """;

    @TempDir
    Path folder;

    @Test
    void theUpgradeContinuesAndTheOnlyCopyIsNamed() throws Exception {
        assertThat(facts(CURL))
                .noneMatch(fact -> fact.kind() == Fact.Kind.DEGRADED)
                .filteredOn(fact -> !fact.pod().equals(Fact.CLUSTER))
                .extracting(fact -> fact.pod() + ": " + fact.what())
                .containsExactly("es-2: it has the only started copy of the shard orders/0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STARTED    es-2       | STARTED es-1          | 1 | true
        9.4.10 di             | 9.4.10 m              | 1 | true
        "unassigned_shards":1 | "unassigned_shards":2 | 2 | true
        _unassigned_shards":0 | _unassigned_shards":1 | 1 | true
        fetch":0              | fetch":1              | 1 | true
        9.4.10                | 9.5.7                 | 1 | false
        yellow                | red                   | 1 | false
        relocating_shards":0  | relocating_shards":1  | 1 | false
        zing_shards":0        | zing_shards":2        | 3 | false
        """)
    void anythingElseIsDegraded(String from, String to, long behind, boolean listsShards) throws Exception {
        assertThat(facts(CURL.replace(from, to)))
                .extracting(fact -> fact.kind() + " " + fact.position())
                .containsExactly("DEGRADED " + behind);
        assertThat(Files.exists(folder.resolve("listed"))).isEqualTo(listsShards);
    }

    private List<Fact> facts(String curl) throws Exception {
        assertThat(Files.writeString(folder.resolve("curl"), curl).toFile().setExecutable(true))
                .isTrue();
        Workload set = Workload.statefulSetsIn(Snapshot.ofText("manifests", Golden.read("elasticsearch", "three"))
                        .documents())
                .getFirst();
        HealthCheck check = new ElasticsearchDiagnosis(SearchProduct.ELASTICSEARCH)
                .questions(set)
                .getFirst();
        Map<String, String> path = Map.of("PATH", folder + File.pathSeparator + System.getenv("PATH"));
        return check.facts().apply(Processes.run(folder, path, check.program()).out());
    }
}
