package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Groups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the lines of the stacks, and the new images, for the text and Markdown reports. */
final class SummaryText {
    private static final int MOST_STACKS = 20;

    /** A longer name pushes only its own text to the right. */
    private static final int WIDEST_NAME = 24;

    private SummaryText() {}

    /** With details, it lists all stacks and images. */
    static String of(ChangeReport report, boolean hasDetails) {
        List<StackLine> stacks = report.stacks();
        Map<String, List<StackLine>> namespaces = new LinkedHashMap<>();
        int shown = 0;
        int width = 0;
        for (StackLine stack : stacks) {
            boolean isGone = stack.verb() == StackLine.Verb.REMOVE || stack.verb() == StackLine.Verb.STOP;
            if (hasDetails || isGone || shown < MOST_STACKS) {
                shown++;
                width = Math.max(width, Math.min(WIDEST_NAME, stack.name().length()));
                Groups.add(namespaces, stack.namespace(), stack);
            }
        }
        StringBuilder out = new StringBuilder();
        for (Map.Entry<String, List<StackLine>> namespace : namespaces.entrySet()) {
            if (!namespace.getKey().isEmpty() || namespaces.size() > 1) {
                out.append(
                                namespace.getKey().isEmpty()
                                        ? "Without a namespace:"
                                        : Printable.line("In namespace " + namespace.getKey() + ":"))
                        .append('\n');
            }
            for (StackLine stack : namespace.getValue()) {
                String name = Printable.line(stack.name());
                String start = stack.verb().sign + " " + name + " ".repeat(Math.max(0, width - name.length()) + 2);
                out.append(Wrapping.lines(start, width + 4, stack.text()));
            }
        }
        out.append(shown < stacks.size() ? "  and " + (stacks.size() - shown) + " more\n" : "");
        List<String> images = report.newImages();
        if (!images.isEmpty()) {
            out.append(
                    Wrapping.lines("New images: ", 2, hasDetails ? String.join(", ", images) : ShortList.of(images)));
        }
        return out.toString();
    }

    /** Returns what the stacks' lines leave out; empty for nothing. */
    static String others(ChangeReport report) {
        StringBuilder out = new StringBuilder();
        for (StackLine stack : report.stacks()) {
            List<SummaryItem> others = stack.others();
            if (!others.isEmpty()) {
                String name = (stack.namespace().isEmpty() ? "" : stack.namespace() + "/") + stack.name();
                out.append(Printable.line("Also in " + name + ":")).append('\n');
                others.forEach(item -> out.append(Wrapping.lines("  ", 4, item.text())));
            }
        }
        return out.toString();
    }
}
