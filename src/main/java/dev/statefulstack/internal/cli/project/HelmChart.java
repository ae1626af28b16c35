package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.yaml.ChartFiles;
import dev.statefulstack.stack.Environments;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Wraps an environment's manifests in a chart. Helm copies them as files, so it evaluates none of their text. */
final class HelmChart {
    /** So that the chart's name is also a valid release name. Source: helm/helm pkg/chart/v2/util/validate_name.go. */
    private static final int LONGEST_NAME = 53;

    private static final String HEADING =
            ChartFiles.HEADING + " Do not edit: change the source, then run \"generate\" again.\n";

    /** Source of the deletion: helm/helm pkg/engine/engine.go. */
    private static final String TEMPLATE = Template.load("helm/manifests.tpl").fill("directory", ChartFiles.MANIFESTS);

    private HelmChart() {}

    /** Returns the chart's files other than the manifests, by name. */
    static Map<String, Supplier<String>> files(String environment) {
        Map<String, Supplier<String>> files = new LinkedHashMap<>();
        files.put(ChartFiles.CHART, () -> HEADING + metadata(environment));
        files.put(ChartFiles.TEMPLATE, () -> HEADING + TEMPLATE);
        return files;
    }

    /** The version is constant, because one derived from the content would conflict in every merge of two branches. */
    private static String metadata(String environment) {
        return """
                apiVersion: v2
                name: "%s"
                description: Manifests that statefulstack generated. The chart has no values.
                type: application
                version: 1.0.0
                """.formatted(name(environment));
    }

    /** Returns {@code eu-production} for {@code eu/Production}. */
    static String name(String environment) {
        String words = environment.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String name = words.substring(0, Math.min(words.length(), LONGEST_NAME)).replaceAll("^-|-$", "");
        return name.isEmpty() ? "statefulstack" : name;
    }

    /**
     * Checks that each environment can be a chart of its own.
     *
     * @throws UserError if one's folder is in another's, or two charts would have the same name
     */
    static void validate(Collection<String> environments, boolean kustomization) throws UserError {
        if (kustomization) {
            throw UserError.unreadable("--kustomization cannot be combined with the layout helm"
                    + "\n  why: Argo CD and Flux would treat the directory as either a chart or a kustomization"
                    + "\n  fix: remove --kustomization (in a POM, <kustomization>), or use another layout");
        }
        NavigableSet<String> sorted = new TreeSet<>(environments);
        Map<String, String> byChart = new HashMap<>();
        for (String environment : sorted) {
            String prefix = environment.isEmpty() ? "" : environment + "/";
            String inner = sorted.higher(prefix);
            if (inner != null && inner.startsWith(prefix)) {
                throw UserError.wrong("the chart of " + Environments.title(environment) + " would contain that of "
                        + inner
                        + "\n  why: Helm packages every file below a chart's directory, and stores it in the release"
                        + "\n  fix: give the outer environment a name such as " + prefix
                        + "main, or use another layout");
            }
            String twin = byChart.putIfAbsent(name(environment), environment);
            if (twin != null) {
                throw UserError.wrong("the charts of " + twin + " and " + environment + " would both be named "
                        + name(environment)
                        + "\n  why: in a chart repository, one would replace the other"
                        + "\n  fix: rename one of the environments");
            }
        }
    }
}
