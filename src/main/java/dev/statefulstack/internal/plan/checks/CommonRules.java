package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.internal.findings.Rule;

/** Rules that objects of several kinds share. */
public final class CommonRules {
    public static final Rule IN_PLACE =
            Rule.info("change-in-place", "this change does not replace pods", "Kubernetes API reference");
    public static final Rule CREATED = Rule.info("change-created", "the object is new", "Kubernetes API reference");
    static final Rule KEPT = Rule.info(
            "change-kept",
            "the API server keeps the value that it allocated, unless a manifest sets another one",
            "kubernetes/kubernetes pkg/registry/core/service/storage patchAllocatedValues");
    public static final Rule METADATA = Rule.info(
            "change-metadata",
            "the object's labels and annotations do not affect its pods, which get theirs from the pod template",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getPatch");
    static final Rule GONE = Rule.warning(
            "change-object-left",
            "kubectl apply never deletes objects, so that takes a step of its own, or a tool that prunes",
            "Kubernetes documentation: declarative management of objects");
    public static final Rule DATA_LEFT = Rule.info(
            "login-data-not-deleted", "the Job never deletes a database, keyspace or virtual host", "statefulstack");
    public static final Rule LOGIN_FIRST = Rule.info(
            "application-needs-login-first",
            "the new pods cannot connect until the servers have their user and grants",
            "statefulstack");

    private CommonRules() {}

    /** Whether the rule is self-explanatory, so that reports omit its id and explanation. */
    public static boolean isPlain(Rule rule) {
        return rule.equals(IN_PLACE) || rule.equals(CREATED) || rule.equals(KEPT) || rule.equals(METADATA);
    }
}
