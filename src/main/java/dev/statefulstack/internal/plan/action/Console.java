package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import java.util.Optional;
import java.util.function.Supplier;

/** What a system can do in a procedure whose commands depend on the servers' answers. A method that fails ends the procedure. */
public interface Console {
    /** 50 MiB per second leave more than half of a gigabit link to the clients. */
    long DEFAULT_THROTTLE = 50L << 20;

    /**
     * Runs a program that is safe to repeat, and returns its standard output. It tries again if the connection fails.
     *
     * @param complete matches only a whole answer, because kubectl also exits with 0 if a proxy closes its connection
     */
    String ask(ActionKind.Exec program, String complete);

    /** Reads an object of the stack's namespace, such as {@code pod/db-0}; empty if it does not exist. */
    Optional<Document> read(String object);

    /** Prints an action, and runs it until it has taken effect. */
    void run(Action action);

    /** Polls until the status is empty. Each new status counts as progress, and a failed {@link #ask} is repeated. */
    void await(Supplier<String> status);

    /** Adds a line to the progress. */
    void say(String line);

    /** Returns the exception that ends the procedure. The reason is redacted, so it may quote a server. */
    RuntimeException failure(String reason, String fix);

    /** Returns what this or an interrupted run has stored; empty for nothing. Anybody who can write ConfigMaps may have changed it. */
    String recall(String key);

    /** Stores a value in the cluster until the procedure has finished. */
    void remember(String key, String value);

    /** Whether the user has accepted the risk with this rule ID. */
    boolean accepts(String risk);

    /** Returns the bytes per second at which a member may copy data. */
    long throttle();
}
