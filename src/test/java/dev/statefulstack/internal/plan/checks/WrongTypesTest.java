package dev.statefulstack.internal.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value of another type is refused by the API server, and nothing else follows from it. */
class WrongTypesTest {
    private static final String MANIFESTS = """
            apiVersion: v1
            kind: Service
            metadata: {name: db, namespace: shop, annotations: {contact: ops}}
            spec:
              clusterIP: None
              selector: {app: db}
              ports:
              - name: sql
                port: 5432
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: shop}
            spec:
              serviceName: db
              replicas: 3
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db, tier: data}}
                spec:
                  containers:
                  - name: db
                    image: registry.example.com/db:1.4.2
                    command: [run.sh]
                    env:
                    - name: GREETING
                      value: "1"
                    - name: DB_PASSWORD
                      value: "2"
                    ports:
                    - name: sql
                      containerPort: 5432
                    volumeMounts: [{name: data, mountPath: /data}]
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: db, namespace: shop}
            data: {mode: "a"}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: db, namespace: shop}
            stringData: {pin: "a"}
            """;

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static Change with(String value, String other) {
        assertThat(MANIFESTS).contains(value);
        return between(MANIFESTS, MANIFESTS.replace(value, other));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: 3              | replicas: "3"               | replicas: the string '3' was found
            replicas: 3              | replicas: "5"               | replicas: the string '5' was found
            replicas: 3              | replicas: three             | replicas: the string 'three' was found
            value: "1"               | value: 1                    | value of GREETING: 1 is read as the number 1
            value: "1"               | value: true                 | value of GREETING: true is read as the boolean true
            value: "1"               | value: yes                  | value of GREETING: yes is read as the boolean true
            containerPort: 5432      | containerPort: "5432"       | containerPort of sql: the string '5432' was found
            tier: data               | tier: true                  | tier: true is read as the boolean true
            command: [run.sh]        | command: run.sh             | command of db: the string 'run.sh' was found
            port: 5432               | port: "5432"                | port of sql: the string '5432' was found
            contact: ops             | contact: 1234               | contact: 1234 is read as the number 1234
            mode: "a"                | mode: 1                     | mode: 1 is read as the number 1
            mode: "a"                | mode: on                    | mode: on is read as the boolean true
            mode: "a"                | mode: 0644                  | mode: 0644 is read as the number 420
            """)
    void theObjectIsRejectedWithoutOtherVerdicts(String right, String wrong, String what) {
        Change change = with(right, wrong);
        assertThat(change.verdicts()).singleElement().satisfies(verdict -> {
            assertThat(verdict.effect()).isEqualTo(Effect.REJECTED);
            assertThat(verdict.what()).startsWith(what);
        });
        assertThat(change.isApplicable()).isFalse();
        assertThat(change.steps())
                .singleElement()
                .satisfies(step -> assertThat(step.commands()).isEmpty());
    }

    @Test
    void theOtherObjectsOfTheChangeAreJudged() {
        String now = MANIFESTS.replace("replicas: 3", "replicas: \"1\"").replace("mode: \"a\"", "mode: b");
        assertThat(between(MANIFESTS, now).verdicts())
                .extracting(Verdict::id)
                .containsExactly("manifest-invalid", "change-in-place");
    }

    @Test
    void aVariableIsCalledSoWithTheWayToFillItIn() {
        assertThat(with("replicas: 3", "replicas: ${REPLICAS}")
                        .steps()
                        .getFirst()
                        .title())
                .contains("${REPLICAS} is an unresolved placeholder", "flux envsubst", "envsubst < FILE");
        assertThat(with("replicas: 3", "replicas: \"{{ .Values.replicas }}\"")
                        .steps()
                        .getFirst()
                        .title())
                .contains("{{ .Values.replicas }} is an unresolved placeholder", "helm template");
    }

    /** As Flux fills them in: what is the same in both versions has worked so far. */
    @Test
    void aVariableInBothVersionsIsListedAndTheRestIsCompared() {
        String old = MANIFESTS
                .replace("replicas: 3", "replicas: ${replicas}")
                .replace("namespace: shop", "namespace: \"${namespace}\"");
        Change change = between(old, old.replace("value: \"1\"", "value: \"3\""));
        assertThat(change.of(List.of(Effect.REJECTED))).isEmpty();
        assertThat(change.text())
                .contains("rolls 1 pod")
                .contains(
                        "Not compared:\n",
                        "replicas: one pod is assumed, since ${replicas} is an unresolved placeholder");
        String withDefault = old.replace("${replicas}", "${replicas:=3}");
        assertThat(between(withDefault, withDefault.replace("value: \"1\"", "value: \"3\""))
                        .text())
                .contains("rolls 3 pods");
    }

    @Test
    void secretsStaySecret() {
        assertThat(with("pin: \"a\"", "pin: 4711").text())
                .contains("pin: the value is not a string")
                .doesNotContain("4711");
        assertThat(with("value: \"2\"", "value: 4711").text()).doesNotContain("4711");
    }

    @Test
    void aNewObjectIsNotCreated() {
        String wrong = MANIFESTS.replace("replicas: 3", "replicas: \"3\"");
        String without = MANIFESTS.substring(0, MANIFESTS.indexOf("---"));
        assertThat(between(without, wrong).verdicts())
                .filteredOn(verdict -> verdict.spot().object().kind().equals("StatefulSet"))
                .extracting(Verdict::effect)
                .containsExactly(Effect.REJECTED);
    }

    /** It was never applied, so the old number is no number of members. */
    @Test
    void whatWasWrongBeforeIsTakenAsItWasMeant() {
        String wrong = MANIFESTS.replace("replicas: 3", "replicas: \"3\"");
        Change mended = between(wrong, MANIFESTS);
        assertThat(mended.verdicts()).extracting(Verdict::id).containsExactly("old-version-refused");
        assertThat(mended.has(Effect.FAILING)).isFalse();
        assertThat(mended.steps().getFirst().title()).isEqualTo("Apply the manifests.");
        assertThat(between(wrong, MANIFESTS.replace("replicas: 3", "replicas: 2"))
                        .verdicts())
                .extracting(Verdict::id)
                .containsExactly("sts-fewer-members", "old-version-refused");
        String variable = MANIFESTS.replace("replicas: 3", "replicas: ${N}");
        assertThat(between(variable, MANIFESTS).verdicts())
                .singleElement()
                .satisfies(verdict -> assertThat(verdict.remedy().fix()).contains("${N} is an unresolved placeholder"));
    }

    @Test
    void whatIsWrongInBothVersionsIsNoChange() {
        String wrong = MANIFESTS.replace("replicas: 3", "replicas: \"3\"");
        assertThat(between(wrong, wrong).summary()).isEqualTo("nothing changes");
        assertThat(between(wrong, wrong.replace("value: \"1\"", "value: \"3\"")).of(List.of(Effect.REJECTED)))
                .hasSize(1);
    }
}
