package dev.statefulstack.internal.model.action;

import static dev.statefulstack.internal.text.values.Lists.concat;

import dev.statefulstack.annotation.Internal;
import java.util.List;

/**
 * One RBAC permission, in the terms of a SelfSubjectAccessReview.
 *
 * @param namespace empty for that of kubectl's context, and for a cluster-scoped resource
 * @param group the API group; empty for the core group
 * @param resource the plural name, with its subresource if any: {@code pods/exec}
 */
@Internal
public record Permission(String namespace, String verb, String group, String resource) {
    /** Returns what {@code apply} must be allowed to do to run an action in a namespace, and to confirm its effect. */
    static List<Permission> neededBy(Operation kind, String namespace) {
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
            case Operation.Call call -> call.permissions(namespace);
            // An object that exists needs only patch, and a new one only create. The manifests do not show which it is.
            case Operation.Apply apply ->
                apply.documents().stream()
                        .flatMap(each -> Selection.of(each).permissions(each.namespace(), "create", "patch").stream())
                        .toList();
            case Operation.ExecWithSecret _, Operation.AwaitValue _ ->
                concat(toExec, ResourceType.SECRET.permissions(namespace, "get"));
            case Operation.InPod _, Operation.Routine _ -> toExec;
            case Operation.AwaitCapacity _ -> ResourceType.PVC.permissions(namespace, "get");
            case Operation.AwaitRuns _ -> ResourceType.CRON_JOB.permissions(namespace, "get");
            case Operation.AwaitTerminated _ -> ResourceType.POD.permissions(namespace, "list");
            case Operation.DeleteRuns _ ->
                concat(
                        ResourceType.CRON_JOB.permissions(namespace, "get"),
                        ResourceType.JOB.permissions(namespace, "get", "delete"));
            case Operation.KeepReplicas(var deployment) -> deployment.permissions(namespace, "patch");
            case Operation.RunJob(var job) -> Selection.of(job).permissions(job.namespace(), "create", "delete");
            case Operation.CheckVolumes _ -> toCheckVolumes;
            case Operation.MoveVolumes _, Operation.ReplaceMember _ ->
                concat(
                        toCheckVolumes,
                        ResourceType.POD.permissions(namespace, "delete"),
                        ResourceType.PVC.permissions(namespace, "patch", "delete"),
                        ResourceType.PV.permissions("", "get", "patch"));
            case Operation.Sleep _, Operation.Text _ -> List.of();
        };
    }
}
