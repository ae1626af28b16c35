package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Finds in seconds what would end a loaded scenario at its start. */
class LoadProfileTest {
    @ParameterizedTest
    @FieldSource("dev.statefulstack.nodes.LoadProfile#ALL")
    void theWriterHasTheLoginAndEachRevisionChangesTheServers(LoadProfile profile) {
        String first = profile.yaml("loaded", 0);

        assertThat(first).containsSubsequence("name: load\n", "DB_CA_FILE", "name: writer\n", "DB_CA_FILE");
        assertThat(profile.yaml("loaded", 2)).isNotEqualTo(profile.yaml("loaded", 1));
    }
}
