package dev.statefulstack.kube;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.ObjectMapper;

/** The objects of every-field.yaml, to be changed one value at a time. A path has names of fields and numbers of items. */
public final class EveryField {
    private static final Path FILE = Path.of("src/test/resources/kube/every-field.yaml");
    private static final ObjectMapper JSON = new ObjectMapper();

    private EveryField() {}

    public static List<Map<String, Object>> objects() {
        try {
            List<Map<String, Object>> objects = new ArrayList<>();
            for (Object object : new Yaml().loadAll(Files.readString(FILE))) {
                objects.add(map(object));
            }
            return objects;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All values that are neither a map nor a list. */
    public static List<List<Object>> scalars(Map<String, Object> object) {
        List<List<Object>> paths = new ArrayList<>();
        scalars(object, List.of(), paths);
        return paths;
    }

    private static void scalars(Object value, List<Object> path, List<List<Object>> paths) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, inner) -> scalars(inner, plus(path, key), paths));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                scalars(list.get(i), plus(path, i), paths);
            }
        } else {
            paths.add(path);
        }
    }

    /** Kubernetes 1.37.3 panics at a success policy without completions. */
    public static boolean breaksTheServer(String object) {
        return object.contains("\"successPolicy\"") && !object.contains("\"completions\"");
    }

    public static String json(Object object) {
        return JSON.writeValueAsString(object);
    }

    public static @Nullable Object at(Object object, List<Object> path) {
        Object at = object;
        for (Object step : path) {
            at = at instanceof Map<?, ?> map ? map.get(step) : ((List<?>) at).get((Integer) step);
        }
        return at;
    }

    /** A copy with another value at the path, or without any where it is null. */
    public static Map<String, Object> with(Map<String, Object> object, List<Object> path, @Nullable Object value) {
        return map(put(object, path, value));
    }

    private static @Nullable Object put(Object within, List<Object> path, @Nullable Object value) {
        if (path.isEmpty()) {
            return value;
        }
        Object step = path.getFirst();
        List<Object> rest = path.subList(1, path.size());
        boolean remove = value == null && rest.isEmpty();
        if (within instanceof List<?> list) {
            List<Object> copy = new ArrayList<>(list);
            int index = (Integer) step;
            if (remove) {
                copy.remove(index);
            } else if (index == copy.size()) {
                copy.add(value);
            } else {
                copy.set(index, put(copy.get(index), rest, value));
            }
            return copy;
        }
        Map<String, Object> copy = new LinkedHashMap<>(map(within));
        if (remove) {
            copy.remove(step);
        } else {
            copy.put((String) step, put(copy.getOrDefault(step, Map.of()), rest, value));
        }
        return copy;
    }

    public static List<Object> plus(List<Object> path, Object step) {
        List<Object> longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }

    @SuppressWarnings("unchecked")
    public static Map<String, Object> map(@Nullable Object value) {
        return (Map<String, Object>) value;
    }
}
