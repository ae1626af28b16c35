package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.values.Names;
import org.jspecify.annotations.Nullable;

/** Rules for object names. */
public final class NameRules {
    public static final Rule ILLEGAL = Rule.fatal(
            "name-illegal",
            "the API server rejects objects with invalid names",
            "apimachinery pkg/util/validation/validation.go");

    public static final Rule SET_TOO_LONG = Rule.fatal(
            "sts-name-too-long",
            "the label controller-revision-hash contains the name and 11 more characters, and a label value has at most"
                    + " 63; the API server accepts the StatefulSet and later rejects its pods",
            "kubernetes/kubernetes pkg/controller/history/controller_history.go; kubernetes issue 64023");

    static final Rule POD_TOO_LONG = Rule.error(
            "pod-name-too-long",
            "the name of a pod is also its host name and the value of a label, and both have at most 63 characters",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getPodName; RFC 1123");

    private NameRules() {}

    /** Checks the length of a StatefulSet's name. The fix depends on the parts that the name is made of. */
    public static @Nullable Violation checkSetName(String name, String fix) {
        return name.length() > Names.STATEFUL_SET
                ? new Violation(SET_TOO_LONG, "'" + name + "' has " + name.length() + " characters", fix)
                : null;
    }
}
