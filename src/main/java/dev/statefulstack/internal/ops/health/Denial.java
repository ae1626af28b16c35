package dev.statefulstack.internal.ops.health;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request that a server has refused for lack of a permission.
 *
 * @param user the server's name for the user
 * @param request completes "was not allowed to", and has no part of a name that could be secret
 * @param fix the call that would allow it
 */
public record Denial(String user, String request, String fix) {
    /** Denials older than this are not reported. */
    public static final int RECENT_SECONDS = 15 * 60;

    /** Returns a denial that one of these grants ends. */
    public static Denial needing(String user, String request, Object... grants) {
        return new Denial(
                user,
                request,
                Stream.of(grants)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" or ", "add ", " to its .uses or .login")));
    }

    /** Whether the first segment of a key is a plain word, as opposed to a session ID, token or address. */
    public static boolean isPlainWord(String segment) {
        return segment.length() <= 32 && segment.matches("[_.-]*+(?:[a-z]{1,15}+[0-9]?+(?:[_.-]++|$))++");
    }

    /** Returns the user's login: its name without the number of a rotation. */
    public String login() {
        return user.replaceFirst("\\.\\d+$", "");
    }
}
