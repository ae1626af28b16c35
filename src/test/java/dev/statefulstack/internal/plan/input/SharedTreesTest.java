package dev.statefulstack.internal.plan.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedTreesTest {
    private static final String YAML = StatefulStack.etcd("etcd").yaml();

    private final SharedTrees trees = new SharedTrees();

    private ParsedFile parse(String name, String text) {
        return trees.parse(List.of(new Source(name, text.getBytes(UTF_8), true)))
                .getFirst();
    }

    @Test
    void anUnchangedFileIsParsedOnce() {
        assertThat(parse("a.yaml", YAML)).isSameAs(parse("a.yaml", YAML));
    }

    @Test
    void aFileOfAnotherRevisionIsNotParsedButHasItsOwnPositions() {
        ParsedFile first = parse("a.yaml", YAML);
        ParsedFile second = parse("HEAD:a.yaml", YAML);

        assertThat(second).isEqualTo(YamlReader.read("HEAD:a.yaml", YAML));
        assertThat(Nodes.text(second.documents().getFirst().root(), "metadata", "name"))
                .isSameAs(Nodes.text(first.documents().getFirst().root(), "metadata", "name"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a: &x [1, 0x1F, ~]\nb: *x\n",
                "# Source: c/templates/a.yaml\na: |\n  b\n",
                "a: [",
                "a: 1\na: 2\n"
            })
    void theResultIsThatOfTheReader(String text) {
        assertThat(parse("a.yaml", text)).isEqualTo(YamlReader.read("a.yaml", text));
        assertThat(parse("b.yaml", text)).isEqualTo(YamlReader.read("b.yaml", text));
    }

    @Test
    void anEqualChecksumIsNotEnough() {
        // The two words have the same CRC-32.
        assertThat(parse("a.yaml", "plumless: 1")).isNotEqualTo(parse("a.yaml", "buckeroo: 1"));
    }
}
