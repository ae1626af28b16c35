package dev.statefulstack.golden;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import dev.statefulstack.golden.Outline.Line;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Manifests as a reviewer reads them: with the names of templates instead of their text, and without content hashes. Checksums stand for
 * what is left out. One covers every byte, and one for each workload changes exactly when its pods restart.
 */
final class Digest {
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^---\n");
    private static final Pattern HASH =
            Pattern.compile("(name: \\S+-)[0-9a-f]{8}(?:[0-9a-f]{2})?$|(: )\"?[0-9a-f]{64}\"?$");
    private static final Pattern CONTAINER = Pattern.compile("(?<=\\.containers)\\[[^\\]]*]");
    private static final Place KIND = new Place("", "kind");
    private static final Place NAME = new Place("metadata", "name");
    private static final Place NAMESPACE = new Place("metadata", "namespace");
    private static final Place STACK = new Place("metadata.labels", "app.kubernetes.io/instance");
    private static final Set<String> WORKLOADS = Set.of("StatefulSet", "Deployment", "DaemonSet");
    private static final ObjectMapper SORTED_JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    /** @param role the title without the stack's name, which finds the same object in a stack of another name */
    private record Resource(String kind, String title, String role, List<Line> lines) {
        List<String> keys(Function<Line, String> key) {
            return lines.stream().map(key).toList();
        }

        List<Line> linesOf(Chunk<String> chunk) {
            return lines.subList(chunk.getPosition(), chunk.getPosition() + chunk.size());
        }
    }

    private record Place(String path, String key) {
        String valueIn(List<Line> lines) {
            return lines.stream()
                    .filter(line ->
                            line.path().equals(path) && line.text().strip().startsWith(key + ": "))
                    .map(line -> line.text().strip().substring(key.length() + 2))
                    .findFirst()
                    .orElse("");
        }
    }

    private final List<String> checksums = new ArrayList<>();
    private final List<Resource> resources = new ArrayList<>();

    Digest(String manifests, ProgramNames programs) {
        checksums.add("manifests: " + checksum(manifests));
        for (String object : SEPARATOR.split(manifests, -1)) {
            List<Line> lines = Outline.of(programs.abbreviate(object.lines().toList()).stream()
                    .map(line -> HASH.matcher(line).replaceAll("$1$2<hash>"))
                    .toList());
            String kind = KIND.valueIn(lines);
            String name = NAME.valueIn(lines);
            String stack = STACK.valueIn(lines);
            String title = kind + " " + name;
            resources.add(new Resource(kind, title, kind + " " + name.replaceFirst(Pattern.quote(stack), ""), lines));
            if (WORKLOADS.contains(kind)) {
                checksums.add("pods of " + title + ": " + checksum(podTemplate(object)));
            }
        }
    }

    /** Returns the checksums, and the lines that differ below the object and the path of each. Line numbers would change too often. */
    String differenceFrom(Digest base) {
        List<String> text = new ArrayList<>(checksums);
        // Another name or namespace is in most lines, and would hide the other differences.
        Function<Line, String> key = line -> line.path() + " " + line.text();
        for (Place place : List.of(STACK, NAMESPACE)) {
            String before = place.valueIn(base.resources.getFirst().lines());
            String after = place.valueIn(resources.getFirst().lines());
            if (!before.equals(after) && !before.isEmpty() && !after.isEmpty()) {
                text.add("renames " + before + " to " + after);
                key = key.andThen(masking(before)).andThen(masking(after));
            }
        }
        List<Resource> removed = new ArrayList<>(base.resources);
        for (Resource resource : resources) {
            Resource former = removed.stream()
                    .filter(each -> each.role().equals(resource.role()))
                    .findFirst()
                    .orElse(null);
            if (former == null) {
                text.addAll(addition(resource));
            } else {
                removed.remove(former);
                List<String> changes = changes(former, resource, key);
                if (!changes.isEmpty()) {
                    text.add("\n=== changes " + resource.title());
                    text.addAll(changes);
                }
            }
        }
        removed.forEach(resource -> text.add("\n=== removes " + resource.title()));
        return String.join("\n", text) + "\n";
    }

    /** Shows a new object as a difference from an earlier one of its kind, if that halves its lines. Jobs share most of theirs. */
    private List<String> addition(Resource resource) {
        String title = "\n=== adds " + resource.title();
        List<String> body =
                resource.lines().stream().map(line -> marked('+', line)).toList();
        int limit = body.size() / 2;
        String like = "";
        for (Resource earlier : resources.subList(0, resources.indexOf(resource))) {
            if (earlier.kind().equals(resource.kind())) {
                List<String> changes = changes(earlier, resource, Digest::inAnyContainer);
                if (changes.size() < limit) {
                    body = changes;
                    limit = changes.size();
                    like = ", like " + earlier.title();
                }
            }
        }
        return Stream.concat(Stream.of(title + like), body.stream()).toList();
    }

    private static Function<String, String> masking(String name) {
        Pattern word = Pattern.compile("\\b" + Pattern.quote(name) + "\\b");
        return text -> word.matcher(text).replaceAll("*");
    }

    /** Each Job's container has another name. */
    private static String inAnyContainer(Line line) {
        return CONTAINER.matcher(line.path()).replaceFirst("") + " " + line.text();
    }

    /** Two lines are the same if they have the same key. */
    private static List<String> changes(Resource former, Resource resource, Function<Line, String> key) {
        List<String> text = new ArrayList<>();
        String lastPath = "";
        for (AbstractDelta<String> delta :
                DiffUtils.diff(former.keys(key), resource.keys(key)).getDeltas()) {
            List<Line> removed = former.linesOf(delta.getSource());
            List<Line> added = resource.linesOf(delta.getTarget());
            String path = (removed.isEmpty() ? added : removed).getFirst().path();
            if (!path.equals(lastPath)) {
                text.add(("@@ " + path).strip());
            }
            lastPath = path;
            removed.forEach(line -> text.add(marked('-', line)));
            added.forEach(line -> text.add(marked('+', line)));
        }
        return text;
    }

    private static String marked(char mark, Line line) {
        return (mark + " " + line.text()).stripTrailing();
    }

    /** Returns its values alone, because quotes and the order of keys restart nothing. */
    private static String podTemplate(String workload) {
        Map<String, Map<String, Object>> object = new Yaml().load(workload);
        return SORTED_JSON.writeValueAsString(
                Objects.requireNonNull(object.get("spec")).get("template"));
    }

    private static String checksum(String text) {
        return Sha256.hex(text, 8);
    }
}
