package dev.statefulstack.internal.systems.postgresql;

/** Lifts the timeouts of the server, a database or a role in the sessions that the stack opens. */
public final class Timeouts {
    public static final String PLACEHOLDER = "no-timeouts";

    /**
     * A shell command that prints the start of {@code PGOPTIONS}, in which a later option wins. It asks the image for the names, because a
     * server rejects a session with an unknown one, and {@code transaction_timeout} came with 17.
     */
    public static final String PRINT_OPTIONS = "postgres --describe-config"
            + " | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf \"-c %s=0 \", $1 }'";

    /** The first command of a shell script. */
    public static final String LIFT = "export PGOPTIONS=\"$(" + PRINT_OPTIONS + ")\"; ";

    private Timeouts() {}
}
