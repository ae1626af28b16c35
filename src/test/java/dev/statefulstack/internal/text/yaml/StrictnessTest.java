package dev.statefulstack.internal.text.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reader refuses what kubectl refuses, and never reads another value than kubectl. */
class StrictnessTest {
    private static final String TAB = "found character '\\t(TAB)'";

    private static final String NO_COLON = "while scanning a simple key in line 2: could not find expected ':'";

    private static final String NO_KEY = "mapping values are not allowed here";

    /** Texts that kubectl refuses, and the start of their error. */
    private static final Map<String, String> REFUSED = Map.ofEntries(
            Map.entry("k:\n- a\n-\tb: 1\n", "3:2: " + TAB),
            Map.entry("k: 'x'\n\t\nl: 1\n", "2:1: " + TAB),
            Map.entry(
                    "k: |\n  \trun\n",
                    "1:4: the first line of this block scalar begins with a tab, so its indentation is unknown;"
                            + " add an indentation indicator, such as |2"),
            Map.entry(
                    "k: !!str |-\n\n \trun\n",
                    "1:4: the first line of this block scalar begins with a tab, so its indentation is unknown;"
                            + " add an indentation indicator, such as |2"),
            Map.entry(
                    "# comment\n%YAML 1.2\n---\n",
                    "2:1: kubectl treats everything before --- as a separate document, and this is only a directive;"
                            + " remove the line"),
            Map.entry("k: 1\n \u00A0l: 2\n", "2:4: " + NO_KEY),
            Map.entry("k: 1\n\u3000l: 2\n  m: 3\n", "3:4: " + NO_KEY),
            Map.entry(
                    "k: 1\n<<<<<<< HEAD\nl: 2\n=======\nl: 3\n>>>>>>> main\n",
                    "2:1: the file has Git's conflict markers"),
            Map.entry("```yaml\nk: 1\n```\n", "1:1: found character '`'"),
            Map.entry("// today\n{\n  \"k\": 1\n}\n", "3:6: " + NO_KEY),
            Map.entry("// at: noon\n// by me\n\n\n{\"k\": 1}\n", "5:1: " + NO_COLON),
            Map.entry("\n  /* a\n   b */\n{\n  \"k\": 1\n}\n", "5:6: " + NO_KEY),
            Map.entry("a: 1\n// why\nb: 2\n", "3:1: " + NO_COLON),
            Map.entry("k: 1\n```\n", "2:1: found character '`'"),
            Map.entry("k: 1\nError from server (Forbidden): pods is forbidden: no access\n", "2:49: " + NO_KEY),
            Map.entry("k: *.example.com\n", "1:5: while scanning an alias in line 1: unexpected character found"),
            Map.entry("k: @every 5m\n", "1:4: found character '@'"));

    /** Texts that kubectl reads and SnakeYAML does not, and the position of their error. */
    private static final Map<String, String> ONLY_KUBECTL = Map.of(
            "k: \"sh -c \\'exec run\\' \\\\\"\n", "1:12",
            "k: \"a\\\tb\"\n", "1:7",
            "k: \"before\\\t\n  after\"\n", "1:12",
            "k: |# comment\n  run\n", "1:5",
            "k: |-#\n  run\n", "1:6",
            "k:\tv\n", "1:3",
            "k: a\n \t\nl: 1\n", "2:2",
            "k: a\n  \tb\n", "2:3");

    /** Texts that kubectl reads, and the value of {@code k}. */
    private static final Map<String, String> READ = Map.ofEntries(
            Map.entry("k: |2\n  \trun\n", "\trun\n"),
            Map.entry("k: |\n  run\n  \tmore\n", "run\n\tmore\n"),
            Map.entry("k: |\n  <<<<<<< HEAD\n  ```\n", "<<<<<<< HEAD\n```\n"),
            Map.entry("k: a\u00A0b\n", "a\u00A0b"));

    private static final String STRICT =
            "; write strict JSON, with double quotes around keys and strings, and without comments or trailing commas";
    private static final String NO_NAME = "was expecting double-quote to start property name" + STRICT;
    private static final String NO_VALUE =
            "expected a valid value (JSON String, Number, Array, Object or token 'null', 'true' or 'false')" + STRICT;

