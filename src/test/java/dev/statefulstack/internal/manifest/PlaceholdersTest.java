package dev.statefulstack.internal.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceholdersTest {
    private static final String CIPHERTEXT = "ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]";

    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: 'web-@', namespace: '@', labels: {tier: '@'}}
            spec:
              replicas: '@'
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers:
                  - name: web
                    image: '@'
                    imagePullPolicy: '@'
                    ports: [{containerPort: '@'}]
                    resources: {limits: {memory: '@'}}
            """;

    private static final String SECRET = """
            apiVersion: v1
            kind: Secret
            metadata: {name: db}
            data:
              password: %s
            """;

    private static List<String> problems(String yaml) {
        return StatefulStack.lint().text("a.yaml", yaml).run().findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .map(Finding::id)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${SIZE}", "${size:=3}", "$SIZE", "$(SIZE)", "<path:kv/data/web#size>", CIPHERTEXT})
    void noRuleJudgesOne(String placeholder) {
        assertThat(problems(WORKLOAD.replace("@", "A B"))).hasSizeGreaterThan(5);
        assertThat(problems(WORKLOAD.replace("@", placeholder))).isEmpty();
    }

    @Test
    void otherValuesAreStillChecked() {
        String wrong = WORKLOAD.replace("Policy: '@'", "Policy: Sometimes").replace("@", "${SIZE}");
        assertThat(problems(wrong)).containsExactly("value-illegal");
    }

    @Test
    void fluxLeavesAnObjectAloneThatSaysSo() {
        String disabled = WORKLOAD.replace("tier: '@'", "kustomize.toolkit.fluxcd.io/substitute: disabled");
        assertThat(problems(disabled.replace("@", "${SIZE}"))).contains("wrong-type");
    }

    @Test
    void theMetadataOfSopsIsNoUnknownField() {
        String encrypted = SECRET.formatted(CIPHERTEXT) + "sops:\n  mac: " + CIPHERTEXT + "\n";
        assertThat(problems(encrypted)).isEmpty();
        assertThat(problems(SECRET.formatted("YQ==") + "sops: {}\n")).containsExactly("unknown-field");
        assertThat(Changes.between(Snapshot.ofText("old.yaml", ""), Snapshot.ofText("new.yaml", encrypted))
                        .text())
                .contains("Decrypt Secret db first", "1 created");
    }

    @Test
    void aBareKeyIsAPlaceholderOnlyWithAVaultPath() {
        String secret = SECRET.formatted("<password>");
        assertThat(problems(secret)).containsExactly("value-illegal");
        assertThat(problems(secret.replace("name: db", "name: db, annotations: {avp.kubernetes.io/path: kv/db}")))
                .isEmpty();
    }

    @Test
    void sealedSecretsAreNotChecked() {
        assertThat(problems("""
                apiVersion: bitnami.com/v1alpha1
                kind: SealedSecret
                metadata: {name: db}
                spec: {encryptedData: {password: AgBy3i4OJSWK}}
                """)).isEmpty();
    }

    @Test
    void noFindingDependsOnAnUnknownReplicaCount() {
        String etcd = StatefulStack.etcd("etcd").namespace("shop").replicas(5).yaml();
        assertThat(problems(etcd.replace("replicas: 5", "replicas: 1"))).isNotEmpty();
        assertThat(problems(etcd.replace("replicas: 5", "replicas: ${MEMBERS}")))
                .isEmpty();
    }
}
