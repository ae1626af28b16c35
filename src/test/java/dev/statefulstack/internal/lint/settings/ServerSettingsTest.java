package dev.statefulstack.internal.lint.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.values.Version;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.Assumptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds the lists of settings to the servers' jars, where these are there. To write a list anew, for example for a new
 * version: {@code src/settings/make.sh}.
 */
class ServerSettingsTest {
    private static final Path LISTS = Path.of("src/main/texts/settings");

    /** Where the script puts the jars. Those of the test images are of other patch versions, with other settings. */
    private static final Path SERVERS = Path.of("target/settings");

    private static final Comparator<String> BY_NUMBER = Comparator.comparingInt(
                    (String version) -> Version.parse(version).major())
            .thenComparingInt(version -> Version.parse(version).minor());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka",
                "cassandra",
                "elasticsearch",
                "rabbitmq",
                "connect",
                "connector",
                "producer",
                "consumer",
                "admin",
                "mirror",
                "debezium"
            })
    void theListHasWhatTheServersHave(String system) throws IOException, ReflectiveOperationException {
        Map<String, Map<String, String>> listed = read(system);
        Map<String, Map<String, String>> real = new TreeMap<>(BY_NUMBER);
        Map<String, Map<String, String>> types = new TreeMap<>(BY_NUMBER);
        if (Files.isDirectory(SERVERS)) {
            String folder = system.matches("connector|producer|consumer|admin|mirror") ? "connect" : system;
            try (DirectoryStream<Path> servers = Files.newDirectoryStream(SERVERS, folder + "-*")) {
                for (Path server : servers) {
                    String version = server.getFileName().toString().substring(folder.length() + 1);
                    ServerJars jars = ServerJars.read(system, server.resolve("lib"));
                    real.put(version, jars.settings());
                    types.put(version, jars.types());
                }
            }
        }
        Assumptions.assumeThat(real).isNotEmpty();
        Map<String, Map<String, String>> all = new TreeMap<>(BY_NUMBER);
        all.putAll(listed);
        all.putAll(real);
        String list = list(all);
        assertThat(types.keySet()).as("types are written from all versions").isEqualTo(all.keySet());
        Path ofTypes = file("types/" + system);
        if ("accept".equals(System.getProperty("settings"))) {
            Files.writeString(file(system), list);
            Files.writeString(ofTypes, types(all, types));
        }
        assertThat(file(system)).hasContent(list);
        assertThat(Files.readString(ofTypes)).isEqualTo(types(all, types));
    }

    // ---- what is said; the test's first column is the version, and nothing is expected where the server has the
    // setting

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4.4.0 | log.retention.hours | ",
                "4.4.0 | log.retention.hour | did you mean log.retention.hours?",
                // A setting of topics.
                "4.4.0 | retention.ms | did you mean log.retention.ms?",
                "4.4.0 | reporter.of.mine | check the name, unless it belongs to a plugin",
                "3.9.1 | zookeeper.connect | ",
                "4.0.0 | zookeeper.connect | it exists until 3.9",
                "4.3.0 | group.streams.max.warmup.replicas | it exists since 4.4",
                "4.4.1 | group.streams.max.warmup.replicas | ",
                "5.0.0 | group.streams.max.warmup.replicas | ",
                // Before the list begins.
                "2.8.0 | log.retention.hour | ",
                "4.4.0 | rsm.config.any.thing | ",
                "     | zookeeper.connect | "
            })
    void namesAreComparedWithThoseOfTheVersion(@Nullable String version, String key, @Nullable String said) {
        ServerSettings kafka = new ServerSettings("Kafka", Severity.WARNING, "kafka", "more-kafka");
        Violation remark = kafka.remark(key, key, version == null ? null : Version.parse(version));
        if (said == null) {
            assertThat(remark).isNull();
        } else {
            assertThat(remark).isNotNull();
            assertThat(remark.what() + " " + remark.fix()).contains(said);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "8.19.21, s3.client.backup.endpoint, true",
        "8.19.21, s3.client.backup.endpiont, false",
        // It went between two versions of the list.
        "8.19.21, client.type, true",
        "9.0.0, client.type, false",
        "8.5.0, client.type, true",
        "9.2.4, node.attr.zone, true",
        "9.2.4, indices.memory.index_bufer_size, false"
    })
    void elasticsearchDoesNotStartWithAnUnknownSetting(String version, String key, boolean isKnown) {
        ServerSettings elasticsearch =
                new ServerSettings("Elasticsearch", Severity.ERROR, "elasticsearch", "more-elasticsearch");
        Violation remark = elasticsearch.remark(key, key, Version.parse(version));
        if (isKnown) {
            assertThat(remark).isNull();
        } else {
            assertThat(remark.rule().severity()).isEqualTo(Severity.ERROR);
        }
    }

    @Test
    void aNewerVersionMayHaveASettingThatLooksMisspelt() {
        ServerSettings elasticsearch =
                new ServerSettings("Elasticsearch", Severity.ERROR, "elasticsearch", "more-elasticsearch");
        assertThat(elasticsearch
                        .remark("node.rolez", "node.rolez", Version.parse("10.0"))
                        .rule()
                        .severity())
                .isEqualTo(Severity.WARNING);
    }

    private static Path file(String system) {
        return LISTS.resolve(system + ".txt");
    }

    // ---- lists: versions, then each setting with the first and the last version that has it, if not all have it

    private static String list(Map<String, Map<String, String>> all) {
        List<String> versions = new ArrayList<>(all.keySet());
        StringBuilder list = new StringBuilder("versions " + String.join(" ", versions) + "\n");
        Map<String, List<String>> having = new TreeMap<>();
        all.forEach((version, settings) -> settings.keySet()
                .forEach(name ->
                        having.computeIfAbsent(name, key -> new ArrayList<>()).add(version)));
        having.forEach((name, in) -> {
            String first = in.getFirst();
            String last = in.getLast();
            list.append(name);
            if (!first.equals(versions.getFirst())) {
                list.append(" since ").append(first);
            }
            if (!last.equals(versions.getLast())) {
                list.append(" until ").append(last);
            }
            String words = all.get(last).get(name);
            list.append(words.isEmpty() ? "" : " " + words).append('\n');
        });
        return list.toString();
    }

    /** In the format of {@link SettingTypes}. Versions that lack a setting do not count as a change of its type. */
    static String types(Map<String, Map<String, String>> settings, Map<String, Map<String, String>> types) {
        Map<String, List<String>> lines = new TreeMap<>();
        settings.forEach((version, names) -> names.keySet().forEach(name -> {
            String type = types.get(version).getOrDefault(name, JarTypes.ANY);
            List<String> fields = lines.computeIfAbsent(name, first -> new ArrayList<>(List.of(type)));
            if (!fields.getLast().equals(type)) {
                fields.addAll(List.of(version, type));
            }
        }));
        StringBuilder text = new StringBuilder();
        lines.forEach((name, fields) -> {
            if (!fields.equals(List.of(JarTypes.ANY))) {
                text.append(name + "\t" + String.join("\t", fields) + "\n");
            }
        });
        return text.toString();
    }

    private static Map<String, Map<String, String>> read(String system) throws IOException {
        Map<String, Map<String, String>> all = new TreeMap<>(BY_NUMBER);
        if (!Files.exists(file(system))) {
            return all;
        }
        List<String> lines = Files.readAllLines(file(system));
        List<String> versions =
                List.of(lines.getFirst().substring("versions ".length()).split(" "));
        versions.forEach(version -> all.put(version, new TreeMap<>()));
        for (String line : lines.subList(1, lines.size())) {
            List<String> words = new ArrayList<>(List.of(line.split(" ")));
            String name = words.removeFirst();
            int first = versions.indexOf(take(words, "since", versions.getFirst()));
            int last = versions.indexOf(take(words, "until", versions.getLast()));
            for (String version : versions.subList(first, last + 1)) {
                all.get(version).put(name, String.join(" ", words));
            }
        }
        return all;
    }

    private static String take(List<String> words, String word, String otherwise) {
        if (words.isEmpty() || !words.getFirst().equals(word)) {
            return otherwise;
        }
        words.removeFirst();
        return words.removeFirst();
    }
}
