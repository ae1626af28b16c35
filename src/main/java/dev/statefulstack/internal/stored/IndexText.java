package dev.statefulstack.internal.stored;

import dev.statefulstack.internal.text.yaml.ConflictMarkers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The text of the index {@code .statefulstack}: one file name in each line. All other facts are comments, which a reader may skip. */
public final class IndexText {
    private static final String COMMENT = "#";

    public static final String OWNER = "# owner: ";

    /** Followed by the environment, whose name has neither a space nor a colon. */
    private static final String CONTEXT = "# kubectl context of ./";

    private static final String HEADER = "# Files that statefulstack wrote here, and deletes when their stack is gone."
            + " Keep this list with them.\n";

    private IndexText() {}

    /** Returns the owners that the text of an index names: at most one, unless it was edited or merged. */
    public static List<String> owners(String list) {
        return list.lines()
                .filter(line -> line.startsWith(OWNER))
                .map(line -> line.substring(OWNER.length()))
                .toList();
    }

    /** Returns the file names in the text of an index, in their order. A merge conflict has those of both branches. */
    public static List<String> names(String list) {
        List<String> names = new ArrayList<>();
        for (String line : list.lines().toList()) {
            if (!line.startsWith(COMMENT) && !line.isBlank() && !ConflictMarkers.isMarker(line)) {
                names.add(line);
            }
        }
        return names;
    }

    /** Returns the kubectl contexts in the text of an index, by environment; empty for one that names none. */
    public static Map<String, String> contexts(String list) {
        Map<String, String> contexts = new TreeMap<>();
        for (String line : list.lines().toList()) {
            int colon = line.indexOf(':');
            if (line.startsWith(CONTEXT) && colon > 0) {
                contexts.put(
                        line.substring(CONTEXT.length(), colon),
                        line.substring(colon + 1).strip());
            }
        }
        return contexts;
    }

    /**
     * Returns the text of an index. Contexts are here and in no object, because their names mean nothing in a cluster.
     *
     * @param contexts of all environments, since one without a context may lie in the folder of another
     */
    public static String of(String owner, List<String> names, Map<String, String> contexts) {
        StringBuilder text = new StringBuilder(HEADER);
        if (!owner.isEmpty()) {
            text.append(OWNER).append(owner).append('\n');
        }
        if (contexts.values().stream().anyMatch(context -> !context.isEmpty())) {
            contexts.forEach((environment, context) -> text.append((CONTEXT + environment + ": " + context).strip())
                    .append('\n'));
        }
        for (String name : names) {
            text.append(name).append('\n');
        }
        return text.toString();
    }
}
