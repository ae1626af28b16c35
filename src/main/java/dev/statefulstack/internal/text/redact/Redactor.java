package dev.statefulstack.internal.text.redact;

import dev.statefulstack.internal.text.redact.SecretNames.Level;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one place that decides what is secret. The static methods recognize secrets by their name or syntax. An instance
 * knows the secrets of some input, and removes them from messages about it. It scans the input on first use.
 */
public final class Redactor {
    /** What output has in place of a secret. */
    public static final String MASK = "***";

    private final List<? extends Node> roots;
    private final List<String> texts;
    private @Nullable TreeScanner scanned;

    private Redactor(List<? extends Node> roots, List<String> texts) {
        this.roots = roots;
        this.texts = texts;
    }

    /** For messages about these manifests. */
    public static Redactor of(List<? extends Node> roots) {
        return new Redactor(roots, List.of());
    }

    /** For messages about source text that may not parse. */
    public static Redactor ofText(String text) {
        return new Redactor(List.of(), List.of(text));
    }

    // ---- by name and syntax

    /** Whether a variable or setting certainly has a credential as its literal value, which justifies a warning. */
    public static boolean isCredential(String name, String value) {
        return SecretNames.of(name) == Level.CERTAIN && SecretNames.isLiteral(value);
    }

    /** Whether output must leave out the whole value of a variable or setting. */
    public static boolean isSecret(String name, String value) {
        return SecretNames.of(name) != Level.PUBLIC && !SecretNames.isHarmless(value);
    }

    /** The secret parts of the value of a variable, a setting or a file, in order. Those inside another one follow it. */
    public static List<Span> secrets(String name, String value) {
        List<Span> spans = new ArrayList<>(
                // The ACL rules of Redis are the arguments of this directive.
                name.equals("user") ? secrets(List.of(name, value)).get(1) : TextScanner.scan(value));
        if (isSecret(name, value)) {
            spans.addFirst(new Span(0, value.length(), name, isCredential(name, value)));
        }
        return sorted(spans);
    }

    /** The secret parts of each argument of a command. */
    public static List<List<Span>> secrets(List<String> arguments) {
        List<Span> all = sorted(TextScanner.scan(String.join(String.valueOf(Syntax.NEXT_ARGUMENT), arguments)));
        List<List<Span>> each = new ArrayList<>(arguments.size());
        int start = 0;
        int next = 0;
        for (String argument : arguments) {
            int end = start + argument.length();
            List<Span> own = new ArrayList<>(0);
            for (; next < all.size() && all.get(next).start() <= end; next++) {
                Span span = all.get(next);
                if (span.start() < end) {
                    own.add(new Span(
                            span.start() - start, Math.min(span.end(), end) - start, span.name(), span.isCertain()));
                }
            }
            each.add(own);
            start = end + 1;
        }
        return each;
    }

    /** Text from outside, such as a log line or a server's answer, without what looks like a secret. */
    public static String text(String text) {
        return masked(text, TextScanner.scan(text));
    }

    /** The text with {@link #MASK} in place of these parts. */
    public static String masked(String text, List<Span> secrets) {
        return replaced(text, secrets, span -> MASK);
    }

    /** The text with something else in place of these parts; overlapping ones count as one. */
    public static String replaced(String text, List<Span> secrets, Function<Span, String> replacement) {
        if (secrets.isEmpty()) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        int done = 0;
        for (Span span : sorted(new ArrayList<>(secrets))) {
            if (span.start() >= done) {
                out.append(text, done, span.start()).append(replacement.apply(span));
            }
            done = Math.max(done, span.end());
        }
        return out.append(text, done, text.length()).toString();
    }

    private static List<Span> sorted(List<Span> spans) {
        if (spans.size() > 1) {
            spans.sort(Comparator.comparingInt(Span::start));
        }
        return spans;
    }

    // ---- by the values of the input

    /** A message without the secrets of the input. */
    public String message(String message) {
        return message.isEmpty() ? message : masked(message, find(message));
    }

    /** Redacts a message about the value at this position. A secret there is masked even if it is a common word. */
    public String message(String message, Position about) {
        ScalarNode value = scanned().byPosition.get(about);
        if (value == null) {
            return message(message);
        }
        String quoted =
                message.replace("'" + value.text() + "'", "'" + node(value).text() + "'");
        KnownValues own = new KnownValues();
        own.add(value.text(), spans(value));
        own.removeIdentifiers();
        return message(masked(quoted, own.find(quoted)));
    }

    /** Whether the scalar of the input at this position is secret, or has a secret part. */
    public boolean hasSecretAt(Position position) {
        return scanned().byPosition.containsKey(position);
    }

    /** The secret parts of a node of the input, to tell whether two versions differ in them. Never print them. */
    public List<String> secretsOf(Node node) {
        List<String> secrets = new ArrayList<>();
        for (ScalarNode scalar : node.scalars()) {
            spans(scalar).forEach(span -> secrets.add(scalar.text().substring(span.start(), span.end())));
        }
        return secrets;
    }

    /** A copy of a node of the input without its secrets. */
    public Node node(Node node) {
        if (node instanceof MapNode map) {
            List<MapNode.Entry> entries = new ArrayList<>();
            map.entries().forEach(entry -> entries.add(new MapNode.Entry(entry.key(), node(entry.value()))));
            return new MapNode(entries, map.position());
        }
        return node instanceof ListNode list
                ? new ListNode(list.items().stream().map(this::node).toList(), list.position())
                : node((ScalarNode) node);
    }

    private ScalarNode node(ScalarNode scalar) {
        List<Span> spans = spans(scalar);
        return spans.isEmpty()
                ? scalar
                : new ScalarNode(ScalarNode.Kind.STRING, masked(scalar.text(), spans), scalar.position());
    }

    private List<Span> spans(ScalarNode scalar) {
        return scanned().spans.getOrDefault(scalar, List.of());
    }

    List<Span> find(String message) {
        return scanned().known.find(message);
    }

    private synchronized TreeScanner scanned() {
        if (scanned == null) {
            TreeScanner scanner = new TreeScanner();
            for (Node root : roots) {
                scanner.scan(root);
            }
            for (String text : texts) {
                scanner.known.add(text, TextScanner.scan(text));
            }
            scanner.known.removeIdentifiers();
            scanned = scanner;
        }
        return scanned;
    }
}
