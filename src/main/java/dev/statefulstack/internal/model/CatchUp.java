package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Probe;

/**
 * Readiness that waits until a member has caught up once since its container started. Rolling updates and PodDisruptionBudgets follow
 * readiness, so kubectl, GitOps tools and drains wait for the data too.
 *
 * <p>Later lag does not make the member unready: Kubernetes 1.37 replaces all unready old pods of a rollout at once.
 *
 * @param serves one command that succeeds while the server accepts clients. It runs in every probe
 * @param check one command that runs until it has succeeded once. While the member is behind, it fails and prints one line. If that line
 *     starts with a number, each new minimum counts as progress, and so does one of a finer amount after ", and ".
 *     It exits with {@link #ALONE} if no peer can supply the data
 */
public record CatchUp(String serves, String check) {
    /** The exit code that makes a member ready for now, as a cold start needs it. The check runs again in the next probe. */
    public static final int ALONE = 75;

    /** The file that ends the wait, with the check's last output. A person may create it. Every pod can write this directory, whatever its volumes are. */
    public static final String MARKER = "/dev/shm/caught-up";

    /** The file with the output of the last failed probe. */
    public static final String REPORT = "/dev/shm/catching-up";

    /** The start of that output. The check's line follows. */
    public static final String PREFIX = "has not caught up: ";

    /**
     * Returns the readiness probe. Its timeout must cover both commands.
     *
     * @param shell {@code sh} or {@code bash}
     */
    public Probe probe(String shell) {
        String script = Template.load("gate/catch-up.sh")
                .fill(
                        "serves",
                        serves,
                        "check",
                        check,
                        "marker",
                        MARKER,
                        "report",
                        REPORT,
                        "prefix",
                        PREFIX,
                        "alone",
                        Integer.toString(ALONE));
        // The first line is for ShellCheck.
        return Probe.exec(shell, "-c", script.substring(script.indexOf('\n') + 1));
    }
}
