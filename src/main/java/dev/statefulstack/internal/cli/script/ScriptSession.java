package dev.statefulstack.internal.cli.script;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.VarSnippet;

/** Compiles one script and runs it, statement by statement. */
final class ScriptSession implements Evaluation, AutoCloseable {
    /** javac's code for "';' expected" and similar errors. */
    private static final String EXPECTED = "compiler.err.expected";

    /** The type of a stack, with its package where the script does not import it. */
    private static final Pattern STACK = Pattern.compile("(?:dev\\.statefulstack\\.\\w+\\.)?[A-Z]\\w*Stack");

    /** The signatures of a main method (JLS 12.1.4). */
    private static final Pattern MAIN = Pattern.compile("\\((?:(?:java\\.lang\\.)?String(?:\\[]|\\.{3}))?\\)void");

    private static final Pattern END_OF_LINE = Pattern.compile("[ \\t\\r]*(?://[^\\n]*)?\\n");

    private final Script script;
    private final Consumer<String> warnings;
    private final ScriptExecution execution;
    private final Recording recording;
    private final JShell jshell;
    private final SourceCodeAnalysis analysis;
    private final ScriptErrors problems;
    private volatile int running;

    /**
     * @param warnings receives compiler warnings
     * @param recording receives the executed statements and the warnings
     */
    ScriptSession(Script script, Consumer<String> warnings, ScriptExecution execution, Recording recording) {
        this.script = script;
        this.warnings = warnings;
        this.execution = execution;
        this.recording = recording;
        jshell = JShell.builder()
                // Otherwise the message about a wrong argument does not name the method.
                .compilerOptions("-Xdiags:verbose")
                .executionEngine(execution, Map.of())
                .build();
        jshell.addToClasspath(ClassPath.ofThisLibrary());
        analysis = analysisOf(jshell);
        problems = new ScriptErrors(script, jshell);
        SnippetLines lines = new SnippetLines(jshell, analysis);
        execution.newLines = () -> lines.added(snippet -> problems.start(snippet, running));
    }

    @Override
    public String line() {
        return script.line(running);
    }

    /** Runs the imports of the startup file, then the script. */
    @Override
    public void run() throws UserError {
        run(chooseImports());
    }

    /** Returns the first choice with which the script compiles, or else the one with which its first error comes last. */
    private List<String> chooseImports() {
        List<List<String>> choices = StartupImports.choices(script.text());
        List<String> best = choices.getFirst();
        if (choices.size() == 1) {
            return best;
        }
        int furthest = 0;
        for (List<String> imports : choices) {
            ScriptSession trial = new ScriptSession(script, warning -> {}, new DryExecution(), new Recording());
            try (trial) {
                trial.run(imports);
                return imports;
            } catch (UserError e) {
                if (trial.running > furthest) {
                    furthest = trial.running;
                    best = imports;
                }
            }
        }
        return best;
    }

    private void run(List<String> imports) throws UserError {
        startUp(imports);
        String text = script.text();
        int start = script.skipBlank(0);
        while (start < text.length()) {
            running = start;
            recording.add(new Recording.Statement(start));
            if (text.startsWith("/*", start)) {
                throw problems.unfinished(start);
            }
            if (text.startsWith("/", start)) {
                throw problems.command(start);
            }
            start = script.skipBlank(start + evaluate(start, text.substring(start)));
        }
        problems.refuseUnresolved();
        callMain();
    }

    /**
     * Calls {@code main} if the script has only declarations, like a compact source file. What the script has emitted cannot
     * decide this, because a cached run repeats the recorded calls.
     */
    private void callMain() throws UserError {
        if (jshell.snippets().anyMatch(ScriptSession::isExecutable)) {
            return;
        }
        // Like the java command, prefer the one with a parameter.
        Optional<MethodSnippet> main = jshell.methods()
                .filter(method -> method.name().equals("main")
                        && MAIN.matcher(method.signature()).matches())
                .max(Comparator.comparing(MethodSnippet::parameterTypes));
        if (main.isPresent()) {
            running = problems.start(main.get(), running);
            recording.add(new Recording.Statement(running));
            evaluate(running, main.get().parameterTypes().isEmpty() ? "main();" : "main(new String[0]);");
        }
    }

    private static boolean isExecutable(Snippet snippet) {
        return (!snippet.kind().isPersistent() || snippet.subKind() == Snippet.SubKind.TEMP_VAR_EXPRESSION_SUBKIND)
                && !snippet.source().strip().equals(";");
    }

