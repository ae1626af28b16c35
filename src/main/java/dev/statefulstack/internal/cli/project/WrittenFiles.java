package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.yaml.ChartFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        Set<String> names = new LinkedHashSet<>(IndexText.names(list));
        for (String name : names) {
            Matcher inChart = IN_CHART.matcher(name);
            boolean isInChart = inChart.matches() && names.contains(inChart.group(1) + ChartFiles.CHART);
            boolean isManifest = isInChart
                    ? inChart.group(2).startsWith(ChartFiles.MANIFESTS + "/")
                    : !name.equals(Layout.kustomizationFile()) && !name.endsWith("/" + Layout.kustomizationFile());
            if (isManifest) {
                String place = isInChart ? inChart.group(1) + ChartFiles.CHART : name;
                files.computeIfAbsent(environment(place, environments), gone -> new ArrayList<>())
                        .add(name);
            }
        }
        return files;
    }

    static String environment(String file, Collection<String> environments) {
        String deepest = "";
        for (String environment : environments) {
            if (file.startsWith(environment + "/") && environment.length() > deepest.length()) {
                deepest = environment;
            }
        }
        int slash = file.lastIndexOf('/');
        boolean isGone = deepest.isEmpty() && !environments.contains("") && slash > 0;
        return isGone ? file.substring(0, slash) : deepest;
    }
}
