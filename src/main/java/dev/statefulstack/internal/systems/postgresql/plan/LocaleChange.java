package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlLogins;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.Set;
import java.util.TreeSet;

/** Reports a new locale for a database that the old manifests have created already. */
final class LocaleChange {
    private static final Rule FIXED = Rule.warning(
            "postgres-locale-not-changed",
            "a database keeps the locale that it was created with, and the Job fails while another is declared",
            "statefulstack");

    private LocaleChange() {}

    static void check(StatefulSetPair set, Versions versions, Verdicts verdicts) {
        MapNode before = PostgreSqlLogins.stateIn(set.before(), versions.before());
        Set<String> existing = new TreeSet<>(PostgreSqlConfig.databasesIn(Patroni.file(set.before(), versions.before()))
                .keySet());
        Nodes.maps(before, "logins").forEach(login -> existing.add(Nodes.text(login, "database")));
        MapNode after = PostgreSqlLogins.stateIn(set.after(), versions.after());
        for (String database : existing) {
            String locale = Nodes.text(after, "locales", database, "name");
            if (!locale.isEmpty() && !locale.equals(Nodes.text(before, "locales", database, "name"))) {
                verdicts.add(
                        Effect.IGNORED,
                        FIXED,
                        set.pair().spot(),
                        "if the database " + database + " exists, it does not get the locale " + locale,
                        "declare the locale that it has, or declare another database and copy the data there with pg_dump");
            }
        }
    }
}
