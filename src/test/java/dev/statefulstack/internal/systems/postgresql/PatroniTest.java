package dev.statefulstack.internal.systems.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What lint and doctor say of anybody's Patroni. */
class PatroniTest {
    private static final String RIGHT = """
        apiVersion: v1
        kind: Service
        metadata: {name: db-config}
        spec: {clusterIP: None}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: 3
          podManagementPolicy: Parallel
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              terminationGracePeriodSeconds: 30
              serviceAccountName: db
              containers:
              - name: db
                image: example.com/db:1
                command: [patroni, /etc/patroni.yml]
                env:
                - {name: PATRONI_SCOPE, value: db}
                - {name: PATRONI_KUBERNETES_USE_ENDPOINTS, value: "true"}
                - {name: PATRONI_POSTGRESQL_DATA_DIR, value: /data/pg}
                readinessProbe: {httpGet: {port: 8008, path: /readiness}}
                volumeMounts: [{name: data, mountPath: /data}]
              volumes: [{name: scratch, emptyDir: {}}]
          volumeClaimTemplates: [{metadata: {name: data}}]
        """;

    private static List<String> found(String yaml) {
        return StatefulStack.lint().text("db.yaml", yaml).run().findings().stream()
                .map(Finding::id)
                .filter(id -> id.startsWith("patroni-"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        patroni-grace-short | Seconds: 30 | Seconds: 10
        patroni-readiness-primary | /readiness | /primary
        patroni-readiness-primary | /readiness | /leader
        patroni-readiness-primary | /readiness | /
        patroni-readiness-primary | httpGet: {port: 8008, path: /readiness} | exec: {command: [curl, -f, "localhost:8008/master"]}
        patroni-config-service-missing | db-config | other
        patroni-data-not-kept | data, mountPath | scratch, mountPath
        """)
    void theLintFindsItOnlyWherePatroniRuns(String rule, String right, String wrong) {
        assertThat(found(RIGHT)).isEmpty();
        assertThat(found(RIGHT.replace(right, wrong))).containsExactly(rule);
        assertThat(found(RIGHT.replace(right, wrong).replace("[patroni,", "[cat,")))
                .isEmpty();
    }

    @Test
    void itsVariablesAndItsPortShowPatroniInAnImageThatStartsItItself() {
        String wrong = RIGHT.replace("/readiness", "/primary");
        String command = "command: [patroni, /etc/patroni.yml]";
        assertThat(found(wrong.replace(command, "ports: [{containerPort: 8008}]")))
                .containsExactly("patroni-readiness-primary");
        assertThat(found(wrong.replace(command, "ports: [{containerPort: 9187}]")))
                .isEmpty();
    }

    @Test
    void patroniMayCreateTheServiceItself() {
        assertThat(found(RIGHT.replace("db-config", "other") + """
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: db}
        rules: [{apiGroups: [""], resources: [services], verbs: [create]}]
        """)).isEmpty();
    }
}
