package dev.statefulstack.internal.text.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class YamlLayoutTest {
    @Test
    void dashesStandUnderTheirKeyAndMapsBeginOnTheDashLine() {
        MapNode port = map("name", "client", "containerPort", 9092);
        assertThat(yaml(map("spec", map("ports", list(port, map("name", "quorum"))), "replicas", 3)))
                .isEqualTo("""
                spec:
                  ports:
                  - name: client
                    containerPort: 9092
                  - name: quorum
                replicas: 3
                """);
    }

    @Test
    void nestedListsShareALine() {
        assertThat(yaml(map("k", list(list("a", list("b", map("c", 1, "d", 2))), list(list("e"))))))
                .isEqualTo("""
                k:
                - - a
                  - - b
                    - c: 1
                      d: 2
                - - - e
                """);
    }

    @Test
    void emptyMapsAndListsAreWrittenInPlace() {
        assertThat(yaml(map("emptyDir", map(), "rules", list(), "l", list(map(), list(), map("a", map())))))
                .isEqualTo("""
                        emptyDir: {}
                        rules: []
                        l:
                        - {}
                        - []
                        - a: {}
                        """);
    }

    @Test
    void anEntryThatWasWrittenBeforeStillDependsOnItsPlace() {
        assertThat(yaml(
                        map("data", map("a", "x\n\n", "b", 1)),
                        map("data", map("a", "x\n\n")),
                        map("a", "x\n\n", "spec", map())))
                .isEqualTo("""
                        data:
                          a: |+
                            x

                          b: 1
                        ---
                        data:
                          a: "x\\n\\n"
                        ---
                        a: |+
                          x

                        spec: {}
                        """);
    }

    @Test
    void aDocumentMayBeEmpty() {
        assertThat(yaml(map(), map())).isEqualTo("{}\n---\n{}\n");
    }

    @Test
    void noDocumentsAreNoText() {
        assertThat(yaml()).isEmpty();
    }

    @Test
    void aSeparatorIsWrittenOnlyBetweenDocuments() {
        assertThat(yaml(map("a", 1), map("b", 2), map("c", 3))).isEqualTo("""
                a: 1
                ---
                b: 2
                ---
                c: 3
                """);
    }

    @Test
    void otherTypesAreWrittenAsTheirText() {
        ScalarNode half = new ScalarNode(ScalarNode.Kind.FLOAT, "0.50", Position.NONE);
        assertThat(yaml(map("i", 9092, "b", true, "n", ScalarNode.nil(), "half", half, "s", "9092")))
                .isEqualTo("""
                i: 9092
                b: true
                "n": null
                half: 0.50
                s: "9092"
                """);
    }

    @Test
    void aKeyOfAnotherTypeIsWrittenAsItsText() {
        MapNode.Entry entry = new MapNode.Entry(ScalarNode.integer(8080), ScalarNode.bool(false));
        assertThat(yaml(new MapNode(List.of(entry)))).isEqualTo("8080: false\n");
    }

    @Test
    void aTextOfSeveralLinesIsABlock() {
        assertThat(yaml(map("data", map("start.sh", "#!/bin/sh\n\nif true; then\n  echo \"a: #b\"\nfi\n", "b", "x"))))
                .isEqualTo("""
                        data:
                          start.sh: |
                            #!/bin/sh

                            if true; then
                              echo "a: #b"
                            fi
                          b: x
                        """);
    }

    @Test
    void theEndOfATextChoosesTheBlocksMark() {
        assertThat(yaml(map("strip", "a\nb", "clip", "a\nb\n", "keep", "a\nb\n\n", "after", 1)))
                .isEqualTo("""
                strip: |-
                  a
                  b
                clip: |
                  a
                  b
                keep: |+
                  a
                  b

                after: 1
                """);
    }

    @Test
    void aBlockThatStartsInABlankTellsItsIndentation() {
        assertThat(yaml(map("a", "  x\ny\n", "b", "\n\n x", "c", " x\n\n", "d", "\nx\n")))
                .isEqualTo("""
                a: |2
                    x
                  y
                b: |2-


                   x
                c: |2+
                   x

                d: |2

                  x
                """);
    }

    @Test
    void blocksStandInListsAtTheirOwnDepth() {
        MapNode item = map("name", "A", "value", "x\ny\n");
        assertThat(yaml(map("args", list("a\nb", list(" c\nd\n"), item)))).isEqualTo("""
                args:
                - |-
                  a
                  b
                - - |2
                     c
                    d
                - name: A
                  value: |
                    x
                    y
                """);
    }

    @Test
    void aTextWithTabsOrTrailingSpacesIsQuoted() {
        assertThat(yaml(map("a", "a = b \nc\n", "b", "a\n\tb\n"))).isEqualTo("""
                a: "a = b \\nc\\n"
                b: "a\\n\\tb\\n"
                """);
    }

    /** A file would end in more than one line feed, and tools that tidy files would change the text. */
    @Test
    void theLastTextOfADocumentIsQuotedIfItEndsInBlankLines() {
        assertThat(yaml(map("k", list("a\n\n", "b\n\n")), map("k", "c\n"))).isEqualTo("""
                k:
                - |+
                  a

                - "b\\n\\n"
                ---
                k: |
                  c
                """);
    }

    @Test
    void aTextOfBlankLinesOnlyIsQuoted() {
        assertThat(yaml(map("a", "\n\n", "b", " \n\t"))).isEqualTo("""
                a: "\\n\\n"
                b: " \\n\\t"
                """);
    }

    @Test
    void whatABlockCannotHoldIsEscaped() {
        assertThat(yaml(map("a", "x\r\ny", "b", "\u0085\u2028\u2029\uFEFF\u007F\0\n", "c", "\"\\\b\f\u001B\tx")))
                .isEqualTo("""
                        a: "x\\r\\ny"
                        b: "\\N\\u2028\\u2029\\uFEFF\\x7f\\0\\n"
                        c: "\\"\\\\\\b\\f\\e\\tx"
                        """);
    }

    @Test
    void whatHidesInReviewIsEscapedOrKeptInABlock() {
        assertThat(yaml(map("a", "x\u00A0y", "b", "x\u202Ey\n", "c", "x\u00A0y\n", "d", "é\u200B")))
                .isEqualTo("""
                a: "x\\_y"
                b: "x\\u202Ey\\n"
                c: |
                  x\u00A0y
                d: "é\\u200B"
                """);
    }

    @Test
    void aKeyOfSeveralLinesIsQuoted() {
        assertThat(yaml(map("a\nb\n", "v"))).isEqualTo("? \"a\\nb\\n\"\n: v\n");
    }

    @Test
    void aLongLineIsNotFolded() {
        String line = "word ".repeat(400) + "end";
        assertThat(yaml(map("a", line, "b", line + ":"))).isEqualTo("a: " + line + "\nb: \"" + line + ":\"\n");
    }

    @Test
    void aLongKeyIsWrittenInTheExplicitForm() {
        String longest = "k".repeat(128);
        String longer = longest + "k";
        MapNode document = map(longest, 1, longer, map("a", list(map(longer + ":", list("x")))));
        assertThat(yaml(document)).isEqualTo("""
                %s: 1
                ? %s
                : a:
                  - ? "%s:"
                    : - x
                """.formatted(longest, longer, longer));
        assertThat(Readers.values())
                .allSatisfy(reader -> assertThat(reader.read(yaml(document))).containsExactly(document));
    }

    @Test
    void halfASurrogatePairIsRefusedWithItsPlace() {
        MapNode document = map("data", map("app.conf", list("fine", "ab\uD83D")));
        assertThatThrownBy(() -> yaml(document))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a string in 'app.conf' has half of a surrogate pair."
                        + " UTF-8 cannot encode it: write the whole character or remove it.");
    }

    @Test
    void halfASurrogatePairInAKeyIsRefusedToo() {
        MapNode document = map("data", map("\uD83D\uDE00\uDE00", "v"));
        assertThatThrownBy(() -> yaml(document))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("a string in 'data' has half of a surrogate pair.");
    }

    private static String yaml(MapNode... documents) {
        return YamlWriter.write(List.of(documents));
    }

    private static MapNode map(Object... keysAndValues) {
        List<MapNode.Entry> entries = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.add(new MapNode.Entry((String) keysAndValues[i], node(keysAndValues[i + 1])));
        }
        return new MapNode(entries);
    }

    private static ListNode list(Object... items) {
        return new ListNode(Stream.of(items).map(YamlLayoutTest::node).toList());
    }

    private static Node node(Object value) {
        if (value instanceof Node node) {
            return node;
        }
        if (value instanceof Integer number) {
            return ScalarNode.integer(number);
        }
        return value instanceof Boolean bool ? ScalarNode.bool(bool) : ScalarNode.string((String) value);
    }
}
