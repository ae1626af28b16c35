package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.sequence.Event;
import dev.statefulstack.sequence.Year;
import dev.statefulstack.stack.Settings;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds in seconds what would end a year on real nodes after an hour. */
class YearStackTest {
    static Stream<String> names() {
        return YearStack.ALL.stream().map(YearStack::name);
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyEditOfAYearIsValid(String name) {
        YearStack stack = YearStack.named(name);
        String image = Settings.imageOf(stack.stack().apply(stack.installed(), true));

        assertThat(Year.operations(1, stack.installed(), stack.credentials(), 15).stream()
                        .flatMap(operation -> operation.events().stream())
                        .filter(Event.Edit.class::isInstance)
                        .map(Event.Edit.class::cast)
                        .distinct())
                .isNotEmpty()
                .allSatisfy(edit -> assertThat(
                                stack.yaml(stack.installed().with(edit.setting(), edit.value()), image, true))
                        .contains("kind: StatefulSet"));
    }
}
