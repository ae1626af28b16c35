package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.kafka.KafkaImage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The paths, user and startup behavior of a family of Kafka images.
 *
 * @param method the factory method of {@link KafkaImage} for this family
 * @param lastSegment the last segment of the image's repository path
 * @param first the oldest supported Kafka version of this family
 * @param run the image's default command, which wrapper scripts must exec
 * @param configs the path of {@code kafka-configs}, which writes SCRAM users and other dynamic configuration
 * @param libraries the directory with Kafka's jars
 * @param user numeric id of the image's user and group
 * @param scratch directories that the image writes to, apart from the data directory
 * @param logsToFiles whether the server logs to files by default
 * @param performanceOptions Kafka's default JVM flags if the image drops them, otherwise null
 * @param refused environment variables that make the entrypoint exit
 */
public record ImageFamily(
        String method,
        String lastSegment,
        Version first,
        String run,
        String configs,
        String libraries,
        long user,
        List<Storage.Scratch> scratch,
        boolean logsToFiles,
        @Nullable String performanceOptions,
        List<String> refused) {
    private static final String LOGS = "logs";

    /** {@code apache/kafka}: docker/jvm/Dockerfile and docker/resources/common-scripts of apache/kafka; KIP-975. */
    public static final ImageFamily APACHE = new ImageFamily(
            "apache",
            "kafka",
            Version.of(3, 7, 0),
            "/etc/kafka/docker/run",
            "/opt/kafka/bin/kafka-configs.sh",
            "/opt/kafka/libs",
            1000,
            List.of(
                    // The wrapper renders server.properties and copies its log4j files into this directory.
                    new Storage.Scratch("config", "/opt/kafka/config", "16Mi", false),
                    // Three garbage collection logs of 10 MB.
                    new Storage.Scratch(LOGS, "/opt/kafka/logs", "64Mi", false),
                    new Storage.Scratch("tmp", "/tmp", "256Mi", false)),
            true,
            // The image's launch script makes this variable non-empty, so the server's own defaults are never applied;
            // below two CPUs the JVM would then pick the serial collector.
            "-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35"
                    + " -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true",
            List.of());

    /** {@code confluentinc/cp-kafka}: kafka/include/etc/confluent/docker of confluentinc/kafka-images. */
    public static final ImageFamily CONFLUENT = new ImageFamily(
            "confluent",
            "cp-kafka",
            Version.of(3, 6, 0),
            "/etc/confluent/docker/run",
            "kafka-configs",
            "/usr/share/java/kafka",
            1000,
            List.of(
                    // kafka.properties and the log4j files are rendered here, from templates elsewhere.
                    new Storage.Scratch("config", "/etc/kafka", "16Mi", false),
                    new Storage.Scratch(LOGS, "/var/log/kafka", "64Mi", false),
                    new Storage.Scratch("tmp", "/tmp", "256Mi", false)),
            false,
            null,
            // The script "configure" rejects them as settings that listeners have replaced.
            List.of("KAFKA_ADVERTISED_PORT", "KAFKA_ADVERTISED_HOST", "KAFKA_HOST", "KAFKA_PORT"));

    static final List<ImageFamily> ALL = List.of(APACHE, CONFLUENT);

    /** Where the volume is mounted. Confluent's image checks it before the start (KAFKA_DATA_DIRS). */
    public static final String DATA = "/var/lib/kafka/data";

    /** A subdirectory of the mount: a new ext4 volume contains lost+found, which Kafka rejects in a log directory. */
    public static final String LOG_DIRS = DATA + "/kafka-log";

    /** The directory for garbage collection logs. */
    String logs() {
        for (Storage.Scratch directory : scratch) {
            if (directory.name().equals(LOGS)) {
                return directory.mountPath();
            }
        }
        throw new IllegalStateException(method);
    }

    /** The path of a tool, such as {@code kafka-topics} for {@code topics}. */
    String tool(String name) {
        return configs.replace("configs", name);
    }

    /** Compares only the family. A record's generated {@code equals} adds 20 ms to a cold start, for method handles. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ImageFamily that && method.equals(that.method);
    }

    @Override
    public int hashCode() {
        return method.hashCode();
    }
}
