package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.systems.postgresql.Timeouts;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;

/** Compares two roles in the primary's catalogs, and in each database that refers to the old one. */
final class PostgreSqlUserComparison implements UserComparison {
    private static final String POSTGRES = "postgres";

    /** A database's owner can set other defaults, and define functions with the names of built-in ones. */
    private static final String PSQL = Timeouts.LIFT
            + "PGOPTIONS=\"$PGOPTIONS -c search_path=pg_catalog -c role=none\" PGCLIENTENCODING=UTF8 PGDATABASE=$0"
            + " psql -XAtq -v ON_ERROR_STOP=1 \"$@\"";

    private static final String DATABASES =
            "SELECT json_agg(datname ORDER BY datname) FROM pg_database WHERE datname = 'postgres'"
                    + " OR datallowconn AND oid IN (SELECT dbid FROM pg_shdepend WHERE refobjid = quote_ident(:'old')::regrole);";

    @Override
    public List<Loss> inConfiguration(Users users) {
        return rows(primary(users), users, POSTGRES, script("user-rules")).stream()
                .map(row -> Loss.fixedInStack(Nodes.text(row, "rule"), Nodes.text(row, "fix")))
                .toList();
    }

    @Override
    public List<Loss> inServers(Users users) {
        Member primary = primary(users);
        List<Loss> losses = new ArrayList<>();
        rows(primary, users, POSTGRES, script("user-role")).forEach(row -> losses.add(loss(row, POSTGRES)));
        for (Node name : rows(primary, users, POSTGRES, DATABASES)) {
            String database = Nodes.text(name);
            rows(primary, users, database, script("user-objects")).forEach(row -> losses.add(loss(row, database)));
        }
        return losses;
    }

    /** psql would take a name with an equals sign after {@code -d} for a connection string. */
    private static Loss loss(Node row, String database) {
        List<String> psql = List.of("psql", "-c", Nodes.text(row, "statement"));
        return database.equals(POSTGRES)
                ? Loss.fixedBy(Nodes.text(row, "what"), psql)
                : Loss.fixedBy(
                        Nodes.text(row, "what") + " in the database " + database,
                        Lists.concat(List.of("env", "PGDATABASE=" + database), psql));
    }

    /** A standby may lack the latest grants. */
    private static Member primary(Users users) {
        return users.members().stream()
                .filter(member -> member.ask(List.of("psql", "-XAtc", "SELECT pg_is_in_recovery()"), "", "^[tf]$")
                        .startsWith("f"))
                .findFirst()
                .orElseThrow(() -> users.server().unreadable("no member is the primary"));
    }

    private static List<Node> rows(Member member, Users users, String database, String query) {
        List<String> command = List.of(
                "sh",
                "-c",
                PSQL,
                database,
                "--set=old=" + users.old(),
                "--set=new=" + users.next(),
                "--set=owner=" + users.login() + ":owner");
        return Nodes.items(member.parse(member.ask(command, query, "(?s)^\\[.*]$")));
    }

    private static String script(String name) {
        return Template.load("postgresql/" + name + ".sql").fill();
    }
}
