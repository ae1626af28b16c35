package dev.statefulstack.internal.lint.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataPlacesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4.17.4 | /data/bookkeeper     | ''
            4.17.4 | /opt/bookkeeper/data | mount the PVC at /data/bookkeeper
            4.18.0 | /opt/bookkeeper/data | ''
            4.18.0 | /data/bookkeeper     | mount the PVC at /opt/bookkeeper/data
            latest | /data/bookkeeper     | ''
            latest | /opt/bookkeeper/data | ''
            latest | /ledgers             | mount the PVC at /data/bookkeeper before version 4.18.0, and at /opt/bookkeeper/data from that version on
            """)
    void theDataDirectoryDependsOnTheVersion(String tag, String mount, String fix) {
        assertThat(StatefulStack.lint().text("a.yaml", """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: bookie}
                spec:
                  selector: {matchLabels: {app: a}}
                  template:
                    metadata: {labels: {app: a}}
                    spec:
                      containers:
                      - {name: bookie, image: "apache/bookkeeper:%s", volumeMounts: [{name: data, mountPath: %s}]}
                  volumeClaimTemplates: [{metadata: {name: data}}]
                """.formatted(tag, mount)).run().findings().stream()
                        .filter(finding -> finding.id().equals("data-beside-volume"))
                        .map(Finding::fix)
                        .findFirst()
                        .orElse(""))
                .isEqualTo(fix);
    }
}
