package dev.statefulstack.internal.ops.rotate;

import static dev.statefulstack.internal.ops.engine.RunningStack.refusal;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.GitOpsSuspension;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.ops.secrets.RotationPlan;
import dev.statefulstack.internal.ops.secrets.RotationStep;
import dev.statefulstack.internal.ops.secrets.RotationValues;
import dev.statefulstack.internal.ops.secrets.RotationValues.RotationProgress;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Replaces one credential in a cluster, step by step, until the old one is revoked. */
public final class Rotate {
    /** The key of the operation record that is {@code true} while the rotation waits for a person. */
    public static final String PAUSED = "paused";

    /** The IDs that {@code --accept-risk} takes. */
    public static final List<String> RISKS = List.of(UserChange.PERMISSIONS_LOST, UserChange.USERNAME_NOT_READ);

    /** The start of the record's keys with a step's time, and the UIDs of the pods that it replaces. */
    private static final String PODS = "pods.";

    private final List<SystemComparison> systems;
    private final TargetManifests target;
    private final RotationPlan plan;
    private final List<Workload> manifests;

    /**
     * Plans the rotation from the manifests alone.
     *
     * @param name {@code [NAMESPACE/]SECRET[:KEY]}
     */
    public Rotate(Snapshot snapshot, List<SystemComparison> systems, String name) {
        this.systems = systems;
        target = new TargetManifests(snapshot);
        plan = RotationPlan.of(snapshot.documents(), systems, name);
        manifests = Workload.in(snapshot.documents());
    }

    /** Returns all steps with their commands, for Secrets that another tool manages. It needs no cluster. */
    public String steps() {
        List<Workload> running = manifests.stream()
                .filter(each -> WorkloadStatus.exists(each.document())
                        && !each.document().kind().equals("Job"))
                .toList();
        return text(new ReaderUpdates(plan, manifests, running), true)
                + "Let each change reach the Secret before you continue. Restart the clients that are not in these manifests too.\n";
    }

    private String text(ReaderUpdates readerUpdates, boolean isByHand) {
        List<String> lines = new ArrayList<>(List.of("Rotation of " + plan + ":"));
        for (RotationStep step : plan.steps()) {
            lines.add((plan.steps().indexOf(step) + 1) + ". " + step.title());
            if (isByHand && changesUser() && step.kind() != RotationStep.Kind.REVOKE) {
                lines.add("   First run this command with --check in place of --print-steps, and fix what it reports.");
            }
            if (isByHand) {
                step.edits()
                        .forEach(edit ->
                                lines.add("   " + Character.toUpperCase(edit.charAt(0)) + edit.substring(1) + "."));
            }
            for (ReaderUpdate readerUpdate : readerUpdates.of(step)) {
                lines.add("   " + readerUpdate.title());
                if (isByHand) {
                    readerUpdate.actions(Actions.NOW).stream()
                            .map(action -> Actions.printed(List.of(action)))
                            .forEach(command ->
                                    lines.add("     " + (command.isEmpty() ? "# apply the manifests again" : command)));
                }
            }
        }
        plan.possibleCopies()
                .forEach(other -> lines.add("warning: " + other
                        + " has the same name, but is not known to be a copy, so it keeps its values"));
        return lines.stream().map(line -> Printable.line(line) + "\n").collect(Collectors.joining());
    }

    private boolean changesUser() {
        return plan.subject() == RotationPlan.Subject.LOGIN;
    }

    private UserChange userChange(Kube kube, ProcedureFlags options) {
        Set<StackName> stacks =
                plan.uses().stream().map(use -> StackName.of(use.workload())).collect(Collectors.toSet());
        return new UserChange(kube, options, plan, stacks, StackSystems.among(systems));
    }

    /**
     * Runs the checks of a login's next step, for those who follow {@link #steps}.
     *
     * @throws StoppedException if the new user name would break something
     */
    public void checkUserChange(Cluster cluster, ProcedureFlags options, PrintStream out) {
        out.println(cluster.contextLine());
        if (!changesUser()) {
            out.println("this rotation changes no user name, so all permissions stay");
            return;
        }
        RotationValues.UserNames names = RotationValues.of(plan, cluster).userNames();
        String obstacles = userChange(cluster.kube(), options).obstacles(names, names.isAdded());
        if (!obstacles.isEmpty()) {
            throw StoppedException.failed(obstacles);
        }
        out.println(
                names.isAdded()
                        ? "ready for step 2, the switch from " + names.old() + " to " + names.next()
                        : "ready for step 1. Check again before step 2, when the servers have both users");
    }

