package dev.statefulstack.internal.plan.system;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.List;

/** A limit that follows the memory. {@code plan} reports when it falls, and {@code apply} refuses to lower it below what a server holds. */
public abstract class CapacityBase {
    private final Rule rule;
    private final String name;
    private final Usage.Resource resource;

    protected CapacityBase(Rule rule, String name, Usage.Resource resource) {
        this.rule = rule;
        this.name = name;
        this.resource = resource;
    }

    /** Returns the limit of a stack's StatefulSet; 0 if it is unknown or there is none. */
    protected abstract long limit(Documents all, Workload set);

    /** Returns the call that keeps the former limit, and its drawback; empty if that cannot work. */
    protected abstract String keepingCall(Workload after, long was);

    protected abstract UsageCheck usageCheck(Workload set);

    /** Returns how much of the resource fits under a limit. */
    protected long room(long limit) {
        return limit;
    }

    /** Whether the servers drop what does not fit, as a cache does. */
    protected boolean isCache(Documents all, Workload set) {
        return false;
    }

    public final void compare(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            long was = limit(versions.before(), set.before());
            long is = limit(versions.after(), set.after());
            if (is > 0 && is < was) {
                String call = keepingCall(set.after(), was);
                String fix = "raise .memory(size)" + (call.isEmpty() ? "" : ", or keep the former limit with " + call);
                verdicts.add(
                        Effect.AT_RISK,
                        rule,
                        set.pair().spot("spec", "template"),
                        name + " " + resource.amount(was) + " -> " + resource.amount(is),
                        plannedFix(set.before(), is, isCache(versions.after(), set.after()), fix));
            }
        }
    }

    private Fix plannedFix(Workload set, long is, boolean isCache, String fix) {
        String title = isCache
                ? "The cache " + set.name() + " will evict the keys beyond " + text(is) + "."
                : "Check that the servers hold less than " + text(room(is)) + ". statefulstack status " + set.name()
                        + " shows it, and apply checks it.";
        Fix plannedFix = Fix.of(fix).before("lower-" + name + ":" + set.name(), title, List.of(Actions.notice()));
        return isCache
                ? plannedFix
                : plannedFix.applyRequires(Preconditions.ofServers(set, console -> checkFit(console, set, is, fix)));
    }

    /** Asks only the ready servers: the change may be the rollback of a size that no Kubernetes node has, and it deletes no data. */
    private void checkFit(Console console, Workload set, long limit, String fix) {
        UsageCheck usage = usageCheck(set);
        HealthCheck check = usage.check();
        for (String pod : set.pods()) {
            if (console.read("pod/" + pod).filter(Document::isReady).isEmpty()) {
                console.say("warning: " + pod + " is not ready, so it is unknown how much it holds");
                continue;
            }
            String answer = console.ask(
                    new ActionKind.Exec(pod, check.container(), check.program(), List.of()),
                    check.answer().pattern());
            for (Usage each : usage.reader().apply(answer)) {
                if (each.resource() == resource && each.used() > room(limit)) {
                    throw console.failure(
                            pod + " holds " + text(each.used()) + ", which is too much for a " + name + " of "
                                    + resource.amount(limit),
                            fix);
                }
            }
        }
    }

    private String text(long number) {
        return resource.amount(number) + (resource == Usage.Resource.CONNECTIONS ? " connections" : "");
    }
}
