package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.diff.Difference;
import java.util.List;

/** Tells a user which option to take out of a change. */
final class OptionNames {
    /** The fields that only hold others. */
    private static final List<String> PARENTS = List.of("spec", "template", "metadata", "containers", "initContainers");

    private OptionNames() {}

    /** Names the options of a stack that set a field of its StatefulSet, or else the field. */
    static String of(Difference difference) {
        String field = field(difference);
        return switch (field.isEmpty() && difference.path().contains("configMap") ? "configuration" : field) {
            case "configuration" -> "the configuration (such as .config)";
            case "volumeClaimTemplates" -> ".storage";
            case "replicas" -> ".replicas";
            case "resources" -> ".cpu or .memory";
            case "" -> difference.path(0);
            default -> field;
        };
    }

    /** {@code readinessProbe}, or {@code env TZ}; empty for a field that only follows another. */
    private static String field(Difference difference) {
        List<String> path = difference.path();
        if (path.contains(Labels.CONFIG_CHECKSUM)) {
            return "configuration";
        }
        if (path.contains(Labels.VERSION)
                || (path.contains("volumes") && path.contains("configMap") && path.contains("name"))) {
            return "";
        }
        for (int i = 0; i < path.size(); i++) {
            String key = path.get(i);
            if (!PARENTS.contains(key) && !key.startsWith("[")) {
                String item = difference.segment(i + 1);
                return key.equals("env") && item.startsWith("[") ? "env " + item.substring(1, item.length() - 1) : key;
            }
        }
        return path.contains("initContainers") ? "initContainers" : "containers";
    }
}
