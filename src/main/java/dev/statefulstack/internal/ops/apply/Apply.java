package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.backups.RestorePreview;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.drift.Drift;
import dev.statefulstack.internal.ops.drift.StackDrift;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.DriftCheck;
import dev.statefulstack.internal.ops.engine.GitOpsSuspension;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.ServerHealth;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.ops.secrets.PassphraseCopies;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import dev.statefulstack.internal.plan.SystemComparison;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * {@code apply}: takes a cluster to the state of some manifests, and waits until their pods are ready.
 *
 * @param hasDetails whether the preview shows each object, Secret and command
 */
public record Apply(Snapshot manifests, List<SystemComparison> systems, boolean hasDetails)
        implements ClusterProcedure {
    private static final String PURPOSE = "apply the plan";

    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        Cluster cluster = runner.cluster();
        ProcedureFlags options = runner.options();
        TargetManifests target = new TargetManifests(manifests);
        LiveState survey = LiveState.of(cluster, target);
        ApplyPlanner planner = new ApplyPlanner(cluster, target, systems, options);
        ApplyPlan proposal = planner.propose(survey, Collections.emptySet(), Collections.emptySet());
        SecretPlan secrets = SecretPlan.of(target.documents(), systems, cluster);
        RolloutCertificates certificates =
                new RolloutCertificates(secrets.certificates(target.documents()), proposal, systems, options);
        runner.out()
                .print(new ApplyPreview(proposal, secrets, certificates, options, cluster.context()).text(hasDetails));
        GitOpsSuspension suspension = new GitOpsSuspension(cluster, target, "apply");
        if (!options.ignoresGitOps()) {
            suspension.continueEarlier();
        }
        if (proposal.isEmpty()
                && certificates.isEmpty()
                && suspension.isEmpty()
                && secrets.in(State.MISSING, State.MANUAL, State.REFUSED).isEmpty()) {
            runner.runPart(new MissingReplicas(target.documents(), systems));
            runner.runPart(this::planDriftCheck);
            PassphraseCopies.require(cluster.kube(), target.documents());
            return Optional.empty();
        }
        proposal.check(options);
        boolean lacksSecrets = !secrets.in(State.MISSING).isEmpty();
        boolean hasSteps = !proposal.isEmpty() || lacksSecrets;
        if (!options.ignoresGitOps() && hasSteps) {
            suspension.add(survey.managedObjects());
        }
        check(secrets);
        certificates.check();
        RestorePreview.check(
                target.documents(), survey.objects().documents(), options.acceptedRisks(), cluster, runner.out());

        Set<StackName> renewed = certificates.renewedStacks();
        Set<StackName> locked = proposal.firstStacks();
        locked.addAll(renewed);
        Consumer<ClusterSession> steps = session -> {
            ApplyLoop loop = new ApplyLoop(session, planner, systems, proposal, renewed, next -> confirm(runner, next));
            // A GitOps tool can change the objects until it is suspended, so the plan's premises are checked only now.
            loop.lock(locked);
            secrets.create(message -> message.lines().forEach(session.log::heading));
            certificates.around(session, () -> {
                if (hasSteps) {
                    loop.run(lacksSecrets);
                }
            });
        };
        return Optional.of(new PlannedSteps(PURPOSE, locked, steps)
                .beforeLocking(session -> createNamespaces(session, planner, survey.missingNamespaces()))
                .preflight(proposal.firstActions(options), proposal.baseline(), proposal.manifests())
                .suspending(suspension, hasSteps)
                .finishing(session -> finish(runner, session)));
    }

    private void finish(ProcedureRunner runner, ClusterSession session) {
        new MissingReplicas(manifests.documents(), systems).restore(runner, session);
        new DriftCheck(runner.cluster(), manifests.documents(), runner.out()).run(session);
        PassphraseCopies.require(session.kube, manifests.documents());
        session.log.heading("applied");
    }

    /** Plans the drift check of an apply that changes no manifest. Without an approval, it shows the last reports. */
    private Optional<PlannedSteps> planDriftCheck(ProcedureRunner runner) {
        DriftCheck check = new DriftCheck(runner.cluster(), manifests.documents(), runner.out());
        Drift drift = check.read(new ServerHealth(runner.cluster().kube(), runner.operations()));
        List<LiveStack> stacks =
                drift.outdated().stream().map(StackDrift::stack).toList();
        if (stacks.isEmpty()) {
            check.conclude(drift);
            return Optional.empty();
        }
        runner.preview("With your approval, apply runs the Job that compares these stacks with their declarations: "
                + stacks.stream().map(LiveStack::toString).collect(Collectors.joining(", ")));
        return Optional.of(
                new PlannedSteps(PURPOSE, stacks.stream().map(StackName::of).toList(), check::run)
                        .ifDeclined(() -> check.conclude(drift))
                        .finishing(session -> session.log.heading("the servers have all that is declared")));
    }

    @Override
    public boolean mayHaveStep(String id) {
        return NumberedStepGroup.isIdFor(new TargetManifests(manifests).digest(), id);
    }

    @Override
    public void checkArguments(ProcedureFlags options) {
        if (manifests.isTransformed()) {
            throw StoppedException.failed("Kustomize transforms these manifests, so nothing was changed"
                    + "\n  fix: kubectl kustomize DIRECTORY | statefulstack apply --yes -");
        }
    }

    private static void check(SecretPlan secrets) {
        if (!secrets.in(State.REFUSED).isEmpty()) {
            throw StoppedException.failed(
                    "nothing was changed, because existing data depends on a Secret that is missing; see above");
        }
        if (!secrets.in(State.MANUAL).isEmpty()) {
            throw StoppedException.paused("nothing was changed, because only you have some Secrets' values"
                    + "\n  fix: provide them as the top of the plan says, and run the same command");
        }
    }

    /** Prints a later plan, and throws unless it may run. */
    private void confirm(ProcedureRunner runner, ApplyPlan next) {
        ProcedureFlags options = runner.options();
        SecretPlan secrets = SecretPlan.of(next.manifests(), systems, runner.cluster());
        RolloutCertificates certificates =
                new RolloutCertificates(secrets.certificates(next.manifests()), next, systems, options);
        ApplyPreview preview = new ApplyPreview(
                next, secrets, certificates, options, runner.cluster().context());
        runner.out().print("\n" + preview.text(hasDetails));
        runner.out().flush();
        next.check(options);
        certificates.check();
        runner.confirm(PURPOSE);
    }

    private static void createNamespaces(ClusterSession session, ApplyPlanner planner, List<String> namespaces) {
        for (String namespace : namespaces) {
            session.cluster.createNamespace(namespace);
            session.log.heading("created  namespace " + namespace);
        }
        planner.checkNewNamespaces(namespaces);
    }
}
