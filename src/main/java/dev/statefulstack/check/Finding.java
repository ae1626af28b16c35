package dev.statefulstack.check;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.tree.Position;

/**
 * A mistake or risk that a rule found, with what is needed to fix it.
 *
 * @param path the option, or the resource and the path of the field in it
 * @param position of the value in its file; {@link Position#NONE} if it was not read from a file
 * @param what the values that were found
 * @param fix what to type instead
 * @param origin the line of the user's code that it comes from, such as {@code PlatformStacks.java:42}, or the chart's
 *     template; empty when there is none
 */
@CheckReturnValue
public record Finding(Rule rule, String path, Position position, String what, String fix, String origin) {
    /** Creates a finding without a position in a file. */
    public Finding(Rule rule, String path, String what, String fix, String origin) {
        this(rule, path, Position.NONE, what, fix, origin);
    }

    public String id() {
        return rule.id();
    }

    public Severity severity() {
        return rule.severity();
    }

    public String why() {
        return rule.why();
    }

    public String source() {
        return rule.source();
    }

    /** Returns the file and the affected object, or an empty string for a stack option, which affects all its objects. */
    @Internal
    public String object() {
        if (path.isEmpty() || !Character.isUpperCase(path.charAt(0))) {
            return "";
        }
        int name = path.indexOf(' ') + 1;
        int end = path.indexOf(' ', name);
        return position.file() + " " + (end < 0 ? path : path.substring(0, end));
    }

    /** Returns a copy whose path omits the object's namespace. */
    public Finding inAnyNamespace() {
        int name = path.indexOf(' ') + 1;
        int slash = path.indexOf('/', name);
        int end = path.indexOf(' ', name);
        return object().isEmpty() || slash < 0 || (end > 0 && end < slash)
                ? this
                : new Finding(rule, path.substring(0, name) + path.substring(slash + 1), position, what, fix, origin);
    }

    /** Returns the field path within the object, or an empty string for a stack option and for the whole object. */
    public String field() {
        int end = object().isEmpty() ? -1 : path.indexOf(' ', path.indexOf(' ') + 1);
        return end < 0 ? "" : path.substring(end + 1);
    }

    /** Returns the location: the option, the resource's path, or {@code file:line:column}. */
    public String where() {
        return position.line() > 0 ? position.toString() : path;
    }

    /** Returns a copy with another origin. */
    public Finding at(String origin) {
        return new Finding(rule, path, position, what, fix, origin);
    }

    /**
     * Formats the finding as several lines, without a final newline:
     *
     * <pre>
     * error  kafka-two-voters  kafka: .replicas(2)  (PlatformStacks.java:42)
     *   two voters, and both are needed for a majority
     *   why: ...
     *   fix: ...
     *   source: ...
     * </pre>
     */
    @Override
    public String toString() {
        return severity() + "  " + id() + "  " + where() + (origin.isEmpty() ? "" : "  (" + origin + ")")
                + "\n  " + what
                + "\n  why: " + why()
                + "\n  fix: " + fix
                + "\n  source: " + source();
    }
}
