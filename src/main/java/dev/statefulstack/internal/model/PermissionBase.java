package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Grant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The parsed argument of {@link Grant#permission}. A system's subclass parses it in its constructor, and records what is wrong. */
public abstract class PermissionBase {
    private static final int MAX_LENGTH = 10_000;

    /** In a pattern, a comma is usual in brackets and braces, and deliberate after a backslash. */
    private static final Pattern NO_SEPARATOR = Pattern.compile("\\\\.|\\[[^]]*]|\\{[^}]*}");

    private final String fix;
    private String problem = "";
    private String escalation = "";
    private String withSeparator = "";

    /** @param fix describes the form, with an example */
    protected PermissionBase(String fix) {
        this.fix = fix;
    }

    /** Returns whether the text is worth parsing, and refuses it otherwise. */
    protected final boolean checkLength(String text) {
        if (text.isBlank() || text.length() > MAX_LENGTH) {
            refuse(text.isBlank() ? "it is empty" : "it has more than " + MAX_LENGTH + " characters");
        }
        return problem.isEmpty();
    }

    /** Splits the text at white space. Returns no words unless they are all printable ASCII. */
    protected final List<String> words(String text) {
        if (checkLength(text)) {
            text.codePoints()
                    .filter(c -> c > '~' || (c < ' ' && "\t\r\n".indexOf(c) < 0))
                    .findFirst()
                    .ifPresent(
                            c -> refuse(String.format(Locale.ROOT, "the character U+%04X is not printable ASCII", c)));
        }
        return problem.isEmpty() ? List.of(text.strip().split("\\s+", -1)) : List.of();
    }

    /** Records a problem, unless there is an earlier one. */
    protected final void refuse(String what) {
        problem = problem.isEmpty() ? what : problem;
    }

    /** Records a part with which the login can make itself the administrator. */
    protected final void escalates(String part) {
        escalation = part;
    }

    /** Records a name or pattern that looks like a list, while the server takes its comma or semicolon literally. */
    protected final void checkIsOne(String name) {
        String rest = NO_SEPARATOR.matcher(name).replaceAll("");
        if (withSeparator.isEmpty() && (rest.contains(",") || rest.contains(";"))) {
            withSeparator = name;
        }
    }

    /** Returns what {@link #checkIsOne} has recorded; empty for nothing. */
    public final String withSeparator() {
        return withSeparator;
    }

    /** Returns how to write several names or patterns. */
    public abstract String listFix();

    /** Returns why it is invalid; empty if it is valid. */
    public final String problem() {
        return problem;
    }

    public final String fix() {
        return fix;
    }

    /** Returns what {@link #escalates} has recorded; empty for nothing. */
    public final String escalation() {
        return escalation;
    }
}
