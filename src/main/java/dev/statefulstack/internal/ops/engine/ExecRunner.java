package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Gauge;
import dev.statefulstack.internal.text.values.Lists;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Runs the actions that execute a program in a pod. */
record ExecRunner(Kube kube, Waiter waiter, Duration timeout, OutputPatterns outcomes) {
    /**
     * kubectl exec also exits with 0 if a proxy closes its connection, and a server's state is in no object. So the action's
     * confirmation decides. Without one, a command that has printed nothing runs once more.
     */
    void run(Action action, ActionKind.Exec exec) {
        Action.Confirmation confirmation = action.confirmation();
        waiter.until(timeout, List.of(action.namespace()), () -> {
            if (confirmation != null
                    && OutputPatterns.matches(
                            confirmation.regex(),
                            exec(action, confirmation.query(), List.of()).out())) {
                return OutputPatterns.ALREADY_DONE;
            }
            Gauge gauge = action.gauge();
            Kube.Result result = gauge == null
                    ? exec(action, exec, List.of())
                    : new DetachedRun(kube, action, exec, outcomes, timeout).await(waiter, gauge);
            if (result.isDisconnected() && !action.pendingPattern().isEmpty()) {
                // A command that is polled is a wait.
                throw new UnusableInputException(exec.pod() + " does not answer: " + result.problem());
            }
            Poll poll = outcomes.outcome(action, result);
            if (!poll.equals(Poll.DONE)) {
                return poll;
            }
            boolean isSilent = gauge == null && result.output().isEmpty();
            if (confirmation == null) {
                // The password on its standard input may be the one that it has just replaced.
                return isSilent && exec.input().isEmpty()
                        ? outcomes.outcome(action, exec(action, exec, List.of()))
                        : poll;
            }
            Kube.Result answer = exec(action, confirmation.query(), List.of());
            // An etcd that grows from one member has no quorum for the query until the second one starts.
            return (answer.isSuccess() ? OutputPatterns.matches(confirmation.regex(), answer.out()) : !isSilent)
                    ? poll
                    : Poll.pending("the server does not show the change yet");
        });
    }

    private Kube.Result exec(Action action, ActionKind.Exec exec, List<String> more) {
        String input = exec.input().isEmpty() ? "" : String.join("\n", exec.input()) + "\n";
        return kube.run(timeout, input, Kube.in(action.namespace(), Lists.concat(exec.arguments(), more)));
    }

    void runWithId(Action action, ActionKind.ExecWithId exec) {
        List<String> namespaces = List.of(action.namespace());
        waiter.until(timeout, namespaces, () -> {
            Kube.Result list = exec(action, exec.list(), List.of());
            if (!isList(list)) {
                throw list.isSuccess() ? outcomes.failure(action, "the list is empty") : outcomes.failure(action, list);
            }
            return id(exec, list)
                    .map(id -> outcomes.outcome(action, exec(action, exec.command(), List.of(id))))
                    .orElse(OutputPatterns.ALREADY_DONE);
        });
        if (!exec.removesRow()) {
            return;
        }
        // If the removed member was the leader, the list fails until the others have elected one.
        waiter.until(timeout, namespaces, () -> {
            Kube.Result list = exec(action, exec.list(), List.of());
            if (isList(list) && id(exec, list).isPresent()) {
                throw outcomes.failure(action, Kube.withoutEffect(list));
            }
            return isList(list) ? Poll.DONE : Poll.pending("the server does not show the change yet");
        });
    }

    private static boolean isList(Kube.Result result) {
        return result.isSuccess() && !result.out().isBlank();
    }

    private static Optional<String> id(ActionKind.ExecWithId exec, Kube.Result list) {
        return list.out()
                .lines()
                .filter(row -> row.contains(exec.row()))
                .map(row -> row.split(",", -1)[0])
                .findFirst();
    }

    void runWithSecret(Action action, ActionKind.ExecWithSecret exec) {
        String value = value(action, exec.value());
        OutputPatterns hiding = new OutputPatterns(text -> outcomes.redaction().apply(text.replace(value, "***")));
        new ExecRunner(kube, waiter, timeout, hiding)
                .run(action, exec.exec().withInput(exec.format().replace("%s", value)));
    }

    void await(Action action, ActionKind.AwaitValue await) {
        String wanted = value(action, await.value()).strip();
        waiter.until(timeout, List.of(action.namespace()), () -> {
            Kube.Result result = kube.run(
                    Kube.QUICK, "", Kube.in(action.namespace(), await.exec().arguments()));
            if (result.isForbidden()) {
                throw outcomes.failure(action, result.problem());
            }
            return result.isSuccess() && result.out().strip().equals(wanted)
                    ? Poll.DONE
                    : Poll.pending("no new " + await.value().key() + " yet in "
                            + await.exec().pod());
        });
    }

    private String value(Action action, ActionKind.SecretKey key) {
        return kube.get(action.namespace(), "secret/" + key.secret()).stream()
                .map(secret -> Nodes.text(secret.root(), "data", key.key()))
                .filter(base64 -> !base64.isEmpty())
                .map(base64 -> new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8))
                .findFirst()
                .orElseThrow(
                        () -> StoppedException.failed("the Secret " + key.secret() + " has lost its key " + key.key()));
    }
}
