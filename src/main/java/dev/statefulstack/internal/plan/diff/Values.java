package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats field values for reports: short, on one line, and without secrets. */
public final class Values {
    private static final int LONGEST = 100;

    /** Cyrillic and Greek homoglyphs, followed by the Latin letters that they resemble. */
    private static final String HOMOGLYPHS =
            "\u0430\u0435\u043E\u0440\u0441\u0443\u0445\u0456\u0410\u0412\u0415\u041A\u041C\u041D\u041E\u0420\u0421\u0422\u0425\u03BF\u0391\u0392\u0395\u039F";

    private static final String LETTERS = "aeopcyxiABEKMHOPCTXoABEO";

    private static final Pattern WRAPPERS =
            Pattern.compile(".*DuringExecution|nodeSelectorTerms|match[A-Z].*|podAffinityTerm");

    private Values() {}

    /** Describes the change of a field, such as {@code 10Gi -> 20Gi}, without the secrets that the redactor knows. */
    public static String change(Redactor redactor, @Nullable Node before, @Nullable Node after) {
        Node old = before == null ? null : redactor.node(before);
        Node now = after == null ? null : redactor.node(after);
        if (before == null || after == null || old == null || now == null) {
            return isMask(old) ? "removed" : isMask(now) ? "added" : change(old, now);
        }
        if (redactor.secretsOf(before).isEmpty() && redactor.secretsOf(after).isEmpty()) {
            return change(before, after);
        }
        if (isMask(old) && isMask(now)) {
            return "value changed";
        }
        if (isText(before) && isText(after)) {
            // Only line counts are shown.
            return change(before, after);
        }
        boolean isSameSecret = redactor.secretsOf(before).equals(redactor.secretsOf(after));
        if (!isSameSecret && exact(old).equals(exact(now))) {
            return "secret changed in " + show(now);
        }
        boolean isInBoth = !redactor.secretsOf(before).isEmpty()
                && !redactor.secretsOf(after).isEmpty();
        return change(old, now) + (isInBoth && !isSameSecret ? ", secret changed" : "");
    }

    private static boolean isMask(@Nullable Node node) {
        return Nodes.text(node).equals(Redactor.MASK);
    }

    private static boolean isText(Node node) {
        return Nodes.text(node).lines().count() > 1;
    }

    private static String change(@Nullable Node before, @Nullable Node after) {
        if (before instanceof ScalarNode old && after instanceof ScalarNode now) {
            // A file may have a single line.
            if ((isText(old) || isText(now))
                    && old.text().contains("\n")
                    && now.text().contains("\n")) {
                return lines(old.text().lines().toList(), now.text().lines().toList());
            }
            String items = items(
                    Arrays.asList(old.text().split(",", -1)),
                    Arrays.asList(now.text().split(",", -1)));
            return items.isEmpty() ? both(before, after) : items;
        }
        if (before instanceof ListNode old && after instanceof ListNode now) {
            String items = items(texts(old), texts(now));
            return items.isEmpty() ? both(before, after) : items;
        }
        if (before == null) {
            return after == null ? "" : "new: " + show(after);
        }
        if (after == null) {
            return "removed: " + show(before);
        }
        return both(before, after);
    }

    private static List<String> texts(ListNode list) {
        return list.items().stream().map(Values::full).toList();
    }

    private static String lines(List<String> old, List<String> now) {
        int gone = missing(old, now);
        int fresh = missing(now, old);
        return old.equals(now)
                ? "only the line endings differ"
                : gone + fresh == 0
                        ? "the same lines in a different order"
                        : gone + " of " + old.size() + " lines removed, " + fresh + " added";
    }

    private static int missing(List<String> lines, List<String> others) {
        Map<String, Integer> left = new HashMap<>();
        others.forEach(line -> left.merge(line, 1, Integer::sum));
        int missing = 0;
        for (String line : lines) {
            missing += left.merge(line, -1, Integer::sum) < 0 ? 1 : 0;
        }
        return missing;
    }

    /** Both values; of long ones, the part that differs. */
    private static String both(Node before, Node after) {
        String old = full(before);
        String now = full(after);
        if (visibleText(old).equals(visibleText(now))) {
            return both(exact(before), exact(after));
        }
        return both(old, now);
    }

    /** The string as it appears: without whitespace and invisible characters, and with homoglyphs replaced. */
    private static String visibleText(String text) {
        StringBuilder seen = new StringBuilder();
        for (char c : Normalizer.normalize(text, Normalizer.Form.NFKC).toCharArray()) {
            int same = HOMOGLYPHS.indexOf(c);
            boolean isSeen = Character.getType(c) != Character.FORMAT
                    && !Character.isISOControl(c)
                    && !Character.isWhitespace(c)
                    && !Character.isSpaceChar(c);
            if (isSeen) {
                seen.append(same < 0 ? c : LETTERS.charAt(same));
            }
        }
        return seen.toString();
    }

