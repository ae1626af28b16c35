package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Finds in seconds what would end a loaded scenario at its start. */
class LoadProfileTest {
    @Test
    void theBenchmarksClientKnowsEachVariant() {
        for (ServerBenchmark benchmark :
                List.of(ServerBenchmark.POSTGRESQL, ServerBenchmark.VALKEY, ServerBenchmark.KAFKA)) {
            String yaml = benchmark.yaml();
            assertThat(benchmark.variants())
                    .allMatch(variant -> yaml.contains(variant.toUpperCase(Locale.ROOT) + "_ADDRESS"));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void theWriterHasTheLoginAndEachRevisionChangesTheServers(TestedSystem system) {
        LoadProfile profile = system.load();
        String first = profile.yaml("loaded", 0);

        assertThat(first).containsSubsequence("name: load\n", "DB_CA_FILE", "name: writer\n", "DB_CA_FILE");
        assertThat(profile.yaml("loaded", 2)).isNotEqualTo(profile.yaml("loaded", 1));
    }
}
