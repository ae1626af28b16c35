package dev.statefulstack.internal.plan.report;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Environments whose printed plans differ only in their name, kubectl context and directory, and in line numbers and line wraps.
 *
 * <p>It reads two plans side by side, and puts a placeholder where each has its own value. Replacing the placeholders gives each plan
 * back, so no difference is hidden. Replacing names in advance would not do: {@code dev} is also in {@code statefulstack.dev}.
 */
final class AlikePlans {
    private static final String CONTEXT_FLAG = "--context ";

    /** The number in a source position, before the end of its parentheses in text or Markdown. */
    private static final Pattern LINE_NUMBER =
            Pattern.compile("(?<=\\.(?:yaml|yml|json|java|jsh)):\\d+(?=\\)|&#41;| -> )");

    /** In the order in which they are tried. */
    private enum Variable {
        CONTEXT,
        ENVIRONMENT,
        DIRECTORY;

        /** A shell leaves it as it is, and it is no valid name, so a command that is pasted with it fails. */
        String placeholder() {
            return "{" + name().toLowerCase(Locale.ROOT) + "}";
        }
    }

    private record Member(String name, Map<Variable, String> values) {
        String value(Variable variable) {
            return values.getOrDefault(variable, "");
        }
    }

    /** The plan of the first member. */
    private final String text;

    private final List<Member> members = new ArrayList<>();

    /** The places of the placeholders in the text. */
    private final NavigableMap<Integer, Variable> holes = new TreeMap<>();

    /** The places and lengths of the line numbers that differ, which are left out. */
    private final NavigableMap<Integer, Integer> lineNumbers = new TreeMap<>();

    private AlikePlans(Member first, String text) {
        this.text = text;
        members.add(first);
    }

    /**
     * Groups the environments, in the order of each group's first one.
     *
     * @param texts the printed plans, by environment
     */
    static List<AlikePlans> of(Map<String, String> texts, Map<String, ChangeReport> reports) {
        String parentOfNames = ChangeReport.Target.commonFolder(List.copyOf(texts.keySet()));
        String parent = ChangeReport.Target.commonFolder(texts.keySet().stream()
                .map(name -> Objects.requireNonNull(reports.get(name)).target().directory())
                .toList());
        List<AlikePlans> groups = new ArrayList<>();
        texts.forEach((name, text) -> {
            ChangeReport.Target target =
                    Objects.requireNonNull(reports.get(name)).target();
            Map<Variable, String> values = new EnumMap<>(Variable.class);
            values.put(Variable.CONTEXT, target.context());
            values.put(Variable.ENVIRONMENT, name.substring(parentOfNames.length()));
            values.put(Variable.DIRECTORY, target.directory().substring(parent.length()));
            Member member = new Member(name, values);
            for (AlikePlans group : groups) {
                if (group.add(member, text)) {
                    return;
                }
            }
            groups.add(new AlikePlans(member, text));
        });
        return groups;
    }

    /** Adds the environment if its plan is alike. */
    private boolean add(Member member, String other) {
        Map<Integer, Variable> found = new TreeMap<>();
        Map<Integer, Integer> numbers = new TreeMap<>();
        Member first = members.getFirst();
        int i = 0;
        int j = 0;
        while (i < text.length() && j < other.length()) {
            Variable variable = variableAt(i, member, other, j);
            int number = lineNumber(text, i);
            int otherNumber = number == 0 ? 0 : lineNumber(other, j);
            if (variable != null) {
                found.put(i, variable);
                i += first.value(variable).length();
                j += member.value(variable).length();
            } else if (otherNumber > 0 && (number != otherNumber || !text.regionMatches(i, other, j, number))) {
                numbers.put(i, number);
                i += number;
                j += otherNumber;
            } else if (text.charAt(i) == other.charAt(j)) {
                i++;
                j++;
            } else if (space(text, i) > 0 && space(other, j) > 0) {
                i += space(text, i);
                j += space(other, j);
            } else {
                return false;
            }
        }
        if (i < text.length()
                || j < other.length()
                || (members.size() > 1 && !found.equals(holes))
                || found.values().stream().distinct().anyMatch(variable -> text.contains(variable.placeholder()))) {
            return false;
        }
        holes.putAll(found);
        lineNumbers.putAll(numbers);
        members.add(member);
        return true;
    }

    private @Nullable Variable variableAt(int i, Member member, String other, int j) {
        if (isInWord(text, i - 1)) {
            return null;
        }
        for (Variable variable : Variable.values()) {
            String own = members.getFirst().value(variable);
            String others = member.value(variable);
            // Two of three environments can share a cluster.
            boolean counts = variable == Variable.CONTEXT
                    ? text.startsWith(CONTEXT_FLAG, i - CONTEXT_FLAG.length())
                    : !own.equals(others);
            if (counts && isWord(text, i, own) && isWord(other, j, others)) {
                return variable;
            }
        }
        return null;
    }

    private static boolean isWord(String text, int index, String word) {
        return !word.isEmpty() && text.startsWith(word, index) && !isInWord(text, index + word.length());
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }

    /** Returns the length of the line number with its colon; 0 if there is none here. */
    private static int lineNumber(String text, int index) {
        if (text.charAt(index) != ':') {
            return 0;
        }
        Matcher number = LINE_NUMBER.matcher(text).region(index, text.length()).useTransparentBounds(true);
        return number.lookingAt() ? number.end() - index : 0;
    }

    /** Returns the length of a space, or of a line break with the indentation after it; 0 for anything else. */
    private static int space(String text, int index) {
        if (text.charAt(index) != '\n') {
            return text.charAt(index) == ' ' ? 1 : 0;
        }
        int end = index + 1;
        while (text.startsWith(" ", end)) {
            end++;
        }
        return end - index;
    }

    List<String> names() {
        return members.stream().map(Member::name).toList();
    }

    /** Returns the plan of all members. */
    String text() {
        return withPlaceholders(0, text.length());
    }

    /** Returns a part of the first member's plan, as it reads for all members. */
    String withPlaceholders(int start, int end) {
        if (members.size() == 1) {
            return text.substring(start, end);
        }
        StringBuilder out = new StringBuilder();
        List<Variable> varying = varying(holes.subMap(start, end));
        int i = start;
        while (i < end) {
            Variable variable = holes.get(i);
            if (variable != null && varying.contains(variable)) {
                out.append(variable.placeholder());
                i += members.getFirst().value(variable).length();
            } else if (lineNumbers.containsKey(i)) {
                i += lineNumbers.getOrDefault(i, 1);
            } else {
                out.append(text.charAt(i++));
            }
        }
        return out.toString();
    }

    private List<Variable> varying(Map<Integer, Variable> places) {
        Member first = members.getFirst();
        return places.values().stream()
                .distinct()
                .sorted()
                .filter(variable ->
                        members.stream().anyMatch(each -> !each.value(variable).equals(first.value(variable))))
                .toList();
    }

    /** Returns the lines that explain the placeholders; none if there are none. */
    List<String> legend() {
        List<String> lines = new ArrayList<>();
        for (Variable variable : varying(holes)) {
            StringJoiner values = new StringJoiner(", ");
            boolean isName = true;
            for (Member member : members) {
                String value = member.value(variable);
                boolean isOwn = ("/" + member.name()).endsWith("/" + value);
                isName &= value.equals(member.name());
                values.add(isOwn ? value : value + " for " + SharedMerge.shown(member.name()));
            }
            lines.add(variable.placeholder() + " stands for " + (isName ? "the environment's name" : values) + ".");
        }
        return lines;
    }
}
