package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import java.util.regex.Pattern;

/** Validates the TLS, authentication and grants of a Cassandra stack. */
public final class CassandraSecurityValidator extends ChecksBase {
    private static final Rule DEFAULT_PASSWORD = Rule.info(
            "cassandra-default-password",
            "anybody who reaches the client port can log in as a superuser until the password is changed",
            "apache/cassandra auth/CassandraRoleManager.java");
    private static final Rule GRANT = Rule.fatal(
            "cassandra-grant-illegal",
            "a grant names one keyspace, and the system keyspaces hold the password hashes and permissions of all roles",
            "apache/cassandra schema/SchemaConstants.java, auth/AuthKeyspace.java");

    /** Protocols and cipher suites stay the user's choice. */
    private static final String STORES = "(enabled|optional|ssl_context_factory.*|.*keystore.*|truststore.*|store_type";

    private static final Pattern CLIENT_TLS = Pattern.compile(
            "client_encryption_options(\\." + STORES + "|require_client_auth))?|native_transport_port_ssl");
    private static final Pattern SECURE = Pattern.compile("(authenticator|(network_)?authorizer|role_manager)(\\..*)?"
            + "|server_encryption_options(\\." + STORES
            + "|require_.*|internode_encryption|.*legacy_ssl_storage_port.*))?");

    public CassandraSecurityValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        for (Setting<KeyValue> setting : settings.options().given(CassandraOptions.CONFIG)) {
            config(setting, setting.get());
        }
        for (Setting<Login> setting : settings.loginSettings()) {
            setting.get().namedGrants().forEach(grant -> grant(setting, grant));
        }
        remoteJmx();
        if (CassandraModeler.hasCustomAuthenticator(settings)) {
            requireAdminPasswordInPhase(CassandraSecurity.DEFAULT_ROLE);
        }
        refuseInSecureStack(
                settings.options().setting(CassandraOptions.EXTERNAL_SEEDS),
                "joins nodes that have neither its members' certificate nor its logins");
        if (!CassandraSecurityMode.of(settings.security()).managesRoles()) {
            reportNoEffect(
                    settings.adminPasswordSetting(),
                    "only a secure Cassandra stack manages its roles",
                    "call .secure(), or remove the call");
        }
    }

    private void config(Setting<KeyValue> setting, KeyValue line) {
        boolean isClientTls = CLIENT_TLS.matcher(line.key()).matches();
        CassandraSecurityMode mode = CassandraSecurityMode.of(settings.security());
        if (mode.internodeTls().acceptsTls()) {
            if (isClientTls
                    || (line.key().startsWith("server_encryption")
                            && SECURE.matcher(line.key()).matches())) {
                refuseFromFirstPhase(setting, "overrides its " + line.key());
            } else if (SECURE.matcher(line.key()).matches()) {
                refuseInSecureStack(setting, "overrides its " + line.key());
            }
        } else if (isClientTls && mode.clientTls().acceptsTls()) {
            add(CassandraValidator.COMPUTED, setting, line.key() + " is computed", "remove the call, or .tls(secret)");
        } else if (line.key().matches("authenticator(\\.class_name)?")
                && line.value().endsWith("PasswordAuthenticator")
                && settings.release() == null) {
            add(
                    DEFAULT_PASSWORD,
                    setting,
                    "a new cluster has the superuser cassandra with the password cassandra",
                    "create another superuser and run ALTER ROLE cassandra WITH LOGIN = false; for a new cluster, call"
                            + " .secure() instead, which does that");
        }
    }

    private void grant(Setting<Login> setting, Grant grant) {
        String keyspace = CassandraLogins.keyspace(grant.name());
        if (CassandraLogins.SYSTEM_KEYSPACES.contains(keyspace)) {
            add(GRANT, setting, grant + " names a system keyspace", "remove the grant");
        } else if (keyspace.contains(".") || keyspace.length() > Login.LONGEST_NAME) {
            add(
                    GRANT,
                    setting,
                    grant + " does not name a keyspace",
                    "name a login or a keyspace, without a table: up to " + Login.LONGEST_NAME
                            + " letters, digits, dashes and underscores");
        }
    }

    /** Source: apache/cassandra conf/cassandra-env.sh. */
    private void remoteJmx() {
        String why = "opens JMX to other pods";
        for (Setting<String> setting : settings.options().given(JvmOptions.OPTION)) {
            if (setting.get().matches("-D(cassandra\\.jmx\\.remote|com\\.sun\\.management\\.jmxremote)\\.port=.*")) {
                refuseInSecureStack(setting, why);
            }
        }
        for (Setting<Env> setting : settings.envSettings()) {
            if (setting.get().name().equals("LOCAL_JMX")
                    && !setting.get().source().equals(new Env.Text("yes"))) {
                refuseInSecureStack(setting, why);
            }
        }
    }
}
