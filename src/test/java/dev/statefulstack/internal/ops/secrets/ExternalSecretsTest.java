package dev.statefulstack.internal.ops.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Requirement;
import org.junit.jupiter.api.Test;

class ExternalSecretsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");

    private static String plan(Environment old, Environment now) {
        KubernetesVersion version = KubernetesVersion.parse(KubernetesVersion.DEFAULT);
        return Systems.change(Snapshot.ofText("old", old.yaml()), Snapshot.ofText("new", now.yaml()), version, version)
                .text();
    }

    @Test
    void onlyTheOperatorsRemainRequiredAndNoStackChanges() {
        Environment plain = Environment.only(
                KAFKA.tls("kafka-tls").scram("shared", "orders").memberPasswords("kafka-members"),
                StatefulStack.postgresql("db").namespace("shop").tls("db-tls").database("a", "a", "shared", "a"),
                StatefulStack.valkey("cache").namespace("shop").tls("cache-tls"),
                StatefulStack.rabbitmq("mq").namespace("shop").tls("mq-tls"),
                StatefulStack.elasticsearch("search")
                        .namespace("shop")
                        .tls("search-tls")
                        .adminPassword("search", "password"));
        Environment generated = plain.externalSecrets();
        assertThat(Golden.withoutCalls(generated.yaml()))
                .endsWith(Golden.withoutCalls(plain.yaml()))
                .containsPattern("secretKeys:\\s+- a\\s+- orders\n");
        assertThat(generated.manifests().findings())
                .hasSameSizeAs(plain.manifests().findings());
        assertThat(generated.requirements())
                .extracting(Requirement::kind)
                .doesNotContain(Requirement.Kind.SECRET, Requirement.Kind.ISSUER);
        assertThat(generated.requirements().toString())
                .contains("the External Secrets Operator 1.1.1 or later", "cert-manager");
    }

    @Test
    void leavesASecretThatTheUserProvides() {
        assertThat(Environment.only(KAFKA.scram("users", "orders"))
                        .with(
                                "{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: users, namespace: shop}}")
                        .externalSecrets()
                        .yaml())
                .doesNotContain("ExternalSecret");
    }

    @Test
    void warnsOfASecretThatItCannotFill() {
        var manifests = Environment.only(KAFKA.scram("users", "orders").envFromSecret("TOKEN", "users", "token"))
                .externalSecrets()
                .manifests();
        assertThat(manifests.findings().toString()).contains("secret-not-generated", "it also needs token");
        assertThat(manifests.yaml()).doesNotContain("ExternalSecret");
    }

    @Test
    void planStopsANewKeyInAnImmutableSecret() {
        assertThat(plan(
                        Environment.only(KAFKA.scram("users", "orders")).externalSecrets(),
                        Environment.only(KAFKA.scram("users", "orders", "mailer"))
                                .externalSecrets()))
                .contains("secret-key-not-generated", "exists without mailer");
    }

    @Test
    void planFlagsANewCaForRunningServersButNotTheirPasswords() {
        Environment tls = Environment.only(KAFKA.tls("kafka-tls"));
        assertThat(plan(tls, tls.externalSecrets())).contains("secret-certificate-replaced");
        Environment passwords = Environment.only(KAFKA.memberPasswords("members"));
        assertThat(plan(passwords, passwords.externalSecrets()))
                .contains("secret-becomes-immutable", "--rotate")
                .doesNotContain("at risk");
        assertThat(plan(Environment.only(KAFKA), passwords.externalSecrets()))
                .doesNotContain("secret-becomes-immutable");
    }
}
