package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.findings.Rule;

/** Rules about the keys of YAML, for files and for the strings of {@code Environment.with}. */
public final class KeyRules {
    public static final Rule DUPLICATE = Rule.warning(
            "yaml-duplicate-key",
            "kubectl silently uses the last one, and strict parsers reject the file",
            "sigs.k8s.io/yaml goyaml.v2/decode.go");

    private KeyRules() {}
}
