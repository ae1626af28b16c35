package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for environment variables. The sources are files of kubernetes/kubernetes. */
public final class EnvRules {
    static final Rule NAME = Rule.fatal(
            "env-name-illegal",
            "the API server rejects the variable name",
            "apimachinery pkg/util/validation/validation.go IsEnvVarName");

    /** The variable names that all Kubernetes versions accept. */
    private static final String GRAMMAR = "use letters, digits, '_', '-' and '.', not beginning with a digit";

    public static final Rule DUPLICATE = Rule.error(
            "env-duplicate-name",
            "the later variable replaces the earlier one; variables that are computed from the earlier one may differ",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables");

    static final Rule BEFORE_DEFINITION = Rule.error(
            "env-ref-before-definition",
            "Kubernetes expands only variables that are defined earlier in the list; other references stay literal",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables");

    public static final Rule UNDEFINED = Rule.error(
            "env-ref-undefined",
            "Kubernetes does not expand undefined variables, so the server reads the literal reference",
            "kubernetes/kubernetes third_party/forked/golang/expansion/expand.go");

    public static final Rule SHELL_SYNTAX = Rule.error(
            "env-shell-syntax-in-ref",
            "Kubernetes is not a shell: it treats everything between the parentheses as the variable name",
            "kubernetes/kubernetes third_party/forked/golang/expansion/expand.go tryReadVariableName");

    public static final Rule COLLAPSED = Rule.warning(
            "env-dollar-collapsed",
            "in variables, command and args, Kubernetes reduces $$ to $, so the process receives a different string",
            "kubernetes/kubernetes third_party/forked/golang/expansion/expand.go Expand");
    public static final Rule PASSWORD = Rule.warning(
            "env-password-as-text",
            "anyone who can read the manifests or their repository can read the password",
            "statefulstack");

    public static final Rule ZONE_LABEL = Rule.fatal(
            "zone-label-missing",
            "if a pod lacks the label, the variable is empty, so all members get the same zone",
            "kubernetes/enhancements KEP-4742");

    /** The operators of shell parameter expansion. */
    private static final String SHELL_OPERATORS = "#%:/^,[";

    private EnvRules() {}

    /**
     * Checks that the API server accepts the name of a variable.
     *
     * @param version the oldest target version of Kubernetes; null for the newest
     */
    public static @Nullable Violation checkName(String name, @Nullable KubernetesVersion version) {
        if (Names.isEnvName(name)) {
            return null;
        }
        String what = "'" + name + "' is not a valid name for an environment variable";
        if (!Names.isRelaxedEnvName(name)) {
            return new Violation(NAME, what, GRAMMAR);
        }
        String fix = GRAMMAR + "; Kubernetes accepts this name from " + KubernetesVersion.ANY_ENV_NAME + " on";
        return version == null || version.isAtLeast(KubernetesVersion.ANY_ENV_NAME)
                ? null
                : new Violation(NAME, what, fix);
    }

    /** Detects a password as a literal value, judging by its name. {@code ALLOW_EMPTY_PASSWORD} is not one. */
    public static @Nullable Violation checkPassword(String name, String value) {
        if (!Redactor.isCredential(name, value)) {
            return null;
        }
        return new Violation(
                PASSWORD,
                "the value of " + name + " is a password",
                "read it from a Secret: valueFrom.secretKeyRef",
                "call .envFromSecret(\"" + name + "\", \"my-secret\", \"password\")");
    }

    /** Checks that Kubernetes expands each reference in a variable's value. The sets are those of {@link #explain}. */
    public static List<Violation> checkReferences(String name, String value, Set<String> defined, Set<String> all) {
        List<Violation> unresolved = new ArrayList<>();
        for (String reference : EnvReferences.in(value)) {
            if (!defined.contains(reference)) {
                unresolved.add(explain(name, reference, defined, all));
            }
        }
        return unresolved;
    }

    /**
     * Explains a reference whose name is not defined.
     *
     * @param variable the variable whose value contains the reference
     * @param defined the names that are defined earlier
     * @param all all names in the list
     */
    public static Violation explain(String variable, String reference, Set<String> defined, Set<String> all) {
        String leading = EnvReferences.leadingName(reference);
        boolean operator = leading.length() < reference.length()
                && SHELL_OPERATORS.indexOf(reference.charAt(leading.length())) >= 0;
        if (operator && defined.contains(leading)) {
            return new Violation(
                    SHELL_SYNTAX,
                    variable + " contains $(" + reference + "), which is shell syntax",
                    "write $(" + leading + "), or compute the value in a shell: command [sh, -c, ...]");
        }
        if (all.contains(reference)) {
            return new Violation(
                    BEFORE_DEFINITION,
                    variable + " refers to $(" + reference + "), which is defined later",
                    "define " + reference + " before " + variable);
        }
        return new Violation(
                UNDEFINED,
                variable + " refers to $(" + reference + "), which is not defined",
                "define " + reference + " first, or write $$(" + reference + ") for the literal text");
    }
}
