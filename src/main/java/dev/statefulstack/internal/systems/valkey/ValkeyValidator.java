package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Grant;
import java.util.Arrays;

/** Checks the options of a Valkey stack. */
public final class ValkeyValidator extends ChecksBase {
    private static final Rule LINE = Rule.fatal(
            "valkey-config-illegal",
            "the server exits on a configuration line that it cannot parse",
            "Valkey documentation: configuration");
    private static final Rule CLUSTER = Rule.error(
            "valkey-cluster-mode",
            "in cluster mode, servers store each other's IP addresses, which change whenever a pod restarts, and slots must be"
                    + " moved manually",
            "Valkey documentation: cluster tutorial");

    private static final Rule IMAGE = Rule.error(
            "valkey-helper-image-unfit",
            "the pod's command and configuration are specific to that program",
            "statefulstack");
    private static final Rule TWO = Rule.warning(
            "valkey-two-servers",
            "in a network partition, the old primary keeps accepting writes, and all of them are lost",
            "Valkey documentation: Sentinel, example 1");

    private static final Rule PRIVATE_KEY = Rule.info(
            "valkey-helper-mounts-private-key",
            "whoever takes over such a pod can pose as a server, although the pod needs only the CA certificate",
            "statefulstack");
    private static final Rule GRANT = Rule.error(
            "valkey-grant-reserved",
            "Sentinels accept a new primary from whoever publishes on their channel",
            "valkey-io/valkey src/sentinel.c");
    private static final Rule NO_SCRAPER = Rule.warning(
            "valkey-metrics-without-scraper",
            "the NetworkPolicy of a secure stack opens a metrics port only to the namespaces that monitoring names",
            "statefulstack");

    private static final Rule OLD_EXPORTER = Rule.warning(
            "valkey-exporter-discloses-password",
            "whoever reaches the metrics port can make the exporter send its password to an address of their choice",
            "oliver006/redis_exporter v1.80.0 exporter/http.go");

    /** The first exporter that reads REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT. */
    private static final Version SAFE_EXPORTER = Version.of(1, 83, 0);

    /** Other certificates, or replication without TLS. */
    private static final String OF_TLS = "tls-replication|tls-(client-)?(cert|key)-file|tls-ca-cert-(file|dir)";

    /** The stack sets these, because Services, probes, scripts and Sentinels depend on them. */
    private static final String COMPUTED =
            "port|tls-port|bind|dir|include|replicaof|slaveof|replica-announce-(ip|port)";

    /** Loaded on the first {@code .config}. */
    private static final class Known {
        static final ServerSettings VALKEY = new ServerSettings("Valkey", Severity.WARNING, "valkey");
        static final ServerSettings REDIS = new ServerSettings("Redis", Severity.WARNING, "redis");
    }

