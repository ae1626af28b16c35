package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.record.Lock;
import dev.statefulstack.internal.ops.record.RecordStore;
import dev.statefulstack.internal.plan.action.Action;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** What a command needs while it changes a cluster: the lock, the progress log, waits, the health gate, and a diagnosis if it fails. */
public final class ClusterSession {
    public final Cluster cluster;
    public final Kube kube;
    public final ProcedureFlags options;
    public final ProgressLog log;
    public final Lock lock;
    public final RecordStore records;
    public final Waiter waiter;
    public final HealthGate gate;
    public final ServerHealth servers;

    private final CommandUser user;
    private boolean hasHadWork;
    private volatile boolean isInterrupted;
    private volatile Runnable reminder = () -> {};

    public ClusterSession(
            Cluster cluster, List<SystemOps> operations, ProcedureFlags options, CommandUser user, PrintStream out) {
        this.cluster = cluster;
        kube = cluster.kube();
        this.options = options;
        this.user = user;
        log = new ProgressLog(out, cluster.timer());
        lock = new Lock(kube, cluster.timer(), holder(), options.timeout(), log);
        records = new RecordStore(kube, lock);
        waiter = new Waiter(kube, cluster.timer(), log, this::diagnose);
        waiter.explainWith(new StartObstacles(kube)::newIn);
        servers = new ServerHealth(kube, operations);
        gate = new HealthGate(cluster, waiter, log, options, operations);
    }

    /** Runs the work while it holds the locks of these stacks. */
    public void locked(Collection<StackName> stacks, Runnable work) {
        Thread onInterrupt = new Thread(() -> {
            isInterrupted = true;
            lock.close();
            log.heading("interrupted; run the same command to continue");
            reminder.run();
        });
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        Runnable stopRenewals = cluster.timer().every(Lock.RENEWAL, () -> {
            // Lock.check reports a failed renewal.
            lock.renew();
            log.heartbeat();
        });
        try (lock) {
            hold(stacks);
            work.run();
        } catch (Lock.BusyException busy) {
            throw busy.asFailure();
        } catch (StoppedException e) {
            // Ctrl-C also reaches kubectl, whose failure is no fault of the cluster.
            if (!isInterrupted) {
                e.namespaces().forEach(this::diagnose);
                reminder.run();
            }
            throw e.redactedBy(log);
        } finally {
            stopRenewals.run();
            removeHook(onInterrupt);
        }
    }

    /** Locks these stacks in place of the present ones. */
    public void hold(Collection<StackName> stacks) {
        lock.hold(stacks);
        records.forget();
    }

    /** Remembers that the command has changed something, or has had to wait for the servers. */
    public void hadWork() {
        hasHadWork = true;
    }

    /** Runs a part of a procedure, and returns whether it has found everything done. */
    public boolean findsDone(Runnable part) {
        hasHadWork = false;
        part.run();
        return !hasHadWork;
    }

    /** Sets what is printed last if the work fails, pauses or is interrupted. */
    void whenUnfinished(Runnable print) {
        reminder = print;
    }

    public ActionRunner runner() {
        return new ActionRunner(cluster, waiter, log, options.timeout(), log::redacted);
    }

    /** Prints and runs an action that is in no plan. */
    public void run(Action action) {
        hadWork();
        lock.check();
        runner().run(action, RunningStack.line(cluster.context(), action));
    }

    /** Prints the report of {@code doctor} on the stacks that the command has waited for. */
    public void diagnose(String namespace) {
        user.diagnose(namespace, waiter.stacksIn(namespace));
    }

    private static String holder() {
        return System.getProperty("user.name") + " (pid "
                + ProcessHandle.current().pid() + ", run "
                + UUID.randomUUID().toString().substring(0, 8) + ")";
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running.
        }
    }
}
