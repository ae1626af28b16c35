package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.plan.action.KubectlText;
import java.io.IOException;
import java.nio.file.Files;

/** Follows {@code import.md}, from a plain server of an older major version. */
final class DatabaseImport {
    private static final String PAGE = "import";

    private static final String SOURCE = """
            StatefulStack.deployment("legacy").namespace("production").image("%s").user(1000).grace(1)
                    .command("sh", "-c", "initdb -U postgres -E UTF8 --no-locale --no-sync /tmp/data && exec postgres -D /tmp/data -k /tmp")
            """.formatted(FrameworkSuite.IMAGE);

    /** The user's tools are those of the source's pod. */
    private static final String TOOLS = """
            SOURCE=postgresql://postgres@127.0.0.1/legacy
            in_source() { kubectl -n production exec -i deployment/legacy -- "$@"; }
            psql() { in_source psql "$@"; }
            pg_dump() { in_source pg_dump "$@"; }
            pg_restore() { in_source pg_restore "$@"; }
            """;

    private final Scenario scenario;

    DatabaseImport(Scenario scenario) {
        this.scenario = scenario;
    }

    void run() throws IOException {
        apply("db");
        scenario.eventually("the source runs", () -> scenario.type(TOOLS + "in_source pg_isready -h 127.0.0.1"));
        scenario.type(TOOLS + "psql -h 127.0.0.1 -U postgres -v ON_ERROR_STOP=1 <"
                + scenario.file("legacy.sql", Files.readString(FrameworkClient.SCRIPTS.resolve("legacy.sql"))));

        assertThat(scenario.type(step("tableowner"))).contains("vector", "pg_trgm", "shop_app");
        // Without the roles, the restore fails, the comparison notices it, and nothing is left in the way.
        assertThat(scenario.run(step("pg_dump")).err()).containsPattern("role .* does not exist");
        assertThat(scenario.run(step("counts.sql")).out()).contains("< items|1000");
        scenario.type(step("roles.sql"));
        scenario.type(step("pg_dump"));
        scenario.type(step("FORMER="));
        scenario.type(step("ANALYZE"));
        assertThat(scenario.type(step("counts.sql"))).isEmpty();

        apply("db.login(\"reports\", Grant.read(\"orders\"))");
        checkApplication();
        assertThat(query("reports", "SELECT name FROM countries WHERE id = 1")).isEqualTo("Peru\n");
    }

    private void checkApplication() {
        assertThat(query("orders", """
                ALTER TABLE countries ADD code text;
                ALTER TYPE sales.state ADD VALUE 'sent';
                INSERT INTO countries (name) VALUES ('Chile') RETURNING id;
                INSERT INTO sales.items (name) VALUES ('tea') RETURNING id;
                REFRESH MATERIALIZED VIEW sales.totals;
                SELECT name, extensions.similarity(name, 'item 7') FROM sales.items ORDER BY embedding <-> '[7,7]' LIMIT 1;
                SELECT sales.definer(), encode(lo_get(4711), 'escape');
                SELECT tableowner FROM pg_tables WHERE schemaname = 'audit';
                SELECT DISTINCT extowner::regrole FROM pg_extension;
                SELECT roles, has_table_privilege('analyst', 'sales.items', 'SELECT') FROM pg_policies;
                SELECT rolcanlogin FROM pg_roles WHERE rolname = 'analyst';
                """).lines())
                .containsExactly(
                        "2",
                        "1001",
                        "item 7|1",
                        "orders:owner|invoice",
                        "Audit's team",
                        "postgres",
                        "{analyst}|t",
                        "f");
    }

    private void apply(String server) throws IOException {
        scenario.file("manifests.yaml", FrameworksPage.manifests(PAGE, server + ", " + SOURCE, scenario.folder));
        new Applies(scenario).run();
    }

    private static String step(String words) {
        return TOOLS + Pages.block(PAGE, words);
    }

    private String query(String login, String sql) {
        return scenario.type("statefulstack shell db -n production --login " + login
                + " -- psql -XAtq -v ON_ERROR_STOP=1 --dbname=orders <<<" + KubectlText.word(sql));
    }
}
