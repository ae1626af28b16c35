package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Exclusion;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.plan.action.Substitution;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What to do about a verdict: another change of the manifests, or steps around their apply. {@link StepOrder} puts the
 * steps of all verdicts in one order.
 */
public final class Fix {
    /** One of the methods that add a step, such as {@link #before(String, String, List)}. */
    @FunctionalInterface
    public interface StepAdder {
        void accept(String key, String title, List<Action> commands);
    }

    /** The key of a manual step that {@code plan} leaves out if it takes a backup itself. */
    public static final String MANUAL_BACKUP = "manual-backup";

    private String fix;
    private final List<Step> before = new ArrayList<>();
    private final List<Step> justBefore = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Action> stop = new ArrayList<>();
    private final List<Action> replace = new ArrayList<>();
    private final List<Action> start = new ArrayList<>();
    private final List<Action> then = new ArrayList<>();
    private final Set<Document> reruns = new LinkedHashSet<>();
    private final Set<Step> awaited = new LinkedHashSet<>();
    private final Set<Document> servers = new LinkedHashSet<>();
    private final Set<Document> clients = new LinkedHashSet<>();
    private final List<Step> after = new ArrayList<>();
    private final List<Action> preconditions = new ArrayList<>();
    private final List<Workload> sequential = new ArrayList<>();
    private final Map<Applier.Tool, String> fixes = new EnumMap<>(Applier.Tool.class);
    private Applier.@Nullable Tool preventedBy;
    private @Nullable ProcedureKind procedure;
    private final List<Exclusion> exclusions = new ArrayList<>();
    private @Nullable Substitution withheld;
    private boolean deletesData;
    private boolean endsRollback;
    private boolean deletesObject;
    private boolean keepsRisk;
    private boolean isFirst;
    private boolean needsPodsAfter;
    private @Nullable StatefulSetPair leftUnready;
    private String downtime = "";

    private Fix(String fix) {
        this.fix = fix;
    }

    /** A fix that is not a step, in a sentence; empty for none. */
    public static Fix of(String fix) {
        return new Fix(fix);
    }

    public static Fix steps() {
        return new Fix("");
    }

    /** Names the procedure that the steps belong to. */
    public Fix partOf(ProcedureKind kind) {
        procedure = kind;
        return this;
    }

    /** Refuses a change that also has the other procedure for this stack. */
    public Fix excluding(Exclusion exclusion) {
        exclusions.add(exclusion);
        return this;
    }

    /** Declares that the removed members are no longer ready once they have left, before the manifests delete their pods. */
    public Fix leavingUnready(StatefulSetPair set) {
        leftUnready = set;
        boolean awaitsAll = set.before().isInPhase()
                && set.after().document().secureState()
                        == set.before().document().secureState().next();
        return awaitsAll
                ? excluding(
                        new Exclusion(ProcedureKind.SECURE_PHASE, "the phase would wait for a member that has left"))
                : this;
    }

    /** Declares that the change is complete only after work on the running pods, so that it is refused together with a stop. */
    public Fix needingPodsAfter() {
        needsPodsAfter = true;
        return this;
    }

    public boolean needsPodsAfter() {
        return needsPodsAfter || !awaited.isEmpty();
    }

    public List<Exclusion> exclusions() {
        return exclusions;
    }

    public Optional<ProcedureKind> procedure() {
        return Optional.ofNullable(procedure);
    }

    /** Adds a step with this {@link Step#key} before anything is applied. Without commands, it is a manual step. */
    public Fix before(String key, String title, List<Action> commands) {
        before.add(new Step(key, title, commands));
        return this;
    }

    /** Adds a step before those of all other verdicts. */
    public Fix first(String key, String title, List<Action> commands) {
        isFirst = true;
        return before(key, title, commands);
    }

    /** Adds a step after the preparations of all verdicts, which may need running pods. Without commands, it adds none. */
    public void justBefore(String key, String title, List<Action> commands) {
        if (!commands.isEmpty()) {
            justBefore.add(new Step(key, title, commands));
        }
    }

    public void dropManualBackup() {
        before.removeIf(step -> step.key().equals(MANUAL_BACKUP));
    }

    /** See {@link #leavingUnready}. */
    boolean leavesUnready() {
        return leftUnready != null;
    }

    /** Returns the commands that delete the pods of the members that have left, without applying the new pod template. */
    List<Action> scaleDown() {
        if (leftUnready == null) {
            return List.of();
        }
        Workload old = leftUnready.before();
        Action scale = Actions.scale(old, leftUnready.after().replicas()).requiring(preconditions());
        return List.of(
                old.losesVolumesWhenScaled() ? scale.deletingData() : scale.disrupting(),
                Actions.gone(old, leftUnready.removedPods()));
    }

    public boolean isFirst() {
        return isFirst;
    }

    /** Returns the actions of all its steps. */
    List<Action> actions() {
        List<Action> all = new ArrayList<>();
        List.of(stop, replace, start, then).forEach(all::addAll);
        Stream.of(before, justBefore, awaited, after)
                .flatMap(Collection::stream)
                .forEach(step -> all.addAll(step.actions()));
        return all;
    }

