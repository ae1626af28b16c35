package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.statefulstack.Samples;
import dev.statefulstack.sequence.Generator;
import dev.statefulstack.sequence.Invariant;
import dev.statefulstack.sequence.Sequence;
import dev.statefulstack.sequence.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays sequences of changes, interruptions and reactions on one installation, in the manner of Acto (SOSP 2023), and checks each
 * {@link Invariant}.
 */
class SequencesTest {
    private static final long FIRST_SEED = Long.getLong("sequences.seed", 1);
    private static final int EXTENDED_COUNT = 10_000;

    static LongStream sample() {
        return seeds(Integer.getInteger("sequences.count", Samples.size(1, 20)));
    }

    static LongStream even() {
        return seeds(EXTENDED_COUNT).filter(seed -> seed % 2 == 0);
    }

    static LongStream odd() {
        return seeds(EXTENDED_COUNT).filter(seed -> seed % 2 != 0);
    }

    private static LongStream seeds(int count) {
        String[] shard = System.getProperty("sequences.shard", "1/1").split("/", 2);
        return LongStream.range(0, count)
                .filter(i -> i % Integer.parseInt(shard[1]) + 1 == Integer.parseInt(shard[0]))
                .map(i -> FIRST_SEED + i);
    }

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/sequences"))) {
            return files.filter(
                            file -> file.getFileName().toString().matches(System.getProperty("sequences.only", ".*")))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    @Tag("exhaustive")
    void aFixedSequenceBreaksNoInvariant(Path file) throws IOException {
        checkFixed(file, RolloutBehavior.FROM_1_37);
    }

    @ParameterizedTest
    @MethodSource("files")
    @Tag("extended")
    void aFixedSequenceBreaksNoInvariantBefore137(Path file) throws IOException {
        checkFixed(file, RolloutBehavior.BEFORE_1_37);
    }

    private static void checkFixed(Path file, RolloutBehavior rollouts) throws IOException {
        Sequence sequence = Sequence.parse(Files.readString(file));

        Trial trial = Trial.of(sequence, stacks -> new SimulatedInstallation(stacks, rollouts));

        assertThat(trial.violations()).as(() -> rollouts + trial.transcript()).isEmpty();
        assertThat(trial.played())
                .as("each interruption and incident has happened")
                .isEqualTo(sequence);
    }

    static List<Sequence> operations() {
        return Samples.of(Generator.plainOperations());
    }

    @ParameterizedTest
    @MethodSource("operations")
    void everyOperationSucceedsWithoutAFault(Sequence operation) {
        Trial trial = Trial.of(operation, stacks -> new SimulatedInstallation(stacks, RolloutBehavior.FROM_1_37));
        assertThat(trial.finishes()).as(trial::transcript).isTrue();
        assertThat(trial.violations()).as(trial::transcript).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("sample")
    void aSampleOfSequencesBreaksNoInvariant(long seed) {
        check(seed);
    }

    @ParameterizedTest
    @MethodSource("even")
    @Tag("extended")
    void noSequenceBreaksAnInvariantBefore137(long seed) {
        check(seed);
    }

    @ParameterizedTest
    @MethodSource("odd")
    @Tag("extended")
    void noSequenceBreaksAnInvariantFrom137(long seed) {
        check(seed);
    }

    private static void check(long seed) {
        RolloutBehavior rollouts = seed % 2 == 0 ? RolloutBehavior.BEFORE_1_37 : RolloutBehavior.FROM_1_37;
        Trial trial = Trial.of(Generator.sequence(seed), stacks -> new SimulatedInstallation(stacks, rollouts));
        for (Invariant broken : trial.violations().keySet()) {
            Trial shrunk = trial.shrunk(broken);
            fail(
                    "seed %d breaks %s: %s%n%n%s%s",
                    seed, broken, trial.violations().get(broken), shrunk.played(), shrunk.transcript());
        }
    }
}
