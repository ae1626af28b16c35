package dev.statefulstack.internal.analysis.rules;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.stack.EnvReferences;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for environment variables. The sources are files of kubernetes/kubernetes. */
@Internal
public final class EnvRules {
    public static final Rule NAME = Rule.fatal(
            "env-name-illegal",
            "the API server rejects the variable name",
            "apimachinery pkg/util/validation/validation.go IsEnvVarName");

    /** The variable names that all Kubernetes versions accept. */
    private static final String GRAMMAR = "use letters, digits, '_', '-' and '.', not beginning with a digit";

    public static final Rule DUPLICATE = Rule.error(
            "env-duplicate-name",
            "the later variable replaces the earlier one; variables that are computed from the earlier one may differ",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables");

    public static final Rule BEFORE_DEFINITION = Rule.error(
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
     * Returns the fix for a name that the API server rejects, or null if the name is valid.
     *
     * @param version the oldest target version of Kubernetes; null for the newest
     */
    public static @Nullable String nameFix(String name, @Nullable KubernetesVersion version) {
        if (Names.isEnvName(name)) {
            return null;
        }
        if (!Names.isRelaxedEnvName(name)) {
            return GRAMMAR;
        }
        return version == null || version.isAtLeast(KubernetesVersion.ANY_ENV_NAME)
                ? null
                : GRAMMAR + "; Kubernetes accepts this name from " + KubernetesVersion.ANY_ENV_NAME + " on";
    }

    /** Whether a value is a password, judging by its name. {@code ALLOW_EMPTY_PASSWORD} is not one. */
    public static boolean isPassword(String name, String value) {
        return Redactor.isCredential(name, value);
    }

    /** Why a reference is not expanded, and the fix. */
    public record Unresolved(Rule rule, String what, String fix) {}

    /**
     * Explains a reference whose name is not defined.
     *
     * @param variable the variable whose value contains the reference
     * @param defined the names that are defined earlier
     * @param all all names in the list
     */
    public static Unresolved explain(String variable, String reference, Set<String> defined, Set<String> all) {
        String leading = EnvReferences.leadingName(reference);
        boolean operator = leading.length() < reference.length()
                && SHELL_OPERATORS.indexOf(reference.charAt(leading.length())) >= 0;
        if (operator && defined.contains(leading)) {
            return new Unresolved(
                    SHELL_SYNTAX,
                    variable + " contains $(" + reference + "), which is shell syntax",
                    "write $(" + leading + "), or compute the value in a shell: command [sh, -c, ...]");
        }
        if (all.contains(reference)) {
            return new Unresolved(
                    BEFORE_DEFINITION,
                    variable + " refers to $(" + reference + "), which is defined later",
                    "define " + reference + " before " + variable);
        }
        return new Unresolved(
                UNDEFINED,
                variable + " refers to $(" + reference + "), which is not defined",
                "define " + reference + " first, or write $$(" + reference + ") for the literal text");
    }
}