    public ValkeyValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        Options options = settings.options();
        options.given(ValkeyOptions.CONFIG).forEach(this::line);
        for (Setting<String> proxy : options.given(ValkeyOptions.PROXY)) {
            helper(proxy, "haproxy", Valkey.PROXY_IMAGE);
            if (settings.replicas() == 1) {
                reportNoEffect(proxy, "clients connect to the single server", "remove the call");
            }
        }
        for (Setting<String> exporter : options.given(ValkeyOptions.METRICS)) {
            helper(exporter, "redis_exporter", ValkeySignals.EXPORTER);
            exporterVersion(exporter);
            ordinal(exporter, "remove the call");
        }
        if (settings.monitoring() != null) {
            ordinal(settings.monitoring(), "call .withoutMonitoring()");
        }
        security();
        if (settings.replicas() == 2 && !ValkeyDurability.isDurable(options)) {
            add(TWO, settings.replicasSetting(), "there are two servers", "use .replicas(3), or .replicas(1)");
        }
        if (options.find(ValkeyOptions.WITHOUT_DISK) != null) {
            reportNoEffect(settings.explicitStorage(), "the servers have no disk", "remove one of the two calls");
        }
    }

    private void exporterVersion(Setting<String> exporter) {
        ImageReference image = ImageReference.parse(exporter.get());
        Version version = image == null ? null : image.version();
        if (version != null && !version.isAtLeast(SAFE_EXPORTER)) {
            add(
                    OLD_EXPORTER,
                    exporter,
                    "before v" + SAFE_EXPORTER + ", the exporter cannot turn off its endpoint /scrape",
                    "use " + ValkeySignals.EXPORTER);
        }
    }

    private void security() {
        Setting<?> metrics = settings.options().setting(ValkeyOptions.METRICS);
        Setting<?> exporter = metrics == null ? settings.monitoring() : metrics;
        Setting<?> proxy = settings.replicas() == 1 ? null : settings.options().setting(ValkeyOptions.PROXY);
        String fix = "call .secure()";
        reportExporterAsAdministrator(exporter, ValkeyOptions.ADMINISTRATOR, fix + ", which gives it a read-only user");
        ValkeySecurityMode mode = ValkeySecurityMode.of(settings.security());
        if (!mode.hasMonitoringUser() && settings.tlsSetting() != null) {
            if (exporter != null) {
                add(PRIVATE_KEY, exporter, "the exporters mount the servers' private key", fix);
            }
            if (proxy != null) {
                add(PRIVATE_KEY, proxy, "the proxies mount the servers' private key", fix);
            }
        }
        if (mode.closesMetrics() && settings.hasNetworkPolicies() && metrics != null && settings.monitoring() == null) {
            add(NO_SCRAPER, metrics, "no pod may read the metrics", "also call .monitoring(...)");
        }
        for (Setting<Login> login : settings.loginSettings()) {
            if (login.get().grants().contains(Grant.write("__sentinel__"))) {
                add(GRANT, login, "the grant includes the channel __sentinel__:hello", "remove the grant");
            }
        }
    }

    /** Reports the directives that would replace or contradict the computed users. */
    private void users(Setting<KeyValue> line) {
        Security security = settings.security();
        String key = line.get().key();
        String[] words = line.get().value().replaceAll("[\"']", "").strip().split("\\s+", -1);
        if (key.equals("aclfile")) {
            add(LINE, line, "a server cannot have both an ACL file and the users of .secure() or .login", "remove it");
        } else if (key.equals("user") && isComputedUser(words[0].replaceFirst("\\.[0-9]{1,3}$", ""), security)) {
            add(LINE, line, "the stack already declares the user " + words[0], "remove it, or use another name");
        } else if (key.equals("user") && Arrays.stream(words).anyMatch("nopass"::equalsIgnoreCase)) {
            refuseInSecureStack(line, "declares a user without a password");
        } else if (key.matches(OF_TLS)) {
            refuseInSecureStack(line, "replaces its TLS settings");
        }
    }

    private static boolean isComputedUser(String name, Security security) {
        return (ValkeySecurityMode.of(security).hasMonitoringUser()
                        && (name.equals(ValkeyOptions.ADMINISTRATOR) || name.equals(Security.MONITORING_USER)))
                || security.logins().stream().anyMatch(login -> login.name().equals(name));
    }

    private void helper(Setting<String> setting, String program, String example) {
        ImageReference image = ImageReference.parse(setting.get());
        image(setting, setting.get());
        if (image != null
                && (!image.lastSegment().equals(program) || (image.tag() == null && image.digest() == null))) {
            add(
                    IMAGE,
                    setting,
                    "'" + setting.get() + "' is not an image of " + program + " with a tag or a digest",
                    "use " + example);
        }
    }

    private void line(Setting<KeyValue> line) {
        String key = line.get().key();
        if (!key.matches("[a-z0-9._-]+") || line.get().value().indexOf('\n') >= 0) {
            add(
                    LINE,
                    line,
                    "it is not a key with a value on one line",
                    "write a directive such as \"maxclients\", \"2000\"");
        } else if (key.startsWith("cluster-")) {
            add(CLUSTER, line, "the line is for cluster mode", "remove it; for more memory, use several stacks");
        } else if (key.matches("requirepass|masterauth|primaryauth")) {
            add(LINE, line, "the password would be in a ConfigMap", "call .adminPassword(secret, key)");
        } else if (key.matches(COMPUTED)) {
            add(LINE, line, "Services, probes and Sentinels depend on the computed value", "remove it");
        } else {
            if (ValkeyUsers.exist(settings.security())) {
                users(line);
            }
            ImageReference image = settings.imageReference();
            boolean isRedis = image != null && image.lastSegment().equals("redis");
            ServerSettings known = isRedis ? Known.REDIS : Known.VALKEY;
            Version version = image == null ? null : image.version();
            add(line, known.remark(key, key, version));
            add(line, Directive.check(known, key, line.get().value(), version));
        }
    }
}
