package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The official image in one version: its paths, its user, and the releases that are supported. */
public final class ElasticsearchDistribution {
    /** Their settings were read from the jars. Source of the upgrade paths: elastic/docs-content deploy-manage/upgrade.md. */
    public static final Releases RELEASES = Releases.of(
                    "docker.elastic.co/elasticsearch/elasticsearch:%s", "elasticsearch", "8.0")
            .series("8.18.8", "2025-10-21")
            .series("8.19.26", "2027-07-15")
            .series("9.0.8", "2025-10-23")
            .series("9.1.10", "2026-02-03")
            .series("9.2.8", "2026-05-05")
            .series("9.3.8", "2026-08-04")
            .series("9.4.10", "")
            .series("9.5.7", "")
            .upgradePath("7.17", "8.0")
            .upgradePath("8.18", "9.0")
            .upgradePath("8.19", "9.1")
            // Only a third party reports the fixed JVM.
            .advisory(Advisory.JVM_BASE64.fixedIn("9.5.7"))
            // CVEProject/cvelistV5 152eef09. The second one skips 9.0 to 9.2, so it has two rows.
            .advisory(Advisory.of("CVE-2026-72636", "a search stops the node").fixedIn("8.19.20", "9.4.5"))
            .advisory(Advisory.of("CVE-2026-72639", "a search stops the node")
                    .since("8.19")
                    .fixedIn("8.19.20"))
            .advisory(Advisory.of("CVE-2026-72639", "a search stops the node")
                    .since("9.3")
                    .fixedIn("9.4.5", "9.5.1"));

    /** The oldest version whose settings and security defaults this package supports. */
    public static final Version FIRST = RELEASES.first();

    /** The first version with {@code readiness.port}. Source: elastic/elasticsearch readiness/ReadinessService.java. */
    public static final Version READINESS_PORT = Version.of(8, 2, 0);

    /** The image's user and group id. The server refuses to run as root. Source: elastic/dockerfiles elasticsearch/Dockerfile. */
    public static final long USER = 1000;

    private static final String HOME = "/usr/share/elasticsearch";

    /** Where the volume is mounted. */
    public static final String DATA = HOME + "/data";

    /** Holds the JVM options, the log4j configuration and the roles, so a volume mounted here must contain them too. */
    public static final String CONFIG = HOME + "/config";

    static final String JDK = HOME + "/jdk";

    /** TLS files must be inside the configuration directory. Source: Elastic documentation. */
    public static final String CERTIFICATES = CONFIG + "/certs";

    /** The certificate that the nodes of a secure stack present to each other. */
    static final String MEMBERS_CERTIFICATES = CONFIG + "/members-tls";

    /** Creates the keystore, which holds the secure settings. */
    static final String KEYSTORE_TOOL = HOME + "/bin/elasticsearch-keystore";

    /** Repairs the cluster state on the volume of a stopped server. */
    static final String NODE_TOOL = HOME + "/bin/elasticsearch-node";

    /**
     * The directories that the server writes to outside of its data. {@code plugins} is not one of them: without an
     * {@code elasticsearch-plugins.yml} nothing is written there, and an empty volume would hide an image's own plugins.
     * Source: elastic/cloud-on-k8s pkg/controller/elasticsearch; elastic/elasticsearch SyncPluginsCliProvider.
     */
    static final List<Storage.Scratch> SCRATCH = List.of(
            // The server creates its keystore here, with the bootstrap password in it.
            new Storage.Scratch("config", CONFIG, "16Mi", true),
            // Three garbage collection logs of 10 MB, and crash reports. The other logs go to the console.
            new Storage.Scratch("logs", HOME + "/logs", "256Mi", false),
            // Native libraries, and the databases of the geoip processor while they are unpacked.
            new Storage.Scratch("tmp", "/tmp", "1Gi", false));

    /** Replaces the default of 32 files of 64 MB. Source: elastic/elasticsearch distribution/src/config/jvm.options. */
    static final String GC_LOG = "-Xlog:disable -Xlog:all=warning:stderr:utctime,level,tags -Xlog:gc*:file=" + HOME
            + "/logs/gc.log:utctime,level,tags:filecount=3,filesize=10m";

    private final String version;

    private ElasticsearchDistribution(String version) {
        this.version = version;
    }

    public static ElasticsearchDistribution official(String version) {
        return new ElasticsearchDistribution(version);
    }

    /**
     * Recognises an image by the last segment of its path and its tag; null if it cannot. Bitnami's image has the same
     * name but is not compatible, so it is excluded.
     */
    public static @Nullable ElasticsearchDistribution recognise(ImageReference image) {
        boolean official = hasImageName(image) && !image.isBitnami();
        return official && image.tag() != null ? official(image.tag()) : null;
    }

    public static boolean hasImageName(ImageReference image) {
        return image.lastSegment().equals("elasticsearch");
    }

    /** Null if the string is not a version. */
    public @Nullable Version version() {
        return Version.parse(String.valueOf(version));
    }

    @Override
    public String toString() {
        return "ElasticsearchImage.official(\"" + version + "\")";
    }
}
