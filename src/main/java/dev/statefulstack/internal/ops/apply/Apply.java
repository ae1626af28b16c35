package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.ops.backups.RestorePreview;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.DriftCheck;
import dev.statefulstack.internal.ops.engine.Options;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.engine.Survey;
import dev.statefulstack.internal.ops.engine.Suspension;
import dev.statefulstack.internal.ops.engine.Target;
import dev.statefulstack.internal.ops.engine.User;
import dev.statefulstack.internal.ops.secrets.PassphraseCopies;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import java.io.PrintStream;
import java.util.Collections;
import java.util.List;

/** Takes a cluster to the state of some manifests: plans, asks, locks, creates the prerequisites, and runs the steps. */
@Internal
public final class Apply {

    private final Cluster cluster;

    private final List<SystemComparison> systems;
    private final List<Diagnostics> diagnostics;
    private final Options options;
    private final User user;
    private final PrintStream out;

    public Apply(
            Cluster cluster,
            List<SystemComparison> systems,
            List<Diagnostics> diagnostics,
            Options options,
            User user,
            PrintStream out) {
        this.cluster = cluster;
        this.systems = systems;
        this.diagnostics = diagnostics;
        this.options = options;
        this.user = user;
        this.out = out;
    }

    /**
     * Returns when the cluster has the manifests and their pods are ready.
     *
     * @throws StoppedException otherwise
     */
    public void run(Snapshot manifests) {
        run(manifests, false);
    }

    /** The same with a choice whether the plan shows each object, Secret and command. */
    public void run(Snapshot manifests, boolean hasDetails) {
        if (manifests.isTransformed()) {
            throw StoppedException.failed("Kustomize transforms these manifests, so nothing was changed"
                    + "\n  fix: kubectl kustomize DIRECTORY | statefulstack apply --yes -");
        }
        out.println(cluster.contextLine());
        Target target = new Target(manifests);
        Survey survey = Survey.of(cluster, target);
        Planner planner = new Planner(cluster, target, systems, options);
        Proposal proposal = planner.propose(survey, Collections.emptySet(), Collections.emptySet());
        SecretPlan secrets = SecretPlan.of(target.documents(), systems, cluster);
        Certificates certificates =
                new Certificates(secrets.certificates(target.documents()), proposal, systems, options);

        out.print(new Preview(proposal, secrets, certificates, options, cluster.context()).text(hasDetails));
        Suspension suspension = new Suspension(cluster, target, "apply");
        if (!options.ignoresGitOps()) {
            suspension.continueEarlier();
        }
        DriftCheck drift = new DriftCheck(cluster, target.documents(), out);
        if (proposal.isEmpty()
                && certificates.isEmpty()
                && suspension.isEmpty()
                && secrets.in(State.MISSING, State.MANUAL, State.REFUSED).isEmpty()) {
            Session session = new Session(cluster, diagnostics, options, user, out);
            new MissingReplicas(session, target.documents(), systems, out).restoreIfApproved(user);
            drift.runAlone(session, user);
            PassphraseCopies.require(cluster.kube(), target.documents());
            return;
        }
        proposal.check(options);
        if (!options.ignoresGitOps() && hasSteps(proposal, secrets)) {
            suspension.add(survey.managedObjects());
        }
        check(secrets);
        certificates.check();
        RestorePreview.check(target.documents(), survey.objects().documents(), options.acceptedRisks(), cluster, out);
        out.print(suspension.text(hasSteps(proposal, secrets)));
        out.flush();
        if (!user.approves()) {
            throw StoppedException.paused("nothing was changed. To apply the plan, answer yes or add --yes");
        }
        Session session = new Session(cluster, diagnostics, options, user, out);
        survey.missingNamespaces().forEach(namespace -> createNamespace(namespace, session.log));
        planner.checkNewNamespaces(survey.missingNamespaces());
        Rounds rounds = new Rounds(
                session, planner, systems, proposal, certificates.renewedStacks(), next -> approve(next, hasDetails));
        session.locked(rounds.firstLocks(), () -> {
            rounds.preflightFirst();
            suspension.around(
                    session,
                    hasSteps(proposal, secrets),
                    () -> execute(session, rounds, proposal, secrets, certificates));
            new MissingReplicas(session, target.documents(), systems, out).restore();
            drift.run(session);
            PassphraseCopies.require(cluster.kube(), target.documents());
            session.log.heading("applied");
        });
    }

    private static boolean hasSteps(Proposal proposal, SecretPlan secrets) {
        return !proposal.isEmpty() || !secrets.in(State.MISSING).isEmpty();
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

    /** Prints the plan of a later round, and throws unless it may run. */
    private void approve(Proposal next, boolean hasDetails) {
        SecretPlan secrets = SecretPlan.of(next.manifests(), systems, cluster);
        Certificates certificates = new Certificates(secrets.certificates(next.manifests()), next, systems, options);
        out.print("\n" + new Preview(next, secrets, certificates, options, cluster.context()).text(hasDetails));
        out.flush();
        next.check(options);
        certificates.check();
        if (!user.approves()) {
            throw StoppedException.paused("nothing was changed. To apply the plan, answer yes or add --yes");
        }
    }

    private void execute(
            Session session, Rounds rounds, Proposal proposal, SecretPlan secrets, Certificates certificates) {
        rounds.checkFirst();
        secrets.create(message -> message.lines().forEach(session.log::heading));
        certificates.around(session, () -> {
            if (hasSteps(proposal, secrets)) {
                rounds.run(!secrets.in(State.MISSING).isEmpty());
            }
        });
    }

    private void createNamespace(String namespace, ProgressLog log) {
        cluster.createNamespace(namespace);
        log.heading("created  namespace " + namespace);
    }
}
