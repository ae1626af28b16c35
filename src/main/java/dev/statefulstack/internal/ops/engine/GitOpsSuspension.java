package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.gitops.GitComparison;
import dev.statefulstack.internal.ops.gitops.GitOps;
import dev.statefulstack.internal.ops.gitops.Reconciler;
import dev.statefulstack.internal.ops.gitops.SuspensionRecord;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.plan.Commit;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.plan.report.Wrapping;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Keeps Argo CD and Flux from reverting a procedure: suspends them first, and resumes them only when Git has the same manifests. */
public final class GitOpsSuspension {
    private final Cluster cluster;
    private final Kube kube;
    private final TargetManifests target;
    private final String command;
    private final List<String> stacks;
    private final GitComparison git;
    private final Map<Reconciler.Name, SuspensionRecord> records = new LinkedHashMap<>();
    private final Map<Reconciler.Name, String> lastRequests = new HashMap<>();

    /** The suspensions that this run has made, or found in force. */
    private final Map<Reconciler.Name, SuspensionRecord> held = new HashMap<>();

    /** Creates one that suspends nothing yet. */
    public GitOpsSuspension(Cluster cluster, TargetManifests target, String command) {
        this.command = command;
        this.cluster = cluster;
        this.target = target;
        kube = cluster.kube();
        stacks = stacksOf(each -> true);
        git = new GitComparison(cluster, target.manifests());
    }

    /** Other objects than workloads would each count as a stack, and a rollback may remove them. */
    private List<String> stacksOf(Predicate<Document> which) {
        return target.documents().stream()
                .filter(each ->
                        WorkloadStatus.exists(each) || target.workloadNames().isEmpty())
                .filter(which)
                .map(Document::stackId)
                .distinct()
                .sorted()
                .toList();
    }

    /** It leaves out new stacks, which a sync does not touch. */
    private void record(Reconciler.Name name, Reconciler reconciler, String former) {
        List<String> listed = stacksOf(reconciler::lists);
        records.put(name, new SuspensionRecord(name, command, former, listed.isEmpty() ? stacks : listed));
    }

    /** Takes over the suspensions that earlier runs have left for these stacks. */
    public void continueEarlier() {
        for (String namespace : target.namespaces()) {
            for (SuspensionRecord earlier : SuspensionRecord.in(kube, namespace)) {
                if (Collections.disjoint(stacks, earlier.stacks())) {
                    continue;
                }
                Optional<Reconciler> found = earlier.reconciler().read(kube);
                // Without this, whoever may write a ConfigMap could have any reconciler suspended or resumed.
                if (found.isEmpty() || target.documents().stream().noneMatch(found.get()::lists)) {
                    continue;
                }
                boolean holds = earlier.holds(found.get());
                if (holds && !(earlier.command().equals(command) && stacks.containsAll(earlier.stacks()))) {
                    throw StoppedException.failed(
                            Printable.line("nothing was changed, because an unfinished " + earlier.command() + " of "
                                            + String.join(", ", earlier.stacks()) + " has suspended "
                                            + earlier.reconciler())
                                    + "\n  fix: finish that command first. For a repair, add --ignore-gitops, and the tool stays suspended");
                }
                if (holds) {
                    held.put(earlier.reconciler(), earlier);
                }
                record(earlier.reconciler(), found.get(), earlier.former());
            }
        }
    }

    /** Adds the reconcilers of these live objects. It throws if one could not be suspended, or never resumed. */
    public void add(List<Document> live) {
        for (Reconciler.Name name : GitOps.reconcilers(kube, live)) {
            Reconciler reconciler = read(name);
            if (!isOurs(name, reconciler)) {
                check(name, reconciler);
                record(name, reconciler, reconciler.switchValue());
            }
        }
    }

    private boolean isOurs(Reconciler.Name name, Reconciler reconciler) {
        SuspensionRecord record = held.get(name);
        return record != null && record.holds(reconciler);
    }

