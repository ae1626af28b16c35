package dev.statefulstack.internal.lint.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "port: null, ", "port: '', "})
    void aPortWithoutANumberIsCalledThat(String number) {
        String service = "apiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {clusterIP: None, ports: [{"
                + number + "name: main, targetPort: 5432}]}\n";
        assertThat(StatefulStack.lint().text("a.yaml", service).run().findings())
                .extracting(Finding::what)
                .contains("the port has no number")
                .noneMatch(what -> what.startsWith("the port is"));
    }
}
