package dev.statefulstack.servers.frameworks;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Prints the lines that FrameworksNodesTest reads. */
public final class Checks {
    /** The name of the application, and of its login. */
    public static final String APPLICATION = System.getenv("APPLICATION");

    private Checks() {}

    public static void expect(String name, Object expected, Callable<?> action) {
        StringBuilder result = new StringBuilder();
        try {
            Object actual = action.call();
            result.append(Objects.equals(expected, actual) ? "ok" : "returned " + actual);
        } catch (Exception e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                result.append(cause.toString().replace('\n', ' ')).append(' ');
            }
        }
        System.out.println("RESULT " + name + ": " + result);
    }

    public static void await(String name, Object expected, CompletableFuture<?> event) {
        expect(name, expected, () -> event.get(2, TimeUnit.MINUTES));
    }
}
