package dev.statefulstack.internal.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The users, permissions and other content that must exist in the servers, with the program that makes it so. The program waits for the
 * servers, can run any number of times, disables the logins that it created and that are no longer declared, and never deletes data.
 *
 * <p>It reports each difference that stays in one line, both on standard output and in {@code /dev/termination-log}:
 *
 * <pre>
 * error: the topic orders has replication factor 1 instead of 3; fix: statefulstack rebalance {stack} --factor orders=3
 * warning: the topic mails has 6 partitions instead of 3; fix: declare 6, because Kafka cannot remove partitions
 * </pre>
 *
 * <p>It exits with 1 if applications must wait for the fix, and otherwise with 0. A line {@code progress: topic 2 of 30} on standard output
 * appears in the progress of {@code apply}.
 *
 * @param files the program and its input by file name; they are mounted at {@link SecurePaths#DESIRED_STATE}
 * @param command runs the program in the {@link AdminClient}'s container, which also has the Secrets of the logins
 */
public record DesiredState(AdminClient client, Map<String, String> files, List<String> command) {
    /** The purpose of the Job that runs after each change, and the suffix of the ConfigMap's name. */
    public static final String JOB = "reconcile";

    /** The purpose of the CronJob that repeats it. */
    public static final String CRON_JOB = "resync";

    /** The file that the shared code adds: the name of each login on a line. */
    public static final String LOGINS = "logins";

    public DesiredState {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        command = List.copyOf(command);
    }

    /** Returns the path at which the Job finds one of the files. */
    public static String path(String file) {
        return SecurePaths.DESIRED_STATE + "/" + file;
    }
}