    /** What kubectl reads as JSON up to version 1.32, and as YAML since. */
    private static final Map<String, String> LOOSE = Map.ofEntries(
            Map.entry("{\"k\": \"v\",\n}\n", "2:1: unexpected character ('}'): " + NO_NAME),
            Map.entry("{\"l\": [1,], \"k\": \"v\"}\n", "1:10: unexpected character (']'): " + NO_VALUE),
            Map.entry("{\n  # why\n  \"k\": \"v\"}\n", "2:3: unexpected character ('#'): " + NO_NAME),
            Map.entry("{k: \"v\"}\n", "1:2: unexpected character ('k'): " + NO_NAME),
            Map.entry("{\"k\": 'v'}\n", "1:7: unexpected character ('''): " + NO_VALUE),
            Map.entry(
                    "{\"k\": \"v\", \"l\": 0644}\n",
                    "1:18: invalid numeric value: Leading zeroes not allowed" + STRICT),
            Map.entry("{\"k\": \"v\", \"l\": \"\\x41\"}\n", "1:19: unrecognized character escape 'x'" + STRICT),
            Map.entry("{\"k\": \"v\"}\n---\nl: 1\n", "2:1: --- follows JSON; put each document in a separate file"));

    private static List<Map.Entry<String, String>> refused() {
        return List.copyOf(REFUSED.entrySet());
    }

    private static List<Map.Entry<String, String>> read() {
        return List.copyOf(READ.entrySet());
    }

    private static List<Map.Entry<String, String>> loose() {
        return List.copyOf(LOOSE.entrySet());
    }

    private static String value(ParsedFile text) {
        return Nodes.text(text.documents().getFirst().root(), "k");
    }

    @ParameterizedTest
    @MethodSource("refused")
    void whatKubectlRefusesIsRefused(Map.Entry<String, String> sample) {
        assertThat(YamlReader.read("f", sample.getKey()).problems().getFirst()).satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(YamlProblem.Kind.SYNTAX);
            assertThat(problem.toString()).startsWith("f:" + sample.getValue());
        });
    }

    @Test
    void whatOnlyKubectlReadsIsRefusedAtItsPosition() {
        assertThat(ONLY_KUBECTL).allSatisfy((text, position) -> {
            ParsedFile read = YamlReader.read("f", text);
            assertThat(read.documents()).isEmpty();
            assertThat(read.problems().getFirst().position()).hasToString("f:" + position);
        });
    }

    @ParameterizedTest
    @MethodSource("read")
    void whatKubectlReadsIsRead(Map.Entry<String, String> sample) {
        ParsedFile text = YamlReader.read("f", sample.getKey());
        assertThat(text.problems()).isEmpty();
        assertThat(value(text)).isEqualTo(sample.getValue());
    }

    @Test
    @NeedsApiServer
    void kubernetesSaysTheSame() {
        assertThat(REFUSED.keySet())
                .allSatisfy(text -> assertThat(ApiServer.NEWEST.create(text))
                        .anySatisfy(answer -> assertThat(answer.why()).contains("yaml: ")));
        assertThat(READ.keySet())
                .allSatisfy(text -> assertThat(ApiServer.NEWEST.create(text))
                        .allSatisfy(answer -> assertThat(answer.isRejected()).isFalse()));
    }

    @ParameterizedTest
    @MethodSource("loose")
    void jsonThatOnlyNewerKubectlsReadIsReadAndNamed(Map.Entry<String, String> sample) {
        ParsedFile text = YamlReader.read("f", sample.getKey());
        assertThat(value(text)).isEqualTo("v");
        assertThat(text.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(YamlProblem.Kind.LOOSE_JSON);
            assertThat(problem).hasToString("f:" + sample.getValue());
        });
    }

    @Test
    void jsonThatNoKubectlReadsIsRefusedOnceForWhatIsWrongWithItAsJson() {
        assertThat(YamlReader.read("f", "{\n  // why\n  \"k\": \"v\"\n}\n").problems())
                .extracting(YamlProblem::toString)
                .containsExactly("f:2:3: unexpected character ('/'): maybe a (non-standard) comment?" + STRICT);
        assertThat(YamlReader.read("f", "{\"k\": [1\n").problems())
                .extracting(YamlProblem::toString)
                .containsExactly("f:2:1: unexpected end-of-input: expected close marker for Array" + STRICT);
    }

    /** Only at the beginning of a file does a brace stand for JSON. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"k\":\t-1.5e+3, \"l\": [{}, [], true, null, \"\\u00e9\\/\"]}",
                "---\n{k: v,}\n",
                "# comment\n{k: 'v'}\n",
                "k: {l: v,}\n"
            })
    void otherTextsWithBracesAreAsTheyWere(String text) {
        assertThat(YamlReader.read("f", text).problems()).isEmpty();
    }

    @Test
    void jinjaIsATemplateToo() {
        assertThat(YamlReader.read("f", "{% if x %}\nk: 1\n{% endif %}\n").problems())
                .extracting(YamlProblem::kind)
                .containsExactly(YamlProblem.Kind.TEMPLATE);
    }
}
