package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.internal.ops.backups.RestorePreview;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.drift.Drift;
import dev.statefulstack.internal.ops.drift.StackDrift;
import dev.statefulstack.internal.ops.engine.DriftCheck;
import dev.statefulstack.internal.ops.engine.Options;
import dev.statefulstack.internal.ops.engine.ServerHealth;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.engine.Survey;
import dev.statefulstack.internal.ops.engine.Suspension;
import dev.statefulstack.internal.ops.engine.Target;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.ops.secrets.PassphraseCopies;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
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
@Internal
public record Apply(Snapshot manifests, List<SystemComparison> systems, boolean hasDetails)
        implements ClusterProcedure {
    private static final String PURPOSE = "apply the plan";

    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        Cluster cluster = runner.cluster();
        Options options = runner.options();
        Target target = new Target(manifests);
        Survey survey = Survey.of(cluster, target);
        Planner planner = new Planner(cluster, target, systems, options);
        Proposal proposal = planner.propose(survey, Collections.emptySet(), Collections.emptySet());
        SecretPlan secrets = SecretPlan.of(target.documents(), systems, cluster);
        Certificates certificates =
                new Certificates(secrets.certificates(target.documents()), proposal, systems, options);
        runner.out().print(new Preview(proposal, secrets, certificates, options, cluster.context()).text(hasDetails));
        Suspension suspension = new Suspension(cluster, target, "apply");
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
        Consumer<Session> steps = session -> {
            Rounds loop = new Rounds(session, planner, systems, proposal, renewed, next -> confirm(runner, next));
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

    private void finish(ProcedureRunner runner, Session session) {
        new MissingReplicas(manifests.documents(), systems).restore(runner, session);
        new DriftCheck(runner.cluster(), manifests.documents(), runner.out()).run(session);
        PassphraseCopies.require(session.kube, manifests.documents());
        session.log.heading("applied");
    }

    /** Plans the drift check of an apply that changes no manifest. Without an approval, it shows the last reports. */
    private Optional<PlannedSteps> planDriftCheck(ProcedureRunner runner) {
        DriftCheck check = new DriftCheck(runner.cluster(), manifests.documents(), runner.out());
        Drift drift = check.read(new ServerHealth(runner.cluster().kube(), runner.diagnostics()));
        List<LiveStack> stacks = drift.outdated().stream().map(StackDrift::stack).toList();
        if (stacks.isEmpty()) {
            check.conclude(drift);
            return Optional.empty();
        }
        runner.preview("With your approval, apply runs the Job that compares these stacks with their declarations: "
                + stacks.stream().map(LiveStack::toString).collect(Collectors.joining(", ")));
        return Optional.of(new PlannedSteps(PURPOSE, stacks.stream().map(StackName::of).toList(), check::run)
                .ifDeclined(() -> check.conclude(drift))
                .finishing(session -> session.log.heading("the servers have all that is declared")));
    }

    @Override
    public void checkArguments(Options options) {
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
    private void confirm(ProcedureRunner runner, Proposal next) {
        Options options = runner.options();
        SecretPlan secrets = SecretPlan.of(next.manifests(), systems, runner.cluster());
        Certificates certificates = new Certificates(secrets.certificates(next.manifests()), next, systems, options);
        Preview preview = new Preview(next, secrets, certificates, options, runner.cluster().context());
        runner.out().print("\n" + preview.text(hasDetails));
        runner.out().flush();
        next.check(options);
        certificates.check();
        runner.confirm(PURPOSE);
    }

    private static void createNamespaces(Session session, Planner planner, List<String> namespaces) {
        for (String namespace : namespaces) {
            session.cluster.createNamespace(namespace);
            session.log.heading("created  namespace " + namespace);
        }
        planner.checkNewNamespaces(namespaces);
    }
}
