package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants each kind of problem in a stage. */
class VerdictsTest {
    private static final List<KnownFault> KNOWN =
            List.of(new KnownFault("A#a", "drain", "OOM kill: db-", 1, "the fork"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stage | budget | downtime | lost | restart | OOM kill | load | is repeated | verdict
            update | PLANNED | 15 |   |         |         | 1    | true  | passed
            update | PLANNED | 60 |   |         |         | 1    | true  | failed
            update | FAILURE | 60 |   |         |         | 1    | true  | passed
            update | FAILURE | 61 |   |         |         | 1    | true  | failed
            update | PLANNED | 60 |   |         |         | 9999 | true  | overloaded
            update | PLANNED | 60 |   |         |         | 9999 | false | failed
            update | PLANNED | 60 | 7 |         |         | 9999 | true  | failed
            update | PLANNED | 1  | 7 |         |         | 1    | true  | failed
            update | PLANNED | 1  |   | db-0/db |         | 1    | true  | passed
            update | PLANNED | 1  |   | db-1/db |         | 9999 | true  | failed
            update | PLANNED | 1  |   | db-0/db | db-0/db | 1    | true  | failed
            drain  | PLANNED | 1  |   | db-0/db | db-0/db | 1    | true  | known-fault
            drain  | PLANNED | 1  | 7 | db-0/db | db-0/db | 1    | true  | failed
            """)
    void judges(
            String stage,
            Budget budget,
            double downtime,
            Integer lost,
            String restart,
            String oomKill,
            double load,
            boolean isRepeated,
            String verdict) {
        Verdicts verdicts = new Verdicts("A#a", KNOWN, isRepeated);
        StageResult result = new StageResult(
                stage,
                Expectation.PLANNED.within(budget).restarting("db-0/db"),
                100,
                new Writes.Tally(downtime, lost == null ? Set.of() : Set.of(lost), 400),
                new Usage(
                        Stream.ofNullable(restart).toList(),
                        Stream.ofNullable(oomKill).toList(),
                        Map.of(),
                        load),
                List.of());

        assertThat(verdicts.judge(result)).isEqualTo(verdict);
        switch (verdict) {
            case "failed" ->
                assertThatThrownBy(verdicts::assertNoFailure).hasMessageStartingWith("failed stages:\n" + stage);
            case "known-fault" ->
                assertThatThrownBy(verdicts::assertNoFailure).hasMessageStartingWith("known faults:\n" + stage);
            default -> verdicts.assertNoFailure();
        }
    }

    @Test
    void aRefusalFailsTheTestEvenIfTheScenarioContinues() {
        Verdicts verdicts = new Verdicts("A#a", KNOWN, true);
        Stages stages = new Stages("etcd", verdicts, () -> new Usage(List.of(), List.of(), Map.of(), 9999), line -> {});
        Runnable refusal = () -> {
            throw new AssertionError("refused");
        };

        assertThatThrownBy(() -> stages.run("replace", Expectation.PLANNED, null, refusal, () -> {}))
                .hasMessage("refused");
        assertThatThrownBy(verdicts::assertNoFailure).hasMessageContaining("replace: error: refused");
    }

    @Test
    void eachKnownFaultNamesATestAndOnlySomeOfItsProblems() throws Exception {
        for (KnownFault fault : KnownFault.all()) {
            String[] test = fault.test().split("#", 2);
            assertThat(Class.forName(getClass().getPackageName() + "." + test[0]))
                    .hasDeclaredMethods(test[1]);
            assertThat("another stage").doesNotMatch(fault.stages());
            assertThat("error: another one").doesNotContainPattern(fault.problems());
        }
    }
}
