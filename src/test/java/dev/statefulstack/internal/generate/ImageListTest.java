package dev.statefulstack.internal.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.EveryOptionTest;
import dev.statefulstack.stack.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class ImageListTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String UNFIT = "image-list-unfit";
    private static final String COPY = "a copy under another name";
    private static final String OTHER = "sha256:" + "b".repeat(64);
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").version("4.4.0");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    static Stream<Environment> withAllHelpers() {
        Environment connect = Environment.only(
                KAFKA.allow(UNFIT, COPY),
                DB.synchronousReplication().pooler().login("orders").allow(UNFIT, COPY),
                StatefulStack.kafkaConnect("connect")
                        .allow(UNFIT, COPY)
                        .namespace("shop")
                        .uses(KAFKA)
                        .captures(DB, "orders", "public.outbox"));
        return Stream.concat(
                        Stream.of(connect),
                        EveryOptionTest.servers().stream().map(server -> Environment.only(server.allow(UNFIT, COPY))))
                .map(each ->
                        each.secure().monitoring(Prometheus.operator()).backup(Backup.toS3("s3://backups", "s3-keys")));
    }

    @ParameterizedTest
    @Tag("exhaustive")
    @MethodSource("withAllHelpers")
    void everyImageIsPinnedAndReplaced(Environment environment) {
        Manifests before = environment.manifests();
        Environment replaced = environment;
        for (String image : before.images().keySet()) {
            replaced = replaced.images(image + " example.com/approved-" + Integer.toHexString(image.hashCode()));
        }
        Manifests after = pinned(replaced).manifests();

        assertThat(after.images().keySet())
                .hasSameSizeAs(before.images().keySet())
                .allMatch(image -> image.endsWith(DIGEST));
        assertThat(before.images().keySet()).noneMatch(after.yaml()::contains);
        assertThat(ids(after)).isEqualTo(ids(before));
        Change change = between(before, after);
        assertThat(change.isApplicable()).as(change.text()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web:1   | docker.io/library/web:1@A # approved | web:1@A
            web:1   | web:1@B;;web:1@A                    | web:1@A
            web:1@B | web:1@A                             | web:1@B
            web:2   | web:1@A                             | web:2
            web:1@B | web x.io:5000/app                   | x.io:5000/app:1@B
            web:1@B | web:1 x.io/app:2                    | x.io/app:2
            web:1   | web:1 x.io/app@A                    | x.io/app:1@A
            web:1   | x.io/app:1@A;web x.io/app           | x.io/app:1@A
            """)
    void aLineRewritesTheImagesThatItMatches(String image, String list, String expected) {
        Environment environment = Environment.only(
                        StatefulStack.deployment("web").image(expand(image)))
                .images(expand(list));
        assertThat(environment.manifests().images()).containsOnlyKeys(expand(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"apache/kafka:4.4.0@A", "x.io/hub/apache/kafka:4.4.0@A"})
    void theMirrorGetsThePinnedImage(String line) {
        Manifests manifests = Environment.only(KAFKA.insecure())
                .registry("x.io/hub")
                .images(expand(line))
                .manifests();
        assertThat(manifests.images())
                .isEqualTo(Map.of(expand("x.io/hub/apache/kafka:4.4.0@A"), expand("docker.io/apache/kafka:4.4.0@A")));
        assertThat(ids(manifests)).isEqualTo(ids(KAFKA.insecure().manifests()));
    }

    @Test
    void theProbeOfNetworkPoliciesUsesTheMirror() {
        assertThat(Environment.only(KAFKA).registry("x.io/hub").manifests().images())
                .containsEntry("x.io/hub/library/busybox:1.37.0-musl", "docker.io/library/busybox:1.37.0-musl");
    }

    @ParameterizedTest
    @CsvSource({
        "images.txt, image-illegal",
        "apache/kafka:4.4.0, image-illegal",
        "apache/kafka:4.4.0@, image-illegal",
        "apache/kafka@A, image-illegal",
        "apache/kafka x.io/kafka@A, image-illegal",
        "apache/kafka:4.4.0 sha256:abc, image-illegal",
        "a b c, image-illegal",
        "apache/kafka apache/kafka:4.3.2, image-list-changes-version",
        "apache/kafka x.io/kafka:approved, image-list-changes-version",
        ", null-argument"
    })
    void aWrongLineIsAnError(String line, String rule) {
        assertThatThrownBy(() -> Environment.only(KAFKA)
                        .images(line == null ? null : expand(line))
                        .yaml())
                .hasMessageContaining(rule);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF", "\uFEFF# pins\r\n", "\uFEFF# first file\n\uFEFF"})
    void aByteOrderMarkIsNoPartOfTheList(String start) {
        assertThat(Environment.only(KAFKA)
                        .images(start + "apache/kafka [fd00::1]:5000/kafka\r\n")
                        .manifests()
                        .images())
                .containsKey("[fd00::1]:5000/kafka:4.4.0");
    }

    @Test
    void aStalePinIsReported() {
        assertThat(ids(Environment.only(KAFKA)
                        .images(expand("apache/kafka:4.3.2@A"))
                        .manifests()))
                .contains("image-list-incomplete", "option-without-effect");
    }

    /** The script of the example, with a simulated crane. */
    @Test
    @Tag("exhaustive")
    @DisabledOnOs(OS.WINDOWS)
    void thePagesCommandsWriteAListThatRenovateReads(@TempDir Path folder) throws Exception {
        Files.copy(Path.of("examples/images/pin.sh"), folder.resolve("pin.sh"));
        Files.writeString(folder.resolve("crane"), "#!/bin/sh\necho " + DIGEST);
        Path list = Files.createFile(folder.resolve("images.txt"));
        Files.writeString(folder.resolve("platform.jsh"), """
                emit(Environment.only(StatefulStack.kafka("kafka").namespace("shop").version("4.4.0").topic("orders", 1))
                        .registry("x.io:5000").images(Files.readString(Path.of("images.txt"))));
                """);
        String commands = Files.readString(Path.of("src/doc/repository/environments.md"))
                .split("run by ImageListTest -->\n```sh", 2)[1]
                .split("```", 2)[0];

        Processes.Result result = Processes.run(
                folder,
                Map.of(),
                List.of(
                        "sh",
                        "-ec",
                        Processes.COMMAND + "chmod +x crane pin.sh; PATH=$PWD:$PATH" + commands
                                + "statefulstack images platform.jsh"));

        assertThat(result.out()).as(result.err()).hasLineCount(3).isEqualTo(Files.readString(list));
        assertThat(result.err()).doesNotContain("warning");
        Map<String, List<Map<String, List<String>>>> renovate =
                new Yaml().load(Files.readString(Path.of("examples/images/renovate.json")));
        Pattern pin = Pattern.compile(
                renovate.get("customManagers").getFirst().get("matchStrings").getFirst());
        assertThat(pin.matcher(result.out()).replaceAll("${depName} ${currentValue} ${currentDigest}"))
                .startsWith("x.io:5000/apache/kafka 4.4.0 " + DIGEST)
                .doesNotContain("@");
    }

    private static Environment pinned(Environment environment) {
        return environment.images(environment.manifests().images().keySet().stream()
                .map(image -> image + "@" + DIGEST)
                .collect(Collectors.joining("\n")));
    }

    private static Change between(Manifests old, Manifests now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()));
    }

    private static List<String> ids(Manifests manifests) {
        return manifests.findings().stream().map(Finding::id).toList();
    }

    private static String expand(String text) {
        return text.replace("@A", "@" + DIGEST).replace("@B", "@" + OTHER).replace(";", "\r\n");
    }
}
