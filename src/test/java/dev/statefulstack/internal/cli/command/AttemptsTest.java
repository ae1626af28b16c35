package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AttemptsTest {
    private static final List<Integer> ITEMS = IntStream.range(0, 200).boxed().toList();

    @Test
    void resultsKeepTheOrderOfTheInput() {
        assertThat(Attempts.inParallel(ITEMS, item -> item)).isEqualTo(ITEMS);
    }

    @Test
    void theFirstFailureIsThrownUnwrapped() {
        assertThatThrownBy(() -> Attempts.inParallel(ITEMS, item -> {
                    if (item >= 70) {
                        throw new IllegalStateException("item " + item);
                    }
                    return item;
                }))
                .hasMessage("item 70")
                .hasNoCause();
    }
}
