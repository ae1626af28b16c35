package dev.statefulstack.postgresql;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ContentTest {
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").login("orders");
    private static final String ILLEGAL = "postgres-option-illegal";
    private static final String NO_EFFECT = "option-without-effect";

    static List<BadInput> mistakes() {
        return List.of(
                error(DB.locale("orders", "de-DE"), ILLEGAL, ".icuLocale"),
                error(DB.locale("orders", "de_DE.ISO-8859-1"), ILLEGAL, "UTF-8"),
                error(DB.locale("orders", "C'; SELECT"), ILLEGAL, "UTF-8"),
                error(DB.icuLocale("orders", "de_DE.UTF-8"), ILLEGAL, "de-DE"),
                error(DB.locale("orders", null), "null-argument", ".locale("),
                error(DB.connectionLimit("orders", 0), ILLEGAL, "1 or more"),
                warning(DB.locale("order", "C"), NO_EFFECT, "did you mean orders?"),
                warning(DB.loginAttribute("mailer", RoleAttribute.CREATEDB), NO_EFFECT, "no login 'mailer'"),
                warning(
                        DB.loginAttribute("orders", RoleAttribute.SUPERUSER).connectionLimit("orders", 5),
                        NO_EFFECT,
                        "superuser"),
                warning(
                        DB.pooler().loginAttribute("orders", RoleAttribute.REPLICATION),
                        "postgres-pooler-refuses-login",
                        "primary's Service"),
                warning(DB.pooler(3).connectionLimit("orders", 29), "postgres-connections-short", "30 connections"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsExplained(BadInput mistake) {
        mistake.isFoundAt("ContentTest.java:\\d+");
    }

    @Test
    void theJobAppliesALoginsOptionsWithoutARestart() {
        PostgreSqlStack changed = DB.icuLocale("orders", "de-DE")
                .loginAttribute("orders", RoleAttribute.CREATEDB)
                .connectionLimit("orders", 20);

        assertThat(changed.yaml()).contains("\"CREATEDB\": true", "\"CONNECTION LIMIT\": 20", "\"name\": \"de-DE\"");
        assertThat(changed.manifests().files().get("db.statefulset.yaml"))
                .isNotEmpty()
                .isEqualTo(DB.manifests().files().get("db.statefulset.yaml"));
    }

    @Test
    void thePrimaryLeavesADatabaseWithALocaleToTheJob() {
        assertThat(DB.withoutLogin("orders")
                        .database("chat", "synapse", "chat", "password")
                        .locale("chat", "C")
                        .yaml())
                .contains("\"databases\": {}", "kind: Job", "\"chat\": \"synapse\"");
    }
}
