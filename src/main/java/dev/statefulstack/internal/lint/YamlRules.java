package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.fields.KeyRules;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rules for YAML syntax and structure. */
public final class YamlRules {
    private static final Rule SYNTAX = Rule.fatal(
            "yaml-syntax",
            "the document was not checked, and kubectl rejects a file with invalid YAML",
            "sigs.k8s.io/yaml goyaml.v2");
    private static final Rule ENCODING = Rule.fatal(
            "yaml-syntax",
            "kubectl rejects the whole file, or replaces each character that it cannot decode",
            "sigs.k8s.io/yaml goyaml.v2/readerc.go");
    private static final Rule LOOSE_JSON = Rule.error(
            "json-syntax",
            "kubectl before 1.33 rejects the whole file: it parses a file that starts with { as JSON",
            "apimachinery 0.32 pkg/util/yaml/decoder.go YAMLOrJSONDecoder");
    private static final Rule LIMIT = Rule.fatal(
            "yaml-limit",
            "the file is larger than Kubernetes accepts, or exceeds the parser's limits; the rest of it was not checked",
            "Kubernetes API server: 3 MiB for a request");
    private static final Rule DUPLICATE = KeyRules.DUPLICATE;
    private static final Rule SEPARATOR = Rule.fatal(
            "yaml-bad-separator",
            "kubectl rejects the whole file, or silently skips objects",
            "apimachinery pkg/util/yaml/decoder.go YAMLReader");
    private static final Rule TEMPLATE = Rule.fatal(
            "yaml-template",
            "the template is not rendered, so the file was not checked",
            "Helm documentation: helm template");
    private static final Rule NO_MANIFEST = Rule.fatal(
            "yaml-no-manifest",
            "kubectl rejects the document: a manifest must be a map",
            "Kubernetes documentation: Objects");

    /** Rules whose finding means that a part of the file was not checked. */
    public static final List<String> INCOMPLETE = List.of(SYNTAX.id(), LIMIT.id(), TEMPLATE.id());

    private YamlRules() {}

    /**
     * Adds the finding.
     *
     * @param document the manifest that contains the problem; null if there is none
     */
    static void report(YamlProblem problem, Source source, @Nullable Document document, Report report) {
        Rule rule = rule(problem.kind(), source);
        if (document != null) {
            ScalarNode place = new ScalarNode(ScalarNode.Kind.NULL, "null", problem.position());
            document.report(rule, place, "", problem.what(), problem.fix());
        } else if (!problem.isRead()) {
            report.add(new Finding(rule, source.name(), problem.position(), problem.what(), problem.fix(), ""));
        }
    }

    /** A directory may contain other files, but a file that the user names must be a manifest. */
    private static Rule rule(YamlProblem.Kind kind, Source source) {
        Rule noManifest = NO_MANIFEST.as(Severity.INFO);
        return switch (kind) {
            case SYNTAX -> source.isMeantAsManifest() ? SYNTAX : noManifest;
            case ENCODING -> source.isMeantAsManifest() ? ENCODING : noManifest;
            case LOOSE_JSON -> LOOSE_JSON;
            case LIMIT -> LIMIT;
            case DUPLICATE_KEY -> DUPLICATE;
            case SEPARATOR -> SEPARATOR;
            case TEMPLATE -> source.explicit() ? TEMPLATE : TEMPLATE.as(Severity.INFO);
            case NO_MAP -> source.explicit() ? NO_MANIFEST : noManifest;
        };
    }
}
