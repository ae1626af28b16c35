package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.text.values.Version;

/** Checks OpenSearch's security. Its image installs a demo configuration unless that is disabled. */
final class OpenSearchCheck implements ManifestCheck {
    private static final String SOURCE = "opensearch-project/opensearch-build opensearch-docker-entrypoint-2.x.sh;"
            + " opensearch-project/security tools/democonfig/SecuritySettingsConfigurer.java";

    private static final Rule CERTIFICATES = Rule.warning(
            "opensearch-demo-certificates",
            "the private keys of these certificates are public, so anyone who can reach a node can become an administrator",
            SOURCE);
    private static final Rule IGNORED = Rule.warning(
            "opensearch-password-ignored",
            "only the installer of the demo configuration reads the variable, so admin keeps the password from"
                    + " internal_users.yml, which is publicly known for the image's default file",
            SOURCE);
    private static final Rule MISSING = Rule.warning(
            "opensearch-password-missing",
            "since version 2.12, the container exits with 'No custom admin password found'",
            SOURCE);

    private static final String PASSWORD = "OPENSEARCH_INITIAL_ADMIN_PASSWORD";
    private static final String WITHOUT_DEMO = "DISABLE_INSTALL_DEMO_CONFIG";

    /** The first version without a default admin password. */
    private static final Version REQUIRES_PASSWORD_SINCE = Version.of(2, 12, 0);

    @Override
    public void check(Inventory all) {
        for (ElasticsearchServer server : ElasticsearchServer.in(all.documents())) {
            // The installer skips a configuration file that already has security settings.
            if (server.requiresAuthentication()
                    && !server.mayBeSetElsewhere(WITHOUT_DEMO)
                    && !server.mayHaveInFile("plugins")) {
                check(server);
            }
        }
    }

    private static void check(ElasticsearchServer server) {
        if (server.is(WITHOUT_DEMO, "true")) {
            if (server.has(PASSWORD)) {
                server.report(
                        IGNORED,
                        "env " + PASSWORD,
                        PASSWORD + " has no effect, because " + WITHOUT_DEMO + " is true",
                        "remove it, and mount an internal_users.yml with the hash of the password at "
                                + server.product().config() + "/opensearch-security");
            }
            return;
        }
        server.report(
                CERTIFICATES,
                "env " + WITHOUT_DEMO,
                "the image installs demo certificates",
                "mount your own certificates, reference them in "
                        + server.product().file() + " and set " + WITHOUT_DEMO
                        + " to true; or set DISABLE_SECURITY_PLUGIN to true if only trusted pods can reach the cluster");
        Version version = server.version();
        if (version != null
                && version.isAtLeast(REQUIRES_PASSWORD_SINCE)
                && !server.has(PASSWORD)
                && !server.mayBeSetElsewhere(PASSWORD)) {
            server.report(MISSING, "env " + PASSWORD, PASSWORD + " is not set", "set it from a Secret");
        }
    }
}
