package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.QuotaUsage;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Follows the actions in one namespace, and compares the usage with its ResourceQuotas whenever a pod or a PVC would be created. Even a
 * restart can fail: a quota that was lowered does not admit the deleted pod again. Quotas with scopes are not checked.
 */
final class QuotaCheck {

    private record Limit(String quota, String key, BigDecimal hard, BigDecimal used) {}

    private final Preflight preflight;
    private final String namespace;
    private final List<Limit> limits = new ArrayList<>();
    private final Map<Limit, BigDecimal> peaks = new LinkedHashMap<>();

    /** The usage of each workload's pods after the actions so far. */
    private final Map<String, QuotaUsage> workloads = new HashMap<>();

    /** The difference from the live usage after the actions so far. */
    private QuotaUsage added = QuotaUsage.NONE;

    QuotaCheck(Preflight preflight, String namespace) {
        this.preflight = preflight;
        this.namespace = namespace;
    }

    void run(List<NewVolume> volumes) {
        for (Document quota : list("resourcequotas")) {
            if (!QuotaUsage.isScoped(quota)) {
                limit(quota, quota);
            }
        }
        if (limits.isEmpty() || preflight.list(namespace, "pods").isEmpty()) {
            return;
        }
        preflight.actions.forEach(this::follow);
        for (NewVolume volume : volumes) {
            if (volume.set().namespace().equals(namespace)) {
                QuotaUsage claim = QuotaUsage.ofClaim(volume.storageClass(), volume.bytes());
                Document old = volume.replaced();
                added = added.plus(claim).minus(old == null ? QuotaUsage.NONE : QuotaUsage.ofClaim(old));
                admit(claim, added);
            }
        }
        peaks.forEach((limit, peak) -> preflight.refuse(
                "the steps need " + QuotaUsage.text(peak) + " of " + limit.key() + ", and the ResourceQuota "
                        + limit.quota() + " allows " + QuotaUsage.text(limit.hard()),
                "free some, or have the quota raised: "
                        + ShellLine.PLAIN.kubectl(
                                namespace,
                                List.of(
                                        "patch",
                                        "resourcequota",
                                        limit.quota(),
                                        "-p",
                                        "{\"spec\":{\"hard\":{\"" + limit.key() + "\":\"" + QuotaUsage.text(peak)
                                                + "\"}}}"))));
    }

    private List<Document> list(String resource) {
        return preflight.list(namespace, resource).orElse(List.of());
    }

    private void limit(Document wanted, Document live) {
        Nodes.strings(wanted.root(), "spec", "hard")
                .forEach((key, hard) -> limits.add(new Limit(
                        live.name(),
                        key,
                        QuotaUsage.amount(hard),
                        QuotaUsage.amount(Nodes.text(live.root(), "status", "used", key)))));
    }

    private void follow(Action action) {
        ActionKind operation = action.kind();
        Document target = action.target();
        if (operation instanceof ActionKind.ApplyManifests apply) {
            apply(apply.documents().stream()
                    .filter(each -> each.namespace().equals(namespace))
                    .toList());
        } else if (target != null && action.namespace().equals(namespace)) {
            follow(operation, target);
        }
    }

    private void follow(ActionKind operation, Document target) {
        switch (operation) {
            case Write.Scale scale -> admit(resize(new Workload(target), scale.replicas(), false), added);
            case ActionKind.RunJob run -> runJob(run.job().name(), new Workload(run.job()));
            case Write.CreateJob create ->
                Workload.in(preflight.after).stream()
                        .filter(each -> each.document().kind().equals("CronJob")
                                && each.name().equals(create.cronJob())
                                && each.namespace().equals(namespace))
                        .forEach(cronJob -> runJob(create.name(), cronJob));
            case ActionKind.AwaitCapacity capacity ->
                list("persistentvolumeclaims").stream()
                        .filter(claim -> capacity.claims().contains(claim.name()))
                        .forEach(claim -> {
                            QuotaUsage growth = QuotaUsage.ofClaim(Claims.storageClass(claim.root()), capacity.bytes())
                                    .minus(QuotaUsage.ofClaim(claim));
                            added = added.plus(growth);
                            admit(growth, added);
                        });
            case Write.DeletePod _,
                    Write.RolloutRestart _,
                    Write.RestartAt _,
                    ActionKind.MoveVolumes _,
                    ActionKind.ReplaceMember _ ->
                Workload.in(List.of(target))
                        .forEach(workload -> admit(resize(workload, workload.replicas(), true), added));
            default -> {}
        }
    }

