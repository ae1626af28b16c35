package dev.statefulstack.sequence;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * One stack as a script declares it, written as {@code db version=18.7 replicas=2}.
 *
 * @param values the settings that differ from their defaults
 */
public record Declaration(String name, Map<String, String> values) {
    /** A simulated server with this environment variable is OOM-killed at each start. */
    public static final String BAD_VARIABLE = "NEEDS_MORE_MEMORY";

    private static final Map<Declaration, String> MANIFESTS = new ConcurrentHashMap<>();

    public static Declaration parse(String text) {
        List<String> words = List.of(text.strip().split(" +"));
        Declaration declared = new Declaration(words.getFirst(), Map.of());
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.split("=", 2);
            declared = declared.with(pair[0], pair[1]);
        }
        return declared;
    }

    Subject subject() {
        return Subject.named(name);
    }

    public Declaration with(String setting, String value) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.put(setting, value);
        changed.remove(setting, standard(setting));
        return new Declaration(name, changed);
    }

    public String standard(String setting) {
        return subject().setting(setting).values().getFirst();
    }

    public String get(String setting) {
        return values.getOrDefault(setting, standard(setting));
    }

    public int number(String setting) {
        return Integer.parseInt(get(setting));
    }

    boolean hasBadTemplate() {
        return get(Subject.TEMPLATE.name()).equals("bad");
    }

    public boolean isStopped() {
        return get("stopped").equals("yes");
    }

    public String yaml() {
        return MANIFESTS.computeIfAbsent(
                this, declared -> subject().stack().apply(declared).yaml());
    }

    @Override
    public String toString() {
        return name + values.entrySet().stream().map(entry -> " " + entry).collect(Collectors.joining());
    }
}
