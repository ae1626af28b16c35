package dev.statefulstack.internal.cli.script;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.SnippetWrapper;

/** Maps the lines of jshell's classes to the script, so that a finding names the line of its option. */
final class SnippetLines {
    private final JShell jshell;
    private final SourceCodeAnalysis analysis;

    /** By snippet. jshell compiles one into a new class when something that it uses is declared again. */
    private final Map<String, String> classes = new HashMap<>();

    SnippetLines(JShell jshell, SourceCodeAnalysis analysis) {
        this.jshell = jshell;
        this.analysis = analysis;
    }

    /** Returns the lines of the classes that are new since the last call. */
    List<Recording.Line> added(ToIntFunction<Snippet> start) {
        List<Recording.Line> lines = new ArrayList<>();
        jshell.snippets()
                .filter(snippet -> snippet.kind() != Snippet.Kind.IMPORT
                        && jshell.status(snippet).isDefined())
                .forEach(snippet -> {
                    SnippetWrapper wrapper = analysis.wrapper(snippet);
                    if (!wrapper.fullClassName().equals(classes.put(snippet.id(), wrapper.fullClassName()))) {
                        lines.addAll(of(wrapper, start.applyAsInt(snippet)));
                    }
                });
        return lines;
    }

    /** A call has the line of its opening parenthesis. One that jshell cannot place is left out. */
    private static List<Recording.Line> of(SnippetWrapper wrapper, int start) {
        String source = wrapper.source();
        String wrapped = wrapper.wrapped();
        int[] breaks = IntStream.range(0, wrapped.length())
                .filter(i -> wrapped.charAt(i) == '\n')
                .toArray();
        Map<Integer, Recording.Line> lines = new TreeMap<>();
        for (int at = source.indexOf('(', 1); at > 0; at = source.indexOf('(', at + 1)) {
            int position = wrapper.sourceToWrappedPosition(at);
            if (wrapped.regionMatches(position - 1, source, at - 1, 3)) {
                int line = -Arrays.binarySearch(breaks, position);
                lines.putIfAbsent(line, new Recording.Line(wrapper.fullClassName(), line, start + at));
            }
        }
        return List.copyOf(lines.values());
    }
}
