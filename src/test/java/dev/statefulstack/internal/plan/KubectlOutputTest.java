package dev.statefulstack.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.diff.ParseCache;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubectlOutputTest {
    private static final String LIST = """
            apiVersion: v1
            items:
            - apiVersion: v1
              data:
                list: |+
                  - first
                  kind: List

              kind: ConfigMap
              metadata:
                finalizers:
                - example.com/hold
                name: settings
                namespace: shop
            - apiVersion: v1
              kind: Pod
              metadata:
                name: db-0
            - apiVersion: v1
              kind: Secret
              metadata:
                name: db
            kind: List
            metadata:
              resourceVersion: ""
            """;

    @Test
    void readsWhatTheWholeOutputSays() {
        for (String printed : List.of(LIST, LIST.replace("\n", "\r\n"), LIST + "  selfLink: \"\"\n", "")) {
            assertThat(YamlWriter.write(roots(printed)))
                    .isEqualTo(YamlWriter.write(Snapshot.ofText("kubectl", printed).documents().stream()
                            .map(Document::root)
                            .toList()));
        }
    }

    @Test
    void parsesOnlyChangedObjectsAndSecretsAgain() {
        List<MapNode> first = roots(LIST);
        List<MapNode> second = roots(LIST.replace("db-0", "db-1"));

        assertThat(second.get(0)).isSameAs(first.get(0));
        assertThat(Nodes.text(second.get(1), "metadata", "name")).isEqualTo("db-1");
        assertThat(second.get(2)).isNotSameAs(first.get(2));
    }

    @Test
    void aBrokenItemFailsTheRead() {
        assertThatThrownBy(() -> roots(LIST.replace("db-0", "[db-0"))).isInstanceOf(UnusableInputException.class);
    }

    @Test
    void aFullCacheDropsWhatWasUsedLongestAgo() {
        StringBuilder parsed = new StringBuilder();
        ParseCache cache = new ParseCache(text -> {
            parsed.append(text.charAt(0));
            return List.of();
        });

        List.of("a", "b", "a", "c", "a", "b").forEach(letter -> cache.parse(letter.repeat(ParseCache.CAPACITY / 2)));

        assertThat(parsed).hasToString("abcb");
    }

    private static List<MapNode> roots(String printed) {
        return KubectlOutput.documents(printed).stream().map(Document::root).toList();
    }
}
