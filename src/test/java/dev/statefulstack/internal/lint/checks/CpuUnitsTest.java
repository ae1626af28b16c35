package dev.statefulstack.internal.lint.checks;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CpuUnitsTest {
    private static final String RULE = "cpu-unit-wrong";

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(StatefulStack.postgresql("a").cpu("500M"), RULE, "500000000 cores", "write \"500m\""),
                error(StatefulStack.etcd("a").cpu("1Gi"), RULE, "write \"1\""),
                warning(StatefulStack.etcd("a").cpu("500"), RULE, "write \"500m\""),
                warning(StatefulStack.etcd("a").cpu("1", "2G"), RULE, "write \"2\""),
                error(
                        StatefulStack.kafka("a").dedicatedControllers(3).controllerSize("500M", "2Gi", "10Gi"),
                        RULE,
                        "write \"500m\""),
                error(StatefulStack.elasticsearch("a").masterCpu("250Mi"), RULE, "write \"250m\""));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void theFindingNamesTheCallOnce(BadInput input) {
        input.isFoundAt(".*CpuUnitsTest.java.*");
        assertThat(input.stack().findings())
                .filteredOn(finding -> finding.id().equals(RULE))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"500m", "0.5", "64", "64000m"})
    void plausibleAmountsHaveNoFinding(String cpu) {
        assertThat(StatefulStack.etcd("a").cpu(cpu).findings())
                .noneMatch(finding -> finding.id().equals(RULE));
    }
}
