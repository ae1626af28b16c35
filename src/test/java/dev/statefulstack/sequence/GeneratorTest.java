package dev.statefulstack.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The parts of sequence testing that need no cluster. */
class GeneratorTest {
    @Test
    void aSeedAndThePrintedTextBothGiveTheSameSequence() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(Sequence.parse(Generator.sequence(seed).toString())).isEqualTo(Generator.sequence(seed));
        }
    }

    @Test
    void everySettingCommandAndFaultOccurs() {
        String all = LongStream.range(0, 1000)
                .mapToObj(seed -> Generator.sequence(seed).toString())
                .collect(Collectors.joining());
        List<String> expected = new ArrayList<>(List.of("revert", "fix"));
        for (Subject subject : Subject.ALL) {
            subject.settings().forEach(setting -> expected.add("edit " + subject.name() + " " + setting.name()));
            expected.addAll(subject.commands());
        }
        Stream.of(Interruption.Kind.values()).map(Enum::name).forEach(expected::add);
        Stream.of(Event.Incident.Kind.values()).map(Enum::name).forEach(expected::add);

        assertThat(expected).allMatch(all::contains);
    }

    @Test
    void shrinkingKeepsOnlyWhatTheFailureNeeds() {
        Sequence sequence = Sequence.parse("""
                install db memory=6Gi replicas=2
                install cache
                edit cache size=90Gi
                apply ! KILLED_AFTER 1 delete pvc
                incident TIME_PASSES
                restart db ! SLOW_FROM 2
                fix
                """);

        assertThat(Shrinker.shrink(sequence, each -> each.toString().matches("(?s).*replicas=2.*KILLED.*restart.*")))
                .hasToString("install db replicas=2\napply ! KILLED_AFTER 1 delete pvc\nrestart db\n");
    }

    @Test
    void anInterruptionIsNamedAfterTheWriteThatItStruck() {
        List<String> writes = List.of("delete pod", "apply", "delete pod");

        assertThat(Interruption.parse("KILLED_AFTER 3").anchored(writes)).hasToString("KILLED_AFTER 2 delete pod");
        assertThat(Interruption.parse("KILLED_AFTER 4").anchored(writes)).isEqualTo(Interruption.NONE);
    }
}