    /**
     * Returns the rotation in a cluster.
     *
     * @param pauses whether to stop after each step in which both credentials work, so that a person can update other clients
     */
    public ClusterProcedure procedure(boolean pauses) {
        return runner -> Optional.of(planSteps(runner, pauses));
    }

    private PlannedSteps planSteps(ProcedureRunner runner, boolean pauses) {
        Cluster cluster = runner.cluster();
        ProcedureFlags options = runner.options();
        Kube kube = cluster.kube();
        RotationValues values = RotationValues.of(plan, cluster);
        values.check();
        List<Workload> running = running(kube);
        ReaderUpdates readerUpdates = new ReaderUpdates(plan, manifests, running);
        runner.out().print(text(readerUpdates, false));
        Premises premises = new Premises();
        // An autoscaler may scale a client at any time, which changes no step.
        premises.objects(
                affected(running, readerUpdates),
                () -> affected(running(kube), readerUpdates),
                each -> !each.kind().equals("StatefulSet"));
        RotationProgress earlier = values.progress();
        premises.value("the Secret " + plan.secret(), Optional.ofNullable(earlier), () -> {
            values.check();
            return Optional.ofNullable(values.progress());
        });
        if (earlier != null) {
            runner.preview("An earlier run stopped. This one continues at step " + (earlier.step() + 1) + ".");
        }
        checkRecords(kube, readerUpdates, options, earlier != null);
        List<Document> stopped = check(readerUpdates, running, earlier != null);
        if (changesUser() && earlier == null) {
            String obstacles = userChange(kube, options).obstacles(values.userNames(), false);
            if (!obstacles.isEmpty()) {
                throw StoppedException.failed("nothing was changed, because " + obstacles);
            }
        }
        GitOpsSuspension suspension = new GitOpsSuspension(cluster, target, "secrets --rotate");
        if (!stopped.isEmpty() && !options.ignoresGitOps()) {
            suspension.continueEarlier();
            suspension.add(stopped);
        }
        List<StackName> stacks = readerUpdates.stacks();
        // A Secret that no server reads has a lock of its own.
        List<StackName> locked = stacks.isEmpty() ? List.of(new StackName(plan.namespace(), plan.secret())) : stacks;
        List<Action> actions = readerUpdates.actionsFrom(earlier == null ? 0 : earlier.step());
        return new PlannedSteps("rotate", locked, session -> execute(session, values, readerUpdates, pauses))
                .assuming(premises)
                .rechecking(() -> checkRecords(kube, readerUpdates, options, earlier != null))
                .preflight(actions, target.documents(), target.documents())
                .suspending(suspension, true)
                .recordedIn(Section.ROTATE, stacks)
                .finishing(session -> {
                    values.finish();
                    session.log.heading("rotated");
                });
    }

    private List<Workload> running(Kube kube) {
        return plan.namespaces().stream()
                .flatMap(namespace ->
                        Workload.in(kube.get(namespace, "deployments,statefulsets,daemonsets", "--show-managed-fields"))
                                .stream())
                .toList();
    }

    /** Returns the servers of the rotation, and the workloads that name one of its Secrets. */
    private List<Document> affected(List<Workload> running, ReaderUpdates readerUpdates) {
        List<Document> servers =
                readerUpdates.servers().stream().map(Workload::document).toList();
        return running.stream()
                .filter(each -> RenewalRun.isAmong(servers, each)
                        || plan.steps().stream()
                                .flatMap(step -> step.secrets().stream())
                                .anyMatch(secret -> secret.namespace().equals(each.namespace())
                                        && each.secrets().contains(secret.name())))
                .map(Workload::document)
                .toList();
    }

