package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.manifest.credential.SecretUse;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.secrets.RotationPlan;
import dev.statefulstack.internal.ops.secrets.RotationStep;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses how each step of a rotation reaches the servers and then their clients, with as few restarts as the systems allow. */
final class ReaderUpdates {
    private final RotationPlan plan;
    private final List<Workload> manifests;
    private final List<Workload> running;

    /** @param running the Deployments, StatefulSets and DaemonSets that may read the Secrets, also those of other manifests */
    ReaderUpdates(RotationPlan plan, List<Workload> manifests, List<Workload> running) {
        this.plan = plan;
        this.manifests = manifests;
        this.running = running;
    }

    /** Returns the actions of this step and all later ones. */
    List<Action> actionsFrom(int step) {
        return plan.steps().stream()
                .skip(step)
                .flatMap(each -> of(each).stream())
                .flatMap(each -> each.actions(Actions.NOW).stream())
                .toList();
    }

    List<ReaderUpdate> of(RotationStep step) {
        List<ReaderUpdate> all = new ArrayList<>();
        if (step.readers().contains(RotationStep.Reader.SERVERS_BY_COMMAND)) {
            all.addAll(passwordChanges(false));
        }
        if (step.readers().contains(RotationStep.Reader.SERVERS)) {
            all.addAll(toServers(step));
            boolean isStored = plan.uses().stream().anyMatch(SecretUse::isStored);
            all.addAll(isStored ? passwordChanges(true) : jobs());
        }
        if (step.readers().contains(RotationStep.Reader.CLIENTS)) {
            all.addAll(toClients(step));
        }
        return all;
    }

    private List<ReaderUpdate> passwordChanges(boolean isCheck) {
        List<ReaderUpdate> all = new ArrayList<>();
        Set<String> stacks = new HashSet<>();
        for (SecretUse use : plan.uses()) {
            Credential.Setter setter = use.setter();
            if (setter != null
                    && (!isCheck || needsRestart(use))
                    && stacks.add(use.workload().document().stackId())) {
                all.add(new PasswordChange(use, setter, isCheck));
            }
        }
        return all;
    }

    /** The StatefulSets of all stacks whose credential it is. */
    List<Workload> servers() {
        Set<String> stacks = new HashSet<>();
        plan.uses().forEach(use -> stacks.add(use.workload().document().stackId()));
        return manifests.stream()
                .filter(each ->
                        each.isStatefulSet() && stacks.contains(each.document().stackId()))
                .toList();
    }

    /** Returns the stacks of the {@link #servers}, whose records have the rotation. */
    List<StackName> stacks() {
        return servers().stream().map(StackName::of).distinct().toList();
    }

    /** The StatefulSets that must be healthy before this workload restarts. */
    List<Document> system(Workload workload) {
        return running.stream()
                .filter(each -> workload.isStatefulSet() && each.isStatefulSet() && isSameStack(each, workload))
                .map(Workload::document)
                .toList();
    }

    private List<ReaderUpdate> toServers(RotationStep step) {
        Map<Workload, List<SecretUse>> bySet = new LinkedHashMap<>();
        plan.uses().stream()
                .filter(use -> !use.isOfJob())
                .forEach(use -> bySet.computeIfAbsent(use.workload(), first -> new ArrayList<>())
                        .add(use));
        List<ReaderUpdate> all = new ArrayList<>();
        Set<ReaderUpdate> cronJobs = new LinkedHashSet<>();
        List<SecretUse> stopping = new ArrayList<>();
        bySet.forEach((set, uses) -> {
            List<SecretUse> changed =
                    uses.stream().filter(use -> step.keys().contains(use.key())).toList();
            FileUpdate update = fileUpdate(step, uses, !changed.isEmpty());
            if (update != null) {
                all.add(update);
                cronJobs.addAll(reloadJobs(set, update.reload()));
            } else if (needsFullStop(set, changed)) {
                stopping.add(changed.getFirst());
            } else if (changed.stream().anyMatch(ReaderUpdates::needsRestart)) {
                all.add(rollingUpdate(set, changed));
            }
        });
        all.addAll(cronJobs);
        if (!stopping.isEmpty()) {
            stopping.sort(Comparator.comparing(SecretUse::stopsLast));
            all.add(new WorkloadRestart(
                    stopping.stream().map(SecretUse::workload).toList(), List.of(), Guard.Scope.ALL, true));
        }
        return all;
    }

