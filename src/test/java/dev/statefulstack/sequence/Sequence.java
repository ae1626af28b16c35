package dev.statefulstack.sequence;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some installed stacks, and what happens to them. Its text is what a failure prints, and what a fixed sequence is written in. */
public record Sequence(List<Declaration> installed, List<Event> events) {
    private static final String INSTALL = "install ";

    /** Reads one event from each line, and skips comments. */
    public static Sequence parse(String text) {
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        return new Sequence(
                lines.stream()
                        .filter(line -> line.startsWith(INSTALL))
                        .map(line -> Declaration.parse(line.substring(INSTALL.length())))
                        .toList(),
                lines.stream()
                        .filter(line -> !line.startsWith(INSTALL))
                        .map(Event::parse)
                        .toList());
    }

    @Override
    public String toString() {
        return Stream.concat(
                        installed.stream().map(stack -> INSTALL + stack),
                        events.stream().map(Event::toString))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
