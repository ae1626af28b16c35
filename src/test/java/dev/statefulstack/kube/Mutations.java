package dev.statefulstack.kube;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.ObjectMapper;

/**
 * Every single change of a manifest: a field more or less, another value, the same amount in another notation, a default
 * written out or left out, an item of a list more or less, a list in another order. Which texts a field may hold, and what its default is, the API
 * server's own code says.
 */
public final class Mutations {
    /**
     * One change. Both manifests are JSON, which is YAML as well.
     *
     * @param what {@code spec.replicas: 3 -> 4}
     * @param refusal why the API server does not take {@code after} as a new object; empty where it does
     */
    public record Mutation(String what, String before, String after, String refusal) {
        @Override
        public String toString() {
            return what;
        }
    }

    private static final List<String> IDENTITY = List.of("apiVersion", "kind", "metadata.name", "metadata.namespace");
    private static final Pattern SUPPORTED = Pattern.compile("supported values: ((?:\"[^\"]*\"(?:, )?)+)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");
    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,9})(|Ki|Mi|Gi)");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ApiServer server;
    private final Object manifest;
    private final String before;
    private final List<Mutation> found = new ArrayList<>();

    private Mutations(ApiServer server, String before) {
        this.server = server;
        this.before = before;
        manifest = parse(before);
    }

    /** The documents of a text, each as JSON. */
    public static List<String> documents(String yaml) {
        Iterable<Object> documents = new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(yaml);
        return StreamSupport.stream(documents.spliterator(), false)
                .filter(Objects::nonNull)
                .map(JSON::writeValueAsString)
                .toList();
    }

    /** All changes of one document. */
    public static List<Mutation> of(ApiServer server, String manifest) {
        Mutations mutations = new Mutations(server, manifest);
        mutations.inside("", mutations.manifest);
        mutations.filledIn("");
        return mutations.found;
    }

    // Each change is made in the one manifest, written down, and taken back.

    private void inside(String path, Object node) {
        if (node instanceof Map) {
            Map<String, Object> map = map(node);
            for (String key : List.copyOf(map.keySet())) {
                String field = path.isEmpty() ? key : path + "." + key;
                if (IDENTITY.contains(field)) {
                    continue;
                }
                Object value = map.remove(key);
                if (!field.equals("metadata")
                        && writeBothWays(field + " is gone", before).isEmpty()) {
                    filledIn(field);
                }
                map.put(key, value);
                value(field, value, other -> map.put(key, other));
            }
        } else if (node instanceof List) {
            List<Object> list = list(node);
            for (int i = 0; i < list.size(); i++) {
                int index = i;
                String item = path + "[" + i + "]";
                Object value = list.remove(i);
                writeBothWays(item + " is gone", before);
                list.add(i, value);
                value(item, value, other -> list.set(index, other));
            }
            if (list.size() > 1) {
                Collections.reverse(list);
                write(path + " has another order", before);
                Collections.reverse(list);
            }
        }
    }

    private void value(String path, Object value, Consumer<Object> place) {
        switch (value) {
            case Map<?, ?> _, List<?> _ -> inside(path, value);
            case Boolean truth -> replace(path, value, !truth, place);
            case Number number -> {
                replace(path, value, number.longValue() + 1, place);
                replace(path, value, 0L, place);
            }
            default -> {
                Matcher supported = SUPPORTED.matcher(replace(path, value, value + "x", place));
                if (supported.find()) {
                    for (String member : QUOTED.matcher(supported.group(1))
                            .results()
                            .map(quoted -> quoted.group(1))
                            .toList()) {
                        replace(path, value, member, place);
                    }
                }
                for (String amount : amounts(value.toString())) {
                    replace(path, value, amount, place);
                }
            }
        }
    }

    /** The same amount in other notations, and a larger one. */
    private static List<String> amounts(String amount) {
        Matcher matcher = AMOUNT.matcher(amount);
        if (!matcher.matches()) {
            return List.of();
        }
        long number = Long.parseLong(matcher.group(1));
        String more = number + 1 + matcher.group(2);
        return switch (matcher.group(2)) {
            case "Ki" -> List.of(Long.toString(number << 10), more);
            case "Mi" -> List.of(Long.toString(number << 20), (number << 10) + "Ki", more);
            case "Gi" -> List.of(Long.toString(number << 30), (number << 10) + "Mi", more);
            default -> List.of(number + "000m", number + "e0", more);
        };
    }

    private String replace(String path, Object value, Object other, Consumer<Object> place) {
        if (other.equals(value)) {
            return "";
        }
        place.accept(other);
        String refusal = write(path + ": " + value + " -> " + other, before);
        place.accept(value);
        return refusal;
    }

    /** What the server fills in. */
    private void filledIn(String only) {
        defaults("", only, manifest, parse(server.stored(JSON.writeValueAsString(manifest))));
    }

    private void defaults(String path, String only, Object written, Object stored) {
        if (written instanceof Map && stored instanceof Map) {
            map(stored).forEach((key, value) -> {
                String field = path.isEmpty() ? key : path + "." + key;
                if (map(written).containsKey(key)) {
                    defaults(field, only, map(written).get(key), value);
                } else if (only.isEmpty() ? !path.equals("metadata") && !field.equals("status") : field.equals(only)) {
                    String without = JSON.writeValueAsString(manifest);
                    map(written).put(key, value);
                    writeBothWays(field + " has its default " + value, without);
                    map(written).remove(key);
                }
            });
        } else if (written instanceof List && stored instanceof List) {
            for (int i = 0; i < Math.min(list(written).size(), list(stored).size()); i++) {
                defaults(
                        path + "[" + i + "]",
                        only,
                        list(written).get(i),
                        list(stored).get(i));
            }
        }
    }

    private String writeBothWays(String what, String from) {
        String refusal = write(what, from);
        if (refusal.isEmpty()) {
            found.add(new Mutation("back from " + what, JSON.writeValueAsString(manifest), from, ""));
        }
        return refusal;
    }

    private String write(String what, String from) {
        String after = JSON.writeValueAsString(manifest);
        String refusal = server.create(after).getFirst().why();
        found.add(new Mutation(what, from, after, refusal));
        return refusal;
    }

    private static Object parse(String json) {
        return new Yaml(new SafeConstructor(new LoaderOptions())).load(json);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object node) {
        return (Map<String, Object>) node;
    }

    @SuppressWarnings("unchecked")
    private static List<Object> list(Object node) {
        return (List<Object>) node;
    }
}