    /** The stack's CronJob that makes the servers load their files, if the system has one. */
    private List<JobRun> reloadJobs(Workload set, Credential.@Nullable Reload reload) {
        if (reload == null) {
            return List.of();
        }
        String name = Task.name(set.document().stack(), reload.cronJob());
        return manifests.stream()
                .filter(each -> isKind(each, "CronJob") && each.name().equals(name) && isSameStack(each, set))
                .map(JobRun::new)
                .toList();
    }

    /** Members with different values of a shared secret reject each other. */
    private boolean needsFullStop(Workload set, List<SecretUse> changed) {
        return changed.stream().anyMatch(use -> use.isShared() && !use.acceptsSpare())
                && (set.replicas() > 1 || system(set).size() > 1);
    }

    private WorkloadRestart rollingUpdate(Workload set, List<SecretUse> changed) {
        // The health checks in these pods still have the former password.
        boolean canCheck = changed.stream().noneMatch(SecretUse::isStored);
        return new WorkloadRestart(
                List.of(set), system(set), canCheck ? Guard.Scope.ROTATING : Guard.Scope.STAYING_PODS, false);
    }

    /** Tools in a pod may use a password that the server has stored. */
    private static boolean needsRestart(SecretUse use) {
        return use.setter() == null || use.credential().isUsedInPods();
    }

    /** Null unless the servers can load the change while they run. */
    private static @Nullable FileUpdate fileUpdate(RotationStep step, List<SecretUse> uses, boolean mustLoad) {
        SecretUse use =
                uses.stream().filter(each -> each.reload() != null).findFirst().orElse(null);
        if (use == null || uses.stream().anyMatch(other -> !other.secret().equals(use.secret()))) {
            return null;
        }
        String key = step.keys().getFirst();
        String file = updatedFile(use, key);
        return file == null ? null : new FileUpdate(use, key, file, mustLoad ? use.reload() : null);
    }

    /** The kubelet updates no mount with a subPath. */
    private static @Nullable String updatedFile(SecretUse use, String key) {
        Workload set = use.workload();
        for (MapNode mount : Nodes.maps(Nodes.named(set.containers(), use.container()), "volumeMounts")) {
            MapNode volume = Nodes.named(set.volumes(), Nodes.text(mount, "name"));
            List<MapNode> items = Nodes.maps(volume, "secret", "items");
            if (Nodes.text(volume, "secret", "secretName").equals(use.secret())
                    && mount.get("subPath") == null
                    && (items.isEmpty()
                            || items.stream()
                                    .anyMatch(item -> Nodes.text(item, "path").equals(key)))) {
                return Nodes.text(mount, "mountPath") + "/" + key;
            }
        }
        return null;
    }

    /** The Jobs that give passwords to the servers. A certificate needs none, and backups are no such Jobs. */
    private List<ReaderUpdate> jobs() {
        List<ReaderUpdate> jobs = new ArrayList<>();
        for (Workload job : plan.key().isEmpty() ? List.<Workload>of() : manifests) {
            boolean maintainsUsers = Nodes.contains(job.mainContainer(), SecurePaths.DESIRED_STATE);
            boolean isWanted = maintainsUsers
                    ? isKind(job, "CronJob")
                            && plan.uses().stream().anyMatch(use -> isSameStack(use.workload(), job))
                            && reads(job, plan.originals(), List.of(plan.key()))
                    : isKind(job, "Job")
                            && plan.uses().stream()
                                    .anyMatch(use -> use.workload().equals(job) && use.isOfClients());
            if (isWanted) {
                jobs.add(new JobRun(job));
            }
        }
        return jobs;
    }

    private List<ReaderUpdate> toClients(RotationStep step) {
        Set<String> servers = new HashSet<>();
        plan.uses().forEach(use -> servers.add(use.workload().document().toString()));
        return running.stream()
                .filter(each ->
                        !servers.contains(each.document().toString()) && reads(each, step.secrets(), step.keys()))
                .map(each -> (ReaderUpdate) new WorkloadRestart(List.of(each), system(each), Guard.Scope.ALL, false))
                .toList();
    }

    private static boolean reads(Workload workload, List<SecretNeed> secrets, List<String> keys) {
        return secrets.stream()
                .anyMatch(secret -> secret.namespace().equals(workload.namespace())
                        && SecretNeeds.reads(workload, secret.name(), keys));
    }

    private static boolean isKind(Workload workload, String kind) {
        return workload.document().kind().equals(kind);
    }

    private static boolean isSameStack(Workload one, Workload other) {
        return one.document().stackId().equals(other.document().stackId());
    }
}
