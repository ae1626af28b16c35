package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the options for TLS, passwords and logins. */
public final class AccessValidator extends ChecksBase {
    private static final Rule PASSWORD_MISSING = Rule.info(
            "es-password-missing",
            "the cluster forms, but no client can authenticate until you run elasticsearch-reset-password in a pod",
            "elastic/dockerfiles elasticsearch/bin/docker-entrypoint.sh");
    private static final Rule EXPORTER_LOCKED_OUT = Rule.fatal(
            "es-monitoring-without-password",
            "the cluster serves metrics only to authenticated users",
            "prometheus-community/elasticsearch_exporter README.md");
    private static final Rule PASSWORD_WITHOUT_TLS = Rule.error(
            "es-password-without-tls",
            "with security disabled, clients are not authenticated",
            "Elastic documentation: xpack.security.enabled");
    private static final Rule JOB_LOCKED_OUT = Rule.fatal(
            "es-login-without-password", "the Job that creates the users authenticates as elastic", "statefulstack");
    private static final Rule OVERLAP = Rule.error(
            "es-indices-overlap",
            "a login or a grant covers the index of its name, and all indices that begin with that name and a dash",
            "statefulstack");
    private static final Rule INDEX_NAME = Rule.error(
            "es-grant-illegal",
            "the name of an index is in lower case, and does not begin with an underscore",
            "statefulstack");

    AccessValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        Setting<?> monitoringPassword = settings.options().setting(ElasticsearchOptions.MONITORING_PASSWORD);
        Setting<Env.SecretKey> tls = settings.tlsSetting();
        Setting<?> secure = settings.secureSetting();
        if (ElasticsearchSecurityMode.of(settings.security()).managesUsers()) {
            refuseInSecureStack(monitoringPassword, "replaces the exporter's read-only user");
            if (tls != null) {
                requireAdminPasswordInPhase(ElasticsearchUsers.ADMINISTRATOR);
            }
        } else if (tls != null) {
            withTls(tls, monitoringPassword != null);
        } else if (settings.insecureSetting() != null || (secure != null && secure.value() != null)) {
            insecure(monitoringPassword);
        } else {
            add(
                    ElasticsearchRules.SECURITY_UNDECIDED,
                    null,
                    "neither .secure(), .tls(secret) nor .insecure() was called",
                    "call .secure(), or .tls(\"" + settings.name()
                            + "-tls\") with a Secret that holds tls.crt, tls.key and"
                            + " ca.crt, or .insecure() if only trusted pods can reach the cluster");
        }
        logins();
    }

    private void withTls(Setting<?> tls, boolean hasMonitoringPassword) {
        reportMembersTrustIssuer(ElasticsearchModeler.TRANSPORT_PORT);
        Setting<?> exporter = hasMonitoringPassword ? null : settings.monitoring();
        if (settings.adminPasswordSetting() != null) {
            reportExporterAsAdministrator(
                    exporter,
                    ElasticsearchUsers.ADMINISTRATOR,
                    "call .monitoringPassword(secret, key), or .secure(), which gives it a read-only user");
            return;
        }
        if (exporter != null) {
            add(
                    EXPORTER_LOCKED_OUT,
                    exporter,
                    "the exporter has no password",
                    "call .adminPassword(secret, key) for a new cluster, or .monitoringPassword(secret, key)");
        }
        String fix = "call .adminPassword(\"" + settings.name() + "-elastic\", \"password\") with a Secret and its key";
        add(PASSWORD_MISSING, tls, "the user elastic has no password", fix);
        if (!settings.loginSettings().isEmpty()) {
            add(JOB_LOCKED_OUT, settings.loginSettings().getFirst(), "no option names the password of elastic", fix);
        }
    }

    private void insecure(@Nullable Setting<?> monitoringPassword) {
        reportNoEffect(
                monitoringPassword,
                "with .insecure(), the exporter does not authenticate",
                "call .tls(secret), or remove the call");
        if (settings.adminPasswordSetting() != null) {
            add(
                    PASSWORD_WITHOUT_TLS,
                    settings.adminPasswordSetting(),
                    "the stack is insecure, so the password protects nothing",
                    "call .tls(secret), or remove the password");
        }
    }

    private void logins() {
        NavigableSet<String> names = new TreeSet<>();
        settings.security().logins().forEach(login -> names.add(login.name()));
        for (Setting<Login> setting : settings.loginSettings()) {
            String name = setting.get().name();
            String other = covered(name, names);
            if (other != null) {
                add(
                        OVERLAP,
                        setting,
                        "the login '" + name + "' would own the indices of the login '" + other + "'",
                        "rename one of them, such as '" + name + "' to '" + name + "-app'");
            }
            setting.get().namedGrants().forEach(grant -> grant(setting, grant, names));
        }
    }

    private void grant(Setting<Login> setting, Grant grant, NavigableSet<String> logins) {
        String other = covered(grant.name(), logins);
        if (grant.name().matches("_.*|.*[A-Z].*")) {
            add(INDEX_NAME, setting, grant + " cannot name an index", "use the name of a login or of an index");
        } else if (other != null && !logins.contains(grant.name())) {
            add(
                    OVERLAP,
                    setting,
                    grant + " would also cover the indices of the login '" + other + "'",
                    "name that login, or an index with a longer name");
        }
    }

    /** Returns a login whose indices begin with the prefix of this name, or null. */
    private static @Nullable String covered(String name, NavigableSet<String> logins) {
        String prefix = ElasticsearchUsers.prefix(name);
        String next = logins.ceiling(prefix);
        return next != null && next.startsWith(prefix) ? next : null;
    }
}
