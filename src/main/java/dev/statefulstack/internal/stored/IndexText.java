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

    /** Followed by an environment that {@code generate} has left behind its stacks, and by the checksum of its files. */
    public static final String PENDING = "# pending ./";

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
        return byEnvironment(list, CONTEXT);
    }

    /** Returns the checksums of the pending environments in the text of an index. */
    public static Map<String, String> pending(String list) {
        return byEnvironment(list, PENDING);
    }

    private static Map<String, String> byEnvironment(String list, String prefix) {
        Map<String, String> values = new TreeMap<>();
        for (String line : list.lines().toList()) {
            int colon = line.indexOf(':');
            if (line.startsWith(prefix) && colon > 0) {
                values.put(
                        line.substring(prefix.length(), colon),
                        line.substring(colon + 1).strip());
            }
        }
        return values;
    }

    /**
     * Returns the text of an index. Contexts are here and in no object, because their names mean nothing in a cluster.
     *
     * @param contexts of all environments, since one without a context may lie in the folder of another
     * @param pending checksums by environment
     */
    public static String of(
            String owner, List<String> names, Map<String, String> contexts, Map<String, String> pending) {
        StringBuilder text = new StringBuilder(HEADER);
        if (!owner.isEmpty()) {
            text.append(OWNER).append(owner).append('\n');
        }
        if (contexts.values().stream().anyMatch(context -> !context.isEmpty())) {
            contexts.forEach((environment, context) -> text.append((CONTEXT + environment + ": " + context).strip())
                    .append('\n'));
        }
        pending.forEach((environment, checksum) -> text.append(PENDING)
                .append(environment)
                .append(": ")
                .append(checksum)
                .append('\n'));
        for (String name : names) {
            text.append(name).append('\n');
        }
        return text.toString();
    }
}
