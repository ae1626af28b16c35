package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is made here passes the rules for what others make. */
class OwnManifestsTest {
    static List<String> goldens() {
        return Samples.of(Golden.names());
    }

    @ParameterizedTest
    @MethodSource("goldens")
    void aGoldenYieldsNoWarning(String golden) {
        LintResult result =
                StatefulStack.lint().text(golden + ".yaml", Golden.read(golden)).run();
        assertThat(result.manifests()).isPositive();
        assertThat(result.failures()).isEmpty();
        assertThat(result.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
    }

    /** Charts leave the namespace to whoever applies them, and then nothing may be said about it. */
    @ParameterizedTest
    @MethodSource("goldens")
    void aGoldenYieldsNoWarningWhereNobodyKnowsItsNamespace(String golden) {
        String text = Golden.read(golden).replaceAll("(?m)^  namespace: .*\\R", "");
        LintResult result = StatefulStack.lint().text("chart.yaml", text).run();
        assertThat(result.manifests()).isPositive();
        assertThat(result.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
    }

    /** Such a rule looks at options or at whole environments, so the lint of files does not have it. */
    @Test
    void whatAStackAllowsIsKnown() {
        String yaml = StatefulStack.kafka("kafka")
                .namespace("production")
                .allow("service-of-other-namespace", "it mirrors the old cluster")
                .yaml();

        assertThat(StatefulStack.lint().text("kafka.yaml", yaml).run().failures())
                .isEmpty();
        assertThat(StatefulStack.lint().text("kafka.yaml", yaml).run().findings())
                .noneMatch(finding -> finding.id().equals("allow-unknown-rule"));
    }

    @Test
    void noExampleAllowsARule() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("examples"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).doesNotContain(".allow(");
            }
        }
    }
}