    /** Throws if a server's stack has another unfinished operation. A rotation that has begun may have stopped it, so that continues. */
    private void checkRecords(Kube kube, ReaderUpdates readerUpdates, ProcedureFlags options, boolean isResumed) {
        if (isResumed) {
            return;
        }
        OperationRecords records = OperationRecords.read(kube, plan.namespaces());
        for (Workload server : readerUpdates.servers()) {
            OperationRecord record = records.of(StackName.of(server), List.of(server));
            boolean isOwn =
                    record.get(Section.ROTATE, OperationRecord.ARGUMENTS).equals(plan.toString());
            RunningStack.checkRecord(record, isOwn ? Section.ROTATE : Section.RESTART, options);
        }
    }

    /** Tells the other commands of the rotation. Its own position is in the Secret, where one write changes it with the values. */
    private void record(ClusterSession session, ReaderUpdates readerUpdates, RotationStep step, boolean isPaused) {
        List<StackName> stacks = readerUpdates.stacks();
        // The Secret still names the former step, which must not restart its pods again after a kill.
        Map<String, String> keys = stacks.isEmpty()
                ? new TreeMap<>()
                : session.records.of(stacks.getFirst()).section(Section.ROTATE);
        keys.put(OperationRecord.TARGET, plan.toString());
        keys.put(OperationRecord.ARGUMENTS, plan.toString());
        keys.put(OperationRecord.PHASE, (isPaused ? "paused after" : "at") + " the step \"" + step.title() + "\"");
        keys.put(PAUSED, String.valueOf(isPaused));
        session.records.put(stacks, Section.ROTATE, keys);
    }

    /** Returns the UIDs of the pods that ran when a step first reached the StatefulSet. */
    private static Set<String> oldPods(ClusterSession session, ReaderUpdates readerUpdates, String step, Workload set) {
        Optional<StackName> first = readerUpdates.stacks().stream().findFirst();
        String key = PODS + set.namespace() + "." + set.name();
        String known = first.map(stack -> session.records.of(stack).get(Section.ROTATE, key))
                .orElse("");
        String lines = known.startsWith(step + "\n")
                ? known
                : session.kube.get(set.namespace(), "pods", set.selectorOption()).stream()
                        .map(Document::uid)
                        .collect(Collectors.joining("\n", step + "\n", ""));
        first.ifPresent(stack -> session.records.add(stack, Section.ROTATE, Collections.singletonMap(key, lines)));
        return lines.lines().skip(1).collect(Collectors.toSet());
    }

    /** Returns the live StatefulSets that have a full stop, during which Argo CD or Flux would start them. */
    private List<Document> check(ReaderUpdates readerUpdates, List<Workload> running, boolean isResumed) {
        Map<String, Workload> live = new HashMap<>();
        running.forEach(each -> live.put(each.document().toString(), each));
        for (Workload server : readerUpdates.servers()) {
            if (server.namespace().isEmpty()) {
                throw refusal(server.document() + " has no namespace", "set metadata.namespace in the manifests");
            }
            if (StoppedWorkloads.is(server.document())) {
                throw refusal(server.document() + " is stopped", "remove .stopped(), and apply the stack first");
            }
            Workload found = live.get(server.document().toString());
            boolean isStopped = isResumed && found != null && found.replicas() == 0;
            if (found == null
                    || (found.replicas() != server.replicas() && !isStopped)
                    || found.document().secureState() != server.document().secureState()
                    || !found.secrets().equals(server.secrets())) {
                throw refusal(
                        server.document() + " differs from the manifests",
                        "name the manifests that the cluster runs, or apply these first");
            }
            if (server.isInPhase()) {
                throw refusal(
                        server.document() + " is in a phase of .secure", "continue to .secure() first, or go back");
            }
        }
        List<Document> stopped = new ArrayList<>();
        for (RotationStep step : plan.steps()) {
            for (ReaderUpdate readerUpdate : readerUpdates.of(step)) {
                if (readerUpdate instanceof WorkloadRestart restart) {
                    List<Workload> restarted = restart.workloads().stream()
                            .map(each -> live.getOrDefault(each.document().toString(), each))
                            .toList();
                    restarted.forEach(each -> checkRestart(each, restart));
                    if (restart.isFullStop()) {
                        restarted.forEach(each -> stopped.add(each.document()));
                    }
                }
            }
        }
        return stopped;
    }

