package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ServerJvm;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The official image in one version: its paths, its user, and the releases that are supported. */
public final class CassandraDistribution {
    /** The first version that reads settings from system properties. Source: apache/cassandra, tested with 5.0.6. */
    static final Version FIRST_WITH_SETTINGS = Version.of(4, 1, 0);

    /** The first version whose start script caps direct memory by a variable. Source: conf/cassandra-env.sh. */
    static final Version CAPS_DIRECT_MEMORY = Version.of(5, 0, 0);

    /**
     * The first version with automated repair. Source: cassandra-all-5.0.8.jar has the classes of
     * CEP-37, and that of 5.0.7 has none.
     */
    public static final Version FIRST_WITH_AUTO_REPAIR = Version.of(5, 0, 8);

    /** A major version works with the one before it. Source: Apache Cassandra, release lifecycle. */
    public static final Releases RELEASES = Releases.of("cassandra:%s", "apache-cassandra", "4.1")
            .series("4.1.12", "")
            .series("5.0.9", "")
            .upgradePath("3.0", "4.0")
            .upgradePath("4.0", "5.0")
            // Earlier images have Java 11: docker-library/cassandra 011007d5, versions.json.
            .advisory(Advisory.JVM_BASE64.since("5.0"));

    /** The image's user and group. Source: docker-library/cassandra, 5.0/Dockerfile. */
    public static final long USER = 999;

    /** Where data, commit log, hints and caches are. Source: as above, VOLUME. */
    public static final String DATA = "/var/lib/cassandra";

    static final String LOGS = "/var/log/cassandra";

    static final String CONFIGURATION = "/etc/cassandra";

    private static final String SETTINGS = "cassandra.yaml";

    /** What the entrypoint rewrites in place. Source: docker-library/cassandra docker-entrypoint.sh. */
    public static final List<String> REWRITTEN =
            List.of(CONFIGURATION, CONFIGURATION + "/" + SETTINGS, CONFIGURATION + "/cassandra-rackdc.properties");

    private final String version;

    private CassandraDistribution(String version) {
        this.version = version;
    }

    public static CassandraDistribution official(String version) {
        return new CassandraDistribution(version);
    }

    /**
     * Returns the servers' JVM, whose option files select a collector. Source: apache/cassandra conf/jvm17-server.options;
     * docker-library/cassandra issue 258.
     */
    static ServerJvm jvm(Version version) {
        return new ServerJvm(
                new Advisories(RELEASES, version),
                version.major() < 5 ? ServerJvm.CMS : ServerJvm.G1,
                List.of("JVM_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    }

    /** Recognises an image by its last path segment and its tag, or returns null. */
    static @Nullable CassandraDistribution recognise(ImageReference image) {
        return image.lastSegment().equals("cassandra") && !image.isBitnami() && image.tag() != null
                ? official(image.tag())
                : null;
    }

    /**
     * The directories that the image writes to, apart from the data. Source: k8ssandra/cass-operator, pkg/reconciliation.
     *
     * @param settings added at the end of the image's {@code cassandra.yaml}; empty for none
     */
    static List<Storage.Scratch> scratch(String settings) {
        return List.of(
                new Storage.Scratch(
                        "config",
                        CONFIGURATION,
                        "16Mi",
                        true,
                        settings.isEmpty() ? Collections.emptyMap() : Collections.singletonMap(SETTINGS, settings)),
                // Ten garbage collection logs of 10 MB each: conf/jvm*-server.options. All other logs go to the
                // console.
                new Storage.Scratch("logs", LOGS, "256Mi", false),
                // The entrypoint's copies, and native libraries that the JVM unpacks.
                new Storage.Scratch("tmp", "/tmp", "256Mi", false));
    }

    /** Null if the version cannot be parsed. */
    @Nullable
    Version version() {
        return Version.parse(String.valueOf(version));
    }

    @Override
    public String toString() {
        return "CassandraImage.official(\"" + version + "\")";
    }
}
