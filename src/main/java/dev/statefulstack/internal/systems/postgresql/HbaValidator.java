package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Placeholders;
import dev.statefulstack.internal.systems.postgresql.HbaLine.Token;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the lines of {@code .hba}. */
public final class HbaValidator extends ChecksBase {
    static final Rule LOCKED_OUT = Rule.warning(
            "postgres-tools-locked-out",
            "primary.sh, the Job for logins and the exporter log in as postgres from other pods, so dumps can work today and fail after a failover",
            "PostgreSQL: the pg_hba.conf file");

    static final Rule NEVER_MATCHES = Rule.warning(
            "postgres-hba-never-matches",
            "the server starts, but the line never matches a connection",
            "PostgreSQL: the pg_hba.conf file");

    static final Rule FILE_MISSING = Rule.warning(
            "postgres-hba-file-missing",
            "without the file, the server stops with 'could not load pg_hba.conf'",
            "PostgreSQL: the pg_hba.conf file");

    static final Rule NO_CA = Rule.warning(
            "postgres-client-ca-missing",
            "authentication fails for every connection that matches the line",
            "PostgreSQL: secure TCP/IP connections with SSL");

    private static final String EXAMPLE = "write a line such as \"host shop shop 10.0.0.0/8 scram-sha-256\"";

    private static final HbaMistake MALFORMED =
            new HbaMistake("it is not one line with host, database, user, address and method", EXAMPLE);

    private final boolean hasTls;

    /** The server's major version; treated as the newest if unknown. */
    private final int major;

    /** The databases for which an earlier line allows the superuser. */
    private final Set<String> open = new HashSet<>();

    public HbaValidator(Settings settings, Report report) {
        super(settings, report);
        hasTls = PostgreSqlSecurityMode.of(settings.security()).clientTls().acceptsTls();
        Version version = settings.imageVersion();
        major = version == null ? Integer.MAX_VALUE : version.major();
    }

    public void run() {
        for (Setting<String> line : settings.options().given(PostgreSqlOptions.HBA)) {
            HbaMistake mistake = check(line);
            if (mistake != null) {
                add(PostgreSqlValidator.ILLEGAL, line, mistake.what(), mistake.fix());
            }
        }
    }

    /** Returns the mistake that prevents the server from loading the line. For a line that loads, reports any findings. */
    private @Nullable HbaMistake check(Setting<String> line) {
        List<List<Token>> fields = HbaLine.fields(line.get());
        if (fields == null || fields.isEmpty() || fields.get(0).size() > 1) {
            return MALFORMED;
        }
        String type = fields.get(0).getFirst().text();
        if (type.equals("local")) {
            return new HbaMistake(
                    "an earlier line already trusts all local connections, which Patroni needs", "remove it");
        }
        if (type.matches("include(_if_exists|_dir)?") && fields.size() == 2) {
            return include(line, type, fields.get(1).getFirst().text());
        }
        if (!type.matches("host(ssl|nossl|gssenc|nogssenc)?") || fields.size() < 5) {
            return MALFORMED;
        }
        if (fields.get(3).size() > 1) {
            return new HbaMistake("a line takes one address", "call .hba(line) once for each address");
        }
        String address = fields.get(3).getFirst().text();
        String next = fields.get(4).getFirst().text();
        boolean hasMask = HbaAddress.looksNumeric(address) && HbaAddress.looksNumeric(next);
        int methodAt = hasMask ? 5 : 4;
        if (fields.size() <= methodAt
                || fields.get(4).size() > 1
                || fields.get(methodAt).size() > 1) {
            return fields.size() <= methodAt
                    ? MALFORMED
                    : new HbaMistake("a line takes one method, and at most one netmask", EXAMPLE);
        }
        // The content of a variable or a file is unknown here.
        boolean isIndirect = Placeholders.areIn(address) || address.startsWith("@");
        HbaMistake mistake = isIndirect ? null : HbaAddress.mistake(address, hasMask ? next : null);
        String name = fields.get(methodAt).getFirst().text();
        List<String> options = new ArrayList<>();
        fields.subList(methodAt + 1, fields.size()).forEach(field -> options.addAll(texts(field)));
        HbaMethod method = new HbaMethod(name, type.equals("hostssl"), options);
        mistake = mistake != null ? mistake : method.mistake();
        mistake = mistake == null && name.equals("oauth") ? oauth() : mistake;
        if (mistake == null) {
            if (name.matches("trust|ident")) {
                refuseInSecureStack(line, "accepts clients without a password");
            }
            loaded(line, fields, method, name.equals("reject"));
        }
        return mistake;
    }

