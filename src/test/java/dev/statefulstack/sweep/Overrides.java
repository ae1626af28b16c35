package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube.Result;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The results that a test prescribes for some calls, in place of the simulated ones. */
final class Overrides {
    private record Rule(Pattern pattern, Deque<Result> results) {}

    private final Map<String, Rule> rules = new LinkedHashMap<>();

    /** Replaces the results of the same pattern. Among different patterns, the earliest counts. */
    void put(String pattern, List<Result> results) {
        rules.put(pattern, new Rule(Pattern.compile(pattern, Pattern.DOTALL), new ArrayDeque<>(results)));
    }

    Optional<Result> next(List<String> words) {
        return rules.values().stream()
                .filter(rule -> rule.pattern().matcher(String.join(" ", words)).find())
                .findFirst()
                .map(Rule::results)
                .map(results -> results.size() > 1 ? results.remove() : results.element());
    }
}
