package dev.statefulstack.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The command line of one kubectl call. */
final class Arguments {
    private static final List<String> WITH_VALUE = List.of("-o", "-f", "-l", "-n", "-c", "-p");
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    final String verb;
    final List<String> words = new ArrayList<>();
    final Map<String, String> options = new TreeMap<>();

    /** What follows {@code --}. */
    String command = "";

    Arguments(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (argument.equals("--")) {
                command = String.join(" ", arguments.subList(i + 1, arguments.size()));
                break;
            } else if (WITH_VALUE.contains(argument)) {
                options.put(argument.equals("-l") ? "--selector" : argument, arguments.get(++i));
            } else if (argument.startsWith("-")) {
                String[] parts = argument.split("=", 2);
                options.put(parts[0], parts.length == 2 ? parts[1] : "true");
            } else {
                words.add(argument);
            }
        }
        String first = words.removeFirst();
        verb = first.equals("rollout") ? words.removeFirst() : first;
    }

    String option(String name) {
        return options.getOrDefault(name, "");
    }

    /** Whether the call has nothing but its output as a result. */
    boolean onlyReads() {
        return verb.matches("get|describe|logs|version|config|auth") || options.containsKey("--dry-run");
    }

    /** Returns the keys of the {@link Store} that it names. They need not exist. */
    List<String> keys(Store store) {
        List<String> names = words.stream().filter(word -> !word.contains("=")).toList();
        if (names.getFirst().contains("/")) {
            return names.stream()
                    .map(name -> kind(name.split("/", 2)[0]) + "/" + name.split("/", 2)[1])
                    .toList();
        }
        List<String> keys = new ArrayList<>();
        for (String word : names.getFirst().split(",", -1)) {
            names.stream().skip(1).forEach(name -> keys.add(kind(word) + "/" + name));
            if (names.size() == 1) {
                store.all(kind(word)).stream()
                        .filter(this::selects)
                        .map(Store::key)
                        .forEach(keys::add);
            }
        }
        return List.copyOf(keys);
    }

    private static String kind(String word) {
        return word.replaceFirst("\\..*", "")
                .replaceFirst("ies$", "y")
                .replaceFirst("(?<=ss)es$|s$", "")
                .replace("pvc", "persistentvolumeclaim");
    }

    private boolean selects(JsonNode object) {
        String field = option("--field-selector");
        if (field.startsWith("metadata.name=") && !field.endsWith("=" + Store.name(object))) {
            return false;
        }
        for (String term : option("--selector").split(",(?![^(]*\\))", -1)) {
            String[] set = term.split(" in \\(|\\)", -1);
            if (set.length > 1) {
                String value = set[0].equals(POD_NAME)
                        ? Store.name(object)
                        : object.at("/metadata/labels").path(set[0]).asString("");
                if (!List.of(set[1].split(",", -1)).contains(value)) {
                    return false;
                }
                continue;
            }
            String[] parts = term.split("=", 2);
            JsonNode value = object.at("/metadata/labels").path(parts[0]);
            if (!term.isEmpty()
                    && (parts.length == 1
                            ? value.isMissingNode()
                            : !value.asString("").equals(parts[1]))) {
                return false;
            }
        }
        return true;
    }
}
