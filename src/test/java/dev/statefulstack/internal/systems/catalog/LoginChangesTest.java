package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What plan and a rotation tell a person whose running stack gets, replaces or loses a login. */
class LoginChangesTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    private static String plan(String before, String after) {
        return Changes.between(Snapshot.ofText("old.yaml", before), Snapshot.ofText("new.yaml", after))
                .text();
    }

    @Test
    void anAddedLoginIsNoRotationAndItsJobIsAwaitedOnce() {
        var orders = StatefulStack.deployment("orders").namespace("shop").image("example.com/orders:1");

        assertThat(plan(
                        Environment.only(DB.login("billing"), orders).yaml(),
                        Environment.only(DB.login("billing"), orders.uses(DB)).yaml()))
                .containsOnlyOnce("Wait until the Jobs")
                .doesNotContain("credential-rotated");
    }

    @Test
    void aRemovedLoginIsAStepAndOnlyItsDataIsLeftBehind() {
        String text = plan(
                DB.login("billing").login("orders").yaml(), DB.login("billing").yaml());

        assertThat(text.substring(0, text.indexOf("Details:")))
                .contains("disables the login orders of shop/db", "data in shop/db")
                .doesNotContain("ConfigMap");
    }

    @Test
    void aDatabaseThatALoginTakesOverIsNotDropped() {
        String after = DB.login("orders").yaml();

        assertThat(plan(DB.database("orders", "orders", "orders-db", "password").yaml(), after))
                .containsSubsequence("COMMENT ON ROLE", "kubectl apply")
                .doesNotContain("Drop the database");
        assertThat(plan(DB.database("orders", "shop", "orders-db", "password").yaml(), after))
                .contains("At risk", "keep .database")
                .doesNotContain("Drop the database");
    }

    @Test
    void aDatabaseThatAGrantNamesIsNotDropped() {
        var reading = DB.login("reports", Grant.read("orders"));

        assertThat(plan(
                        reading.database("orders", "orders", "orders-db", "password")
                                .yaml(),
                        reading.yaml()))
                .contains("Keep the database orders")
                .doesNotContain("Drop the database");
    }

    @Test
    void theCodeOfGeneratedScriptsIsNotMaskedInCommands() {
        var kafka = StatefulStack.kafka("kafka").namespace("shop").tls("kafka-tls");
        String text = plan(
                kafka.scram("users", "legacy").secure(Phase.SWITCH).yaml(),
                kafka.secure().yaml());

        assertThat(text.substring(0, text.indexOf("Details:")))
                .contains("printf '%s\\n'")
                .doesNotContain("***");
    }

    @ParameterizedTest
    @CsvSource({"db-login-orders, its Secret is immutable", "db-ca, no pod trusts both CAs"})
    void aRotationThatNobodyCanFollowIsRefused(String name, String reason) {
        assertThatThrownBy(() -> externalSteps(name)).hasMessageContainingAll(reason, "fix:");
    }

    @Test
    void certManagerRenewsItsOwnCertificate() {
        assertThat(externalSteps("db-tls")).contains("cmctl renew");
    }

    private static String externalSteps(String name) {
        String yaml =
                Environment.only(DB.login("orders")).secure().externalSecrets().yaml();
        return new Rotate(Snapshot.ofText("test", yaml), Systems.changes(), name).steps();
    }
}
