package dev.statefulstack.internal.systems.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.lint.RulePairs;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplainCommandTest {
    private record Result(int exitCode, String out, String err) {}

    private static Result explain(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Stream.concat(Stream.of("explain"), Stream.of(arguments)).toArray(String[]::new));
        return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    @Test
    void explainsARuleWithItsExample() {
        Result result = explain("pdb-blocks-all-drains");
        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .containsSubsequence(
                        "pdb-blocks-all-drains",
                        "severity:     warning",
                        "reported by:  lint, generate",
                        "why:          no pod can ever be evicted",
                        "source:       kubernetes/kubernetes",
                        ".allow(\"pdb-blocks-all-drains\", \"REASON\")",
                        "statefulstack.dev/allow.pdb-blocks-all-drains: REASON",
                        "--write-baseline",
                        "-   maxUnavailable: 0",
                        "+   maxUnavailable: 1",
                        "fix:          set maxUnavailable: 1");
        assertThat(explain("[pdb-blocks-all-drains]")).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka-few-brokers        | .allow("kafka-few-brokers"   | Example
            client-kept-out          | reported by:  generate       | --write-baseline
            sts-immutable-field      | the steps that plan prints   | --write-baseline
            own-object-generate-name | the annotation               | .allow(
            yaml-syntax              | not possible                 | --write-baseline
            known-finding-gone       | not possible                 | the annotation
            """)
    void namesOnlyWhatAppliesToTheRule(String id, String present, String absent) {
        assertThat(explain(id).out()).contains(present).doesNotContain(absent);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sts-servce-missing  | did you mean sts-service-missing?
            STS-SERVICE-MISSING | did you mean sts-service-missing?
            blocks-all          | pdb-blocks-all-drains
            kafka               | to list all rules
            xyzzy               | to list all rules
            ''                  | to list all rules
            """)
    void anUnknownIdFailsWithASuggestion(String id, String suggestion) {
        Result result = explain(id);
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("there is no rule '" + id + "'", suggestion);
    }

    @Test
    void listsAllRulesWithoutAnId() {
        assertThat(explain().out().lines().skip(1).map(line -> line.substring(0, line.indexOf(' '))))
                .containsExactlyElementsOf(
                        new RuleCatalog().entries().stream().map(RuleEntry::id).toList());
    }

    @Test
    void everyGeneralRuleHasAnExample() {
        assertThat(RulePairs.ids())
                .allSatisfy(id -> assertThat(RuleExample.of(id))
                        .as(id)
                        .matches(example -> example != null && !example.diff().isEmpty()));
    }
}
