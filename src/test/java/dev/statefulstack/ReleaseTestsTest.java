package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReleaseTestsTest {
    @Test
    void listsTaggedMethodsAndClasses() throws Exception {
        assertThat(ReleaseTests.all())
                .containsKeys("MistakesNodesTest#theServersFail", "SequencesTest#noSequenceBreaksAnInvariant")
                .doesNotContainKey("ReleaseTestsTest#listsTaggedMethodsAndClasses");
    }
}
