package dev.statefulstack.compat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.yaml.snakeyaml.Yaml;

/** Lists the paths of all fields in a command's JSON output. */
public final class JsonFields {
    private JsonFields() {}

    /** JSON is YAML, and its reader is at hand. */
    public static Set<String> of(String json) {
        Set<String> fields = new TreeSet<>();
        collect("", new Yaml().load(json), fields);
        return fields;
    }

    private static void collect(String path, Object value, Set<String> fields) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, below) -> {
                fields.add(path + "." + key);
                collect(path + "." + key, below, fields);
            });
        } else if (value instanceof List<?> list) {
            list.forEach(below -> collect(path + "[]", below, fields));
        }
    }
}
