package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.AppliedManifest;
import dev.statefulstack.change.PlanText;
import dev.statefulstack.change.StackSystems;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs the steps of a proposal in order, and saves its position before each action. */
final class Execution {
    private final Proposal proposal;
    private final Session session;
    private final List<SystemComparison> systems;
    private final Schedule schedule;
    private final Target target;
    private final Options options;
    private final Lock lock;
    private final ProgressLog log;
    private final Waiter waiter;
    private final ActionRunner runner;
    private final HealthGate gate;
    private final Disruptions disruptions;

    Execution(Proposal proposal, Session session, List<SystemComparison> systems) {
        this.session = session;
        this.systems = systems;
        this.proposal = proposal;
        options = session.options;
        lock = session.lock;
        log = session.log;
        waiter = session.waiter;
        gate = session.gate;
        schedule = proposal.schedule();
        target = proposal.survey().target();
        Redactor ofManifests = Document.redactor(target.documents());
        Redactor ofCluster =
                Document.redactor(proposal.journal().baseline().objects().documents());
        runner = session.runner(text -> Redactor.text(ofCluster.message(ofManifests.message(text))));
        disruptions = new Disruptions(
                proposal.change(),
                schedule,
                target,
                proposal.journal().baseline().objects().documents());
    }

    /** @param awaitsAll whether unchanged workloads are awaited too, because they may have lacked a Secret */
    void run(boolean awaitsAll) {
        int last = schedule.steps().size();
        Position start = proposal.start();
        runner.watch(servers(awaitsAll));
        StoppedException.within("the Jobs cannot be created again: ", "", () -> createDeletedJobs(start));
        for (int step = start.step(); step < last; step++) {
            run(step, step == start.step() ? start.action() : -1);
        }
        log.heading(heading(last) + Schedule.FINAL_WAIT);
        StoppedException.within(
                "the workloads are not ready: ", "\nRun the same command to keep waiting, or apply a fix.", () -> {
                    save(Position.before(last));
                    if (schedule.firstApply() == last) {
                        runner.apply(schedule.unplanned());
                    }
                    waiter.untilAll(
                            options.timeout(), awaited(awaitsAll), servers(awaitsAll), WorkloadStatus::isComplete);
                });
        proposal.journal().delete();
    }

    /** A Job that was deleted since an earlier run has not succeeded. */
    private void createDeletedJobs(Position start) {
        List<Document> live = proposal.survey().objects().documents();
        runner.apply(schedule.appliedBefore(start).stream()
                .filter(job -> job.kind().equals("Job") && !WorkloadStatus.hasTtl(job))
                .filter(job -> live.stream().noneMatch(object -> AppliedManifest.isSame(object, job)))
                .toList());
    }

    /** A system that the change does not touch cannot fail it. */
    private List<Document> awaited(boolean awaitsAll) {
        Set<String> changed = Schedule.names(schedule.applied());
        return target.documents().stream()
                .filter(WorkloadStatus::exists)
                .filter(workload -> awaitsAll || changed.isEmpty() || changed.contains(workload.toString()))
                .toList();
    }

    /** The StatefulSets and Deployments of the stacks that the run waits for. */
    private List<Document> servers(boolean awaitsAll) {
        Set<String> stacks = awaited(awaitsAll).stream().map(Document::stackId).collect(Collectors.toSet());
        return target.documents().stream()
                .filter(workload ->
                        WorkloadStatus.exists(workload) && !workload.kind().equals("Job"))
                .filter(workload -> stacks.contains(workload.stackId()))
                .toList();
    }

    /** @param begun the action that an earlier run has reached; -1 for none */
    private void run(int index, int begun) {
        Step step = schedule.steps().get(index);
        log.heading(heading(index) + PlanText.titleInApply(step));
        if (schedule.isDone(index, options)) {
            log.line("skipped: --done " + schedule.id(index));
            return;
        }
        // Before the first step there is nothing to remember, and a fresh plan is better than an old one.
        if (begun < 0 && index > 0) {
            save(Position.before(index));
        }
        pauseIfNeeded(index, step);
        String advice = "\nRun the same command to continue from there. If you do the step by hand, add --done "
                + schedule.id(index) + ".";
        StoppedException.within("stopped at step " + (index + 1) + ": ", advice, () -> {
            if (begun < 0) {
                disruptions.before(index).forEach(gate::pass);
            } else {
                disruptions
                        .beforeResuming(new Position(index, begun), runner::notApplied)
                        .forEach(gate::pass);
            }
            List<Action> actions = step.actions();
            for (int i = Math.max(0, begun); i < actions.size(); i++) {
                Guard guard = disruptions.beforePodDeletion(index, actions.get(i));
                if (guard != null) {
                    gate.pass(guard, Disruptions.deletedPod(actions.get(i)));
                }
                // A change that is refused at once leaves nothing to continue.
                if (index > 0 || !(actions.get(i).operation() instanceof Operation.CheckVolumes)) {
                    save(new Position(index, i));
                }
                if (index == schedule.firstApply() && i == 0) {
                    runner.apply(schedule.unplanned());
                }
                perform(step, actions.get(i));
            }
        });
    }

    private void perform(Step step, Action action) {
        action.preconditions().forEach(check -> perform(step, check));
        if (PlanText.checksSecrets(step)) {
            runner.check(action);
        } else if (action.operation() instanceof Operation.Routine routine) {
            SessionConsole.run(session, action, routine);
        } else if (action.operation() instanceof Operation.CheckVolumes check) {
            volumeMove(check.set()).check();
        } else if (action.operation() instanceof Operation.MoveVolumes move) {
            volumeMove(move.set()).run();
        } else {
            runner.run(action, step.command(action));
        }
    }

    private VolumeMove volumeMove(Workload set) {
        return new VolumeMove(session, set, Objects.requireNonNull(StackSystems.of(set, systems)));
    }

    private void pauseIfNeeded(int index, Step step) {
        String obstacle = schedule.obstacle(index, options);
        if (obstacle.isEmpty()) {
            return;
        }
        StringBuilder text = new StringBuilder("paused before step " + (index + 1) + ": " + obstacle);
        text.append("\n  ").append(step.title());
        step.commands().forEach(command -> text.append("\n    ").append(command));
        throw StoppedException.paused(text.toString());
    }

    private void save(Position position) {
        lock.check();
        proposal.journal().save(schedule, position);
    }

    private String heading(int step) {
        return "step " + (step + 1) + "/" + (schedule.steps().size() + 1) + ": ";
    }
}
