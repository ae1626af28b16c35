package dev.statefulstack.internal.systems.rabbitmq;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistyped names, broken definitions and options that contradict each other. */
class RabbitMqOptionsTest {
    private static final RabbitMqStack THREE =
            StatefulStack.rabbitmq("rabbitmq").namespace("production").replicas(3);

    private static List<Finding> warnings(RabbitMqStack stack) {
        return stack.findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .toList();
    }

    @Test
    void aRelativeDiskLimitReplacesTheComputedOne() {
        assertThat(THREE.yaml()).contains("disk_free_limit.absolute");
        assertThat(THREE.config("disk_free_limit.relative", "1.5").yaml())
                .contains("disk_free_limit.relative = 1.5")
                .doesNotContain("disk_free_limit.absolute");
    }

    @Test
    void khepriGetsALongerTimeoutThatTheUserCanReplace() {
        String key = "metadata_store.khepri.default_timeout";
        assertThat(withoutCalls(THREE.yaml())).contains(key + " = 60000");
        assertThat(withoutCalls(THREE.config(key, "90000").yaml()))
                .containsOnlyOnce(key)
                .contains(key + " = 90000");
        assertThat(withoutCalls(THREE.image("rabbitmq:3.13.7-management").yaml()))
                .doesNotContain(key);
    }

    @ParameterizedTest
    @CsvSource({"30000, 210", "60000, 210", "60001, 211", "120000, 270", "999999999, 1000150"})
    void theGracePeriodOutlastsAWriteToKhepri(String milliseconds, int grace) {
        String key = "metadata_store.khepri.default_timeout";
        assertThat(THREE.config(key, "300000").config(key, milliseconds).yaml())
                .contains("terminationGracePeriodSeconds: " + grace + "\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "heartbeat | ",
                "heartbeet | did you mean heartbeat?",
                "default_users.alice.tags | ",
                "default_users.alice.tag | did you mean default_users.alice.tags?",
                "auth_oauth2.resource_servers.shop.scope_aliases.admin | ",
                "anything.of.mine | check the name, unless a plugin reads it",
                "cluster_formation.k8s.host | "
            })
    void settingsAreComparedWithThoseOfTheServer(String key, @Nullable String fix) {
        List<Finding> found = warnings(THREE.config(key, "1"));
        if (fix == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).singleElement().satisfies(finding -> {
                assertThat(finding.severity()).isEqualTo(Severity.WARNING);
                assertThat(finding.what()).isEqualTo("RabbitMQ has no setting " + key);
                assertThat(finding.fix()).isEqualTo(fix);
            });
        }
    }

    @Test
    void pluginsAreThoseOfTheImage() {
        assertThat(warnings(THREE.plugin("rabbitmq_shovel"))).isEmpty();
        assertThat(warnings(THREE.plugin("rabbitmq_shovell"))).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.what()).isEqualTo("RabbitMQ has no plugin rabbitmq_shovell");
            assertThat(finding.fix()).isEqualTo("did you mean rabbitmq_shovel?");
        });
        assertThat(warnings(THREE.plugin("rabbitmq_delayed_message_exchange")))
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).isEqualTo("check the name, unless the image has it"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"vhosts\": [{\"name\": \"shop\"}] } | ",
                "{\"a\": -1.5e3, \"b\": [true, null, \"\\u00e4 \\n\"], \"c\": {}} | ",
                "{\"vhosts\": [{\"name\": \"shop\"} | line 1, column 29: unexpected end-of-input: expected close marker for Array",
                "{vhosts: [shop]} | line 1, column 2: unexpected character ('v'): was expecting double-quote to start property name",
                "{\"vhosts\": ['shop']} | line 1, column 13: unexpected character ('''): expected a valid value",
                "{\"vhosts\": [],} | line 1, column 15: unexpected character ('}'): was expecting double-quote to start property name",
                "{\"vhosts\" []} | line 1, column 11: unexpected character ('['): was expecting a colon",
                "{\"vhosts\": []} {} | line 1, column 16: there is more after the end of the object",
                "{\"a\": 01} | line 1, column 8: invalid numeric value: Leading zeroes not allowed",
                "{\"a\": \"\\x\"} | line 1, column 9: unrecognized character escape 'x'"
            })
    void definitionsAreStrictJson(String json, @Nullable String problem) {
        List<Finding> found = warnings(THREE.definitions(json, "users", "users.json"));
        if (problem == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).singleElement().satisfies(finding -> {
                assertThat(finding.severity()).isEqualTo(Severity.ERROR);
                assertThat(finding.what()).startsWith("the definitions are not JSON: " + problem);
            });
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"queues": [{"name": "password-resets"}, {"name": "password"}]}  | false
            {"bindings": [{"arguments": {"password-changed": true}}]}        | false
            {"users": [{"name": "a", "password": "madeup"}]}                 | true
            {"users": [{"name": "a", "password_hash" : "madeup"}]}           | true
            """)
    void onlyKeysOfDefinitionsArePasswords(String json, boolean isRefused) {
        assertThat(warnings(THREE.definitions(json, "users", "users.json"))).hasSize(isRefused ? 1 : 0);
    }

    @Test
    void aReferenceInTheNameOfTheAdminIsCheckedLikeAnyOther() {
        RabbitMqStack stack = THREE.admin("$(FOO)", "rabbit-admin", "password");
        assertThat(warnings(stack))
                .singleElement()
                .satisfies(
                        finding -> assertThat(finding.toString()).contains("env-ref-undefined", ".admin(\"$(FOO)\""));
        assertThat(warnings(stack.env("FOO", "admin"))).isEmpty();
    }

    @Test
    void alsoWithoutTlsHasNoEffectWithoutTls() {
        assertThat(warnings(THREE.alsoWithoutTls())).extracting(Finding::id).containsExactly("option-without-effect");
        assertThat(warnings(THREE.tls("rabbit-tls").alsoWithoutTls())).isEmpty();
    }

    @Test
    void theMarkAtTheStartOfAFileIsLeftOut() {
        String json = "{\"vhosts\": []}";
        assertThat(THREE.definitions("\uFEFF" + json, "users", "users.json").yaml())
                .isEqualTo(THREE.definitions(json, "users", "users.json").yaml());
    }

    @Test
    void usersOfDefinitionsTakeThePlaceOfTheFirstUser() {
        RabbitMqStack stack = THREE.definitions("{}", "users", "users.json");
        assertThat(warnings(stack.admin("root", "broker", "password")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Severity.WARNING);
                    assertThat(finding.what())
                            .contains("has no effect: with .definitions, the users come from its Secret");
                    assertThat(finding.fix()).isEqualTo("remove it, and add the user to the Secret of .definitions");
                });
        assertThatThrownBy(() -> stack.clientView().password("shop"))
                .hasMessageContaining("use a Secret with the user's password: .envFromSecret(name, secret, key)");
    }
}
