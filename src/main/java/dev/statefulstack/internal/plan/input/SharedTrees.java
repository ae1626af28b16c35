package dev.statefulstack.internal.plan.input;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Parses the files of two versions, and those with equal bytes only once. Use an instance for one comparison: it keeps every tree. */
public final class SharedTrees {
    private record Known(Source source, ParsedFile parsed) {}

    /** By the checksum of the bytes. */
    private final Map<Long, Known> known = new ConcurrentHashMap<>();

    /** Returns what {@link YamlReader} returns for the files. */
    public List<ParsedFile> parse(List<Source> sources) {
        List<@Nullable ParsedFile> reused = new ArrayList<>(sources.size());
        List<Source> unknown = new ArrayList<>();
        for (Source source : sources) {
            ParsedFile parsed = reuse(source);
            reused.add(parsed);
            if (parsed == null) {
                unknown.add(source);
            }
        }
        Iterator<ParsedFile> read = YamlReader.read(unknown).iterator();
        List<ParsedFile> all = new ArrayList<>(sources.size());
        for (int i = 0; i < sources.size(); i++) {
            ParsedFile parsed = reused.get(i);
            all.add(parsed == null ? remember(sources.get(i), read.next()) : parsed);
        }
        return all;
    }

    private @Nullable ParsedFile reuse(Source source) {
        Known first = known.get(checksum(source));
        if (first == null || !Arrays.equals(first.source().bytes(), source.bytes())) {
            return null;
        }
        return first.source().name().equals(source.name()) ? first.parsed() : inFile(source.name(), first.parsed());
    }

    private ParsedFile remember(Source source, ParsedFile parsed) {
        // The text of a problem may name its file.
        if (parsed.problems().isEmpty()) {
            known.put(checksum(source), new Known(source, parsed));
        }
        return parsed;
    }

    private static long checksum(Source source) {
        CRC32 checksum = new CRC32();
        checksum.update(source.bytes());
        return checksum.getValue();
    }

    /** The copy shares the strings, which are most of a tree. */
    private static ParsedFile inFile(String file, ParsedFile parsed) {
        return new ParsedFile(
                parsed.documents().stream()
                        .map(document -> new YamlDocument(inFile(file, document.root()), document.template()))
                        .toList(),
                List.of());
    }

    private static Node nodeInFile(String file, Node node) {
        return switch (node) {
            case MapNode map -> inFile(file, map);
            case ListNode list -> inFile(file, list);
            case ScalarNode scalar -> inFile(file, scalar);
        };
    }

    private static MapNode inFile(String file, MapNode map) {
        List<MapNode.Entry> entries = new ArrayList<>(map.entries().size());
        for (MapNode.Entry entry : map.entries()) {
            entries.add(new MapNode.Entry(inFile(file, entry.key()), nodeInFile(file, entry.value())));
        }
        return new MapNode(entries, inFile(file, map.position()));
    }

    private static ListNode inFile(String file, ListNode list) {
        List<Node> items = new ArrayList<>(list.items().size());
        for (Node item : list.items()) {
            items.add(nodeInFile(file, item));
        }
        return new ListNode(items, inFile(file, list.position()));
    }

    private static ScalarNode inFile(String file, ScalarNode scalar) {
        return new ScalarNode(
                scalar.kind(), scalar.text(), inFile(file, scalar.position()), scalar.spelling(), scalar.indent());
    }

    private static Position inFile(String file, Position position) {
        return position.line() == 0 ? position : new Position(file, position.line(), position.column());
    }
}
