package dev.statefulstack.internal.plan.action;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One command of a step, as data. {@link Actions} creates them, and every call returns a changed copy.
 *
 * <p>{@code apply} repeats an action that was interrupted, so each must be safe to run twice: see {@link #doneIf}. Its arguments
 * may quote a password from the manifests, so print it only through {@code Step.commands()}.
 */
@CheckReturnValue
public final class Action {
    /** What the action costs, in ascending order. */
    public enum Impact {
        NONE,
        /** It stops a member, or changes who votes, so the other members must be healthy. */
        DISRUPTS,
        ENDS_ROLLBACK,
        DELETES_DATA
    }

    /** A read-only command whose output matches once the action has taken effect. */
    public record Confirmation(ActionKind.Exec query, String regex) {}

    private final ActionKind kind;
    private final @Nullable Document target;
    private Impact impact;
    private boolean endsRollback;
    private boolean isManual;
    private boolean needsPrevious;
    private boolean beginsDowntime;
    private boolean isPointOfNoReturn;
    private boolean isForUnreadyPods;
    private List<Action> undo = List.of();
    private @Nullable Confirmation confirmation;
    private String done = "";
    private String pending = "";
    private String failed = "";
    private List<Action> preconditions = List.of();
    private @Nullable Predicate<Console> skip;
    private @Nullable Gauge gauge;

    public Action(ActionKind kind, @Nullable Document target) {
        this.kind = kind;
        this.target = target;
        impact = kind.impact();
    }

    /** Returns a copy of an apply whose printed command works on this side. */
    public Action onSide(ActionKind.ApplyManifests.Side side) {
        ActionKind.ApplyManifests apply = (ActionKind.ApplyManifests) kind;
        return with(
                new ActionKind.ApplyManifests(
                        apply.source(),
                        apply.selector(),
                        apply.documents(),
                        apply.substitution(),
                        apply.namespace(),
                        side),
                _ -> {});
    }

    private Action with(ActionKind other, Consumer<Action> change) {
        Action copy = new Action(other, target);
        copy.impact = impact;
        copy.endsRollback = endsRollback;
        copy.isManual = isManual;
        copy.needsPrevious = needsPrevious;
        copy.beginsDowntime = beginsDowntime;
        copy.isPointOfNoReturn = isPointOfNoReturn;
        copy.isForUnreadyPods = isForUnreadyPods;
        copy.undo = undo;
        copy.confirmation = confirmation;
        copy.done = done;
        copy.pending = pending;
        copy.failed = failed;
        copy.preconditions = preconditions;
        copy.skip = skip;
        copy.gauge = gauge;
        change.accept(copy);
        return copy;
    }

    /** Returns a copy that does this instead, with the same impact and conditions. */
    public Action withKind(ActionKind other) {
        return with(other, _ -> {});
    }

    public Action disrupting() {
        return with(kind, copy -> copy.impact = Impact.DISRUPTS);
    }

    public Action endingRollback() {
        return with(kind, copy -> {
            copy.impact = impact == Impact.DELETES_DATA ? impact : Impact.ENDS_ROLLBACK;
            copy.endsRollback = true;
        });
    }

    public Action deletingData() {
        return with(kind, copy -> copy.impact = Impact.DELETES_DATA);
    }

    /** Once it may have begun, its procedure can only finish: the former manifests no longer describe the servers. */
    public Action pointOfNoReturn() {
        return with(kind, copy -> copy.isPointOfNoReturn = true);
    }

    /** Sets what takes it back if its procedure is abandoned. That must also succeed if the action has had no effect. */
    public Action undoneBy(Action other) {
        return with(kind, copy -> copy.undo = List.of(other));
    }

    /** It deletes pods because they are not ready. {@code apply} skips it if they have recovered since the plan. */
    public Action forUnreadyPods() {
        return with(kind, copy -> copy.isForUnreadyPods = true);
    }

    /** A person has to run it: it prompts, or needs a decision. */
    public Action manual() {
        return with(kind, copy -> copy.isManual = true);
    }

    /** It reads a temporary file that the previous action wrote, so a resumed procedure repeats that action too. */
    public Action needingPrevious() {
        return with(kind, copy -> copy.needsPrevious = true);
    }

    /**
     * It stops a StatefulSet that only later steps start again. {@code apply} must not pause in between, so it asks now for the flags
     * that those steps need.
     */
    public Action beginningDowntime() {
        return with(kind, copy -> copy.beginsDowntime = true);
    }

    /** Output that matches means that an earlier run has done the work, whatever the exit code is. */
    public Action doneIf(String regex) {
        return with(kind, copy -> copy.done = regex);
    }

    /** It runs only until the query shows its effect. {@code plan} does not print the query. */
    public Action confirmedBy(ActionKind.Exec query, String regex) {
        return with(kind, copy -> copy.confirmation = new Confirmation(query, regex));
    }

    /** It is repeated while its output matches, whatever the exit code is. */
    public Action repeatedWhile(String regex) {
        return with(kind, copy -> copy.pending = regex);
    }

    /** Output that matches is a failure, even with exit code 0. */
    public Action failedIf(String regex) {
        return with(kind, copy -> copy.failed = regex);
    }

    /** Adds {@link Preconditions} that run immediately before it, also after an interruption. {@code plan} does not print them. */
    public Action requiring(List<Action> checks) {
        return with(kind, copy -> copy.preconditions = List.copyOf(Lists.concat(preconditions, checks)));
    }

    /** Sets when {@code apply} skips it, as for a command in a member that is down. It asks after the preconditions. */
    public Action skippedIf(Predicate<Console> test) {
        return with(kind, copy -> copy.skip = test);
    }

    /** Marks a program without input that may take hours. It runs in the background of its pod, and survives a dropped connection. */
    public Action detached(Gauge progress) {
        return with(kind, copy -> copy.gauge = progress);
    }

    public List<Action> preconditions() {
        return preconditions;
    }

    /** See {@link #skippedIf}. */
    public Optional<Predicate<Console>> skip() {
        return Optional.ofNullable(skip);
    }

    /** Returns null unless it is {@link #detached}. */
    public @Nullable Gauge gauge() {
        return gauge;
    }

    public ActionKind kind() {
        return kind;
    }

    /** The object that it is about; null for manifests, and for what happens outside the cluster. */
    public @Nullable Document target() {
        return target;
    }

    /** Empty for the namespace of kubectl's context. */
    public String namespace() {
        return target == null ? "" : target.namespace();
    }

    public Impact impact() {
        return impact;
    }

    /** Returns the RBAC permissions that {@code apply} needs for it; none if a person runs it. */
    public List<Permission> permissions() {
        return isManual
                ? List.of()
                : Permission.neededBy(kind, namespace()).stream().distinct().toList();
    }

    /** Returns whether it has this cost. {@link #impact} is only the highest, and each flag of {@code apply} permits one. */
    public boolean has(Impact cost) {
        return impact == cost || (cost == Impact.ENDS_ROLLBACK && endsRollback);
    }

    /** See {@link #pointOfNoReturn}. The deletion of a PVC always is one. */
    public boolean isPointOfNoReturn() {
        return isPointOfNoReturn || (kind instanceof Write.Delete && kind.impact() == Impact.DELETES_DATA);
    }

    /** See {@link #undoneBy}. */
    public List<Action> undo() {
        return undo;
    }

    /** See {@link #forUnreadyPods}. */
    public boolean isForUnreadyPods() {
        return isForUnreadyPods;
    }

    public boolean isManual() {
        return isManual;
    }

    public boolean needsPrevious() {
        return needsPrevious;
    }

    public boolean beginsDowntime() {
        return beginsDowntime;
    }

    /** See {@link #confirmedBy}; null for none. */
    public @Nullable Confirmation confirmation() {
        return confirmation;
    }

    /** See {@link #doneIf}; empty for none. */
    public String donePattern() {
        return done;
    }

    /** See {@link #repeatedWhile}; empty for none. */
    public String pendingPattern() {
        return pending;
    }

    /** See {@link #failedIf}; empty for none. */
    public String failedPattern() {
        return failed;
    }

    /** The first of each group of actions that print the same line. */
    public static List<Action> distinct(Collection<Action> actions) {
        Set<String> lines = new HashSet<>();
        List<Action> distinct = new ArrayList<>();
        for (Action action : actions) {
            String line = ShellLine.PLAIN.of(action);
            if (line.isEmpty() || lines.add(line)) {
                distinct.add(action);
            }
        }
        return distinct;
    }
}
