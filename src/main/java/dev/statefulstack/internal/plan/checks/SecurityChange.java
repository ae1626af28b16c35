package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.LoginOrder;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reports changes of the logins of a stack that exists. */
public final class SecurityChange {
    private static final Rule LOGIN_REMOVED = Rule.warning(
            "login-removed", "applications that still use the login can no longer connect", "statefulstack");
    private static final Rule LOGIN_KEPT = Rule.warning(
            "login-not-disabled", "the Job that disables removed logins is gone with the last login", "statefulstack");
    private static final Rule REVERTED =
            Rule.info("desired-state-reverted", "a completed Job does not run again", "Kubernetes documentation: Jobs");

    private final Versions versions;
    private final Verdicts verdicts;

    private SecurityChange(Versions versions, Verdicts verdicts) {
        this.versions = versions;
        this.verdicts = verdicts;
    }

    public static void check(Versions versions, Verdicts verdicts) {
        SecurityChange change = new SecurityChange(versions, verdicts);
        change.logins();
        change.reverts();
        LoginOrder.check(versions, verdicts);
    }

    private void logins() {
        Set<String> kept = new HashSet<>();
        versions.sets().forEach(set -> kept.add(set.after().document().stackId()));
        Set<String> reported = new HashSet<>();
        for (Pair pair : versions.pairs()) {
            // Not the Jobs: those of earlier versions may still exist.
            boolean holdsLogins = pair.kind().equals("CronJob") || (pair.kind().equals("StatefulSet") && pair.isKept());
            String stack = pair.document().stackId();
            Set<String> removed = holdsLogins && kept.contains(stack) ? loginsOf(pair.before()) : new TreeSet<>();
            if (!removed.isEmpty()) {
                removed.removeAll(loginsOf(pair.after()));
            }
            for (String login : removed) {
                if (reported.add(stack + "/" + login)) {
                    reportRemoved(login, pair);
                }
            }
        }
    }

    private void reportRemoved(String login, Pair pair) {
        if (pair.after() == null) {
            verdicts.add(
                    Effect.IGNORED,
                    LOGIN_KEPT,
                    pair.spot(),
                    "the login " + login + " was removed from the manifests, but can still authenticate",
                    "disable its user in the server, or keep at least one .login(...) on the stack");
        } else {
            verdicts.add(
                    Effect.IN_PLACE,
                    LOGIN_REMOVED,
                    pair.spot(),
                    "the login " + login + " will be disabled; its data and its Secret stay",
                    Fix.of("if an application still uses it, keep .login(\"" + login + "\")")
                            .before(
                                    "disable-login:" + login,
                                    "This change disables the login " + login + " of "
                                            + pair.document().stackId() + ". No application may need it.",
                                    List.of(Actions.notice())));
        }
    }

    private static Set<String> loginsOf(@Nullable Document workload) {
        Set<String> logins = new TreeSet<>();
        String prefix = SecurePaths.LOGINS + "/";
        for (String path : workload == null ? new TreeSet<String>() : mountPaths(new Workload(workload))) {
            if (path.startsWith(prefix)) {
                logins.add(path.substring(prefix.length()));
            }
        }
        return logins;
    }

    static Set<String> mountPaths(Workload workload) {
        Set<String> paths = new TreeSet<>();
        for (MapNode container : workload.allContainers()) {
            Nodes.maps(container, "volumeMounts").forEach(mount -> paths.add(Nodes.text(mount, "mountPath")));
        }
        return paths;
    }

    /** The desired state changes while its Job stays: nobody deleted the Job when the state changed the first time. */
    private void reverts() {
        Map<String, Pair> changed = new HashMap<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            Document after = pair.after();
            if (before != null
                    && after != null
                    && pair.kind().equals("ConfigMap")
                    && after.name().equals(Task.name(after.stack(), DesiredState.JOB))
                    && !Nodes.strings(before.root(), "data").equals(Nodes.strings(after.root(), "data"))) {
                changed.put(after.stackId(), pair);
            }
        }
        for (Pair pair : versions.pairs()) {
            Document job = pair.document();
            Pair state = changed.get(job.stackId());
            if (pair.isKept()
                    && pair.kind().equals("Job")
                    && state != null
                    && mountPaths(new Workload(job)).contains(SecurePaths.DESIRED_STATE)) {
                verdicts.add(
                        Effect.IN_PLACE,
                        REVERTED,
                        state.spot(),
                        "the users or topics return to an earlier state, whose Job has already completed",
                        Fix.steps().rerun(job));
            }
        }
    }
}