    /** The value with its type, and with escapes for all but printable ASCII. */
    private static String exact(Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            return full(node);
        }
        if (scalar.kind() != ScalarNode.Kind.STRING) {
            return scalar.text() + " (" + scalar.kind().name().toLowerCase(Locale.ROOT) + ")";
        }
        StringBuilder text = new StringBuilder("\"");
        for (char c : scalar.text().toCharArray()) {
            text.append(
                    c >= ' ' && c < 0x7F
                            ? String.valueOf(c)
                            : c == '\n' ? "\\n" : String.format(Locale.ROOT, "\\u%04X", (int) c));
        }
        return text.append('"').toString();
    }

    /** Both strings; of long ones, the part that differs. */
    public static String both(String old, String now) {
        int most = Math.min(old.length(), now.length());
        int first = 0;
        while (first < most && old.charAt(first) == now.charAt(first)) {
            first++;
        }
        // Keep some context before the first difference.
        int from = Math.max(old.length(), now.length()) <= LONGEST ? 0 : Math.max(0, first - LONGEST / 4);
        String cut = from == 0 ? "" : "...";
        return cut(cut + old.substring(from)) + " -> " + cut(cut + now.substring(from));
    }

    /** The items removed from and added to a long list; empty if the list is short enough to show. */
    private static String items(List<String> old, List<String> now) {
        int length = String.join(",", old).length() + String.join(",", now).length();
        if (Math.max(old.size(), now.size()) < 2 || length < LONGEST) {
            return "";
        }
        Set<String> before = new HashSet<>(old);
        Set<String> after = new HashSet<>(now);
        List<String> gone = new ArrayList<>(old);
        gone.removeIf(after::contains);
        List<String> fresh = new ArrayList<>(now);
        fresh.removeIf(before::contains);
        // A single flag changed its value.
        if (gone.size() == 1 && fresh.size() == 1 && key(gone.getFirst()).equals(key(fresh.getFirst()))) {
            return both(gone.getFirst(), fresh.getFirst());
        }
        StringJoiner text = new StringJoiner(", ");
        gone.forEach(item -> text.add("without " + cut(item)));
        fresh.forEach(item -> text.add("with " + cut(item)));
        return text.length() == 0 ? "the same items in a different order" : text.toString();
    }

    private static String key(String item) {
        return item.substring(0, Math.max(0, item.indexOf('=')));
    }

    /** Returns a value without brackets, defaulted fields, label selectors, and long keys that only wrap a structure. */
    public static String brief(Node node) {
        if (node instanceof ListNode list) {
            return list.items().stream().map(Values::brief).collect(Collectors.joining(", "));
        }
        if (!(node instanceof MapNode map)) {
            return lines(Nodes.text(node)).strip();
        }
        if (map.get("alert") instanceof ScalarNode alert) {
            return alert.text();
        }
        return map.entries().stream()
                .filter(entry -> !KindDefaults.isDefaulted(entry.value())
                        && !entry.key().text().equals("labelSelector"))
                .map(entry -> {
                    String key = entry.key().text();
                    String value = brief(entry.value());
                    return entry.value() instanceof ScalarNode
                            ? key + "=" + value
                            : WRAPPERS.matcher(key).matches() ? value : (key + " " + value).strip();
                })
                .collect(Collectors.joining(" "));
    }

    public static String show(Node node) {
        return cut(full(node));
    }

    private static String full(Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.text().isEmpty() ? "\"\"" : lines(scalar.text());
        }
        if (node instanceof MapNode map) {
            return map(map);
        }
        StringJoiner items = new StringJoiner(", ", "[", "]");
        for (Node item : ((ListNode) node).items()) {
            items.add(name(item));
        }
        return items.toString();
    }

    private static String map(MapNode map) {
        StringJoiner entries = new StringJoiner(", ", "{", "}");
        for (MapNode.Entry entry : map.entries()) {
            entries.add(entry.key().text() + ": " + full(entry.value()));
        }
        return entries.toString();
    }

    private static String name(Node item) {
        for (String key : List.of("name", "mountPath", "containerPort", "port")) {
            String text = Nodes.text(item, key);
            if (!text.isEmpty()) {
                return text;
            }
        }
        return full(item);
    }

    private static String lines(String text) {
        long lines = text.lines().count();
        return lines > 1 ? "(" + lines + " lines)" : text;
    }

    public static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST - 3) + "...";
    }
}