    private static void checkRestart(Workload live, WorkloadRestart restart) {
        if (RolloutHold.isOn(live.document())) {
            throw refusal("the rollout of " + live.document() + " is held", RolloutHold.FIX);
        }
        String byHand = "add --print-steps, and restart its pods yourself";
        if (!restart.isFullStop()) {
            if (new WorkloadStatus(live.document()).heldBack() > 0) {
                throw refusal(live.document() + " is paused, has a partition, or updates only on delete", byHand);
            }
            return;
        }
        if (live.losesVolumesWhenScaled()) {
            throw refusal(
                    live.document() + " does not keep its PVCs through a full stop", "set whenScaled to Retain first");
        }
    }

    private void execute(ClusterSession session, RotationValues values, ReaderUpdates readerUpdates, boolean pauses) {
        RotationProgress earlier = values.progress();
        List<RotationStep> steps = plan.steps();
        for (int index = earlier == null ? 0 : earlier.step(); index < steps.size(); index++) {
            RotationStep step = steps.get(index);
            RotationProgress begun = earlier != null && earlier.step() == index ? earlier : null;
            if (changesUser() && step.kind() == RotationStep.Kind.SWITCH && begun == null) {
                checkSwitch(session, values, readerUpdates);
            }
            session.log.heading("step " + (index + 1) + "/" + steps.size() + ": " + step.title());
            if (begun != null && begun.hasPaused()) {
                continue;
            }
            int current = index;
            StoppedException.within(
                    "stopped at step " + (index + 1) + ": ",
                    "\nRun the same command to continue from there.",
                    () -> run(
                            session,
                            values,
                            readerUpdates,
                            begun != null ? begun : begin(session, values, readerUpdates, current),
                            begun != null));
            if (pauses && step.kind() != RotationStep.Kind.REVOKE && bothWork(step)) {
                values.pause();
                record(session, readerUpdates, step, true);
                throw StoppedException.paused("paused after step " + (index + 1)
                        + ". Give the clients outside these namespaces the values" + " that "
                        + String.join(" and ", step.keys()) + " have now, and run the same command");
            }
        }
    }

    /** Stops if the new user lacks something. Both users work, so the record allows an apply that declares it. */
    private void checkSwitch(ClusterSession session, RotationValues values, ReaderUpdates readerUpdates) {
        session.log.line("Compare the new user with the old one.");
        String obstacles = userChange(session.kube, session.options).obstacles(values.userNames(), true);
        if (!obstacles.isEmpty()) {
            record(session, readerUpdates, plan.steps().getFirst(), true);
            throw StoppedException.failed("stopped before step 2, because " + obstacles
                    + "\nClients still use the old user. Run the same command to continue from there.");
        }
    }

    /** Whether the step has changed what clients read, while the servers accept the former value too. */
    private boolean bothWork(RotationStep step) {
        return step.readers().contains(RotationStep.Reader.CLIENTS)
                && plan.steps().getFirst().readers().contains(RotationStep.Reader.SERVERS);
    }

    private RotationProgress begin(
            ClusterSession session, RotationValues values, ReaderUpdates readerUpdates, int index) {
        // Later, each restart has its own gate.
        if (index == 0) {
            readerUpdates.servers().stream()
                    .map(readerUpdates::system)
                    .distinct()
                    .forEach(system -> session.gate.pass(Guard.of(system)));
        }
        record(session, readerUpdates, plan.steps().get(index), false);
        RotationProgress progress = values.begin(index, Instant.now());
        session.log.line("updated the Secret " + plan.secret());
        return progress;
    }

    private void run(
            ClusterSession session,
            RotationValues values,
            ReaderUpdates readerUpdates,
            RotationProgress progress,
            boolean isRepeated) {
        values.spread(progress, secret -> session.log.line("updated the Secret " + secret));
        ReaderUpdate.Context context = new ReaderUpdate.Context(
                session,
                progress.time(),
                isRepeated,
                systems,
                set -> oldPods(session, readerUpdates, progress.step() + " " + progress.time(), set));
        for (ReaderUpdate readerUpdate : readerUpdates.of(plan.steps().get(progress.step()))) {
            session.log.line(readerUpdate.title());
            readerUpdate.run(context);
        }
    }
}
