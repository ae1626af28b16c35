package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutBehaviorTest {
    /** The pods are 2, 1 and 0. Each is old or new, and unready with a minus. */
    @ParameterizedTest
    @CsvSource({
        "old old old,    true,  2,  2",
        "new old old,    false, 1,  1",
        "new- old old,   true,  '', ''",
        "old old old-,   true,  2,  0",
        "new- old- old-, true,  '', 10",
        "old old new-,   true,  2,  ''",
        "old- old old,   false, '', ''"
    })
    void theControllerReplaces(String pods, boolean isParallel, String before, String from) {
        List<RolloutBehavior.Member> members = new ArrayList<>();
        for (String pod : pods.split(" ", -1)) {
            members.add(new RolloutBehavior.Member(
                    Integer.toString(2 - members.size()), pod.startsWith("old"), !pod.endsWith("-")));
        }

        assertThat(String.join("", RolloutBehavior.BEFORE_1_37.replaces(members, isParallel)))
                .isEqualTo(before);
        assertThat(String.join("", RolloutBehavior.FROM_1_37.replaces(members, isParallel)))
                .isEqualTo(from);
    }
}
