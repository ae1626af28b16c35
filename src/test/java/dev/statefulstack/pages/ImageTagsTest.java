package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.values.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Users copy images from pages and examples, so these show the latest patch release of a supported series. To update them:
 * {@code mvn test -Dtest=ImageTagsTest -Dpages=accept}.
 */
class ImageTagsTest {
    private static final Map<String, Releases> KNOWN = known();

    /** The tag of Strimzi's image begins with its own version. */
    private static final Pattern TAG =
            Pattern.compile("\\b(?<![-\\w]|strimzi/)(" + String.join("|", KNOWN.keySet()) + "):v?(\\d+\\.\\d+\\.\\d+)");

    private static Map<String, Releases> known() {
        Map<String, Releases> known = new TreeMap<>();
        for (Systems.Known system : Systems.WITH_STACKS) {
            system.servers().releases().forEach(releases -> known.put(releases.name(), releases));
        }
        return known;
    }

    /** A migration keeps the running version, so its guide shows old tags. */
    private static boolean isMigrationGuide(Path file) {
        return file.endsWith("bitnami.md");
    }

    @Test
    void whatIsShownIsNewAndMaintained() throws IOException {
        List<String> old = new ArrayList<>();
        // The code has images in messages and examples.
        for (Path folder : List.of(Path.of("src/doc"), Path.of("examples"), Path.of("src/main/java"))) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile)
                        .filter(each ->
                                !isMigrationGuide(each) && !each.toString().contains("/target/"))
                        .toList()) {
                    String text = Files.readString(file);
                    String now = current(text);
                    if (Objects.equals(System.getProperty("pages"), "accept") && !now.equals(text)) {
                        Files.writeString(file, now);
                    } else if (!now.equals(text)) {
                        old.add(file.toString());
                    }
                }
            }
        }
        assertThat(old)
                .as("files with outdated images; update them with: mvn test -Dtest=ImageTagsTest -Dpages=accept")
                .isEmpty();
    }

    @Test
    void anOldPatchAndAnOldSeriesAreReplaced() {
        assertThat(current("redis:8.2.1, zookeeper:3.8.9, quay.io/coreos/etcd:v3.6.4, cp-kafka:7.6.0, haproxy:3.2"))
                .isEqualTo("redis:" + newest("redis") + ", zookeeper:" + newest("zookeeper") + ", quay.io/coreos/etcd:v"
                        + newest("etcd") + ", cp-kafka:7.6.0, haproxy:3.2");
    }

    private static Version newest(String image) {
        return Objects.requireNonNull(KNOWN.get(image)).newest();
    }

    private static String current(String text) {
        return TAG.matcher(text).replaceAll(ImageTagsTest::current);
    }

    private static String current(MatchResult tag) {
        Releases known = Objects.requireNonNull(KNOWN.get(tag.group(1)));
        Releases.Series series = known.of(Objects.requireNonNull(Version.parse(tag.group(2))));
        Version now = series == null || series.isOver() ? known.newest() : series.newest();
        return Matcher.quoteReplacement(tag.group().replace(tag.group(2), now.toString()));
    }
}
