package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LoginInputsTest {
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").secure();

    static Stream<Arguments> grants() {
        Grant upper = Grant.read("Orders");
        return Stream.of(
                Arguments.of(DB.login("orders").login("mailer", upper), true),
                Arguments.of(DB.login("orders").login("mailer", Grant.read("orders")), false),
                Arguments.of(DB.login("mailer", upper), true),
                Arguments.of(
                        StatefulStack.valkey("cache").secure().login("orders").login("mailer", upper), true),
                Arguments.of(
                        StatefulStack.cassandra("ring").secure().login("orders").login("mailer", upper), true),
                Arguments.of(
                        StatefulStack.kafka("kafka").secure().login("orders").login("mailer", upper), false));
    }

    @ParameterizedTest
    @MethodSource("grants")
    void aGrantInAnotherCaseNamesNoLogin(AnyStack stack, boolean isReported) {
        assertThat(stack.findings().stream().anyMatch(finding -> finding.id().equals("grant-name-unknown")))
                .isEqualTo(isReported);
    }

    @Test
    void generationWarnsOfAConfigMapThatClientSideApplyCannotStore() {
        PostgreSqlStack stack = DB;
        for (int i = 0; i < 1000; i++) {
            stack = stack.login("application-" + i, Grant.read("application-0"));
        }
        assertThat(stack.manifests().findings()).extracting(Finding::id).contains("config-too-large");
    }
}
