package dev.statefulstack.internal.text.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.tree.ScalarNode.Kind;
import dev.statefulstack.tree.Position;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlReaderTest {
    /** Each pair as {@code kubectl annotate --local -o json} 1.32 gave it. */
    @ParameterizedTest
    @CsvSource({
        "y, BOOLEAN, true",
        "NO, BOOLEAN, false",
        "off, BOOLEAN, false",
        "tRUE, STRING, tRUE",
        "~, NULL, null",
        "Null, NULL, null",
        "0123, INTEGER, 83",
        "0644, INTEGER, 420",
        "08, INTEGER, 8",
        "0190, INTEGER, 190",
        "0o14, INTEGER, 12",
        "0O17, INTEGER, 15",
        "0x1F, INTEGER, 31",
        "-0x1, INTEGER, -1",
        "0b101, INTEGER, 5",
        "-0b11, INTEGER, -3",
        "+0b11, INTEGER, 3",
        "0b102, STRING, 0b102",
        "0x, STRING, 0x",
        "0x1p3, STRING, 0x1p3",
        "1_000, INTEGER, 1000",
        "1_, INTEGER, 1",
        "1__0, INTEGER, 10",
        "_1, STRING, _1",
        "1e3, INTEGER, 1000",
        "12e5, INTEGER, 1200000",
        "1E-2, FLOAT, 0.01",
        "1e500, STRING, 1e500",
        "1.10, FLOAT, 1.1",
        "3.10, FLOAT, 3.1",
        "5., INTEGER, 5",
        ".5, FLOAT, 0.5",
        "+.5, FLOAT, 0.5",
        ".5e3, INTEGER, 500",
        "1.0, INTEGER, 1",
        "1.2.3, STRING, 1.2.3",
        "+5, INTEGER, 5",
        "-0, INTEGER, 0",
        "0, INTEGER, 0",
        "12:30:45, STRING, 12:30:45",
        "190:20, STRING, 190:20",
        "2024-01-01, STRING, 2024-01-01",
        "=, STRING, =",
        "-, STRING, -",
        "., STRING, .",
        "<<, STRING, <<",
        "18446744073709551615, INTEGER, 18446744073709551615",
        "18446744073709551616, FLOAT, 18446744073709552000",
        "1e21, FLOAT, 1e+21",
        "1e-7, FLOAT, 1e-7",
        "12345678.9, FLOAT, 12345678.9",
        "123456789012345678901234567890, FLOAT, 1.2345678901234568e+29",
        "1.7976931348623157e308, FLOAT, 1.7976931348623157e+308"
    })
    void aPlainScalarIsWhatKubernetesReads(String plain, Kind kind, String text) {
        ScalarNode scalar = (ScalarNode) valueOf("k: " + (plain.equals("-") ? "[-]" : plain));
        assertThat(scalar.kind()).isEqualTo(kind);
        assertThat(scalar.text()).isEqualTo(text);
        assertThat(scalar.spelling()).isEqualTo(plain);
    }

    @Test
    void itAgreesWithTheModelThatTheWriterIsTestedAgainst() {
        assertThat(KnownStrings.all().filter(text -> !text.isEmpty()))
                .allSatisfy(text -> assertThat(
                                KubernetesScalars.read(text, Position.NONE).kind() == Kind.STRING || text.equals("<<"))
                        .isEqualTo(GoYaml.takesForString(text) || text.equals("<<")));
    }

    @Test
    void aQuotedScalarIsAString() {
        assertThat(valueOf("k: \"yes\"")).isEqualTo(new ScalarNode(Kind.STRING, "yes", at(1, 4)));
        assertThat(valueOf("k: 'yes'")).isEqualTo(new ScalarNode(Kind.STRING, "yes", at(1, 4)));
        assertThat(valueOf("k: !!str yes")).isEqualTo(new ScalarNode(Kind.STRING, "yes", at(1, 4)));
        assertThat(valueOf("k: !local 12")).isEqualTo(new ScalarNode(Kind.STRING, "12", at(1, 4)));
        assertThat(valueOf("k: !!int \"12\"")).isEqualTo(new ScalarNode(Kind.INTEGER, "12", at(1, 4)));
        assertThat(valueOf("k: |\n  12\n")).isEqualTo(new ScalarNode(Kind.STRING, "12\n", at(1, 4), "12\n", 3));
    }

    @Test
    void everyLineOfALiteralTextHasItsPlace() {
        ScalarNode text = (ScalarNode) valueOf("k: | # comment\n\n   a\n     b ü c\n");
        assertThat(text.positionOf(text.text().indexOf('a'))).isEqualTo(at(3, 4));
        assertThat(text.positionOf(text.text().indexOf('c'))).isEqualTo(at(4, 10));
        ScalarNode indented = (ScalarNode) valueOf("k: |2\n   a\n  b\n");
        assertThat(indented.positionOf(indented.text().indexOf('a'))).isEqualTo(at(2, 4));
        assertThat(indented.positionOf(indented.text().indexOf('b'))).isEqualTo(at(3, 3));
        ScalarNode folded = (ScalarNode) valueOf("k: >\n  a\n  b\n");
        assertThat(folded.positionOf(2)).isEqualTo(at(1, 4));
    }

    @Test
    void anEscapeWithoutDigitsIsAProblemAndNoStackTrace() {
        assertThat(read("k: \"\\x\"").problems())
                .extracting(YamlProblem::kind)
                .containsExactly(YamlProblem.Kind.SYNTAX);
    }

    @Test
    void everyKeyIsAStringAsInJson() {
        MapNode map = only(read("on: a\n0123: b\n1.10: c\n1e21: d\n"));
        assertThat(map.entries()).extracting(entry -> entry.key().text()).containsExactly("true", "83", "1.1", "1e+21");
        assertThat(map.entries()).extracting(entry -> entry.key().kind()).containsOnly(Kind.STRING);
        assertThat(map.entries())
                .extracting(entry -> entry.key().spelling())
                .containsExactly("on", "0123", "1.10", "1e21");
    }

    @Test
    void everyNodeKnowsWhereItBegins() {
        String text = """
                # a comment
                kind: StatefulSet
                spec:
                  list:
                  - name: a
                    other: "b"
                  flow: {x: [1, 2]}
                ---
                kind: Service
                """;
        ParsedFile read = read(text);
        MapNode first = read.documents().get(0).root();
        assertThat(first.position()).isEqualTo(at(2, 1));
        assertThat(first.entries().get(1).key().position()).isEqualTo(at(3, 1));
        MapNode spec = (MapNode) first.entries().get(1).value();
        assertThat(spec.position()).isEqualTo(at(4, 3));
        ListNode list = (ListNode) spec.entries().get(0).value();
        assertThat(list.position()).isEqualTo(at(5, 3));
        MapNode item = (MapNode) list.items().getFirst();
        assertThat(item.position()).isEqualTo(at(5, 5));
        assertThat(item.entries().get(1).value().position()).isEqualTo(at(6, 12));
        MapNode flow = (MapNode) spec.entries().get(1).value();
        assertThat(flow.position()).isEqualTo(at(7, 9));
        assertThat(((ListNode) flow.entries().getFirst().value()).items().get(1).position())
                .isEqualTo(at(7, 17));
        assertThat(read.documents().get(1).root().position()).isEqualTo(at(9, 1));
        assertThat(read.documents().get(1).root().entries().getFirst().value().position())
                .hasToString("f.yaml:9:7");
    }

    @Test
    void theLastOfTwoEqualKeysWinsAndIsReported() {
        ParsedFile read = read("a: 1\nb: 2\na: 3\n\"a\": 4\n");
        assertThat(only(read).entries())
                .extracting(entry -> ((ScalarNode) entry.value()).text())
                .containsExactly("4", "2");
        assertThat(read.problems())
                .extracting(YamlProblem::toString)
                .containsExactly(
                        "f.yaml:3:1: the key 'a' appears twice, first in line 1; the last one wins; keep one of the"
                                + " two",
                        "f.yaml:4:1: the key 'a' appears twice, first in line 3; the last one wins; keep one of the"
                                + " two");
        assertThat(read.problems()).extracting(YamlProblem::kind).containsOnly(YamlProblem.Kind.DUPLICATE_KEY);
    }

    /** In the order that {@code kubectl} 1.32 gave; YAML's own rule is that keys of the map always win. */
    @Test
    void mergesAreMadeWhereTheyStand() {
        assertThat(texts(read("<<: {a: merged, b: merged}\na: own\n"))).containsExactly("a=own", "b=merged");
        assertThat(texts(read("a: own\n<<: {a: merged, b: merged}\n"))).containsExactly("a=merged", "b=merged");
        assertThat(texts(read("<<: [{a: first}, {a: second, b: second}]\n")))
                .containsExactlyInAnyOrder("a=first", "b=second");
        assertThat(read("a: own\n<<: {a: merged}\n").problems()).isEmpty();
    }

    @Test
    void anAliasIsWhatItsAnchorStandsFor() {
        MapNode map = only(read("a: &x {k: v}\nb: *x\n"));
        assertThat(map.get("b")).isEqualTo(map.get("a"));
        assertThat(problem("b: *x\n")).isEqualTo("f.yaml:1:4: there is no anchor &x; replace the alias with its value");
        assertThat(problem("a: &x [*x]\n")).contains("f.yaml:1:8: the anchor &x contains an alias of itself");
    }

    @Test
    void separatorsAreLinesThatBeginWithThreeDashes() {
        assertThat(read("---\n# nothing\n---\na: 1\n--- # comment\nb: 2\n---\n").documents())
                .hasSize(2);
        assertThat(read("a: |\n  ---\n  x\n").documents()).hasSize(1);
        ParsedFile bad = read("a: 1\n--- b: 2\nc: 3\n");
        assertThat(bad.documents()).hasSize(2);
        assertThat(bad.problems())
                .extracting(YamlProblem::toString)
                .containsExactly("f.yaml:2:4: 'b: 2' follows --- on the same line; move it to the next line");
    }

    @Test
    void documentsThatKubectlDoesNotSeeBehindCarriageReturnsAreAProblem() {
        assertThat(read("a: 1\r---\rb: 2\r").problems())
                .singleElement()
                .asString()
                .contains("lone carriage return");
        assertThat(read("a: 1\r\n---\r\nb: 2\r\n").problems()).isEmpty();
        assertThat(read("a: 1\rb: 2\r").problems()).isEmpty();
    }

    @Test
    void whatFollowsAnEndMarkIsIgnored() {
        ParsedFile read = read("a: 1\n...\nno: yaml: here\n---\nb: 2\n");
        assertThat(read.documents()).hasSize(2);
        assertThat(read.problems()).isEmpty();
    }

    @Test
    void anErrorLeavesTheOtherDocumentsAlone() {
        ParsedFile read = read("a: 1\n---\na: [1\n---\nb: 2\n");
        assertThat(read.documents()).hasSize(2);
        assertThat(read.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(YamlProblem.Kind.SYNTAX);
            assertThat(problem.position().line()).isBetween(3, 4);
        });
    }

    @Test
    void helmsCommentNamesTheTemplate() {
        ParsedFile read = read("---\n# Source: kafka/templates/set.yaml\n# more\na: 1\n---\nb: 2\n");
        assertThat(read.documents()).extracting(YamlDocument::template).containsExactly("kafka/templates/set.yaml", "");
    }

    @Test
    void aTemplateIsCalledOneAndOnlyOnce() {
        ParsedFile read = read("a: 1\n---\n{{- if .Values.x }}\nkind: {{ .Values.y }}\n{{- end }}\n---\nx: {{ .y }}\n");
        assertThat(read.documents()).hasSize(1);
        assertThat(read.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(YamlProblem.Kind.TEMPLATE);
            assertThat(problem.position()).isEqualTo(at(3, 1));
        });
        assertThat(read("x: \"{{ .y }}\"\n").problems()).isEmpty();
    }

    @Test
    void jsonIsReadWithTabsAndEscapes() {
        MapNode map = only(read("{\n\t\"a\":\t\"x\\ty\\/\\ud83d\\ude00\",\n\t\"b\": [true, null, 1.5e3]\n}\n"));
        assertThat(map.get("a")).isEqualTo(new ScalarNode(Kind.STRING, "x\ty/\uD83D\uDE00", at(2, 7)));
        assertThat(map.get("b"))
                .isInstanceOfSatisfying(
                        ListNode.class,
                        list -> assertThat(list.items())
                                .extracting(item -> ((ScalarNode) item).text())
                                .containsExactly("true", "null", "1500"));
    }

    @Test
    void aByteOrderMarkAndCarriageReturnsAreNoContent() {
        MapNode map = only(read("\uFEFFa: 1\r\nb: x\r\n"));
        assertThat(map.get("b")).isEqualTo(new ScalarNode(Kind.STRING, "x", at(2, 4)));
    }

    @Test
    void whatIsWrongHasAPlaceAndAFix() {
        assertThat(problem("a:\n\tb: 1\n")).startsWith("f.yaml:2:1: ").contains("(TAB)", "use spaces instead of tabs");
        assertThat(problem("a: b: c\n"))
                .startsWith("f.yaml:1:5: mapping values are not allowed here; fix this line or an earlier one");
        assertThat(problem("a: x\0y\n")).startsWith("f.yaml:1:5: there is a control character, U+0000;");
        assertThat(problem("a: .inf\n")).startsWith("f.yaml:1:4: '.inf' is a number that JSON cannot represent");
        assertThat(problem("? [a]\n: b\n")).isEqualTo("f.yaml:1:3: a key is a map or a list; quote the key");
        assertThat(problem("~: b\n")).isEqualTo("f.yaml:1:1: a key is null; quote the key");
        assertThat(problem("- a\n- b\n")).startsWith("f.yaml:1:1: the document is a list;");
        assertThat(problem("just words\n")).startsWith("f.yaml:1:1: the document is a single value;");
        assertThat(problem("a: 'x\n")).startsWith("f.yaml:2:1: while scanning a quoted scalar");
        assertThat(problem("<<: 1\n"))
                .isEqualTo("f.yaml:1:1: the value that << merges is not a map; use the alias of a map, or quote"
                        + " the key");
    }

    @Test
    void bytesThatAreNoUtf8AreReportedWhereTheyStand() {
        byte[] bytes = "a: ü\nb: x_y\n".getBytes(StandardCharsets.UTF_8);
        bytes[bytes.length - 3] = (byte) 0xC3;
        ParsedFile read = YamlReader.read("f.yaml", bytes);
        assertThat(read.documents()).isEmpty();
        assertThat(read.problems())
                .extracting(YamlProblem::toString)
                .containsExactly("f.yaml:2:5: the file is not UTF-8 text; save it as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkSelectsTheEncoding(String charset) {
        String text = "a: ü\r\n---\r\nb: \uD83D\uDE00\r\n";
        assertThat(YamlReader.read("f.yaml", ("\uFEFF" + text).getBytes(Charset.forName(charset))))
                .isEqualTo(read(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    "a\\Uqzjqzjqz" ; while scanning a double-quoted scalar in line 3: expected escape sequence of 8 hexadecimal numbers
                    "a\\qzj"       ; while scanning a double-quoted scalar in line 3: found unknown escape character
                    !qzj!a b       ; while parsing a node in line 3: found undefined tag handle
                    |qzj           ; while scanning a block scalar in line 3: expected chomping or indentation indicators
                    *.qzj          ; while scanning an alias in line 3: unexpected character found
                    "a" qzj        ; while parsing a block mapping in line 3: expected <block end>, but found '<scalar>'
                    """)
    void aSyntaxErrorQuotesNoValue(String value, String what) {
        assertThat(read("a: 1\n---\nk: " + value + "\n").problems())
                .extracting(YamlProblem::what)
                .containsExactly(what);
    }

    private static Position at(int line, int column) {
        return new Position("f.yaml", line, column);
    }

    private static ParsedFile read(String text) {
        return YamlReader.read("f.yaml", text.getBytes(StandardCharsets.UTF_8));
    }

    private static String problem(String text) {
        ParsedFile read = read(text);
        assertThat(read.documents()).isEmpty();
        assertThat(read.problems()).hasSize(1);
        return read.problems().getFirst().toString();
    }

    private static MapNode only(ParsedFile read) {
        assertThat(read.documents()).hasSize(1);
        return read.documents().getFirst().root();
    }

    private static Node valueOf(String text) {
        Node value = only(read(text + "\n")).entries().getFirst().value();
        return value instanceof ListNode list ? list.items().getFirst() : value;
    }

    private static List<String> texts(ParsedFile read) {
        return only(read).entries().stream()
                .map(entry -> entry.key().text() + "=" + ((ScalarNode) entry.value()).text())
                .toList();
    }

    @Test
    void filesThatAreReadTogetherKeepTheirOrderAndShareTheirStrings() {
        List<Source> files = IntStream.range(0, 50)
                .mapToObj(i -> new Source(
                        i + ".yaml",
                        ("script: |\n  echo \uD83D\uDE00\nnumber: " + i + "\nnumber: 1\n")
                                .getBytes(StandardCharsets.UTF_8),
                        true))
                .toList();
        List<ParsedFile> read = YamlReader.read(files);
        assertThat(read)
                .isEqualTo(files.stream()
                        .map(file -> YamlReader.read(file.name(), file.bytes()))
                        .toList());
        List<String> scripts = read.stream()
                .map(file ->
                        file.documents().getFirst().root().scalars().getFirst().text())
                .toList();
        assertThat(scripts).allSatisfy(script -> assertThat(script).isSameAs(scripts.getFirst()));
    }
}
