package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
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
public final class AdminProgram {
    /** Java 21 is the newest long-term release on which the older clients can use SASL. */
    static final String JDK = "eclipse-temurin:21.0.13.1_2-jdk-noble";

    private static final String LAUNCHER = "run.sh";
    private static final String LIBRARIES = "/opt/statefulstack/kafka-client";

    private AdminProgram() {}

    public static String image(Settings settings) {
        return Objects.requireNonNullElse(settings.options().find(KafkaOptions.JDK_IMAGE), JDK);
    }

    /** Returns the launcher and the sources of these classes, by file name. */
    public static Map<String, String> files(String... classes) {
        Map<String, String> files = new TreeMap<>();
        // The default JDK has the fix, but that of jdkImage may not.
        files.put(
                LAUNCHER,
                Template.load("kafka/admin/" + LAUNCHER)
                        .fill("mitigations", String.valueOf(Advisory.JVM_BASE64.mitigation())));
        for (String name : classes) {
            files.put(
                    name + ".java",
                    Template.load("kafka/admin/" + name + ".java").fill());
        }
        return files;
    }

    /** Returns the command that compiles the {@link #files} in a directory, and runs a class. */
    static List<String> command(String directory, String... classAndArguments) {
        return command(List.of(LIBRARIES), directory, classAndArguments);
    }

    /** The same with the jars of several directories. The launcher adds the wildcard of the last. */
    public static List<String> command(List<String> libraries, String directory, String... classAndArguments) {
        List<String> command =
                new ArrayList<>(List.of("sh", directory + "/" + LAUNCHER, String.join("/*:", libraries)));
        command.addAll(List.of(classAndArguments));
        return command;
    }

    /** Returns the copy of Kafka's client and its dependencies. */
    static Storage.Copy libraries(Settings settings, KafkaDistribution image) {
        return libraries(settings, image.contract());
    }

    private static Storage.Copy libraries(Settings settings, ImageFamily family, String... more) {
        List<String> names =
                new ArrayList<>(List.of("kafka-clients", "slf4j-api", "lz4-java", "snappy-java", "zstd-jni"));
        names.addAll(List.of(more));
        StringJoiner jars = new StringJoiner(" ");
        for (String name : names) {
            jars.add(family.libraries() + "/" + name + "-*.jar");
        }
        return new Storage.Copy("kafka-client", LIBRARIES, "128Mi", settings.image(), jars.toString());
    }

    /** Returns the copy of the client and of further jars, for a stack with Apache's image. */
    public static Storage.Copy apacheLibraries(Settings settings, String... more) {
        return libraries(settings, ImageFamily.APACHE, more);
    }
}
