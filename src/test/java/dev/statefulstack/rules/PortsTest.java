package dev.statefulstack.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    void twoNumbersInQuotesAreNotTheSamePort() {
        String service = """
                apiVersion: v1
                kind: Service
                metadata: {name: db}
                spec: {clusterIP: None, ports: [{name: a, port: "5432"}, {name: b, port: "8008"}]}
                """;

        assertThat(StatefulStack.lint().text("db.yaml", service).run().findings())
                .extracting(Finding::id)
                .contains("wrong-type")
                .doesNotContain("port-duplicate");
    }
}