    /** Whether a step deletes data, or ends the possibility of a rollback. */
    public boolean isIrreversible() {
        List<Action> all = new ArrayList<>(replace);
        all.addAll(then);
        before.forEach(step -> all.addAll(step.actions()));
        after.forEach(step -> all.addAll(step.actions()));
        return deletesData
                || all.stream().anyMatch(action -> action.impact().compareTo(Action.Impact.ENDS_ROLLBACK) >= 0);
    }

    /** Adds commands immediately before the object is applied, such as the deletion of an immutable object. */
    public Fix replace(String note, List<Action> commands) {
        notes.add(note);
        replace.addAll(commands);
        return this;
    }

    /** Deletes an object before it is applied, because it cannot change. */
    public Fix recreate(Document document) {
        return replace(document + " is deleted and created again.", List.of(Actions.delete(document)));
    }

    /**
     * Stops all members before the StatefulSet is applied. Members with the old settings cannot work with those that have the
     * new ones, so a rolling restart would split the cluster.
     */
    public Fix stopFirst(StatefulSetPair set) {
        Workload old = set.before();
        if (old.replicas() == 0) {
            return then(Actions.rolled(set.after()));
        }
        if (old.losesVolumesWhenScaled()) {
            keepVolumes(old, "whenScaled", "is scaled to zero");
        }
        notes.add("All pods of " + old.document() + " stop first, and then start with the new settings.");
        stop.add(Actions.scale(old, 0).disrupting());
        stop.add(Actions.gone(old, old.pods()));
        return then(Actions.rolled(set.after()));
    }

    /** Scales a StatefulSet up again after {@link #stopFirst}. */
    public Fix startAgain(Workload set) {
        start.add(Actions.scale(set, set.replicas()));
        return this;
    }

    /** Runs a completed Job again when the servers have been applied. */
    public Fix rerun(Document job) {
        reruns.add(job);
        return this;
    }

    /** When the servers have been applied, and before their clients are applied or restarted. */
    public Fix await(String key, String title, List<Action> commands) {
        awaited.add(new Step(key, title, commands));
        return this;
    }

    /** Waits for a Job that writes users or passwords. All such waits of a change are one step. */
    public Fix awaitUsers(Document job) {
        if (Nodes.text(job.root(), "spec", "suspend").equals("true")) {
            // It runs when its stack starts.
            return this;
        }
        return await(
                "await-users",
                "Wait until the Jobs have written the users and passwords.",
                List.of(Actions.completed(job)));
    }

    /** Applies the clients in a later step than the servers, as far as files or labels distinguish them. */
    public Fix clientsLast(List<Document> first, List<Document> last) {
        servers.addAll(first);
        clients.addAll(last);
        return this;
    }

    /** Immediately after the object was applied, before anything else. */
    public Fix then(List<Action> commands) {
        then.addAll(commands);
        return this;
    }

    /** When everything has been applied. */
    public Fix after(String key, String title, List<Action> commands) {
        after.add(new Step(key, title, commands));
        return this;
    }

    /**
     * Keeps an irreversible setting out of a stack's rollout, and adds a second rollout with it, one StatefulSet at a time.
     *
     * @param off turns the setting off in the manifests
     */
    public Fix secondRollout(String key, Function<Workload, String> title, Substitution off, List<Workload> sets) {
        withheld = off;
        needsPodsAfter = true;
        for (Workload set : sets) {
            Action apply = Actions.of(set, StepOrder.applyAlone(set.document()).kind())
                    .endingRollback()
                    .pointOfNoReturn();
            List<Action> rollout = set.isOnDelete() ? Actions.replace(set, set.pods()) : Actions.rolled(set);
            after(key + ":" + set.name(), title.apply(set), Lists.concat(List.of(apply), rollout));
        }
        return this;
    }

    /** Returns null unless it has a {@link #secondRollout}. */
    @Nullable
    Substitution withheld() {
        return withheld;
    }

    /** Adds {@link Preconditions} to the apply of the object, such as one that stops members. */
    public Fix applyRequires(List<Action> checks) {
        preconditions.addAll(checks);
        return this;
    }

    /** Adds {@link Preconditions} to each action that deletes data, in the {@link #after} steps so far. */
    public Fix deletionRequires(List<Action> checks) {
        after.replaceAll(step -> new Step(
                step.key(),
                step.title(),
                step.actions().stream()
                        .map(action ->
                                action.impact() == Action.Impact.DELETES_DATA ? action.requiring(checks) : action)
                        .toList()));
        return this;
    }

    List<Action> preconditions() {
        return preconditions;
    }

    /** Retains the PVCs of a StatefulSet that is deleted. */
    public Fix keepVolumes(Workload set) {
        return keepVolumes(set, "whenDeleted", "is deleted");
    }

