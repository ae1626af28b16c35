package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.stored.IndexText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Groups the generated manifests of a folder by environment. */
public final class WrittenFiles {
    /** The file in the folder that lists them. */
    public static final String LIST = Index.FILE;

    private WrittenFiles() {}

    /**
     * Returns the manifests by environment, without Kustomizations.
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
        for (String name : IndexText.names(list)) {
            if (!name.equals(Layout.kustomizationFile()) && !name.endsWith("/" + Layout.kustomizationFile())) {
                files.computeIfAbsent(environment(name, environments), gone -> new ArrayList<>())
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
