package dev.statefulstack.internal.lint.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitorRulesTest {
    private static final String SERVER = """
            apiVersion: v1
            kind: Service
            metadata: {name: db, namespace: prod, labels: {tier: database}}
            spec: {selector: {app: db}, ports: [{name: metrics, port: 80, targetPort: web}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: db, namespace: prod}
            spec:
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: "db:1", ports: [{name: web, containerPort: 9100}]}]}
            ---
            apiVersion: monitoring.coreos.com/v1
            kind: ServiceMonitor
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            prod  | selector: {matchLabels: {tier: database}}, endpoints: [{port: metrics}] | ''
            prod  | selector: {matchLabels: {tier: databse}} | WARNING monitor-selects-nothing
            prod  | selector: {matchLabels: {app: db}} | WARNING monitor-selects-nothing
            prod  | selector: {matchLabels: {chart: other}} | INFO monitor-selects-nothing
            prod  | selector: {matchExpressions: [{key: tier, operator: Exists}]} | ''
            prod  | selector: {matchExpressions: [{key: tier, operator: In, values: [web]}]} | INFO monitor-selects-nothing
            watch | selector: {matchLabels: {chart: other}} | ''
            watch | selector: {matchLabels: {tier: database}} | WARNING monitor-selects-nothing
            watch | selector: {matchLabels: {tier: database}}, namespaceSelector: {any: true} | ''
            watch | selector: {matchLabels: {tier: database}}, namespaceSelector: {matchNames: [prod]} | ''
            prod  | selector: {}, endpoints: [{port: web}] | WARNING monitor-port-missing
            prod  | selector: {}, endpoints: [{port: "metr.*"}, {targetPort: web}, {targetPort: 9100}] | ''
            prod  | selector: {}, endpoints: [{targetPort: 80}] | WARNING monitor-port-missing
            prod  | endpoints: [{port: patched}] | ''
            """)
    void aMonitorIsCheckedAgainstItsServices(String namespace, String spec, String found) throws Exception {
        String yaml = SERVER + "metadata: {name: scrape, namespace: " + namespace + "}\nspec: {" + spec + "}\n";

        assertThat(StatefulStack.lint().text("all.yaml", yaml).run().findings().stream()
                        .filter(finding -> finding.rule().id().startsWith("monitor-"))
                        .map(finding ->
                                finding.severity().name() + " " + finding.rule().id())
                        .collect(Collectors.joining()))
                .isEqualTo(found);
    }
}
