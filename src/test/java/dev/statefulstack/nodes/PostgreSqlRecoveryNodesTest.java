package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the scripts and commands of {@code undo-a-mistake.md}, with the test's store, time and image. */
@Tag("extended")
class PostgreSqlRecoveryNodesTest {
    private static final String PAGE = "undo-a-mistake";
    private static final String TABLE =
            "SELECT relowner::regrole, (SELECT array_agg(a::text ORDER BY a::text) FROM unnest(relacl) a),"
                    + " relhasindex, (SELECT sum(total) FROM invoices) FROM pg_class WHERE relname = 'invoices'";
    private static final String PUBLICATIONS =
            "SELECT string_agg(p::text, ' ' ORDER BY p::text) FROM pg_publication_tables p";

    private static void script(Scenario scenario, String name, String time) {
        String image = RealNodes.get().images("postgresql").getFirst();
        scenario.file(
                name,
                Pages.fenced(PAGE, "java title=\"" + name + "\"")
                        .replace("s3.example.com\")", "s3.storage.svc.cluster.local:8333\").ca(\"s3-ca\", \"ca.crt\")")
                        .replace("2026-12-26T07:44:13Z", time)
                        .replace(".secure()", ".secure().cpu(\"100m\").image(\"" + image + "\")"));
    }

    private static void type(Scenario scenario, String words) {
        scenario.type("{\n" + Pages.block(PAGE, words) + "} 2>&1 | tee -a apply.log");
    }

    @Test
    void aTableComesBackAndThenAllIsRolledBack() throws IOException {
        try (BackupRun run = new BackupRun("postgresql")) {
            Scenario scenario = run.scenario;
            script(scenario, "shop.jsh", "");
            scenario.type("statefulstack apply --yes shop.jsh");
            PostgreSqlLoginClient client = new PostgreSqlLoginClient(
                    scenario,
                    new PostgreSqlMembers(scenario, "shop"),
                    SHOP.secure().clientView());
            UnaryOperator<String> sql = statement -> client.as("orders", "orders", statement);
            Consumer<String> hasNotes = notes -> scenario.eventually(
                    "the notes are: " + notes,
                    () -> assertThat(sql.apply("SELECT string_agg(note, ',' ORDER BY note) FROM notes"))
                            .isEqualTo(notes));
            String table = sql.apply("CREATE TABLE invoices (id serial PRIMARY KEY, total int);"
                    + " INSERT INTO invoices (total) SELECT generate_series(1, 1000); GRANT INSERT ON invoices TO mailer;"
                    + " CREATE TABLE notes AS SELECT 'earlier' AS note; " + TABLE);
            scenario.type("""
    statefulstack shell shop -n production -- psql orders -c 'CREATE PUBLICATION billing FOR TABLE invoices, notes;
      CREATE PUBLICATION "Large ones" FOR TABLE invoices (id) WHERE (id > 10)'
    """);
            String publications = sql.apply(PUBLICATIONS);
            String time = scenario.type("sleep 2; date -u +%FT%TZ; sleep 2").strip();
            client.as("orders", "orders", "DROP TABLE invoices; INSERT INTO notes VALUES ('later')");

            script(scenario, "copy.jsh", time);
            type(scenario, "apply --yes copy.jsh");
            scenario.file("publications.sql", Pages.fenced(PAGE, "sql title=\"publications.sql\""));
            type(scenario, "pg_dump");
            type(scenario, "rm invoices.sql");
            assertThat(sql.apply(PUBLICATIONS))
                    .isEqualTo(publications)
                    .contains("Large ones", "{id}", "id > 10", "notes");
            assertThat(sql.apply(TABLE)).isEqualTo(table).contains("orders:owner", "mailer=a", "500500");
            assertThat(sql.apply("INSERT INTO invoices (total) VALUES (1) RETURNING id > 1000"))
                    .isEqualTo("t");
            assertThat(client.as("mailer", "orders", "SELECT count(*) FROM invoices"))
                    .isEqualTo("1001");
            hasNotes.accept("earlier,later");
            assertThat(scenario.type("kubectl -n production get all,pvc,configmaps,secrets -o name"))
                    .doesNotContain("shop-copy");
            scenario.say("the table is back");

            script(scenario, "rollback.jsh", time);
            type(scenario, "delete statefulset");
            type(scenario, "restore-leaves-later-data rollback.jsh");
            hasNotes.accept("earlier");
            assertThat(sql.apply(TABLE)).isEqualTo(table);
            scenario.say("the database is rolled back");

            type(scenario, "delete statefulset");
            scenario.type("statefulstack apply --yes shop.jsh");
            hasNotes.accept("earlier,later");
            scenario.say("the original volumes are back");

            type(scenario, "delete statefulset");
            scenario.type("sed 's/[.]restoredFrom.*/);/' rollback.jsh >final.jsh; statefulstack apply --yes final.jsh");
            type(scenario, "data-shop-0");
            hasNotes.accept("earlier");
        }
    }
}
