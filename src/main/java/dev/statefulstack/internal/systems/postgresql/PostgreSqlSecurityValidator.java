package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import java.util.HashSet;
import java.util.Set;

/** Checks the logins, and the options that weaken a secure stack. {@link HbaValidator} checks those in {@code pg_hba.conf}. */
public final class PostgreSqlSecurityValidator extends ChecksBase {
    static final Rule OPEN_ETCD = Rule.error(
            "postgres-etcd-open",
            "whoever can write to the etcd chooses the primary, and sets parameters that run commands on the servers",
            "patroni/patroni patroni/config.py");

    public PostgreSqlSecurityValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        for (Setting<KeyValue> line : settings.options().given(PostgreSqlOptions.CONFIG)) {
            if (line.get().key().equals("ssl_ca_file")) {
                refuseFromFirstPhase(line, "replaces the CA that tells members from strangers");
            }
        }
        settings.loginSettings().forEach(this::grants);
        databases();
        settings.options().given(PostgreSqlOptions.ETCD).forEach(this::etcd);
        reportExporterAsAdministrator(
                settings.monitoring(),
                PostgreSqlConfig.SUPERUSER + ", and does not verify the server",
                "call .secure(), which gives the exporter a read-only user");
    }

    private void grants(Setting<Login> login) {
        for (Grant grant : login.get().grants()) {
            if (grant.name().matches("postgres|template[01]|pg_.*")) {
                add(
                        PostgreSqlValidator.ILLEGAL,
                        login,
                        grant + " has a name that PostgreSQL reserves",
                        "name another login, or a database of .database(...)");
            } else if (grant.name().length() > PostgreSqlLogins.LONGEST_GRANT) {
                add(
                        PostgreSqlValidator.ILLEGAL,
                        login,
                        grant + " is too long for the name of its role",
                        "name a database with up to " + PostgreSqlLogins.LONGEST_GRANT + " characters");
            }
        }
    }

    /** The primary and the Job would reset each other's passwords. */
    private void databases() {
        Set<String> logins = new HashSet<>();
        settings.security().logins().forEach(login -> logins.add(login.name()));
        for (Setting<Database> setting : settings.options().given(PostgreSqlOptions.DATABASE)) {
            Database database = setting.get();
            String owner = database.owner().replaceFirst("(\\.[0-9]+|:(owner|read|write))$", "");
            if (logins.contains(database.name()) || logins.contains(owner)) {
                add(
                        PostgreSqlValidator.ILLEGAL,
                        setting,
                        "the login '" + (logins.contains(owner) ? owner : database.name())
                                + "' has the name of this database or role",
                        "keep one of the calls: a login has its own database and user");
            } else if (database.owner().equals(Security.MONITORING_USER)) {
                refuseFromFirstPhase(setting, "takes the name of the exporter's user");
            }
        }
    }

    private void etcd(Setting<ClientView> setting) {
        ClientView etcd = setting.get();
        String calls = ".login(\"" + settings.name() + "\") on the etcd stack, before .clientView()";
        if (!etcd.address().endsWith(":2379")) {
            add(
                    PostgreSqlValidator.ILLEGAL,
                    setting,
                    etcd + " is not the client port 2379 of an etcd cluster",
                    "pass StatefulStack.etcd(name).namespace(...).clientView()");
        } else if (!EtcdAccess.authenticates(etcd)
                && PostgreSqlSecurityMode.of(settings.security()).restrictsAccess()) {
            add(
                    OPEN_ETCD,
                    setting,
                    "the stack is secure, but " + etcd + " has no authentication",
                    "call .secure()" + calls);
        } else if (EtcdAccess.authenticates(etcd) && EtcdAccess.login(etcd, settings.name()) == null) {
            add(PostgreSqlValidator.ILLEGAL, setting, etcd + " has no login for Patroni", "call " + calls);
        }
    }
}