    private @Nullable HbaMistake include(Setting<String> line, String directive, String path) {
        if (major < 16) {
            return new HbaMistake(directive + " needs PostgreSQL 16 or newer", "call .hba(line) for each line");
        }
        if (!directive.equals("include_if_exists")) {
            file(line, path, "call .hba(line) for each line");
        }
        return null;
    }

    private @Nullable HbaMistake oauth() {
        if (major < 18) {
            return new HbaMistake("oauth needs PostgreSQL 18 or newer", "use a newer image, or another method");
        }
        return isSet("oauth_validator_libraries")
                ? null
                : new HbaMistake("oauth needs a validator", "call .config(\"oauth_validator_libraries\", library)");
    }

    private void loaded(Setting<String> line, List<List<Token>> fields, HbaMethod method, boolean rejects) {
        String type = fields.get(0).getFirst().text();
        String address = fields.get(3).getFirst().text();
        for (int field = 1; field <= 3; field++) {
            boolean isAddress = field == 3;
            for (Token name : fields.get(field)) {
                if (!name.isQuoted() && name.text().matches("@.+")) {
                    file(
                            line,
                            name.text().substring(1),
                            "list the names with commas, or write +role for a role's members");
                } else if (name.is("*") || (isAddress && address.contains("*"))) {
                    add(
                            NEVER_MATCHES,
                            line,
                            "* is not a wildcard in pg_hba.conf",
                            "write all, a range such as 10.0.0.0/8, or a suffix such as .example.com");
                } else if (major < 16 && !isAddress && name.text().startsWith("/")) {
                    add(NEVER_MATCHES, line, "regular expressions need PostgreSQL 16 or newer", "list the names");
                }
            }
        }
        if (type.equals("hostssl") && !hasTls) {
            reportNoEffect(line, "TLS is not enabled", "call .tls(secret), or write host");
        } else if (type.matches("host|hostnogssenc|" + (hasTls ? "hostssl" : "hostnossl"))
                && fields.get(2).stream()
                        .anyMatch(user -> user.is("all") || user.text().equals("postgres"))) {
            superuser(line, texts(fields.get(1)), address, rejects);
        }
        if (PostgreSqlSecurityMode.of(settings.security()).hasMembersCertificate() && method.verifiesCertificates()) {
            refuseFromFirstPhase(
                    line, "needs a CA for client certificates, but the servers trust only that of the members");
        } else if (hasTls && method.verifiesCertificates() && !isSet("ssl_ca_file")) {
            add(
                    NO_CA,
                    line,
                    "the server has no CA to verify client certificates with",
                    "call .config(\"ssl_ca_file\", \"" + PostgreSqlConfig.CLIENTS_CA
                            + "\") if the Secret of .tls has the clients' CA");
        }
    }

    /** An absolute path may be in the image or on a mounted volume. */
    private void file(Setting<String> line, String path, String fix) {
        if (!path.startsWith("/")) {
            add(FILE_MISSING, line, "the stack does not create the file " + path + " in the data directory", fix);
        }
    }

    private boolean isSet(String parameter) {
        return settings.options().values(PostgreSqlOptions.CONFIG).stream()
                .anyMatch(line -> line.key().equals(parameter));
    }

    private static List<String> texts(List<Token> field) {
        return field.stream().map(Token::text).toList();
    }

    /** Pod addresses are not known in advance, so only a line that rejects all addresses counts. */
    private void superuser(Setting<String> line, List<String> databases, String address, boolean rejects) {
        if (!rejects) {
            open.addAll(databases);
        } else if (address.matches("all|.*/0")
                && !databases.equals(List.of("replication"))
                && !open.contains("all")
                && !open.containsAll(databases)) {
            add(
                    LOCKED_OUT,
                    line,
                    "it locks out the stack's own tools",
                    "before it, call .hba(\"host all postgres 10.244.0.0/16 scram-sha-256\") with your cluster's pod CIDR");
        }
    }
}