    private void checkNotSuspendedByOthers(Reconciler.Name name, Reconciler reconciler) {
        if (reconciler.isSuspended() && !isOurs(name, reconciler)) {
            throw StoppedException.failed(
                    "nothing was changed, because " + name + " is already suspended, or syncs only on request"
                            + "\n  why: somebody else decides when it syncs, and a sync would revert the change"
                            + "\n  fix: add --ignore-gitops, and merge the change before the next sync");
        }
    }

    private void check(Reconciler.Name name, Reconciler reconciler) {
        checkNotSuspendedByOthers(name, reconciler);
        reconciler.transformation(target.documents()).ifPresent(field -> {
            throw StoppedException.failed("nothing was changed, because " + name + " builds its manifests with " + field
                    + "\n  why: the manifests that you named may differ from those that it applies"
                    + "\n  fix: suspend it yourself, and pass what it builds, with --ignore-gitops");
        });
        reconciler.reversal(kube).ifPresent(why -> {
            throw GitOps.refusal(name + " would not stay suspended", why);
        });
        try {
            Commit commit = reconciler.commit(kube);
            if (git.lacksOverlay(commit)) {
                throw StoppedException.failed(
                        "nothing was changed, because " + name + " applies these objects through a Kustomize overlay"
                                + "\n  fix: generate the manifests, and name the directory "
                                + Printable.line(commit.directory()));
            }
        } catch (UnusableInputException e) {
            throw GitOps.refusal(
                    "the commit of " + name + " cannot be read. The command must run in a clone of its Git repository",
                    String.valueOf(e.getMessage()));
        }
    }

    private Reconciler read(Reconciler.Name name) {
        return name.read(kube).orElseThrow(() -> StoppedException.failed(name + " was deleted"));
    }

    public boolean isEmpty() {
        return records.isEmpty();
    }

    /** Returns the lines for the plan. */
    public String text(boolean hasSteps) {
        return records.keySet().stream()
                .filter(name -> hasSteps || held.containsKey(name))
                .map(name -> Wrapping.lines(
                        "",
                        0,
                        hasSteps
                                ? "The command suspends " + name
                                        + " first, and resumes it when Git has these manifests."
                                : "An earlier run has suspended " + name
                                        + ". This one resumes it when Git has these manifests."))
                .collect(Collectors.joining());
    }

    public Set<Reconciler.Name> reconcilers() {
        return Collections.unmodifiableSet(records.keySet());
    }

    /** After a failure, the reconcilers stay suspended. This makes the session's log say so. */
    public void remindIn(ClusterSession session) {
        session.whenUnfinished(() -> remind(session.log));
    }

    /** Suspends the reconcilers. From now on, the session stops if somebody resumes or syncs one. */
    public void suspend(ClusterSession session) {
        records.values().forEach(each -> suspend(session, each));
        session.lock.alsoCheck(this::checkSuspended);
    }

    private void suspend(ClusterSession session, SuspensionRecord record) {
        Reconciler.Name name = record.reconciler();
        Reconciler reconciler = read(name);
        checkNotSuspendedByOthers(name, reconciler);
        target.namespaces().forEach(namespace -> record.save(kube, namespace));
        held.put(name, record);
        kube.write(
                "suspend " + name + (name.tool() == Applier.Tool.ARGOCD ? " (this needs Argo CD 3.1 or later)" : ""),
                () -> record.holds(read(name)),
                name.namespace(),
                "",
                patch(name, record.marked(reconciler.patch(reconciler.suspendedValue()))));
        session.log.heading("suspended " + name);
        // A sync that began a moment ago is not in the status yet.
        cluster.timer().sleep(Waiter.POLL);
        String hint = name.tool() == Applier.Tool.ARGOCD ? "; argocd app terminate-op ends it" : "";
        session.waiter.until(
                session.options.timeout(),
                List.of(),
                () -> read(name).isSyncing() ? Poll.pending("waiting for its running sync" + hint) : Poll.DONE);
        lastRequests.put(name, read(name).lastRequest());
    }

