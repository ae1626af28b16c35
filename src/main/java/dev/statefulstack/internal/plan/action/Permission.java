package dev.statefulstack.internal.plan.action;

import static dev.statefulstack.internal.text.values.Lists.concat;

import java.util.List;

/**
 * One RBAC permission, in the terms of a SelfSubjectAccessReview.
 *
 * @param namespace empty for that of kubectl's context, and for a cluster-scoped resource
 * @param group the API group; empty for the core group
 * @param resource the plural name, with its subresource if any: {@code pods/exec}
 */
public record Permission(String namespace, String verb, String group, String resource) {
    /** Returns what {@code apply} must be allowed to do to run an action in a namespace, and to confirm its effect. */
    static List<Permission> neededBy(ActionKind kind, String namespace) {
        List<Permission> toExec = concat(
                ResourceType.POD.permissions(namespace, "get"),
                ResourceType.POD.subresource("exec").permissions(namespace, "create"));
        List<Permission> toCheckVolumes = concat(
                toExec,
                ResourceType.POD.permissions(namespace, "list"),
                ResourceType.STATEFUL_SET.permissions(namespace, "list"),
                ResourceType.PVC.permissions(namespace, "get"),
                ResourceType.STORAGE_CLASS.permissions("", "list"));
        return switch (kind) {
            case ActionKind.KubectlCall call -> call.permissions(namespace);
            // An object that exists needs only patch, and a new one only create. The manifests do not show which it is.
            case ActionKind.ApplyManifests apply ->
                apply.documents().stream()
                        .flatMap(each -> Selection.of(each).permissions(each.namespace(), "create", "patch").stream())
                        .toList();
            case ActionKind.ExecWithSecret _, ActionKind.AwaitValue _ ->
                concat(toExec, ResourceType.SECRET.permissions(namespace, "get"));
            case ActionKind.InPod _, ActionKind.SystemProcedure _ -> toExec;
            case ActionKind.AwaitCapacity _ -> ResourceType.PVC.permissions(namespace, "get");
            case ActionKind.AwaitRuns _ -> ResourceType.CRON_JOB.permissions(namespace, "get");
            case ActionKind.AwaitTerminated _ -> ResourceType.POD.permissions(namespace, "list");
            case ActionKind.DeleteRuns _ ->
                concat(
                        ResourceType.CRON_JOB.permissions(namespace, "get"),
                        ResourceType.JOB.permissions(namespace, "get", "delete"));
            case ActionKind.KeepReplicas(var deployment) -> deployment.permissions(namespace, "patch");
            case ActionKind.RunJob(var job) -> Selection.of(job).permissions(job.namespace(), "create", "delete");
            case ActionKind.CheckVolumes _ -> toCheckVolumes;
            case ActionKind.MoveVolumes _, ActionKind.ReplaceMember _ ->
                concat(
                        toCheckVolumes,
                        ResourceType.POD.permissions(namespace, "delete"),
                        ResourceType.PVC.permissions(namespace, "patch", "delete"),
                        ResourceType.PV.permissions("", "get", "patch"));
            case ActionKind.Sleep _, ActionKind.ManualCommand _ -> List.of();
        };
    }
}
