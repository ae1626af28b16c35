package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.rotate.RenewalRun;
import dev.statefulstack.internal.ops.secrets.CertificatePlan;
import dev.statefulstack.internal.ops.secrets.CertificateStatus;
import dev.statefulstack.internal.ops.secrets.CertificateStatus.Renewer;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.checks.CertificateChange;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code apply} from rolling out servers whose certificate clients would reject. It is no step of the plan: what remains to
 * do follows from the Secrets, so it needs no journal.
 */
final class RolloutCertificates {
    private static final String RISK = CertificateChange.NAMES.id();
    private static final String AGAIN = "\nRun the same command to continue from there.";

    /** What {@code apply} does about a certificate. */
    private enum Response {
        RENEW,
        AWAIT_BEFORE,
        AWAIT_AFTER,
        PAUSE,
        WARN,

        /** New pods wait for their Secret by themselves, and its issuer may need the rest of the manifests. */
        NONE
    }

    private final CertificatePlan plan;
    private final ApplyPlan proposal;
    private final List<Document> manifests;
    private final List<SystemComparison> systems;
    private final ProcedureFlags options;

    /** The StatefulSets that get new pods, by their names as the manifests have them. */
    private final Set<String> starting = new HashSet<>();

    RolloutCertificates(
            CertificatePlan plan, ApplyPlan proposal, List<SystemComparison> systems, ProcedureFlags options) {
        this.plan = plan;
        this.proposal = proposal;
        this.systems = systems;
        this.options = options;
        manifests = proposal.survey().target().documents();
        for (Verdict verdict : proposal.change().verdicts()) {
            Document before = verdict.spot().object().before();
            Document after = verdict.spot().object().after();
            if (after != null && after.kind().equals("StatefulSet")) {
                int pods = new Workload(after).replicas();
                int kept = before == null || verdict.effect() == Effect.ROLLS ? 0 : new Workload(before).replicas();
                if (pods > kept) {
                    starting.add(after.toString());
                }
            }
        }
    }

    private Response response(CertificateStatus status) {
        if (status.renewer() == Renewer.STACK_CA) {
            return Response.RENEW;
        }
        boolean isInstalled = plan.existed(status.secret())
                || servers(status)
                        .anyMatch(set ->
                                RenewalRun.isAmong(proposal.survey().objects().documents(), set));
        if (status.renewer() == Renewer.CERT_MANAGER && !isInstalled) {
            return Response.NONE;
        }
        if (!status.isRejected() || options.isRepair()) {
            return Response.WARN;
        }
        boolean rolls =
                servers(status).anyMatch(set -> starting.contains(set.document().toString()));
        if (status.renewer() == Renewer.CERT_MANAGER) {
            return rolls ? Response.AWAIT_BEFORE : Response.AWAIT_AFTER;
        }
        // A procedure that has begun may have stopped all servers.
        if (!rolls
                || servers(status)
                        .anyMatch(
                                set -> proposal.owners().isIn(set.document(), proposal.with(Resolution.Kind.CONTINUE)))
                || (!status.hasExpired() && acceptsNames(status))) {
            return Response.WARN;
        }
        return isReplaced(status) ? Response.AWAIT_BEFORE : Response.PAUSE;
    }

    private static Stream<Workload> servers(CertificateStatus status) {
        return status.secret().readers().stream().filter(Workload::isStatefulSet);
    }

    private boolean acceptsNames(CertificateStatus status) {
        return options.acceptedRisks().contains(RISK)
                || servers(status)
                        .anyMatch(set -> !Nodes.text(
                                        set.document().root(), "metadata", "annotations", Document.ALLOW + RISK)
                                .isEmpty());
    }

    /** Whether this change has a new source for the Secret, such as a SealedSecret, which may be the fix. */
    private boolean isReplaced(CertificateStatus status) {
        Document controller = status.controller();
        return controller != null && NumberedStepGroup.names(proposal.applied()).contains(controller.toString());
    }

    private List<CertificateStatus> with(Response... responses) {
        return plan.statuses().stream()
                .filter(status -> List.of(responses).contains(response(status)))
                .toList();
    }

    /** Whether a certificate of this server lacks a name. */
    boolean lacksNames(Document server) {
        return plan.statuses().stream()
                .filter(CertificateStatus::lacksNames)
                .flatMap(status -> status.secret().readers().stream())
                .anyMatch(each -> AppliedManifest.isSame(each.document(), server));
    }

    /** Whether there is nothing to renew or wait for. */
    boolean isEmpty() {
        return with(Response.RENEW, Response.AWAIT_BEFORE, Response.AWAIT_AFTER).isEmpty();
    }

    /** Returns the stacks whose servers get a renewed certificate. */
    Set<StackName> renewedStacks() {
        return proposal.owners()
                .of(with(Response.RENEW).stream()
                        .flatMap(RolloutCertificates::servers)
                        .map(Workload::document)
                        .toList());
    }

