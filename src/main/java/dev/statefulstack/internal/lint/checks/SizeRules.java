package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import java.nio.charset.StandardCharsets;

/** Size limits of objects. Stacks also report them, at the user's line. */
public final class SizeRules {
    /** Bytes of all values of a ConfigMap or a Secret. Source: {@link #CONFIG_MAP}. */
    public static final int MAX_BYTES = 1 << 20;

    public static final Rule CONFIG_MAP = Rule.fatal(
            "config-map-too-large",
            "the API server rejects a ConfigMap of more than 1 MiB",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidateConfigMap");

    private SizeRules() {}

    /** As the API server counts a value. */
    public static long bytes(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length;
    }
}
