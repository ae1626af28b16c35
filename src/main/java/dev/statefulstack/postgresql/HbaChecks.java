package dev.statefulstack.postgresql;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.stack.ChecksBase;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks for mistakes in the lines of {@code .hba}. */
final class HbaChecks extends ChecksBase {
    static final Rule LOCKED_OUT = Rule.warning(
            "postgres-tools-locked-out",
            "primary.sh and the exporter log in as postgres from other pods, so dumps can work today and fail after a failover",
            "PostgreSQL: the pg_hba.conf file");

    private static final List<String> METHODS = List.of(
            "scram-sha-256",
            "reject",
            "trust",
            "md5",
            "password",
            "gss",
            "ident",
            "ldap",
            "radius",
            "cert",
            "pam",
            "oauth");

    private static final Pattern LINE = Pattern.compile(
            "(?<type>host(ssl|nossl|gssenc|nogssenc)?) +(?<databases>\\S+) +(?<users>\\S+) +(?<address>\\S+)(?<mask> +[0-9a-f.:]+)?"
                    + " +(?<method>[\\w-]+)( +\\w+=\\S+)*( +#.*)?(?<!\\\\)");

    private final boolean hasTls;

    /** The databases for which an earlier line lets the superuser in. */
    private final Set<String> open = new HashSet<>();

    HbaChecks(Settings settings, Report report) {
        super(settings, report);
        hasTls = settings.options().find(PostgreSqlStack.TLS) != null;
    }

    void run() {
        settings.options().given(PostgreSqlStack.HBA).forEach(this::line);
    }

    private void line(Setting<String> line) {
        String text = line.get()
                .replace('\t', ' ')
                .strip()
                .replaceAll("\"[^\"\\p{Cc}]*\"", "x")
                .replaceAll(", +", ",");
        Matcher fields = LINE.matcher(text);
        if (text.startsWith("local ")) {
            add(
                    PostgreSqlChecks.ILLEGAL,
                    line,
                    "an earlier line lets in all connections from inside the pod, which Patroni needs",
                    "leave it out");
        } else if (!fields.matches()) {
            add(
                    PostgreSqlChecks.ILLEGAL,
                    line,
                    "it is not one line with host, database, user, address and method",
                    "write one such as \"host shop shop 10.0.0.0/8 scram-sha-256\"");
        } else if (!METHODS.contains(fields.group("method"))) {
            add(
                    PostgreSqlChecks.ILLEGAL,
                    line,
                    "'" + fields.group("method") + "' is no method",
                    "write one of " + String.join(", ", METHODS));
        } else if (fields.group("mask") == null && fields.group("address").matches("[0-9.]+|[0-9a-f]*:[0-9a-f:]*")) {
            add(
                    PostgreSqlChecks.ILLEGAL,
                    line,
                    "the address has no mask",
                    "add /32 for one address of IPv4, /128 for one of IPv6");
        } else if (fields.group("type").equals("hostssl") && !hasTls) {
            unread(line, "no connection has TLS", "call .tls(secret), or write host");
        } else if (fields.group("type").matches("host|hostnogssenc|" + (hasTls ? "hostssl" : "hostnossl"))
                && fields.group("users").matches("(.*,)?(all|postgres)(,.*)?")) {
            superuser(line, fields);
        }
    }

    /** No manifest knows the addresses of pods, so only a line that rejects all addresses counts. */
    private void superuser(Setting<String> line, Matcher fields) {
        List<String> databases = List.of(fields.group("databases").split(",", -1));
        if (!fields.group("method").equals("reject")) {
            open.addAll(databases);
        } else if (fields.group("address").matches("all|.*/0")
                && !databases.equals(List.of("replication"))
                && !open.contains("all")
                && !open.containsAll(databases)) {
            add(
                    LOCKED_OUT,
                    line,
                    "it keeps the stack's own tools out",
                    "before it, call .hba(\"host all postgres 10.244.0.0/16 scram-sha-256\") with the range of your pods' addresses");
        }
    }
}
