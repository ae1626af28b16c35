package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries a stack's member for free connection slots, blocked commits and its WAL archive. Other deployments may require a password. */
final class PostgreSqlSessions {
    private static final Pattern ROW = Pattern.compile("(?m)^sessions\\|(-?\\d+)\\|(\\d+)(?:\\|(\\d+))?$");

    private PostgreSqlSessions() {}

    static List<HealthCheck> of(Workload set, String pod) {
        Server server = Patroni.ofStack(set);
        if (server == null) {
            return List.of();
        }
        String query = Template.load("postgresql/sessions.sql").fill().strip()
                + (BackupJobs.hasAgent(set) ? "; " + ArchiveHealth.query().strip() : "");
        return List.of(HealthCheck.of(
                server.text("name"),
                List.of("psql", "-XAtc", query.replaceAll("\\s+", " ")),
                "(?m)^sessions\\||too many clients",
                PostgreSqlSessions::facts));
    }

    static List<Usage> usage(String answer) {
        Matcher row = ROW.matcher(answer);
        if (!row.find() || row.group(3) == null) {
            return List.of();
        }
        long used = Long.parseLong(row.group(3));
        return List.of(new Usage(
                Usage.Resource.CONNECTIONS,
                used,
                used + Long.parseLong(row.group(1)),
                ".config(\"max_connections\", number)"));
    }

    static List<Fact> facts(String answer) {
        Matcher row = ROW.matcher(answer);
        boolean hasRow = row.find();
        List<Fact> facts = new ArrayList<>();
        if (hasRow ? Long.parseLong(row.group(1)) <= 0 : answer.contains("too many clients")) {
            facts.add(PostgreSqlLogs.NO_CONNECTION.next(
                    "psql", "-c", "SELECT usename, state, count(*) FROM pg_stat_activity GROUP BY 1, 2"));
        }
        if (hasRow && Long.parseLong(row.group(2)) > 0) {
            facts.add(Fact.degraded("commits wait for a synchronous standby, but none is streaming")
                    .next("patronictl", "list"));
        }
        facts.addAll(ArchiveHealth.facts(answer));
        return facts;
    }
}
