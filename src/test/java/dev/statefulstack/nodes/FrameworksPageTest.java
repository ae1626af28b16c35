package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Keeps {@code frameworks.md} and its test on real nodes together, without a cluster. */
class FrameworksPageTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void everyRowHasAClient() {
        assertThat(Stream.of(FrameworkSuite.values())
                        .mapToLong(suite -> suite.clients().stream()
                                .map(FrameworkClient::row)
                                .distinct()
                                .count())
                        .sum())
                .as("add the row's client to FrameworkSuite")
                .isEqualTo(FrameworksPage.countRows());
    }

    @ParameterizedTest
    @EnumSource
    void everyClientFollowsItsRow(FrameworkSuite suite) throws IOException {
        for (FrameworkClient client : suite.clients()) {
            FrameworksPage.Row row = suite.row(client);
            String source = Files.readString(client.source());
            assertThat(CODE.matcher(row.advice()).results().map(code -> code.group(1)))
                    .as(client.row())
                    .allMatch(source::contains);
            assertThat(row.declaration()).containsPattern(client.needed());
            assertThat(client.refusals().isEmpty())
                    .as("%s has a refusal if it needs a grant or a variable", client.row())
                    .isNotEqualTo(row.declaration().matches("(?s).*(Grant\\.|\\.env).*"));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void theDeclarationsGiveManifests(FrameworkSuite suite, @TempDir Path folder) throws IOException {
        String yaml = suite.manifests(true, folder);
        assertThat(suite.clients()).allMatch(client -> yaml.contains("-login-" + client.application()));
    }

    @ParameterizedTest
    @CsvSource({
        "0, RESULT get: ok;RESULT clear: NOPERM, 0",
        "1, RESULT get: ok;RESULT clear: NOPERM, 1",
        "0, RESULT get: broken;RESULT clear: ok, 2",
        "0, RESULT get: ok;RESULT clear: timeout, 1",
        "0, RESULT get: ok, 1",
        "0, started, 2"
    })
    void aRunPassesOnlyWithTheExpectedResults(int exitCode, String lines, int problems) {
        FrameworkClient client =
                FrameworkClient.of("cache", "orders", "cache.py").refused("clear", "NOPERM");
        assertThat(client.problems(new Result(exitCode, lines.replace(';', '\n'), "")))
                .hasSize(problems);
    }
}
