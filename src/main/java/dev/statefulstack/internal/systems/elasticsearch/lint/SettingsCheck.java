package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchConfig;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchRules;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the server accepts and applies all its settings. */
final class SettingsCheck implements ManifestCheck {
    private static final Rule ROLES = Rule.error(
            "es-roles-empty-string",
            "the server does not start; a coordinating-only node needs an empty list",
            "elastic/elasticsearch InternalSettingsPreparer.loadOverrides; tried on 8.19.10;"
                    + " elastic/elasticsearch issue 90578");
    private static final Rule JAVA_OPTS = Rule.warning(
                    "es-java-opts-ignored",
                    "the image reads ES_JAVA_OPTS only, and warns about others",
                    "elastic/elasticsearch distribution/src/bin/elasticsearch-env")
            .fixInJava("call .jvmOption(option)");
    private static final Rule PASSWORD_FILE = Rule.warning(
                    "es-password-file-with-fsgroup",
                    "fsGroup changes the mode of the file to 0440, and the entrypoint accepts only 400 and 600",
                    "elastic/dockerfiles elasticsearch/bin/docker-entrypoint.sh; elastic/elasticsearch pull request"
                            + " 144144")
            .fixInJava("call .adminPassword(secret, key), which uses an environment variable");
    private static final Rule SHELL = Rule.error(
            "es-dotted-env-through-sh",
            "sh drops environment variables with dots in their names, which includes all settings",
            "statefulstack, tried with dash and bash");

    /** An OpenSearch version whose classes were searched, and no longer have the setting. */
    private static final Version WITHOUT_ZEN = Version.of(2, 19, 3);

