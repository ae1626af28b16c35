package dev.statefulstack.internal.cli.script;

import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.stack.InvalidStackException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.JShellException;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.UnresolvedReferenceException;

/** Builds the error messages for a script's statements, with their line numbers. */
final class ScriptErrors {
    private final Script script;
    private final JShell jshell;

    /** The offset of each snippet in the script, by snippet id. */
    private final Map<String, Integer> starts = new HashMap<>();

    ScriptErrors(Script script, JShell jshell) {
        this.script = script;
        this.jshell = jshell;
    }

    void begins(Snippet snippet, int start) {
        starts.put(snippet.id(), start);
    }

    /** Returns a snippet's offset in the script. Only the running one has not been registered yet. */
    int start(Snippet snippet, int running) {
        return starts.getOrDefault(snippet.id(), running);
    }

    UserError command(int start) {
        String line = script.text().substring(start).lines().findFirst().orElse("");
        return UserError.wrong(
                script.line(start) + ": " + Redactor.text(line.strip()) + " is a command of the jshell tool"
                        + "\n  why: run evaluates only Java, and skips only a final /exit"
                        + "\n  fix: remove the line"
                        + (line.startsWith("/exit") ? ", or everything after it" : ""));
    }

    String dropped(int start) {
        return script.line(start) + ": warning: nothing uses the stack that this statement returns"
                + "\n  why: stacks are immutable, so each call returns a modified copy"
                + "\n  fix: assign it to a variable, or pass it to emit(...)";
    }

    UserError unfinished(int start) {
        return UserError.wrong(script.column(start) + ": error: unclosed comment\n" + script.excerpt(start));
    }

    UserError exit(int start, String call) {
        return UserError.wrong(script.line(start) + ": this statement calls " + call
                + "\n  why: it would exit the JVM that runs the script, such as Maven's, before anything is written"
                + "\n  fix: throw new IllegalStateException(\"...\") to fail");
    }

    UserError rejected(Snippet snippet, int start) {
        StringJoiner errors = new StringJoiner("\n");
        errors.setEmptyValue(script.line(start) + ": jshell rejects this statement without a diagnostic");
        jshell.diagnostics(snippet)
                .filter(Diag::isError)
                .forEach(error -> errors.add(diagnostic("error", error, start)));
        return UserError.wrong(errors.toString());
    }

    /** Formats a diagnostic like javac, without jshell's wrapper class. */
    String diagnostic(String severity, Diag diagnostic, int start) {
        // Errors about a whole class have no position.
        int position = (int) Math.max(0, diagnostic.getPosition());
        int offset = Math.min(start + position, script.text().stripTrailing().length());
        List<String> message = Redactor.ofText(script.text())
                .message(diagnostic.getMessage(Locale.ROOT))
                .lines()
                .toList();
        StringBuilder text = new StringBuilder(script.column(offset))
                .append(": ")
                .append(severity)
                .append(": ")
                .append(message.getFirst())
                .append('\n')
                .append(script.excerpt(offset));
        for (String detail : message.subList(1, message.size())) {
            if (!detail.strip().equals("location: class")) {
                text.append('\n').append(detail);
            }
        }
        return text.append(Suggestions.by(String.join("\n", message))).toString();
    }

    UserError thrown(JShellException exception, int start) {
        if (exception instanceof UnresolvedReferenceException unresolved) {
            return UserError.wrong(unresolved(unresolved.getSnippet()) + statement(unresolved, start));
        }
        EvalException thrown = (EvalException) exception;
        if (thrown.getExceptionClassName().equals(InvalidStackException.class.getName())) {
            return UserError.wrong(location(thrown, start) + ": " + thrown.getMessage() + statement(thrown, start));
        }
        StringBuilder text =
                new StringBuilder(location(thrown, start)).append(": ").append(describe(thrown));
        for (Throwable cause = thrown.getCause(); cause != null; cause = cause.getCause()) {
            text.append("\n  caused by ").append(describe(cause));
        }
        return UserError.wrong(text + statement(thrown, start));
    }

    /** @throws UserError if a declaration refers to something that the whole script doesn't define */
    void refuseUnresolved() throws UserError {
        StringJoiner unresolved = new StringJoiner("\n");
        jshell.snippets()
                .filter(DeclarationSnippet.class::isInstance)
                .map(DeclarationSnippet.class::cast)
                .filter(snippet -> isUnresolved(jshell.status(snippet)))
                .forEach(snippet -> unresolved.add(unresolved(snippet)));
        if (unresolved.length() > 0) {
            throw UserError.wrong(unresolved.toString());
        }
    }

    private static boolean isUnresolved(Snippet.Status status) {
        return status == Snippet.Status.RECOVERABLE_DEFINED || status == Snippet.Status.RECOVERABLE_NOT_DEFINED;
    }

    private String unresolved(DeclarationSnippet snippet) {
        int start = starts.getOrDefault(snippet.id(), 0);
        StringJoiner missing = new StringJoiner(", ");
        jshell.unresolvedDependencies(snippet).forEach(missing::add);
        StringBuilder text = new StringBuilder(script.line(start))
                .append(": ")
                .append(snippet.name())
                .append(snippet instanceof MethodSnippet ? "()" : "");
        if (missing.length() > 0) {
            text.append(" refers to undefined symbols: ").append(missing);
            jshell.unresolvedDependencies(snippet)
                    .forEach(symbol -> text.append(Suggestions.forUnresolved(symbol, snippet.source())));
        } else {
            text.append(" cannot be used");
        }
        jshell.diagnostics(snippet).forEach(error -> text.append('\n').append(diagnostic("error", error, start)));
        return text.toString();
    }

    private static String describe(Throwable thrown) {
        String type = thrown instanceof EvalException eval
                ? eval.getExceptionClassName()
                : thrown.getClass().getName();
        return thrown.getMessage() == null ? type : type + ": " + Redactor.text(thrown.getMessage());
    }

    /** The script's line nearest to where it was thrown. */
    private String location(JShellException thrown, int start) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
            // jshell names the file of a snippet's frame by the snippet's id: #12.
            String file = String.valueOf(frame.getFileName());
            Integer snippet = file.startsWith("#") ? starts.get(file.substring(1)) : null;
            if (snippet != null) {
                return script.line(snippet, frame.getLineNumber() - 1);
            }
        }
        return script.line(start);
    }

    /** The statement's first line, unless the message already names it. */
    private String statement(JShellException thrown, int start) {
        String line = script.line(start);
        return location(thrown, start).equals(line) ? "" : "\n  in the statement at " + line;
    }
}