    /** One entry for the printed plan per certificate. */
    List<String> text() {
        List<String> entries = new ArrayList<>();
        for (CertificateStatus status : plan.statuses()) {
            switch (response(status)) {
                case RENEW -> entries.add(status.text("renew", renewal(status).text(starting)));
                case AWAIT_BEFORE ->
                    entries.add(status.text(
                            "await",
                            List.of("Apply " + status.controller()
                                    + " first, and wait for the certificate before the rollout.")));
                case AWAIT_AFTER ->
                    entries.add(status.text(
                            "await", List.of("Wait until cert-manager has issued " + status.controller() + ".")));
                case PAUSE -> entries.add(status.text("invalid", List.of("fix: " + status.fix())));
                case WARN -> entries.add(status.text("warning", List.of("fix: " + status.fix())));
                case NONE -> {}
            }
        }
        return entries;
    }

    /** Throws if the rollout must wait for a person. */
    void check() {
        List<CertificateStatus> invalid = with(Response.PAUSE);
        if (invalid.isEmpty()) {
            return;
        }
        List<String> names = invalid.stream()
                .map(status -> status.secret().toString())
                .distinct()
                .toList();
        throw StoppedException.paused("nothing was changed, because clients would reject the certificate in "
                + String.join(", ", names) + "\n  fix: replace it as the plan says, and run the same command."
                + (invalid.stream().anyMatch(CertificateStatus::hasExpired)
                        ? ""
                        : " If nobody connects to those names, add --accept-risk " + RISK + ".")
                + " If this change is an urgent repair, add --repair");
    }

    /** Runs the rollout between the renewal of the certificates and the rest of their delivery. The session holds the lock. */
    void around(ClusterSession session, Runnable rollout) {
        List<RenewalRun> renewals =
                with(Response.RENEW).stream().map(this::renewal).toList();
        StoppedException.within("stopped before the rollout: ", AGAIN, () -> {
            renewals.forEach(renewal -> renewal.begin(session));
            List<CertificateStatus> awaited = with(Response.AWAIT_BEFORE);
            if (!awaited.isEmpty()) {
                session.log.heading("Apply the sources of the certificates.");
                session.lock.check();
                session.log.hideSecretsOf(manifests);
                session.runner().apply(sources(awaited));
                awaited.forEach(status -> await(session, status));
            }
        });
        rollout.run();
        StoppedException.within("the manifests are applied, but a certificate is not in use yet: ", AGAIN, () -> {
            renewals.forEach(renewal -> renewal.finish(session));
            with(Response.AWAIT_AFTER).forEach(status -> await(session, status));
        });
    }

    private RenewalRun renewal(CertificateStatus status) {
        return new RenewalRun(plan, status.secret(), proposal.survey(), systems, options);
    }

    /** The Certificates with their issuers, the Secrets that those name, and so on, as far as the manifests have them. */
    private List<Document> sources(List<CertificateStatus> statuses) {
        List<Document> found = new ArrayList<>();
        statuses.stream()
                .map(status -> Objects.requireNonNull(status.controller()))
                .distinct()
                .forEach(found::add);
        for (int i = 0; i < found.size(); i++) {
            Document user = found.get(i);
            manifests.stream()
                    .filter(each -> !found.contains(each) && needs(user, each))
                    .forEach(found::add);
        }
        return found.reversed();
    }

    private static boolean needs(Document user, Document other) {
        if (!user.namespace().equals(other.namespace()) && !isClusterScoped(user) && !isClusterScoped(other)) {
            return false;
        }
        if (user.kind().endsWith("Issuer")) {
            String secret = Secrets.providedBy(other);
            return !secret.isEmpty() && hasValue(Nodes.find(user.root(), "spec"), secret);
        }
        String reference = other.kind().endsWith("Issuer")
                ? "issuerRef"
                : other.kind().endsWith("SecretStore") ? "secretStoreRef" : "";
        return !reference.isEmpty()
                && Nodes.text(user.root(), "spec", reference, "name").equals(other.name());
    }

    private static boolean isClusterScoped(Document document) {
        return document.kind().startsWith("Cluster");
    }

    private static boolean hasValue(@Nullable Node node, String value) {
        return node instanceof MapNode map
                ? map.entries().stream().anyMatch(entry -> hasValue(entry.value(), value))
                : Nodes.text(node).equals(value);
    }

    private void await(ClusterSession session, CertificateStatus status) {
        session.log.heading("Wait for the certificate in the Secret " + status.secret() + ".");
        StoppedException.within(
                "",
                "\n  fix: " + status.fix() + "\n  To apply an urgent repair without the certificate, add --repair.",
                () -> session.waiter.until(options.timeout(), List.of(), () -> poll(status)));
    }

    private Waiter.Poll poll(CertificateStatus status) {
        try {
            List<String> rejections = plan.rejections(status);
            return new Waiter.Poll(rejections.isEmpty(), String.join("; ", rejections));
        } catch (UnusableInputException unreadable) {
            return Waiter.Poll.pending(String.valueOf(unreadable.getMessage()));
        }
    }
}