    private Fix keepVolumes(Workload set, String when, String inWords) {
        FieldValue retain = FieldValue.of("Retain", "spec", "persistentVolumeClaimRetentionPolicy", when);
        return before(
                "retain-volumes:" + when,
                "Keep the volumes when the StatefulSet " + inWords + ".",
                List.of(Actions.patch(set.document(), retain)));
    }

    /** Deletes the PVCs of removed members, which would otherwise rejoin with stale data after a scale-up. */
    public Fix withoutVolumes(StatefulSetPair set) {
        List<Action> commands =
                set.isClaimDeleted() ? List.of() : RemovedVolumes.deletions(set.before(), set.removedPods());
        return commands.isEmpty()
                ? this
                : after(RemovedVolumes.key(set), RemovedVolumes.title(set), set.keptPods() == 0 ? List.of() : commands);
    }

    /** Deletes an object that is no longer in the manifests, together with all others of them. */
    public Fix delete(Document document) {
        deletesObject = true;
        Action delete = Actions.delete(document);
        // Nothing serves the data of a deleted StatefulSet, and a Secret may hold the only key to it.
        boolean hasData = document.kind().matches("StatefulSet|Secret");
        return after(
                "delete-removed",
                "Delete the objects that were removed from the manifests, once nothing needs them.",
                List.of(hasData ? delete.deletingData() : delete));
    }

    public boolean deletesObject() {
        return deletesObject;
    }

    /** The steps do not remove the risk, so the user still has to accept it. */
    public Fix keepingRisk() {
        keepsRisk = true;
        return this;
    }

    /** Whether the steps make the change safe. */
    public boolean removesRisk() {
        return hasSteps() && !keepsRisk;
    }

    /** Applying the object makes it unavailable, for this reason; empty if it does not. */
    public Fix withDowntime(String reason) {
        downtime = reason;
        return this;
    }

    /** Applying the object deletes data by itself. */
    public Fix deletingData() {
        deletesData = true;
        return this;
    }

    /** Applying any StatefulSet of the object's stack makes a rollback impossible. */
    public Fix endingRollback() {
        endsRollback = true;
        return this;
    }

    /** Applies these StatefulSets one at a time, each after the previous rollout has finished. */
    public Fix sequential(List<Workload> sets) {
        sequential.addAll(sets);
        return this;
    }

    /** What to do instead where the tool applies the manifests. */
    public Fix fixWith(Applier.Tool tool, String fix) {
        fixes.put(tool, fix);
        return this;
    }

    /** Nothing is to be done where the tool applies the manifests. */
    public Fix preventedBy(Applier.Tool tool) {
        preventedBy = tool;
        return this;
    }

    /** Removes the secrets of the manifests from each sentence. Actions keep theirs, and are redacted when printed. */
    public Fix redact(ShellLine printer) {
        UnaryOperator<String> redaction = printer.redaction();
        // A command in a fix must reach the same cluster as the steps.
        fix = KubectlText.inContext(printer.context(), redaction.apply(fix));
        fixes.replaceAll((tool, instead) -> redaction.apply(instead));
        notes.replaceAll(redaction);
        UnaryOperator<Step> redacted = step -> new Step(step.key(), redaction.apply(step.title()), step.actions());
        before.replaceAll(redacted);
        justBefore.replaceAll(redacted);
        after.replaceAll(redacted);
        List<Step> waits = awaited.stream().map(redacted).toList();
        awaited.clear();
        awaited.addAll(waits);
        return this;
    }

    /** The fix that is not a step; empty for none. */
    public String fix() {
        return fix;
    }

    public List<Step> before() {
        return before;
    }

    public List<Step> justBefore() {
        return justBefore;
    }

    /** Returns why the change has downtime; empty if it has none. */
    public String downtime() {
        return downtime;
    }

    boolean deletesData() {
        return deletesData;
    }

    boolean endsRollback() {
        return endsRollback;
    }

    List<String> notes() {
        return notes;
    }

    /** Commands that run before those of {@link #replace()}, because a deleted StatefulSet cannot be scaled down. */
    public List<Action> stop() {
        return stop;
    }

    List<Action> replace() {
        return replace;
    }

    /** Commands that come before those of {@link #then()}, which wait for pods. */
    List<Action> start() {
        return start;
    }

    Set<Document> reruns() {
        return reruns;
    }

    Set<Step> awaited() {
        return awaited;
    }

    Set<Document> servers() {
        return servers;
    }

    Set<Document> clients() {
        return clients;
    }

    List<Action> then() {
        return then;
    }

    public List<Step> after() {
        return after;
    }

    public List<Workload> sequential() {
        return sequential;
    }

    /** Empty if the tool needs no special fix. */
    public String fixWith(Applier.Tool tool) {
        return fixes.getOrDefault(tool, "");
    }

    public Applier.@Nullable Tool preventedBy() {
        return preventedBy;
    }

    /** Whether steps resolve this verdict, so that the change can be applied. */
    public boolean hasSteps() {
        return !before.isEmpty()
                || !stop.isEmpty()
                || !replace.isEmpty()
                || !then.isEmpty()
                || !awaited.isEmpty()
                || !after.isEmpty()
                || !sequential.isEmpty();
    }
}
