package dev.statefulstack.nodes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs, measures and records the stages of a {@link Scenario}. No other class times a stage. */
final class Stages {
    private final String system;
    private final Verdicts verdicts;
    private final Supplier<Usage> usage;
    private final Consumer<String> log;
    private Supplier<String> workload = () -> "-";

    /** @param usage returns the usage since its last call */
    Stages(String system, Verdicts verdicts, Supplier<Usage> usage, Consumer<String> log) {
        this.system = system;
        this.verdicts = verdicts;
        this.usage = usage;
        this.log = log;
    }

    /** Sets the text that states the data size and the write rate of the following stages. */
    void describeWorkload(Supplier<String> description) {
        workload = description;
    }

    /**
     * Runs the action, waits until writes continue, runs the checks, and reads all writes back. An error in one of these is recorded
     * and thrown, because the servers' state is then unknown. Other problems fail in {@link Verdicts#assertNoFailure}.
     */
    void run(String name, Expectation expected, @Nullable Writes writes, Runnable action, Runnable checks) {
        long begin = System.nanoTime();
        // Tests also break servers between stages, but none expects an OOM kill.
        List<String> oomKills = new ArrayList<>(usage.get().oomKills());
        Optional<Writes> client = Optional.ofNullable(writes);
        client.ifPresent(Writes::begin);
        List<String> errors = new ArrayList<>();
        Writes.Tally tally = null;
        try {
            action.run();
            client.ifPresent(Writes::longestWait);
            checks.run();
            tally = client.map(Writes::tally).orElse(null);
        } catch (AssertionError | RuntimeException e) {
            errors.add(String.valueOf(e.getMessage()).strip());
            tally = client.map(Writes::tallyWithoutReading).orElse(null);
            throw e;
        } finally {
            Usage used = usage.get();
            oomKills.addAll(used.oomKills());
            report(new StageResult(
                    name,
                    expected,
                    Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
                    tally,
                    new Usage(used.restarts(), oomKills, used.peaks(), used.load()),
                    errors));
        }
    }

    private void report(StageResult result) {
        String verdict = verdicts.judge(result);
        log.accept(result.name() + ": " + verdict + "; " + result.summary());
        result.problems().forEach(problem -> log.accept("  " + problem));
        List<Object> row = new ArrayList<>(List.of(verdicts.test, system, result.name(), verdict));
        row.addAll(result.figures());
        row.add(workload.get());
        // The record is committed, and an error's further lines quote commands with this machine's paths.
        row.add(
                result.problems().isEmpty()
                        ? "-"
                        : result.problems().stream()
                                .map(problem -> problem.replaceFirst("(?s)(\n|[ '=]/).*", ""))
                                .collect(Collectors.joining("; ")));
        RunRecord.append(row);
    }
}
