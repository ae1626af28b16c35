package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A string that lists members, converted to a {@code Peers} call.
 *
 * @param before the text before the list
 * @param peers the Java code
 * @param after the text after the list
 */
record PeersExpression(String before, String peers, String after) {
    // Placeholders for the parts that differ between items, so that items can be compared.
    private static final String HOST = "\uE000";
    private static final String NAME = "\uE001";
    private static final String ID = "\uE002";

    /** One separator between two members, with optional whitespace. */
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\\\]*(?:[,;|]|&&)?[\\s\\\\]*");

    /** Candidates for the first member's ID; -1 means that the list has no IDs. */
    private static final int[] BASES = {-1, 0, 1};

    /**
     * A pod's name in a text.
     *
     * @param host whether the name of its Service follows
     */
    record Mention(int start, int end, int ordinal, boolean host) {
        /** Whether both can belong to one list: {@code a-0=http://a-0.peers,a-1=http://a-1.peers}. */
        boolean follows(Mention other) {
            return ordinal == other.ordinal || ordinal == other.ordinal + 1;
        }
    }

    /** One member's item, and the text between it and the next item. */
    private record Part(String about, String behind) {}

    /** Parses a list of these members, or returns null if {@code Peers} cannot compute it. */
    static @Nullable PeersExpression of(String text, List<Mention> mentions, Workload set) {
        Mention first = mentions.getFirst();
        Mention last = mentions.getLast();
        int count = last.ordinal() - first.ordinal() + 1;
        boolean hasHosts = mentions.stream().anyMatch(Mention::host);
        boolean isKnown = set.hasOrdinal(first.ordinal()) && set.hasOrdinal(last.ordinal());
        // A list that names a nonexistent member is a mistake. It stays literal, so the user can see it.
        if (!isKnown || (!hasHosts && count < 2) || (count > 1 && first.ordinal() != set.firstOrdinal())) {
            return null;
        }
        String before = text.substring(0, first.start());
        List<Part> parts = parts(text, mentions);
        for (int base : BASES) {
            PeersExpression list = count == 1
                    ? one(before, parts.getFirst(), first.ordinal(), mentions.size() > 1 && set.replicas() == 1)
                    : several(before, parts, first.ordinal(), base, count == set.replicas());
            if (list != null) {
                return list;
            }
        }
        return null;
    }

    private static List<Part> parts(String text, List<Mention> mentions) {
        List<Part> parts = new ArrayList<>();
        StringBuilder about = new StringBuilder();
        for (int i = 0; i < mentions.size(); i++) {
            Mention each = mentions.get(i);
            Mention next = i + 1 < mentions.size() ? mentions.get(i + 1) : null;
            String behind = text.substring(each.end(), next == null ? text.length() : next.start());
            about.append(each.host() ? HOST : NAME);
            if (next != null && next.ordinal() == each.ordinal()) {
                about.append(behind);
            } else {
                parts.add(new Part(about.toString(), behind));
                about.setLength(0);
            }
        }
        return parts;
    }

    /** @param all whether it lists all members of a one-member cluster */
    private static PeersExpression one(String before, Part part, int ordinal, boolean all) {
        int begin = before.length();
        while (begin > 0 && !isEdge(before.charAt(begin - 1)) && before.charAt(begin - 1) != '=') {
            begin--;
        }
        int end = 0;
        while (end < part.behind().length() && !isEdge(part.behind().charAt(end))) {
            end++;
        }
        String item =
                item(before.substring(begin) + part.about() + part.behind().substring(0, end));
        return new PeersExpression(
                before.substring(0, begin),
                (all ? "Peers.all(" : "Peers.member(" + ordinal + ", ") + item + ")",
                part.behind().substring(end));
    }

    private static boolean isEdge(char c) {
        return Character.isWhitespace(c) || ",;\"'".indexOf(c) >= 0;
    }

    /** @param base the ID of the member with ordinal 0; negative if the list has no IDs */
    private static @Nullable PeersExpression several(
            String before, List<Part> parts, int first, int base, boolean all) {
        int last = parts.size() - 1;
        int number = first + base;
        String head = withId(before, number, base);
        for (int i = 0; i < last; i++) {
            head = commonEnd(head, withId(parts.get(i).behind(), number + i + 1, base));
        }
        head = head.replaceFirst("^[\\s,;\\\\]+", "");
        List<String> rests = new ArrayList<>();
        String after = parts.get(last).behind();
        String tail = after;
        for (int i = 0; i < last; i++) {
            String behind = parts.get(i).behind();
            String rest = behind.substring(0, behind.length() - length(head, number + i + 1));
            rests.add(rest);
            tail = commonBeginning(tail, rest);
        }
        tail = tail.replaceFirst("[\\s,;\\\\]+$", "");
        String separator = rests.getFirst().substring(tail.length());
        String about = parts.getFirst().about();
        for (int i = 0; i <= last; i++) {
            if ((i < last && !rests.get(i).substring(tail.length()).equals(separator))
                    || !parts.get(i).about().equals(about)) {
                return null;
            }
        }
        if (separator.isEmpty() || !SEPARATOR.matcher(separator).matches()) {
            return null;
        }
        String peers = (all ? "Peers.all(" : "Peers.first(" + parts.size() + ", ") + item(head + about + tail) + ")"
                + (base > 0 ? ".idBase(" + base + ")" : "")
                + (separator.equals(",") ? "" : ".separatedBy(" + JavaText.literal(separator) + ")");
        return new PeersExpression(
                before.substring(0, before.length() - length(head, number)), peers, after.substring(tail.length()));
    }

    /** Systems write a member's ID before its address. A number after the address may be a port. */
    private static String withId(String text, int number, int base) {
        return base < 0 ? text : text.replaceAll("(?<![0-9])" + number + "(?![0-9])", ID);
    }

    /** The length of the text with this member's ID filled in. */
    private static int length(String marked, int number) {
        return marked.replace(ID, Integer.toString(number)).length();
    }

    private static String commonEnd(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length())
                && one.charAt(one.length() - 1 - length) == other.charAt(other.length() - 1 - length)) {
            length++;
        }
        return one.substring(one.length() - length);
    }

    private static String commonBeginning(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length()) && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return one.substring(0, length);
    }

    private static String item(String marked) {
        return JavaText.literal(
                escaped(marked).replace(HOST, "{host}").replace(NAME, "{name}").replace(ID, "{id}"));
    }

    /** Escapes braces for {@code Peers}. */
    static String escaped(String text) {
        return text.replace("{", "{{").replace("}", "}}");
    }
}
