package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the cause of an exit in the end of a container's log, or in its termination message. */
public final class ExitMessages {
    /** How many of a log's last lines are searched. */
    public static final int LOG_LINES = 500;

    private static final Pattern COLOUR = Pattern.compile("\u001B\\[[0-9;]*m");

    /** Stack frames, and lines that report an error without its cause. */
    private static final Pattern NOISE = Pattern.compile(
            "|at \\S+\\(.*|[\\w.$]+(Exception|Error):?|\\.\\.\\. \\d+ (more|common frames omitted)|.* did not exit normally.*|.* died while starting up.*"
                    // The same in Go.
                    + "|goroutine \\d+ .*]:|\\S+\\.(go|s):\\d+( \\+0x\\w+)?|created by \\S+( in goroutine \\d+)?|\\S+\\([{}, .?_x0-9a-f]*\\)");

    /** After a fatal error, many servers log their shutdown at these levels. */
    private static final Pattern HARMLESS = Pattern.compile(
            "^(?:(?!ERROR|FATAL).){0,100}?(?:\\b(?:TRACE|DEBUG|INFO|WARN|WARNING)\\b"
                    + "|\\[(?:debug|info|notice|warning)]|<(?:Information|Warning)>|\"level\": ?\"(?:debug|info|warn)\")");

    /** The errors after such a line come from the shutdown. The level FATAL is not enough: PostgreSQL gives it to each failed login. */
    private static final Pattern FATAL = Pattern.compile(
            "(?i:\\bfatal (?:error|exception|fault)\\b)|Exception encountered during startup|\"level\": ?\"(?:fatal|panic)\"");

    private static final Pattern EXCEPTION = Pattern.compile("(?:Caused by: )?[\\w.$]+(?:Exception|Error): .+");

    private static final Pattern JSON =
            Pattern.compile("\"(?:msg|message|err|error|error\\.message)\"\\s*:\\s*\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** The start of a stack trace that is on the same line as its exception. */
    private static final Pattern TRACE = Pattern.compile(" at [a-z]\\w*\\.[\\w.$]+\\(.*");

    /** Longer lines are truncated; the report points to the log. */
    private static final int MAX_LENGTH = 400;

    /** The characters left for a quotation in a reason's line. */
    private static final int AFTER_PREFIX = 260;

    private ExitMessages() {}

    /**
     * A log line that matches a known fatal message.
     *
     * @param line the relevant part of the line
     */
    record Known(String line, FatalMessage message) {}

    /** Returns the cause of an exit, short enough for a line of progress; empty if the log has none. */
    public static String quote(String log) {
        return shortened(TRACE.matcher(of(log)).replaceFirst(""));
    }

    /** The first fatal error, or else the last error line, or else the last informative line; empty if there is none. */
    static String of(String message) {
        String last = "";
        String harmless = "";
        List<String> lines = lines(message).stream()
                .map(String::strip)
                .filter(line -> !NOISE.matcher(line).matches())
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (HARMLESS.matcher(line).find()) {
                harmless = line;
            } else if (FATAL.matcher(line).find()) {
                return withoutJson(rootCause(line, lines.subList(i + 1, lines.size())));
            } else {
                last = line;
            }
        }
        return withoutJson(last.isEmpty() ? harmless : last);
    }

    /** Returns the last of the exceptions that directly follow an error, or the error if it has none. */
    private static String rootCause(String error, List<String> following) {
        return following.stream().takeWhile(EXCEPTION.asMatchPredicate()).reduce(error, (_, cause) -> cause);
    }

    /**
     * The first known fatal message; null if there is none. Many servers keep logging after the cause, so all lines are
     * searched.
     *
     * @param systems the fatal messages of all known systems
     */
    static @Nullable Known known(String message, List<FatalMessage> systems) {
        List<String> lines = lines(message);
        for (List<FatalMessage> endings : List.of(systems, CommonFatalMessages.ALWAYS_FATAL)) {
            Known known = known(lines, endings);
            if (known != null) {
                return known;
            }
        }
        return known(List.of(of(message)), CommonFatalMessages.FATAL_IF_LAST);
    }

    /** The same for a running server. Skips warnings, because the server survives those. */
    static @Nullable Known knownWhileRunning(String log, List<FatalMessage> endings) {
        return known(
                lines(log).stream()
                        .filter(line -> !HARMLESS.matcher(line).find())
                        .toList(),
                endings);
    }

    private static @Nullable Known known(List<String> lines, List<FatalMessage> endings) {
        for (FatalMessage ending : endings) {
            Pattern words = Pattern.compile(ending.regex(), Pattern.CASE_INSENSITIVE);
            for (String line : lines) {
                if (words.matcher(line).find()) {
                    return new Known(excerpt(line, words), ending);
                }
            }
        }
        return null;
    }

    /** Redacts before splitting: a single line of a private key is not recognizable as a secret. */
    static List<String> lines(String message) {
        return Redactor.text(COLOUR.matcher(message).replaceAll("")).lines().toList();
    }

    /** The part of the line around the match. */
    static String excerpt(String whole, Pattern words) {
        String line = whole.strip();
        String said = withoutJson(line);
        String text = TRACE.matcher(words.matcher(said).find() ? said : line).replaceFirst("");
        Matcher found = words.matcher(text);
        if (found.find() && found.end() > AFTER_PREFIX) {
            text = "... " + text.substring(Math.min(found.start(), found.end() - AFTER_PREFIX));
        }
        return shortened(text);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + " ...";
    }

    /** Kubernetes keeps the last 2048 bytes of a log, so the line may have lost its beginning. */
    private static String withoutJson(String line) {
        if (!line.endsWith("}")) {
            return line;
        }
        StringBuilder said = new StringBuilder();
        Matcher fields = JSON.matcher(line);
        while (fields.find()) {
            said.append(said.isEmpty() ? "" : ": ")
                    .append(fields.group(1).replaceAll("\\\\[nrt]", " ").replaceAll("\\\\(.)", "$1"));
        }
        return said.isEmpty() ? line : said.toString();
    }
}
