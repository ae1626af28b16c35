package dev.statefulstack.internal.text.redact;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The secret values of some input, to find them again wherever a message quotes them, whole or abbreviated. */
final class KnownValues {
    /** Shorter values occur in messages by chance. */
    private static final int SHORTEST = 4;

    /** Messages quote parts of a value too, such as what looks like a YAML alias or a variable reference. */
    private static final int SHORTEST_PART = 6;

    /** So many characters identify a value, which keeps a lookup cheap. */
    private static final int PREFIX = 200;

    /** Default passwords that messages and commands use as ordinary words and as names of users. */
    private static final List<String> COMMON = List.of(
            "password",
            "secret",
            "token",
            "default",
            "admin",
            "user",
            "root",
            "guest",
            "postgres",
            "elastic",
            "cassandra",
            "replicator");

    private final TreeSet<String> values = new TreeSet<>();
    private final Set<String> identifiers = new HashSet<>();

    void add(String text, List<Span> secrets) {
        for (Span span : secrets) {
            String value = text.substring(span.start(), span.end());
            // In a script, login(password=password) and read(passwords) pass variables.
            String name = value.endsWith(")") ? value.substring(0, value.length() - 1) : value;
            if (isIdentifier(name) && SecretNames.of(name) != SecretNames.Level.PUBLIC) {
                continue;
            }
            addWhole(value);
            if (value.indexOf('\n') >= 0) {
                value.lines()
                        .map(String::strip)
                        .filter(line -> line.indexOf(' ') < 0)
                        .forEach(this::addWhole);
            } else if (value.indexOf(' ') < 0 && value.indexOf('.') < 0) {
                for (String part : parts(value)) {
                    if (part.length() >= SHORTEST_PART
                            && (!isIdentifier(part) || value.length() == part.length() + 1)) {
                        addWhole(part);
                    }
                }
            }
        }
    }

    private static boolean isIdentifier(String text) {
        return text.chars().allMatch(c -> Character.isLowerCase(c) || c == '_');
    }

    void addWhole(String value) {
        if (value.length() >= SHORTEST && !SecretNames.isHarmless(value)) {
            values.add(value);
        }
    }

    /** A name that reports print anyway. Masking it where it equals a password would reveal the password. */
    void addIdentifier(String name) {
        identifiers.add(name);
    }

    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (!isInWord(text, i)) {
                parts.add(text.substring(start, i));
                start = i + 1;
            }
        }
        return parts;
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0
                && index < text.length()
                && (Character.isLetterOrDigit(text.charAt(index)) || text.charAt(index) == '_');
    }

    /** Call it before {@link #find}, when all values are there. */
    void removeIdentifiers() {
        if (!values.isEmpty()) {
            for (String word : COMMON) {
                values.remove(word);
            }
            for (String identifier : identifiers) {
                values.remove(identifier);
                parts(identifier).forEach(values::remove);
            }
        }
        identifiers.clear();
    }

    List<Span> find(String message) {
        List<Span> found = new ArrayList<>();
        int at = 0;
        while (at < message.length() && !values.isEmpty()) {
            boolean isStart = message.charAt(at) != ' ' && !(isInWord(message, at - 1) && isInWord(message, at));
            int length = isStart ? lengthAt(message, at) : 0;
            if (length > 0) {
                found.add(new Span(at, at + length, "", false));
            }
            at += Math.max(1, length);
        }
        return found;
    }

    /** Of the longest value here, or of the beginning of one that "..." follows; 0 if there is none. */
    private int lengthAt(String message, int at) {
        String rest = message.substring(at, Math.min(message.length(), at + PREFIX));
        int dots = rest.indexOf("...", SHORTEST);
        String start = dots < 0 ? rest : rest.substring(0, dots);
        String longer = dots >= 0 || rest.length() == PREFIX ? values.ceiling(start) : null;
        if (longer != null && longer.startsWith(start)) {
            return common(longer, message, at);
        }
        // The values that it begins with sort before it.
        for (String value = values.floor(rest); value != null; value = values.floor(rest)) {
            int common = common(value, message, at);
            if (common < SHORTEST) {
                return 0;
            }
            if (common == value.length() && !(isInWord(message, at + common - 1) && isInWord(message, at + common))) {
                return common;
            }
            rest = rest.substring(0, Math.min(common, value.length() - 1));
        }
        return 0;
    }

    private static int common(String value, String message, int at) {
        int length = 0;
        while (length < value.length()
                && at + length < message.length()
                && value.charAt(length) == message.charAt(at + length)) {
            length++;
        }
        return length;
    }
}
