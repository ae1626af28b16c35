package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.yaml.ChartFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Groups the generated manifests of a folder by environment. */
public final class WrittenFiles {
    /** The file in the folder that lists them. */
    public static final String LIST = Index.FILE;

    /** A chart's folder with its slash, and a file in it. */
    private static final Pattern IN_CHART = Pattern.compile("(|.*/)(" + Pattern.quote(ChartFiles.CHART) + "|"
            + Pattern.quote(ChartFiles.TEMPLATE) + "|" + ChartFiles.MANIFESTS + "/[^/]+(?<!/"
            + Pattern.quote(ChartFiles.CHART) + "))");

    private static final Pattern ANNOTATION =
            Pattern.compile("(?m)^    " + Pattern.quote(Labels.ENVIRONMENT) + ": ['\"]?([\\w./-]+)");

    private WrittenFiles() {}

    /**
     * Returns the manifests by environment, without Kustomizations and the other files of charts.
     *
     * @param list the text of {@link #LIST}
     * @param environments the project's; a file belongs to the one with the deepest folder. The files of a removed
     *     environment are last, under the name of their folder
     */
    public static Map<String, List<String>> byEnvironment(String list, Collection<String> environments) {
        Map<String, List<String>> files = new LinkedHashMap<>();
        for (String environment : environments) {
            files.put(environment, new ArrayList<>());
        }
        Set<String> known = new HashSet<>(environments);
        Set<String> names = new LinkedHashSet<>(IndexText.names(list));
        for (String name : names) {
            Matcher inChart = IN_CHART.matcher(name);
            boolean isInChart = inChart.matches() && names.contains(inChart.group(1) + ChartFiles.CHART);
            boolean isManifest = isInChart
                    ? inChart.group(2).startsWith(ChartFiles.MANIFESTS + "/")
                    : !name.equals(Layout.kustomizationFile()) && !name.endsWith("/" + Layout.kustomizationFile());
            if (isManifest) {
                String place = isInChart ? inChart.group(1) + ChartFiles.CHART : name;
                files.computeIfAbsent(environment(place, known), gone -> new ArrayList<>())
                        .add(name);
            }
        }
        return files;
    }

    /**
     * Returns the project's environments, and then the removed ones whose files would otherwise get another kubectl context than the index
     * records.
     */
    public static Set<String> withRemoved(String list, Map<String, Project.Folder> declared) {
        Set<String> all = new LinkedHashSet<>(declared.keySet());
        IndexText.contexts(list).forEach((name, context) -> {
            Project.Folder around = declared.get(environment(name + "/", declared.keySet()));
            if (around == null || !context.equals(around.context().name())) {
                all.add(name);
            }
        });
        return all;
    }

    /**
     * Returns the environments that an index and some of its files name, sorted. A path alone does not tell an environment's directory
     * from a stack's.
     *
     * @param texts by their names in the index
     */
    static Set<String> environments(String list, Map<String, String> texts) {
        Set<String> names = new TreeSet<>(IndexText.contexts(list).keySet());
        names.addAll(IndexText.pending(list).keySet());
        texts.forEach((file, text) -> {
            Matcher annotation = ANNOTATION.matcher(text);
            if (annotation.find() && file.startsWith(annotation.group(1) + "/")) {
                names.add(annotation.group(1));
            }
        });
        return names;
    }

    /** Returns the kubectl context of the environment that has this directory; empty for none. */
    public static String context(String list, String directory) {
        Map<String, String> contexts = IndexText.contexts(list);
        return contexts.getOrDefault(environment(directory + "/", contexts.keySet()), "");
    }

    static String environment(String file, Set<String> environments) {
        int last = file.lastIndexOf('/');
        for (int slash = last; slash > 0; slash = file.lastIndexOf('/', slash - 1)) {
            if (environments.contains(file.substring(0, slash))) {
                return file.substring(0, slash);
            }
        }
        boolean isGone = !environments.contains("") && last > 0;
        return isGone ? file.substring(0, last) : "";
    }
}
