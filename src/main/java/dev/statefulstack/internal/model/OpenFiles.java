package dev.statefulstack.internal.model;

import java.util.stream.Stream;

/**
 * Raises the soft limit of open files, which is 1,024 under containerd 2. The JVM, Go, Valkey and HAProxy raise it themselves, and
 * PostgreSQL has a process for each client.
 */
public final class OpenFiles {
    private static final String RAISE =
            "[ `ulimit -Sn` -ge 65536 ] || ulimit -Sn 65536 2>/dev/null || ulimit -Sn `ulimit -Hn`; exec \"$0\" \"$@\"";

    private OpenFiles() {}

    /** Returns a command that runs the program with a limit of at least 65,536, or with the hard limit if that is lower. */
    public static String[] raisedFor(String... program) {
        return Stream.concat(Stream.of("sh", "-c", RAISE), Stream.of(program)).toArray(String[]::new);
    }
}
