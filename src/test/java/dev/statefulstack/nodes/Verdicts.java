package dev.statefulstack.nodes;

import java.util.ArrayList;
import java.util.List;

/** Judges the stages of one test. It fails the test only at the end, so that one long run finds several faults. */
final class Verdicts {
    final String test;
    private final List<KnownFault> knownFaults;
    private final boolean willRepeat;
    private final List<String> failures = new ArrayList<>();
    private boolean areAllKnown = true;

    /** @param willRepeat see {@link RunRecord#willRepeat} */
    Verdicts(String test, List<KnownFault> knownFaults, boolean willRepeat) {
        this.test = test;
        this.knownFaults = knownFaults;
        this.willRepeat = willRepeat;
    }

    /** Returns {@code passed}, {@code overloaded}, {@code known-fault} or {@code failed}. */
    String judge(StageResult stage) {
        List<String> problems = stage.problems();
        if (problems.isEmpty()) {
            return "passed";
        }
        boolean isKnown = problems.stream()
                .allMatch(
                        problem -> knownFaults.stream().anyMatch(fault -> fault.explains(test, stage.name(), problem)));
        if (!isKnown
                && willRepeat
                && stage.missesOnlyItsBudget()
                && stage.usage().isOverloaded()) {
            return "overloaded";
        }
        problems.forEach(problem -> failures.add(stage.name() + ": " + problem));
        areAllKnown &= isKnown;
        return isKnown ? "known-fault" : "failed";
    }

    void assertNoFailure() {
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    (areAllKnown ? "known faults:\n" : "failed stages:\n") + String.join("\n", failures));
        }
    }
}
