package dev.statefulstack.kafka;

import dev.statefulstack.plan.Storage;
import dev.statefulstack.plan.Template;
import dev.statefulstack.stack.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The Java program in {@code templates/kafka/admin}. Its source is in a ConfigMap, so manifests stay reviewable and independent of a
 * compiler. Kafka's images have only a JRE, so it runs in a JDK's image, with the client libraries of the stack's own image.
 */
final class AdminProgram {
    /** Java 21 is the newest long-term release on which the older clients can use SASL. */
    static final String JDK = "eclipse-temurin:21.0.12_8-jdk-noble";

    private static final String LAUNCHER = "run.sh";
    private static final String LIBRARIES = "/opt/statefulstack/kafka-client";

    private AdminProgram() {}

    static String image(Settings settings) {
        return Objects.requireNonNullElse(settings.options().find(KafkaOptions.JDK_IMAGE), JDK);
    }

    /** Returns the launcher and the sources of these classes, by file name. */
    static Map<String, String> files(String... classes) {
        Map<String, String> files = new TreeMap<>();
        files.put(LAUNCHER, Template.load("kafka/admin/" + LAUNCHER).fill());
        for (String name : classes) {
            files.put(
                    name + ".java",
                    Template.load("kafka/admin/" + name + ".java").fill());
        }
        return files;
    }

    /** Returns the command that compiles the {@link #files} in a directory, and runs a class. */
    static List<String> command(String directory, String... classAndArguments) {
        List<String> command = new ArrayList<>(List.of("sh", directory + "/" + LAUNCHER, LIBRARIES));
        command.addAll(List.of(classAndArguments));
        return command;
    }

    /** Returns the copy of Kafka's client and its dependencies. */
    static Storage.Copy libraries(Settings settings, KafkaImage image) {
        StringJoiner jars = new StringJoiner(" ");
        for (String name : List.of("kafka-clients", "slf4j-api", "lz4-java", "snappy-java", "zstd-jni")) {
            jars.add(image.contract().libraries() + "/" + name + "-*.jar");
        }
        return new Storage.Copy("kafka-client", LIBRARIES, "128Mi", settings.image(), jars.toString());
    }
}
