package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import org.jspecify.annotations.Nullable;

/** Apache's or Confluent's image in one version, and the releases that are supported. */
public final class KafkaDistribution {
    /** Source of the upgrade path: Apache Kafka documentation, upgrading to 4.3.0. */
    public static final Releases RELEASES = Releases.of("apache/kafka:%s", "apache-kafka", "3.7")
            .series("3.7.2", "2024-07-26")
            .series("3.8.1", "2024-11-06")
            .series("3.9.2", "")
            .series("4.0.2", "")
            .series("4.1.2", "")
            .series("4.2.2", "")
            .series("4.3.2", "")
            .series("4.4.0", "")
            .upgradePath("3.3", "4.0")
            .advisory(Advisory.JVM_BASE64)
            // CVEProject/cvelistV5 df134661.
            .advisory(Advisory.of("CVE-2026-112375", "a login without ACLs can read a broker's files")
                    .fixedIn("4.2.2", "4.3.2", "4.4.0"))
            // CVEProject/cvelistV5 17da9939. Nine threads decompress, so they need at most 144 MiB of the heap.
            .advisory(Advisory.of("CVE-2026-114349", "one request of a producer can stop a broker")
                    .fixedIn("4.2.2", "4.3.2", "4.4.0")
                    .mitigatedBy(new Advisory.Limit(RecordLimits.DECOMPRESSED, 16 << 20)));

    /** Confluent Platform 7.x contains Kafka 3.x, and 8.x contains 4.x. Source: Confluent, supported versions. */
    private static final int PLATFORM_AHEAD = 4;

    /** From this version on, Confluent's image mistranslates variable names with a single-letter segment. */
    private static final Version CONFLUENT_GO_TOOL = Version.of(4, 1, 0);

    /** From this version on, Kafka rejects the empty advertised listeners that Confluent's image sets on controllers. */
    private static final Version EMPTY_IS_REFUSED = Version.of(4, 2, 0);

    private final ImageFamily contract;
    private final String version;

    private KafkaDistribution(ImageFamily contract, String version) {
        this.contract = contract;
        this.version = version;
    }

    public static KafkaDistribution apache(String version) {
        return new KafkaDistribution(ImageFamily.APACHE, String.valueOf(version));
    }

    public static KafkaDistribution confluent(String version) {
        return new KafkaDistribution(ImageFamily.CONFLUENT, String.valueOf(version));
    }

    /**
     * Recognises an image by its last path segment and its tag, or returns null. Bitnami's and Strimzi's images are also
     * called {@code kafka} but are configured differently, so they are excluded.
     */
    static @Nullable KafkaDistribution recognise(ImageReference image) {
        if (image.tag() == null || image.isBitnami() || image.hasSegment("strimzi")) {
            return null;
        }
        for (ImageFamily contract : ImageFamily.ALL) {
            if (image.lastSegment().equals(contract.lastSegment())) {
                return new KafkaDistribution(contract, image.tag());
            }
        }
        return null;
    }

    public ImageFamily contract() {
        return contract;
    }

    /** The image's version; null if the tag is not a version. */
    @Nullable
    Version version() {
        return Version.parse(version);
    }

    /** The Kafka version in the image; null if it is unknown. */
    public @Nullable Version kafka() {
        Version shown = version();
        return shown == null || contract.equals(ImageFamily.APACHE)
                ? shown
                : Version.of(shown.major() - PLATFORM_AHEAD, shown.minor(), 0);
    }

    /** Whether a key with a segment of one letter reaches the server as another key. */
    boolean breaksSingleLetters(Version kafka) {
        return contract.equals(ImageFamily.CONFLUENT) && kafka.isAtLeast(CONFLUENT_GO_TOOL);
    }

    /** Whether a dedicated controller needs its advertised listeners unset. */
    public boolean leavesEmptyListeners(Version kafka) {
        return contract.equals(ImageFamily.CONFLUENT) && kafka.isAtLeast(EMPTY_IS_REFUSED);
    }

    @Override
    public String toString() {
        return "KafkaImage." + contract.method() + "(\"" + version + "\")";
    }
}