    private void apply(List<Document> manifests) {
        for (Document manifest : manifests) {
            if (manifest.kind().equals("ResourceQuota")
                    && limits.removeIf(limit -> limit.quota().equals(manifest.name()))) {
                list("resourcequotas").stream()
                        .filter(live -> live.name().equals(manifest.name()))
                        .forEach(live -> limit(manifest, live));
            }
        }
        QuotaUsage created = QuotaUsage.NONE;
        for (Workload workload : Workload.in(manifests)) {
            if (workload.isStatefulSet() || workload.isDeployment()) {
                created = created.plus(resize(workload, workload.replicas(), false));
            }
        }
        admit(created, added);
    }

    /** Returns the usage of one of the workload's pods if any is created, and otherwise none. */
    private QuotaUsage resize(Workload workload, int replicas, boolean restarts) {
        QuotaUsage next = QuotaUsage.ofPod(workload.template(), defaults()).times(replicas);
        QuotaUsage former = workloads.put(WorkloadStatus.resource(workload.document()), next);
        QuotaUsage growth = next.minus(
                former == null
                        ? live(pod ->
                                Workload.selects(workload.selector(), Nodes.strings(pod.root(), "metadata", "labels")))
                        : former);
        added = added.plus(growth);
        boolean grows = growth.amounts().values().stream().anyMatch(amount -> amount.signum() > 0);
        return replicas > 0 && (restarts || grows) ? newPod(workload) : QuotaUsage.NONE;
    }

    /** The pod of an interrupted run's Job is in the live usage already. */
    private void runJob(String name, Workload job) {
        QuotaUsage pod = newPod(job);
        admit(
                pod,
                added.plus(pod)
                        .minus(live(each -> Nodes.text(each.root(), "metadata", "labels", "job-name")
                                .equals(name))));
    }

    private QuotaUsage live(Predicate<Document> test) {
        return list("pods").stream()
                .filter(pod -> test.test(pod)
                        && !Nodes.text(pod.root(), "status", "phase").matches("Succeeded|Failed"))
                .map(pod -> QuotaUsage.ofPod(pod.root(), List.of()))
                .reduce(QuotaUsage.NONE, QuotaUsage::plus);
    }

    private List<MapNode> defaults() {
        return QuotaUsage.defaultsIn(Lists.concat(
                list("limitranges"),
                preflight.applied().stream()
                        .filter(each -> each.namespace().equals(namespace))
                        .toList()));
    }

    private QuotaUsage newPod(Workload workload) {
        for (Limit limit : limits) {
            String key = QuotaUsage.key(limit.key());
            if (!QuotaUsage.lacking(key, workload, defaults()).isEmpty() && !mayBeDefaulted(key)) {
                preflight.refuse(
                        "the ResourceQuota " + limit.quota() + " rejects new pods of " + workload.document()
                                + ", because a container has no " + key,
                        QuotaUsage.fixOfMissing(key, workload));
            }
        }
        return QuotaUsage.ofPod(workload.template(), defaults());
    }

    /** If all live containers have the value, an admission webhook may be what adds it. */
    private boolean mayBeDefaulted(String key) {
        return preflight.list(namespace, "limitranges").isEmpty()
                || list("pods").stream()
                        .flatMap(pod -> Nodes.maps(pod.root(), "spec", "containers").stream())
                        .allMatch(container -> QuotaUsage.ofContainer(container, List.of())
                                .amounts()
                                .containsKey(key));
    }

    private void admit(QuotaUsage object, QuotaUsage total) {
        for (Limit limit : limits) {
            BigDecimal needed = limit.used().add(total.get(limit.key()));
            if (object.get(limit.key()).signum() > 0 && needed.compareTo(limit.hard()) > 0) {
                peaks.merge(limit, needed, BigDecimal::max);
            }
        }
    }
}
