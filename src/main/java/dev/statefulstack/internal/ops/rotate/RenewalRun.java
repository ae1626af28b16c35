package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretUse;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.secrets.CertificatePlan;
import dev.statefulstack.internal.ops.secrets.Renewal;
import dev.statefulstack.internal.ops.secrets.RotationPlan;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renews one certificate of a stack's CA, and delivers it as a rotation would. Servers that can reload it do so before the rollout.
 * Restarts follow the rollout, and only where it has left a pod with the former certificate.
 */
public final class RenewalRun {
    /**
     * How the readers among some objects get the certificate.
     *
     * @param automatic the servers that are left to load it by themselves
     */
    private record PlannedUpdates(List<ReaderUpdate> readerUpdates, List<SecretUse> automatic) {}

    private final CertificatePlan certificates;
    private final SecretNeed secret;
    private final LiveState survey;
    private final List<SystemComparison> systems;
    private final ProcedureFlags options;
    private final PlannedUpdates route;

    /** The StatefulSets that have reloaded the certificate in this run. */
    private final Set<String> reloaded = new HashSet<>();

    private @Nullable Renewal renewal;

    public RenewalRun(
            CertificatePlan certificates,
            SecretNeed secret,
            LiveState survey,
            List<SystemComparison> systems,
            ProcedureFlags options) {
        this.certificates = certificates;
        this.secret = secret;
        this.survey = survey;
        this.systems = systems;
        this.options = options;
        route = Objects.requireNonNull(route(survey.target().documents()));
    }

    public static boolean isAmong(List<Document> objects, Workload workload) {
        return objects.stream().anyMatch(each -> AppliedManifest.isSame(each, workload.document()));
    }

    /** Null if none of the objects presents the certificate. */
    private @Nullable PlannedUpdates route(List<Document> objects) {
        RotationPlan plan = RotationPlan.ofRenewal(objects, systems, secret);
        if (plan == null) {
            return null;
        }
        List<Workload> workloads = Workload.in(objects);
        List<Workload> running = workloads.stream()
                .filter(each -> WorkloadStatus.exists(each.document())
                        && !each.document().kind().equals("Job"))
                .toList();
        ReaderUpdates all = new ReaderUpdates(plan, workloads, running);
        PlannedUpdates found = new PlannedUpdates(new ArrayList<>(), new ArrayList<>());
        for (ReaderUpdate readerUpdate : all.of(plan.steps().getFirst())) {
            Workload reader = reader(readerUpdate);
            // Without pods/exec, nothing shows when the file has reached the pods.
            if (!(readerUpdate instanceof WorkloadRestart) && !options.skipsHealthChecks()) {
                found.readerUpdates().add(readerUpdate);
            } else if (reader != null) {
                plan.uses().stream()
                        .filter(use -> use.workload().equals(reader)
                                && use.credential().read() == Credential.Read.RELOAD
                                && !use.key().equals(SecretNeed.CA))
                        .findFirst()
                        .ifPresentOrElse(
                                found.automatic()::add,
                                () -> found.readerUpdates()
                                        .add(new WorkloadRestart(
                                                List.of(reader), all.system(reader), Guard.Scope.ALL, false)));
            }
        }
        return found;
    }

    /** Null for the Job that makes the servers of the preceding updates reload. */
    private static @Nullable Workload reader(ReaderUpdate readerUpdate) {
        if (readerUpdate instanceof FileUpdate update) {
            return update.use().workload();
        }
        return readerUpdate instanceof WorkloadRestart restart
                ? restart.workloads().getFirst()
                : null;
    }

    /**
     * The sentences for the printed plan.
     *
     * @param starting the StatefulSets that get new pods anyway
     */
    public List<String> text(Set<String> starting) {
        List<String> lines = new ArrayList<>(List.of("Renew it before the rollout, with the same CA."));
        for (ReaderUpdate readerUpdate : route.readerUpdates()) {
            Workload reader = reader(readerUpdate);
            if (reader != null
                    && readerUpdate instanceof WorkloadRestart
                    && starting.contains(reader.document().toString())) {
                lines.add("Restart " + reader.document() + ", unless the rollout has replaced all its pods.");
            } else if (reader == null || isAmong(survey.objects().documents(), reader)) {
                lines.add(readerUpdate.title());
            }
        }
        route.automatic().forEach(use -> lines.add(automatic(use)));
        return lines;
    }

    private static String automatic(SecretUse use) {
        return use.workload().document() + " needs no restart: "
                + use.credential().instructions() + ".";
    }