    @Override
    public void close() {
        jshell.close();
    }

    /**
     * The first call starts a daemon thread that never ends, jshell's indexer, in the thread group of its caller. exec:java
     * waits 15 seconds for the end of the threads in its group, so the caller is a thread outside of it.
     */
    private static SourceCodeAnalysis analysisOf(JShell jshell) {
        ThreadGroup top = Thread.currentThread().getThreadGroup();
        while (top.getParent() != null) {
            top = top.getParent();
        }
        FutureTask<SourceCodeAnalysis> analysis = new FutureTask<>(jshell::sourceCodeAnalysis);
        new Thread(top, analysis, "statefulstack-indexer").start();
        try {
            return analysis.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("jshell does not start", e);
        }
    }

    private void startUp(List<String> imports) throws UserError {
        for (String line : imports) {
            if (jshell.eval(line).getFirst().status() != Snippet.Status.VALID) {
                throw UserError.wrong("scripts cannot start, because the compiler rejects " + line
                        + "\n  the class path for scripts is " + ClassPath.ofThisLibrary()
                        + "\n  fix: add statefulstack and all its dependencies to the class path");
            }
        }
    }

    /**
     * Evaluates the first statement of the remaining text. The whole text is analyzed, because a line that starts with a dot
     * continues the previous statement, even if that one looks complete.
     *
     * @return its length
     */
    private int evaluate(int start, String rest) throws UserError {
        CompletionInfo first = analysis.analyzeCompletion(rest);
        boolean finished = first.source() != null;
        // The compiler gives the best message for an unfinished statement.
        String source = finished ? first.source() : rest;
        int length = finished ? rest.length() - first.remaining().length() : rest.length();
        List<SnippetEvent> events = jshell.eval(source);
        int semicolon = forgottenSemicolon(events.getFirst(), source);
        if (semicolon > 0) {
            length = semicolon;
            events = jshell.eval(source.substring(0, semicolon) + ";");
        }
        for (SnippetEvent event : events) {
            check(event, start);
        }
        if (!finished && semicolon == 0) {
            // An unclosed comment: the compiler accepts the statements before it, but jshell finds no complete snippet.
            throw problems.unfinished(Math.max(start, script.text().lastIndexOf("/*")));
        }
        return length;
    }

    private void check(SnippetEvent event, int start) throws UserError {
        // The others are about earlier statements that depend on this one.
        if (event.causeSnippet() != null) {
            return;
        }
        problems.begins(event.snippet(), start);
        String refused = execution.refused();
        if (refused != null) {
            throw problems.exit(start, refused);
        }
        if (event.status() == Snippet.Status.REJECTED) {
            throw problems.rejected(event.snippet(), start);
        }
        if (event.exception() != null) {
            throw problems.thrown(event.exception(), start);
        }
        jshell.diagnostics(event.snippet())
                .filter(diagnostic -> !diagnostic.isError())
                .forEach(warning -> warn(problems.diagnostic("warning", warning, start)));
        if (event.snippet() instanceof VarSnippet result && isDroppedStack(result)) {
            warn(problems.dropped(start));
        }
    }

    /** jshell names the result of an expression, such as $1, and a later statement may use that name. */
    private boolean isDroppedStack(VarSnippet result) {
        return result.subKind() == Snippet.SubKind.TEMP_VAR_EXPRESSION_SUBKIND
                && STACK.matcher(result.typeName()).matches()
                && !script.text().contains(result.name());
    }

    private void warn(String warning) {
        warnings.accept(warning);
        recording.add(new Recording.Warning(warning));
    }

    /**
     * Returns the offset of a missing semicolon at the end of a line, or 0. The jshell tool reads line by line and accepts
     * that, so scripts written for it may omit semicolons.
     */
    private int forgottenSemicolon(SnippetEvent event, String source) {
        if (event.status() != Snippet.Status.REJECTED) {
            return 0;
        }
        return jshell.diagnostics(event.snippet())
                .filter(Diag::isError)
                .findFirst()
                .filter(error -> error.getCode().equals(EXPECTED))
                .map(error -> (int) error.getPosition())
                .filter(at -> endsLine(source, at) && isStatement(source.substring(0, at)))
                .orElse(0);
    }

    private static boolean endsLine(String source, int at) {
        return END_OF_LINE.matcher(source).region(at, source.length()).lookingAt();
    }

    private boolean isStatement(String text) {
        return analysis.analyzeCompletion(text).completeness().isComplete();
    }
}
