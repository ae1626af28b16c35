package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a JSON file of a ConfigMap. */
@Internal
public final class EmbeddedJson {
    private EmbeddedJson() {}

    /** Returns null unless the text is a JSON object. */
    public static @Nullable MapNode object(String file, String text) {
        List<YamlDocument> read = YamlReader.read(file, text).documents();
        return read.isEmpty() ? null : read.get(0).root();
    }
}
