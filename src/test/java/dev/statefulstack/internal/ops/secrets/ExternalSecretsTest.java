package dev.statefulstack.internal.ops.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Requirement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExternalSecretsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("data");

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

    private static ApplicationStack application(String name, String namespace) {
        return StatefulStack.deployment(name)
                .image("registry.example.com/app:1.0.0")
                .namespace(namespace);
    }

    private static Environment teams(AnyStack... applications) {
        return Environment.only(
                        Stream.concat(Stream.of(DB), Stream.of(applications)).toList())
                .secure()
                .externalSecrets();
    }

    /** Follows the RoleBindings of a namespace's accounts to the keys of the originals that they reach. */
    private static List<String> readableFrom(String namespace, Manifests manifests) {
        List<String> keys = new ArrayList<>();
        for (Field binding : manifests.all("RoleBinding")) {
            if (binding.get("subjects").items().stream()
                    .noneMatch(subject -> subject.get("namespace").text("").equals(namespace))) {
                continue;
            }
            for (Field rule : manifests
                    .one("Role", binding.get("roleRef", "name").text())
                    .get("rules")
                    .items()) {
                assertThat(rule.get("verbs").texts()).containsExactly("get");
                assertThat(rule.get("resourceNames").texts()).isNotEmpty();
                for (String secret : rule.get("resourceNames").texts()) {
                    Field spec = manifests.one("ExternalSecret", secret).get("spec");
                    assertThat(spec.get("dataFrom").present()).isFalse();
                    spec.get("data").items().stream()
                            .map(item -> item.get("remoteRef"))
                            .forEach(from -> keys.add(from.get("key").text() + ":"
                                    + from.get("property").text()));
                }
            }
        }
        return keys;
    }

    @Test
    void aNamespaceCanReadOnlyItsLoginAndTheCaCertificate() {
        ApplicationStack orders = application("orders", "web").uses(DB);
        var mailer =
                StatefulStack.externalApplication("mailer").namespace("mail").uses(DB);
        Environment teams = teams(orders, mailer);
        Manifests manifests = Manifests.read(teams.yaml());

        assertThat(readableFrom("web", manifests))
                .containsExactly("db-login-orders:password", "db-login-orders:username", "db-tls:ca.crt");
        assertThat(readableFrom("mail", manifests))
                .containsExactly("db-login-mailer:password", "db-login-mailer:username", "db-tls:ca.crt");
        assertThat(manifests.all("ExternalSecret"))
                .filteredOn(each -> each.get("spec", "data").present())
                .hasSize(8)
                .allSatisfy(copy -> {
                    assertThat(copy.get("spec", "refreshPolicy").text()).isEqualTo("Periodic");
                    assertThat(copy.get("spec", "target", "immutable").present())
                            .isFalse();
                    Field store = manifests.all("SecretStore").stream()
                            .filter(each -> Manifests.namespace(each).equals(Manifests.namespace(copy))
                                    && Manifests.name(each)
                                            .equals(copy.get("spec", "secretStoreRef", "name")
                                                    .text()))
                            .findFirst()
                            .orElseThrow();
                    assertThat(store.get("spec", "provider", "kubernetes", "remoteNamespace")
                                    .text())
                            .isEqualTo("data");
                });
        assertThat(teams.requirements()).extracting(Requirement::kind).doesNotContain(Requirement.Kind.SECRET);
        assertThat(plan(teams(orders), teams)).doesNotContain("at risk", "create secret");
    }

    @Test
    void aSecretThatAPodNamesByHandIsNotCopied() {
        Environment teams = teams(
                application("orders", "web").uses(DB).envFromSecret("OTHER", "db-login-mailer", "password"),
                application("mailer", "data").uses(DB));
        assertThat(readableFrom("web", Manifests.read(teams.yaml())))
                .isNotEmpty()
                .noneMatch(key -> key.contains("mailer"));
        assertThat(teams.requirements().toString()).contains("db-login-mailer");
    }

    @Test
    void aSecretOfTwoServersIsCopiedOnce() {
        PostgreSqlStack other = StatefulStack.postgresql("other").namespace("data");
        Environment teams = Environment.only(
                        DB.tls("company"),
                        other.tls("company"),
                        application("orders", "web").uses(DB),
                        application("mailer", "web").uses(other))
                .secure()
                .externalSecrets();

        assertThat(readableFrom("web", Manifests.read(teams.yaml()))).containsOnlyOnce("company:ca.crt");
    }

    @Test
    void aCopyWithTwoSourcesIsAnError() {
        PostgreSqlStack audit = DB.namespace("audit");
        ApplicationStack orders = application("orders", "web").uses(DB);

        assertThatThrownBy(teams(audit, orders, application("mailer", "web").uses(audit))::yaml)
                .hasMessageContaining("web/db-tls cannot be copied from audit/db and data/db");
        assertThatThrownBy(teams(DB.namespace("web"), orders)::yaml)
                .hasMessageContaining("web/db-tls cannot be copied from data/db, because servers in two namespaces");
    }

    @Test
    void theOptionOfEitherDefinitionMakesTheCopies() {
        Environment server = Environment.of("staging", DB).secure();
        Environment client =
                Environment.of("staging", application("orders", "web").uses(DB));
        String ofServer = Environment.join("staging", List.of(server.externalSecrets(), client))
                .yaml();
        String ofClient = Environment.join("staging", List.of(server, client.externalSecrets()))
                .yaml();

        for (String yaml : List.of(ofServer, ofClient)) {
            assertThat(readableFrom("web", Manifests.read(yaml)))
                    .containsExactly("db-login-orders:password", "db-login-orders:username", "db-tls:ca.crt");
        }
        assertThat(ofServer).contains("kind: Password");
        assertThat(ofClient).doesNotContain("kind: Password");
        assertThat(Environment.join(
                                "staging",
                                List.of(
                                        server,
                                        client,
                                        Environment.of("staging", KAFKA).externalSecrets()))
                        .yaml())
                .doesNotContain("SecretStore");
    }

    @Test
    void aCopyNeverGetsTheServersKey() {
        Environment teams = teams(application("orders", "web").uses(DB).envFromSecret("KEY", "db-tls", "tls.key"));
        assertThatThrownBy(teams::yaml)
                .hasMessageContaining("server-in-other-namespace")
                .hasMessageContaining("web/db-tls cannot be copied from data/db, because pods also read tls.key");
    }
}
