package dev.statefulstack.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What was measured in one stage.
 *
 * @param writes null if no client wrote
 * @param errors why the action or a check after it has failed
 */
record StageResult(
        String name,
        Expectation expected,
        long seconds,
        Writes.@Nullable Tally writes,
        Usage usage,
        List<String> errors) {
    /** Returns each deviation from the expected result, as {@code kind: details}. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (writes != null && writes.downtime() > expected.budget().seconds) {
            problems.add(String.format(
                    Locale.ROOT,
                    "downtime: %.1f s, above the budget of %d s (%s)",
                    writes.downtime(),
                    expected.budget().seconds,
                    expected.budget().cause));
        }
        if (writes != null && writes.lost() != null && !writes.lost().isEmpty() && !expected.mayLoseWrites()) {
            problems.add("lost: the acknowledged writes " + writes.lost());
        }
        usage.restarts().stream()
                .filter(container -> !container.matches(expected.restarts()))
                .distinct()
                .forEach(container -> problems.add("restart: " + container));
        usage.oomKills().stream().distinct().forEach(container -> problems.add("OOM kill: " + container));
        errors.forEach(error -> problems.add("error: " + error));
        return problems;
    }

    boolean missesOnlyItsBudget() {
        List<String> problems = problems();
        return problems.size() == 1 && problems.getFirst().startsWith("downtime: ");
    }

    /** Returns the figures in the order of the columns of {@code stages.tsv}. */
    List<Object> figures() {
        return List.of(
                seconds,
                writes == null ? "-" : String.format(Locale.ROOT, "%.1f", writes.downtime()),
                expected.budget().seconds,
                writes == null || writes.lost() == null ? "-" : writes.lost().size(),
                writes == null ? 0 : writes.acknowledged(),
                usage.restarts().size(),
                usage.oomKills().size(),
                usage.memory(),
                String.format(Locale.ROOT, "%.1f", usage.load()));
    }

    String summary() {
        return "%s s; downtime %s of %s s; lost %s of %s; %s restarts; %s OOM kills; %s; load %s"
                .formatted(figures().toArray());
    }
}
