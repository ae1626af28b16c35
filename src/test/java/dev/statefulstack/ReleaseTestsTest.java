package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** The Java side of {@code src/release/tests.sh}. The package {@code release} tests the rest. */
class ReleaseTestsTest {
    @Test
    void listsTaggedMethodsAndClasses() throws Exception {
        assertThat(ReleaseTests.all())
                .containsKeys("MistakesNodesTest#theServersFail", "SequencesTest#noSequenceBreaksAnInvariantFrom137")
                .doesNotContainKey("ReleaseTestsTest#listsTaggedMethodsAndClasses")
                .allSatisfy((name, test) -> assertThat(name)
                        .endsWith("#"
                                + DiscoverySelectors.selectMethod(test.selector())
                                        .getJavaMethod()
                                        .getName()));
    }

    @ParameterizedTest
    @CsvSource({
        "pass, passed",
        "pass;skip, skipped",
        "known faults: a;pass, known-fault",
        "planted;known faults: a, failed"
    })
    void theWorstInvocationDecides(String invocations, String outcome) {
        Planted.invocations = List.of(invocations.split(";", -1));
        try {
            assertThat(ReleaseTestLauncher.run(
                            Planted.class.getName() + "#test(java.lang.String)",
                            new PrintStream(OutputStream.nullOutputStream())))
                    .isEqualTo(outcome);
        } finally {
            Planted.invocations = List.of("pass");
        }
    }

    static class Planted {
        static List<String> invocations = List.of("pass");

        @ParameterizedTest
        @FieldSource("invocations")
        void test(String invocation) {
            assumeTrue(!invocation.equals("skip"));
            if (!invocation.equals("pass")) {
                throw new AssertionError(invocation);
            }
        }
    }
}
