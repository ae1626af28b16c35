package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.tree.ScalarNode.Kind;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Builds the tree of one document from SnakeYAML's events, treating types, merge keys and duplicate keys as Kubernetes does. */
final class Composer {
    /** The prefix of YAML's standard tags. */
    private static final String YAML_TAG = "tag:yaml.org,2002:";

    private static final String MERGE = "<<";

    /** Maps with at least this many entries get a hash index. */
    private static final int LARGE = 16;

    private final Chunk chunk;
    private final Limits limits;
    private final ParserImpl parser;
    private final List<YamlProblem> problems;
    private final Map<String, String> strings;
    private final Map<String, Anchor> anchors = new HashMap<>();

    /**
     * The node of an anchor; null while it is being parsed.
     *
     * @param weight the number of nodes, counted with repetition
     */
    private record Anchor(@Nullable Node node, int weight) {}

    /** Aborts the document; {@link YamlReader} catches it. */
    static final class ParseFailure extends Exception {
        private static final long serialVersionUID = 1;

        private final transient YamlProblem problem;

        ParseFailure(YamlProblem problem) {
            super(problem.what(), null, false, false);
            this.problem = problem;
        }

        YamlProblem problem() {
            return problem;
        }
    }

    /** @param strings one instance of each string that was read so far; new strings are added */
    Composer(Chunk chunk, Limits limits, List<YamlProblem> problems, Map<String, String> strings) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        this.chunk = chunk;
        this.limits = limits;
        this.parser = new ParserImpl(new InMemoryReader(chunk.yaml()), options);
        this.problems = problems;
        this.strings = strings;
    }

    /** The first document of the chunk, or null for an empty one. What follows an end mark is ignored, as kubectl does. */
    @Nullable
    Node compose() throws ParseFailure {
        parser.getEvent();
        if (parser.checkEvent(Event.ID.StreamEnd)) {
            return null;
        }
        parser.getEvent();
        Node root = node(0);
        // Parses to the end of the document, which may reveal another error.
        parser.peekEvent();
        return root;
    }

    private Node node(int depth) throws ParseFailure {
        Event event = parser.getEvent();
        Position position = position(event.getStartMark());
        if (depth > Limits.DEPTH) {
            throw failure(
                    YamlProblem.Kind.LIMIT,
                    position,
                    "maps and lists are nested more than " + Limits.DEPTH + " levels deep",
                    "use fewer levels");
        }
        if (event instanceof AliasEvent alias) {
            return alias(alias.getAnchor(), position);
        }
        String anchor = ((NodeEvent) event).getAnchor();
        if (anchor != null) {
            anchors.put(anchor, new Anchor(null, 0));
        }
        int before = limits.nodes();
        limits.add(position);
        Node node;
        if (event instanceof ScalarEvent scalar) {
            node = scalar(scalar, position);
        } else if (event instanceof MappingStartEvent) {
            node = map(position, depth);
        } else {
            node = list(position, depth);
        }
        if (anchor != null) {
            anchors.put(anchor, new Anchor(node, limits.nodes() - before));
        }
        return node;
    }

    private Node alias(String name, Position position) throws ParseFailure {
        Anchor anchor = anchors.get(name);
        if (anchor == null || anchor.node() == null) {
            throw failure(
                    YamlProblem.Kind.SYNTAX,
                    position,
                    anchor == null
                            ? "there is no anchor &" + name
                            : "the anchor &" + name + " contains an alias of itself",
                    "replace the alias with its value");
        }
        limits.addAliased(anchor.weight(), position);
        return anchor.node();
    }

    private ListNode list(Position position, int depth) throws ParseFailure {
        List<Node> items = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            items.add(node(depth + 1));
        }
        parser.getEvent();
        return new ListNode(items, position);
    }

    private MapNode map(Position position, int depth) throws ParseFailure {
        Entries entries = new Entries();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            Event event = parser.peekEvent();
            boolean merge = event instanceof ScalarEvent scalar
                    && scalar.isPlain()
                    && scalar.getValue().equals(MERGE);
            Node key = node(depth + 1);
            Node value = node(depth + 1);
            if (merge) {
                merge(value, key.position(), entries);
            } else {
                ScalarNode name = key(key);
                ScalarNode earlier = entries.put(name, value);
                if (earlier != null && problems.size() <= Limits.PROBLEMS) {
                    problems.add(new YamlProblem(
                            YamlProblem.Kind.DUPLICATE_KEY,
                            name.position(),
                            "the key '" + name.text() + "' appears twice, first in line "
                                    + earlier.position().line() + "; the last one wins",
                            "keep one of the two"));
                }
            }
        }
        parser.getEvent();
        return new MapNode(entries.list, position);
    }

    /** Kubernetes' parser merges at the position of {@code <<}: later keys override merged ones, which override earlier ones. */
    private void merge(Node value, Position position, Entries entries) throws ParseFailure {
        if (value instanceof MapNode map) {
            for (MapNode.Entry entry : map.entries()) {
                entries.put(entry.key(), entry.value());
            }
        } else if (value instanceof ListNode list && list.hasOnlyMaps()) {
            // Of several maps the first one wins.
            for (int i = list.items().size() - 1; i >= 0; i--) {
                merge(list.items().get(i), position, entries);
            }
        } else {
            throw failure(
                    YamlProblem.Kind.SYNTAX,
                    position,
                    "the value that << merges is not a map",
                    "use the alias of a map, or quote the key");
        }
    }

    /** JSON's keys are strings: {@code on} becomes {@code "true"}. */
    private ScalarNode key(Node key) throws ParseFailure {
        if (!(key instanceof ScalarNode scalar) || scalar.kind() == Kind.NULL) {
            throw failure(
                    YamlProblem.Kind.SYNTAX,
                    key.position(),
                    key instanceof ScalarNode ? "a key is null" : "a key is a map or a list",
                    "quote the key");
        }
        return scalar.kind() == Kind.STRING && scalar.indent() == 0
                ? scalar
                : new ScalarNode(Kind.STRING, scalar.text(), scalar.position(), scalar.spelling());
    }

    private ScalarNode scalar(ScalarEvent event, Position position) throws ParseFailure {
        String text = shared(event.getValue());
        if (hasTabAsIndentation(event)) {
            throw failure(
                    YamlProblem.Kind.SYNTAX,
                    position,
                    "the first line of this block scalar begins with a tab, so its indentation is unknown",
                    "add an indentation indicator, such as |2");
        }
        String tag = event.getTag();
        boolean resolved = tag == null ? event.isPlain() : isStandardTag(tag) && !tag.equals(YAML_TAG + "str");
        int indent = event.getScalarStyle() == DumperOptions.ScalarStyle.LITERAL ? indent(event) : 0;
        ScalarNode scalar = resolved
                ? KubernetesScalars.read(text, position)
                : new ScalarNode(Kind.STRING, text, position, text, indent);
        if (KubernetesScalars.isOutsideOfJson(scalar)) {
            throw failure(
                    YamlProblem.Kind.SYNTAX,
                    position,
                    "'" + text + "' is a number that JSON cannot represent",
                    "quote it if it is meant as a string");
        }
        return scalar;
    }

    private String shared(String text) {
        // Unlike computeIfAbsent, get never waits for another thread.
        String known = strings.get(text);
        return known != null ? known : strings.computeIfAbsent(text, Function.identity());
    }

    /** Kubernetes' parser rejects a tab there (goyaml.v2/scannerc.go, yaml_parser_scan_block_scalar_breaks). */
    private static boolean hasTabAsIndentation(ScalarEvent event) {
        if (event.getScalarStyle() != DumperOptions.ScalarStyle.LITERAL
                && event.getScalarStyle() != DumperOptions.ScalarStyle.FOLDED) {
            return false;
        }
        int[] file = event.getStartMark().getBuffer();
        int at = event.getStartMark().getPointer();
        while (file[at] != '|' && file[at] != '>') {
            at++; // over a tag or an anchor
        }
        if (isDigit(file, at + 1) || isDigit(file, at + 2)) {
            return false;
        }
        while (at < file.length && file[at] != '\n') {
            at++;
        }
        while (at < file.length && (file[at] == ' ' || file[at] == '\n' || file[at] == '\r')) {
            at++;
        }
        return at < file.length && file[at] == '\t';
    }

    private static boolean isDigit(int[] file, int at) {
        return at < file.length && file[at] >= '0' && file[at] <= '9';
    }

    /** The column, counted from 1, at which the lines of a literal block begin; 0 if it is empty. */
    private static int indent(ScalarEvent event) {
        Mark mark = event.getStartMark();
        int[] file = mark.getBuffer();
        int at = mark.getPointer();
        while (at < file.length && file[at] != '\n') {
            at++;
        }
        int start = at + 1;
        for (at = start; at < file.length && (file[at] == ' ' || file[at] == '\n'); at++) {
            start = file[at] == '\n' ? at + 1 : start;
        }
        // Further spaces belong to the text.
        String text = event.getValue();
        int firstLine = 0;
        while (text.startsWith("\n", firstLine)) {
            firstLine++;
        }
        int own = text.length() - text.stripLeading().length() - firstLine;
        return at < file.length && !text.isBlank() ? at - start - own + 1 : 0;
    }

    /** A scalar with any other tag is a string. */
    private static boolean isStandardTag(String tag) {
        return switch (tag) {
            case YAML_TAG + "int", YAML_TAG + "float", YAML_TAG + "bool", YAML_TAG + "null" -> true;
            default -> false;
        };
    }

    private Position position(Mark mark) {
        return chunk.position(mark.getLine(), mark.getColumn());
    }

    private static ParseFailure failure(YamlProblem.Kind kind, Position position, String what, String fix) {
        return new ParseFailure(new YamlProblem(kind, position, what, fix));
    }

    /** Entries in order; a duplicate key replaces the earlier entry in place. */
    private static final class Entries {
        private final List<MapNode.Entry> list = new ArrayList<>();
        private @Nullable Map<String, Integer> places;

        /** The key that it replaces, or null. */
        @Nullable
        ScalarNode put(ScalarNode key, Node value) {
            MapNode.Entry entry = new MapNode.Entry(key, value);
            int place = place(key.text());
            if (place >= 0) {
                return list.set(place, entry).key();
            }
            list.add(entry);
            if (places != null) {
                places.put(key.text(), list.size() - 1);
            }
            return null;
        }

        private int place(String key) {
            if (places == null && list.size() == LARGE) {
                places = new HashMap<>();
                for (int i = 0; i < list.size(); i++) {
                    places.put(list.get(i).key().text(), i);
                }
            }
            if (places != null) {
                return places.getOrDefault(key, -1);
            }
            for (int i = 0; i < list.size(); i++) {
                if (list.get(i).key().text().equals(key)) {
                    return i;
                }
            }
            return -1;
        }
    }
}
