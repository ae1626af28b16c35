package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.drift.Drift;
import dev.statefulstack.internal.ops.drift.StackDrift;
import dev.statefulstack.internal.plan.action.Actions;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;

/**
 * Ends a command by comparing stacks with their declarations. It reads the reports of the reconcile Jobs, and asks workers for failed tasks. A later step or a person may have
 * fixed a difference since, so it runs the resync CronJob of each stack that has one, and prints what is left. Only that Job corrects anything.
 *
 * @param documents include the StatefulSets of the stacks
 */
public record DriftCheck(Cluster cluster, List<Document> documents, PrintStream out) {

    /**
     * Prints the present differences.
     *
     * @throws StoppedException if a server has less than is declared
     */
    public void run(ClusterSession session) {
        StoppedException.within("the manifests are applied, but ", "", () -> conclude(refreshed(session)));
    }

    /** Prints the present differences after a command that fixes some, and is not responsible for the others. */
    public void show(ClusterSession session) {
        StoppedException.within(
                "the change is complete, but ",
                "",
                () -> out.print(refreshed(session).text()));
    }

    private Drift refreshed(ClusterSession session) {
        Drift drift = read(session.servers);
        List<StackDrift> outdated = drift.outdated();
        for (StackDrift each : outdated) {
            session.log.heading("comparing " + each.stack() + " with its declarations");
            // The Job stays, because its pod has the report. The CronJob's history limit removes it.
            Actions.runOnce(Objects.requireNonNull(each.resync()), "-compare").forEach(session::run);
        }
        return outdated.isEmpty() ? drift : read(session.servers);
    }

    /** Prints the differences, and throws if a server has less than is declared. */
    public void conclude(Drift drift) {
        out.print(drift.text());
        out.flush();
        if (drift.hasErrors()) {
            throw StoppedException.failed(
                    "the servers have less than is declared\n  fix: follow the fix of each error above, and run the same command");
        }
    }

    /** Returns the last reports, and runs no Job. */
    public Drift read(ServerHealth servers) {
        Drift reported = Drift.read(cluster.kube(), documents);
        return new Drift(
                reported.stacks().stream()
                        .map(each -> each.resync() == null
                                ? each
                                : each.with(
                                        servers.failedWork(each.stack().sets().getFirst())))
                        .toList(),
                reported.forbidden());
    }
}