    /** Writes the certificate, and has the healthy servers reload it: an expired one could fail the rollout's checks and Jobs. */
    public void begin(ClusterSession session) {
        session.lock.check();
        renewal = certificates.renew(
                secret, () -> pods(session), message -> message.lines().forEach(session.log::heading));
        PlannedUpdates live = renewal == null || options.isRepair()
                ? null
                : route(survey.objects().documents());
        if (live == null) {
            return;
        }
        List<ReaderUpdate> reloads = live.readerUpdates().stream()
                .filter(each -> !(each instanceof WorkloadRestart))
                .toList();
        List<Document> sets = reloads.stream()
                .map(RenewalRun::reader)
                .filter(Objects::nonNull)
                .map(Workload::document)
                .toList();
        if (session.waiter.statuses(sets).stream().allMatch(WorkloadStatus::isHealthy)) {
            deliver(session, reloads);
            recordReloads(session, reloads);
        }
    }

    /** Forgets the pods that have reloaded the certificate, so that an interrupted rollout does not repeat that. */
    private void recordReloads(ClusterSession session, List<ReaderUpdate> reloads) {
        Renewal begun = Objects.requireNonNull(renewal);
        Set<String> left = new TreeSet<>(Objects.requireNonNull(begun.oldPods()));
        reloads.stream()
                .map(RenewalRun::reader)
                .filter(reader ->
                        reader != null && reloaded.contains(reader.document().toString()))
                .forEach(reader -> pods(session, reader).forEach(pod -> left.remove(id(pod))));
        if (left.equals(begun.oldPods())) {
            return;
        }
        session.lock.check();
        if (left.isEmpty()) {
            certificates.finish(secret);
            renewal = null;
        } else {
            renewal = new Renewal(begun.time(), left);
            certificates.update(secret, renewal);
        }
    }

    /** Delivers the certificate to the pods that the rollout has left. */
    public void finish(ClusterSession session) {
        if (renewal == null) {
            return;
        }
        deliver(session, route.readerUpdates());
        route.automatic().forEach(use -> session.log.line(automatic(use)));
        session.lock.check();
        certificates.finish(secret);
    }

    private void deliver(ClusterSession session, List<ReaderUpdate> readerUpdates) {
        ReaderUpdate.Context context = new ReaderUpdate.Context(
                session,
                Objects.requireNonNull(renewal).time(),
                true,
                systems,
                reader -> oldPods(session, reader).stream().map(Document::uid).collect(Collectors.toSet()));
        boolean hasUpdatedFiles = false;
        for (ReaderUpdate readerUpdate : readerUpdates) {
            Workload reader = reader(readerUpdate);
            if (reader == null
                    ? !hasUpdatedFiles
                    : reloaded.contains(reader.document().toString())
                            || oldPods(session, reader).isEmpty()) {
                continue;
            }
            session.log.heading(readerUpdate.title());
            if (reader != null && readerUpdate instanceof WorkloadRestart) {
                restart(readerUpdate, reader, context);
            } else {
                readerUpdate.run(context);
            }
            if (reader != null && readerUpdate instanceof FileUpdate) {
                hasUpdatedFiles = true;
                reloaded.add(reader.document().toString());
            }
        }
    }

    private void restart(ReaderUpdate restart, Workload reader, ReaderUpdate.Context context) {
        ClusterSession session = context.session();
        if (session.waiter.statuses(List.of(reader.document())).stream().allMatch(status -> status.heldBack() == 0)) {
            restart.run(context);
        }
        List<String> left =
                oldPods(session, reader).stream().map(Document::name).toList();
        if (!left.isEmpty()) {
            throw StoppedException.paused(
                    reader.document() + " has not replaced the pods with the former certificate of " + secret
                            + "\n  why: it is paused, has a partition, or updates only on delete"
                            + "\n  fix: delete " + String.join(", ", left)
                            + " one at a time, and wait until each is ready again");
        }
    }

    /** The pods for which an update may be needed. */
    private Set<String> pods(ClusterSession session) {
        Set<String> all = new TreeSet<>();
        // A later run may have other flags, and so other updates.
        List<Workload> readers = new ArrayList<>(
                route.automatic().stream().map(SecretUse::workload).toList());
        route.readerUpdates().stream()
                .map(RenewalRun::reader)
                .filter(Objects::nonNull)
                .forEach(readers::add);
        readers.forEach(reader -> pods(session, reader).forEach(pod -> all.add(id(pod))));
        return all;
    }

    private List<Document> oldPods(ClusterSession session, Workload reader) {
        Set<String> old = Objects.requireNonNull(Objects.requireNonNull(renewal).oldPods());
        return pods(session, reader).stream()
                .filter(pod -> old.contains(id(pod)))
                .toList();
    }

    /** An evicted pod stays in the list, but no longer runs. */
    private static List<Document> pods(ClusterSession session, Workload reader) {
        return session.kube.get(reader.namespace(), "pods", Kube.selector(reader.document())).stream()
                .filter(pod -> !List.of("Failed", "Succeeded").contains(Nodes.text(pod.root(), "status", "phase")))
                .toList();
    }

    private static String id(Document pod) {
        return Sha256.hex(pod.name() + " " + pod.uid(), 6);
    }
}
