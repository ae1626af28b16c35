package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Memo;
import dev.statefulstack.internal.text.values.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;

/**
 * Writes trees as YAML with SnakeYAML's emitter, the same bytes for the same tree.
 *
 * <p>Block style, two spaces per level, dashes under their key, no folding. {@link Scalars} chooses each scalar's style.
 * The emitter quotes a literal block that has a tab, or a space at the end of a line.
 */
public final class YamlWriter {
    /** The line between two documents. */
    public static final String SEPARATOR = "---\n";

    /**
     * A longer key is written in the explicit form, {@code ? key}. YAML lets a reader give up on a simple key after 1024
     * characters (YAML 1.2.2, 7.4.2), and an escape turns one character into six.
     */
    static final int LONGEST_SIMPLE_KEY = 128;

    private static final ImplicitTuple NO_TAG = new ImplicitTuple(true, true);

    /** The fields whose entries repeat across stacks and environments, even where a sibling differs. */
    private static final List<String> PARENTS = List.of("metadata", "spec", "data");

    /** The emitter analyzes every character, and most of the text is the same programs and pod templates. */
    private static final Memo<Piece, String> PIECES = new Memo<>(Piece::text, (_, text) -> 2 * text.length());

    private final Emitter emitter;

    private YamlWriter(StringBuilder out) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        options.setMaxSimpleKeyLength(LONGEST_SIMPLE_KEY + 1);
        emitter = new Emitter(new Output(out), options);
    }

    /**
     * Returns the documents as one string that ends in one line feed; empty for no documents.
     *
     * @throws IllegalArgumentException if a string or key has an unpaired surrogate
     */
    public static String write(List<MapNode> documents) {
        List<String> texts = new ArrayList<>();
        for (MapNode document : documents) {
            // The emitter's own separator can share its line with the document, which kubectl rejects.
            texts.add(texts.isEmpty() ? "" : SEPARATOR);
            int left = document.entries().size();
            if (left == 0) {
                texts.add(emit(document, true));
            }
            for (MapNode.Entry entry : document.entries()) {
                left--;
                addPieces(entry, left == 0, texts);
            }
        }
        return String.join("", texts);
    }

    private static void addPieces(MapNode.Entry top, boolean last, List<String> texts) {
        if (top.value() instanceof MapNode map
                && !map.entries().isEmpty()
                && PARENTS.contains(top.key().text())) {
            texts.add(top.key().text() + ":\n");
            int left = map.entries().size();
            for (MapNode.Entry entry : map.entries()) {
                left--;
                texts.add(PIECES.of(new Piece(top.key().text(), entry, last && left == 0)));
            }
        } else {
            texts.add(PIECES.of(new Piece("", top, last)));
        }
    }

    /**
     * An entry of a document, or of one of its {@link #PARENTS}. In block style, the text of a map is that of its entries.
     *
     * @param parent empty for an entry of the document
     * @param last whether nothing follows in the document
     */
    private record Piece(String parent, MapNode.Entry entry, boolean last) {
        String text() {
            MapNode alone = new MapNode(List.of(entry));
            if (parent.isEmpty()) {
                return emit(alone, last);
            }
            return emit(new MapNode(List.of(new MapNode.Entry(parent, alone))), last)
                    .substring(parent.length() + ":\n".length());
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Piece piece
                    && last == piece.last
                    && parent.equals(piece.parent)
                    && entry.equals(piece.entry);
        }

        @Override
        public int hashCode() {
            return entry.hashCode();
        }
    }

    private static String emit(MapNode root, boolean last) {
        StringBuilder out = new StringBuilder();
        YamlWriter writer = new YamlWriter(out);
        try {
            writer.emitter.emit(new StreamStartEvent(null, null));
            writer.emitter.emit(new DocumentStartEvent(null, null, false, null, null));
            writer.node(root, "", last);
            writer.emitter.emit(new DocumentEndEvent(null, null, false));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    /**
     * Emits a node and everything below it.
     *
     * @param field the nearest key, for errors
     * @param last whether nothing follows in this document
     */
    @SuppressWarnings("IfChainToSwitch") // linking a pattern switch would slow down every start
    private void node(Node node, String field, boolean last) throws IOException {
        if (node instanceof ScalarNode scalar) {
            scalar(scalar, Scalars.styleOfValue(scalar, last), field);
        } else if (node instanceof MapNode map) {
            emitter.emit(new MappingStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
            int left = map.entries().size();
            for (MapNode.Entry entry : map.entries()) {
                left--;
                scalar(entry.key(), Scalars.styleOfKey(entry.key()), field);
                node(entry.value(), entry.key().text(), last && left == 0);
            }
            emitter.emit(new MappingEndEvent(null, null));
        } else if (node instanceof ListNode list) {
            emitter.emit(new SequenceStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
            int left = list.items().size();
            for (Node item : list.items()) {
                left--;
                node(item, field, last && left == 0);
            }
            emitter.emit(new SequenceEndEvent(null, null));
        }
    }

    private void scalar(ScalarNode scalar, ScalarStyle style, String field) throws IOException {
        // The emitter would join half of a pair with the next character.
        if (!Names.isUnicode(scalar.text())) {
            throw new IllegalArgumentException("a string in '" + field + "' has half of a surrogate pair."
                    + " UTF-8 cannot encode it: write the whole character or remove it.");
        }
        emitter.emit(new ScalarEvent(null, null, NO_TAG, scalar.text(), null, null, style));
    }

    /** Appends to a builder without locks or copies, and escapes invisible characters in double quotes. */
    private static final class Output extends Writer {
        private final StringBuilder out;

        Output(StringBuilder out) {
            this.out = out;
        }

        /**
         * The emitter passes each non-ASCII character in double quotes by itself. Its only option is to escape all of them
         * or none, and kubectl rejects an unescaped U+FEFF.
         */
        @Override
        public void write(String text) {
            if (text.length() == 1 && Scalars.isEscapedInQuotes(text.charAt(0))) {
                out.append(Scalars.unicodeEscape(text.charAt(0)));
            } else if (text.equals("\\L") || text.equals("\\P")) {
                // SnakeYAML Engine, which is Jackson's parser, lacks these two escapes.
                out.append(Scalars.unicodeEscape(text.equals("\\L") ? '\u2028' : '\u2029'));
            } else {
                out.append(text);
            }
        }

        @Override
        public void write(String text, int offset, int length) {
            out.append(text, offset, offset + length);
        }

        @Override
        public void write(char[] text, int offset, int length) {
            out.append(text, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