    private static String[] patch(Reconciler.Name name, Object patch) {
        return new String[] {
            "patch",
            name.resource(),
            "--type=merge",
            Actions.FLUX_KEEPS,
            "-p",
            Json.write(patch).replaceAll("\\n *", "")
        };
    }

    /** Throws if somebody has resumed or synced a reconciler that this run has suspended. */
    public void checkSuspended() {
        for (Reconciler.Name name : lastRequests.keySet()) {
            Reconciler reconciler = read(name);
            if (!isOurs(name, reconciler)
                    || reconciler.isSyncing()
                    || !reconciler.lastRequest().equals(lastRequests.get(name))) {
                throw StoppedException.failed(
                        "somebody has resumed or synced " + name + ", which may have reverted earlier steps");
            }
        }
    }

    /** Whether a suspension of this or an earlier run may still be in force. */
    public boolean mayHold() {
        return held.values().stream().anyMatch(each -> each.mayHold(kube));
    }

    /** Returns what the reconcilers' commits lack of the manifests. */
    public Poll compare() {
        try {
            List<Commit> commits = records.keySet().stream()
                    .map(name -> read(name).commit(kube))
                    .toList();
            return git.difference(commits)
                    .map(difference -> Poll.pending(commits.getFirst() + " " + difference))
                    .orElse(Poll.DONE);
        } catch (UnusableInputException unknown) {
            return Poll.pending(String.valueOf(unknown.getMessage()));
        }
    }

    /** Resumes the reconcilers. Call it only when Git has the manifests. */
    public void resume(ClusterSession session) {
        session.lock.check();
        session.lock.alsoCheck(() -> {});
        records.values().forEach(each -> resume(session.log, each));
    }

    private void resume(ProgressLog log, SuspensionRecord record) {
        Reconciler.Name name = record.reconciler();
        Reconciler reconciler = read(name);
        // Whoever has changed the switch meanwhile, or removed the sync policy, has the last word.
        if (isOurs(name, reconciler)) {
            kube.write(
                    "resume " + name,
                    () -> !read(name).isSuspended(),
                    name.namespace(),
                    "",
                    patch(name, SuspensionRecord.unmarked(reconciler.resumingPatch(record.formerValue()))));
            log.heading("resumed " + name);
        } else if (reconciler.isSuspended()) {
            log.heading(name + " stays suspended: somebody else has suspended it since");
        } else if (record.hasMarked(reconciler)) {
            kube.write(
                    "remove an annotation of " + name,
                    () -> !record.hasMarked(read(name)),
                    name.namespace(),
                    "",
                    patch(name, SuspensionRecord.unmarked(Json.object())));
        }
        target.namespaces().forEach(namespace -> kube.deleteConfigMap(namespace, record.name()));
    }

    private boolean isPastPointOfNoReturn() {
        OperationRecords found = OperationRecords.read(kube, target.namespaces());
        return target.owners().of(target.documents()).stream().map(found::of).anyMatch(OperationRecord::isCommitted);
    }

    private void remind(ProgressLog log) {
        ShellLine shell = new ShellLine(cluster.context(), UnaryOperator.identity());
        for (SuspensionRecord record : records.values()) {
            Reconciler.Name name = record.reconciler();
            try {
                name.read(kube).filter(each -> isOurs(name, each)).ifPresent(reconciler -> {
                    log.heading(name + " is still suspended");
                    if (isPastPointOfNoReturn()) {
                        log.line(
                                "The operation is past its point of no return, so do not resume it by hand. A run that finishes resumes it.");
                        return;
                    }
                    log.line("A run that finishes resumes it. To let it apply what Git has instead:");
                    log.line(shell.kubectl(
                            name.namespace(),
                            List.of(patch(name, SuspensionRecord.unmarked(reconciler.patch(record.formerValue()))))));
                    target.namespaces()
                            .forEach(namespace ->
                                    log.line(shell.kubectl(namespace, List.of("delete", "configmap", record.name()))));
                });
            } catch (UnusableInputException unknown) {
                log.heading(name + " may still be suspended");
            }
        }
    }
}
