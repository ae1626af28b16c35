package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of {@code --environment}: names, or patterns in which {@code *} stands for any characters. No value selects all. */
public final class EnvironmentSelection {
    public static final EnvironmentSelection ALL = new EnvironmentSelection(List.of());

    private final List<String> values;
    private final List<Pattern> patterns;

    public EnvironmentSelection(List<String> values) {
        this.values = List.copyOf(values);
        patterns = values.stream()
                .map(value -> Pattern.compile(
                        Stream.of(value.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*"))))
                .toList();
    }

    /** Whether the user has named any. A pattern that matches all is a selection too. */
    public boolean isGiven() {
        return !values.isEmpty();
    }

    public List<String> values() {
        return values;
    }

    public boolean includes(String environment) {
        return !isGiven()
                || patterns.stream().anyMatch(each -> each.matcher(environment).matches());
    }

    /**
     * Returns the selected environments, in the order of the values. The matches of one pattern keep their order.
     *
     * @param holder what has the environments, such as {@code this project}
     * @throws UserError with exit code 2, if a value matches none
     */
    public Set<String> among(Collection<String> known, String holder) throws UserError {
        Set<String> selected = new LinkedHashSet<>(isGiven() ? List.of() : known);
        for (int i = 0; i < values.size(); i++) {
            List<String> matching =
                    known.stream().filter(patterns.get(i).asMatchPredicate()).toList();
            if (matching.isEmpty()) {
                throw UserError.unreadable(
                        (values.get(i).contains("*") ? "no environment matches '" : "there is no environment '")
                                + values.get(i) + "'; " + holder + " has " + list(known));
            }
            selected.addAll(matching);
        }
        return selected;
    }

    private static String list(Collection<String> environments) {
        if (environments.size() == 1 && environments.contains("")) {
            return "only an unnamed environment\n  fix: omit the environment name";
        }
        List<String> names = new ArrayList<>();
        for (String name : environments) {
            names.add(name.isEmpty() ? "an unnamed one" : "'" + name + "'");
        }
        return names.isEmpty() ? "no stacks" : String.join(", ", names);
    }

    /** Returns the options that select exactly these environments, for a message. */
    static String options(Collection<String> environments) {
        return environments.stream()
                .map(name -> "--environment " + (name.isEmpty() ? "''" : name))
                .collect(Collectors.joining(" "));
    }
}
