package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Breaks sentences at 80 columns. It never breaks a command, or a flag from the words around it, so that they can be copied. */
public final class Wrapping {
    public static final int COLUMNS = 80;

    /** A longer list of flags, such as ACL rules, is broken between two of them. */
    private static final int LONGEST_FLAGS = 50;

    /** Where a command starts in a sentence. Its end is unknown, so the rest of the sentence stays in one line. */
    private static final Pattern COMMAND = Pattern.compile(
            "\\b(?:kubectl|helm|statefulstack|mvn) (?:(?:[a-z:-]+ ){0,4}-|(?:get|create|delete|describe|edit|label|annotate) )");

    private Wrapping() {}

    /**
     * Returns the sentences as lines that end with a line feed.
     *
     * @param first the start of the first line
     * @param indent the spaces at the start of the others
     */
    public static String lines(String first, int indent, String sentences) {
        StringBuilder out = new StringBuilder(first);
        int column = first.length();
        boolean isFirst = true;
        for (String unit : units(Printable.line(sentences))) {
            boolean breaks = !isFirst && column + 1 + unit.length() > COLUMNS;
            out.append(breaks ? "\n" + " ".repeat(indent) : isFirst ? "" : " ").append(unit);
            column = (breaks ? indent : isFirst ? column : column + 1) + unit.length();
            isFirst = false;
        }
        return out.append('\n').toString();
    }

    private static List<String> units(String sentences) {
        Matcher command = COMMAND.matcher(sentences);
        int end = command.find() ? sentences.lastIndexOf(' ', command.start()) + 1 : sentences.length();
        List<String> units = new ArrayList<>();
        String previous = "";
        for (String word : sentences.substring(0, end).strip().split(" ", -1)) {
            boolean isLongList = word.startsWith("-")
                    && previous.startsWith("-")
                    && units.getLast().length() + word.length() > LONGEST_FLAGS;
            if (!units.isEmpty() && !isLongList && (word.startsWith("-") || previous.startsWith("-"))) {
                units.add(units.removeLast() + " " + word);
            } else if (!word.isEmpty()) {
                units.add(word);
            }
            previous = word;
        }
        if (end < sentences.length()) {
            units.add(sentences.substring(end));
        }
        return units;
    }
}
