package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.lint.fields.KeyRules;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ObjectText;
import dev.statefulstack.internal.model.resources.ModelWalker;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.YamlProblem;
import dev.statefulstack.tree.Position;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a custom object that the user added to an environment.
 *
 * @param root null if the object cannot be read
 * @param findings the findings from reading it; includes an error if there is no root
 */
public record CustomObject(@Nullable MapNode root, List<Finding> findings, CallSite line) {
    private static final Rule UNREADABLE = Rule.fatal(
            "own-object-unreadable", "an object that cannot be read cannot be written to the output", "statefulstack");

    private static final String CALL = ".with(...)";

    public static CustomObject of(HasMetadata object, CallSite line) {
        try {
            return new CustomObject(ModelWalker.walk(object), List.of(), line);
        } catch (IllegalArgumentException e) {
            return unreadable(
                    String.valueOf(e.getMessage()),
                    "pass a fabric8 model object, or YAML with apiVersion, kind and metadata.name",
                    line);
        }
    }

    public static List<CustomObject> of(@Nullable String yaml, CallSite line) {
        ObjectText text = new ObjectText(".with(yaml)", String.valueOf(yaml));
        List<CustomObject> objects = new ArrayList<>();
        if (!text.mistakes().isEmpty()) {
            text.mistakes().forEach(mistake -> objects.add(unreadable(mistake.what(), mistake.fix(), line)));
            return objects;
        }
        NavigableMap<Position, CustomObject> byStart =
                new TreeMap<>(Comparator.comparingInt(Position::line).thenComparingInt(Position::column));
        for (MapNode root : text.objects()) {
            CustomObject object = new CustomObject(root, new ArrayList<>(), line);
            objects.add(object);
            byStart.put(root.position(), object);
        }
        for (YamlProblem key : text.duplicateKeys()) {
            Map.Entry<Position, CustomObject> around = byStart.floorEntry(key.position());
            (around == null ? objects.getFirst() : around.getValue()).addDuplicate(key);
        }
        return objects;
    }

    private void addDuplicate(YamlProblem key) {
        if (Nodes.find(root, "metadata", "annotations", Document.ALLOW + KeyRules.DUPLICATE.id()) == null) {
            findings.add(new Finding(
                    KeyRules.DUPLICATE, CALL, key.position() + ": " + key.what(), key.fix(), line.toString()));
        }
    }

    private static CustomObject unreadable(String what, String fix, CallSite line) {
        return new CustomObject(null, List.of(new Finding(UNREADABLE, CALL, what, fix, line.toString())), line);
    }

    /** The object's name, or the prefix from which the API server generates one. */
    public static String name(Document document) {
        return document.name().isEmpty() ? Nodes.text(document.root(), "metadata", "generateName") : document.name();
    }

    /** {@code Job production/dump}, also for an object with {@code generateName}. */
    public static String title(Document document) {
        return document.name().isEmpty() ? document + name(document) : document.toString();
    }
}