    @Override
    public List<Rule> rules() {
        return Rule.in(SettingsCheck.class, ElasticsearchRules.class, SettingRules.class);
    }

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        for (ElasticsearchServer server : ElasticsearchServer.in(documents)) {
            if (!server.isOpenSearch()) {
                security(server);
                shell(server);
            }
            for (MapNode variable : server.variables()) {
                variable(server, Nodes.text(variable, "name"), variable);
            }
        }
    }

    private static void security(ElasticsearchServer server) {
        boolean off = server.is("xpack.security.enabled", "false");
        boolean tls = server.is("xpack.security.transport.ssl.enabled", "true")
                && (server.has("xpack.security.transport.ssl.keystore.path")
                        || (server.has("xpack.security.transport.ssl.key")
                                && server.has("xpack.security.transport.ssl.certificate")));
        // TLS for the transport is a bootstrap check. Without it, only the generated certificate is lost with the pod.
        boolean stops = server.enforcesBootstrapChecks();
        if (!off && !tls && (stops || !server.has("xpack.security.enabled"))) {
            Rule rule = ElasticsearchRules.SECURITY_UNDECIDED;
            server.report(
                    stops ? rule : Rule.warning(rule.id(), rule.why(), rule.source()),
                    "env",
                    "xpack.security.enabled is not false, but the transport layer has no certificate",
                    "set xpack.security.transport.ssl.enabled, .key and .certificate, or xpack.security.enabled to"
                            + " false");
        }
    }

    private static void shell(ElasticsearchServer server) {
        List<Node> command = Nodes.items(server.container(), "command");
        if (!command.isEmpty() && command.getFirst() instanceof ScalarNode program) {
            String name = program.text();
            if (name.equals("sh") || name.endsWith("/sh")) {
                server.report(
                        SHELL,
                        "command",
                        "the server is started by " + name,
                        "use bash, and end with: exec /bin/tini -- /usr/local/bin/docker-entrypoint.sh eswrapper");
            }
        }
    }

    private static void variable(ElasticsearchServer server, String name, MapNode variable) {
        if (server.product().ignoredOptions().contains(name)) {
            server.report(
                    server.variantOf(JAVA_OPTS),
                    "env " + name,
                    name + " has no effect",
                    name.equals("JAVA_HOME")
                            ? "set ES_JAVA_HOME"
                            : "set " + server.product().javaOptions());
        } else if (server.isOpenSearch()) {
            ofOpenSearch(server, name, ElasticsearchServer.literal(variable));
        } else if (!name.equals("ELASTIC_PASSWORD_FILE") && !name.equals("KEYSTORE_PASSWORD_FILE")) {
            setting(server, name, variable);
        } else if (!server.podText("securityContext", "fsGroup").isEmpty()) {
            server.report(
                    PASSWORD_FILE,
                    "env " + name,
                    name + " is set, and the pod has an fsGroup",
                    "set " + name.substring(0, name.length() - "_FILE".length()) + " from the Secret's key");
        }
    }

    /** OpenSearch's image passes variables as strings, not as YAML, and its settings differ. */
    private static void ofOpenSearch(ElasticsearchServer server, String name, @Nullable String value) {
        if (value == null || !ElasticsearchConfig.isExpressible(name)) {
            return;
        }
        String place = "env " + name;
        Version version = server.version();
        Violation ofIndex = ElasticsearchRules.checkNotOfIndex(name, name);
        Violation lock = ElasticsearchRules.checkNoMemoryLock(name, name, value);
        if (value.isEmpty()) {
            if (name.equals("node.roles")) {
                server.report(
                        server.variantOf(ROLES),
                        place,
                        name + " is empty",
                        "write node.roles: [] into a file that is mounted at "
                                + server.product().config() + "/"
                                + server.product().file());
            }
        } else if (name.endsWith("minimum_master_nodes") && version != null && version.isAtLeast(WITHOUT_ZEN)) {
            server.report(
                    server.fatalVariantOf(ElasticsearchRules.ZEN),
                    place,
                    "OpenSearch has no setting " + name,
                    "remove it");
        } else if (ofIndex != null) {
            server.reportEnv(name, ofIndex.as(server.fatalVariantOf(ofIndex.rule())));
        } else if (lock != null && server.enforcesBootstrapChecks()) {
            server.reportEnv(name, lock.as(server.variantOf(lock.rule())));
        }
    }

    private static void setting(ElasticsearchServer server, String name, MapNode variable) {
        String key = ElasticsearchConfig.key(name);
        String value = ElasticsearchServer.literal(variable);
        if (key == null) {
            return;
        }
        Violation zen = ElasticsearchRules.checkNotZen(key, name);
        if (zen != null) {
            server.reportEnv(name, zen);
        } else if (server.set().document().isFromFile()) {
            known(server, name, key, value);
        }
        if (value == null) {
            return;
        }
        Violation empty = ElasticsearchRules.checkNotNull(name, value);
        if (empty != null && key.equals("node.roles")) {
            server.reportEnv(ROLES, name, name + " is '" + value + "'", "write [] for a coordinating-only node");
        } else if (empty != null) {
            server.reportEnv(name, empty);
        } else if (server.enforcesBootstrapChecks()) {
            server.reportEnv(name, ElasticsearchRules.checkNoMemoryLock(key, name, value));
        }
    }

    /** Checks a setting in third-party manifests. For stacks, {@code ElasticsearchConfigValidator} checks the options instead. */
    private static void known(ElasticsearchServer server, String name, String key, @Nullable String value) {
        Violation ofIndex = ElasticsearchRules.checkNotOfIndex(key, name);
        if (ofIndex != null) {
            server.reportEnv(name, ofIndex);
        } else if (ElasticsearchConfig.insteadOf(key) == null) {
            ServerSettings known = ElasticsearchConfig.known();
            server.reportEnv(name, known.remark(key, name, server.version()));
            // A start script may replace the value.
            Violation type = ElasticsearchConfig.type(key, name, value, server.version());
            server.reportEnv(name, type == null ? null : type.as(Severity.WARNING));
            server.reportEnv(name, known.secret(key, name, value, "put it in the Elasticsearch keystore"));
        }
    }
}
