package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.options.Options;
import java.util.Map;

/**
 * The defaults of Bitnami's chart that differ from ours, and that a stack keeps when it takes over a release.
 * Source: the templates of bitnami/charts, cassandra 12; the migration was tested with real servers.
 */
public final class BitnamiChart {
    /** The volume's subdirectory that corresponds to the official image's {@link CassandraDistribution#DATA}. */
    static final String DATA_FOLDER = "data";

    private BitnamiChart() {}

    /** The chart always enables authentication and authorization, so the migration must not turn them off. */
    static void addTo(Map<String, String> config) {
        config.put("authenticator", "PasswordAuthenticator");
        config.put("authorizer", "CassandraAuthorizer");
    }

    /** The chart's snitch ignores the configured datacenter, so the volumes have {@code datacenter1}. */
    public static Options defaults(Options options) {
        return options.withDefault(CassandraOptions.CLUSTER_NAME, "cassandra")
                .withDefault(CassandraOptions.DATA_CENTER_NAME, "datacenter1")
                .withDefault(CassandraOptions.NUM_TOKENS, 256);
    }
}
