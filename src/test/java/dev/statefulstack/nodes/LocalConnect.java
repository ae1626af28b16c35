package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** One worker and the Job of the stack {@code connect}, from the generated manifests, against servers on the loopback interface. */
final class LocalConnect {
    private static final String MODULE = "kafka-connect";
    private static final String DEBEZIUM = "io.debezium:debezium-connector-postgres:3.8.0.Final:tar.gz:plugin";

    static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(1);
    static final KafkaConnectStack STACK = StatefulStack.kafkaConnect("connect")
            .namespace("shop")
            .replicas(1)
            .config("offset.storage.partitions", "1")
            .config("status.storage.partitions", "1")
            .uses(KAFKA);

    private final LocalKafka kafka;
    private final Path folder;
    private final Path plugins = Path.of("target/servers/plugins").toAbsolutePath();
    private final String address = LocalKafka.freeAddress();
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private Process worker;

    /** The end of a run of the Job. An error makes {@code apply} and {@code status} exit with 1. */
    record Run(int exitCode, String log, String report) {
        List<String> errors() {
            return report.lines().filter(line -> line.startsWith("error: ")).toList();
        }
    }

    /** @param replacements of the other servers' addresses, as regular expressions */
    LocalConnect(LocalKafka kafka, Path folder, Map<String, String> replacements) throws Exception {
        this.kafka = kafka;
        this.folder = Files.createDirectories(folder);
        this.replacements.putAll(replacements);
        this.replacements.put("kafka\\.shop\\.svc\\.cluster\\.local:\\d+", kafka.plaintext);
        this.replacements.put("(connect-0|\\$\\{env:POD_NAME})\\.connect-headless[a-z.]+", "127.0.0.1");
        this.replacements.put("://:8083", "://127.0.0.1:8083");
        this.replacements.put("(?<=127\\.0\\.0\\.1:|port=)8083\\b", address.split(":", -1)[1]);
        this.replacements.put("/opt/statefulstack/plugins", plugins.toString());
        if (Files.notExists(plugins)) {
            kafka.run(
                    "mvn",
                    "-q",
                    "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack",
                    "-Dartifact=" + DEBEZIUM,
                    "-DoutputDirectory=" + plugins);
        }
    }

    /** Writes the files of all ConfigMaps, and starts the worker the first time. */
    void declare(Environment environment) throws Exception {
        String heap = "";
        for (Object resource : environment.stacks().stream()
                .flatMap(stack -> stack.resources().stream())
                .toList()) {
            if (resource instanceof ConfigMap map && map.getMetadata().getName().matches("connect-.*|db-reconcile.*")) {
                for (Map.Entry<String, String> file : map.getData().entrySet()) {
                    String text = file.getValue();
                    for (Map.Entry<String, String> each : replacements.entrySet()) {
                        text = file.getKey().endsWith(".java") ? text : text.replaceAll(each.getKey(), each.getValue());
                    }
                    Files.writeString(file(file.getKey()), text);
                }
            } else if (resource instanceof StatefulSet set
                    && set.getMetadata().getName().equals("connect")) {
                heap = set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                        .filter(variable -> variable.getName().equals("KAFKA_HEAP_OPTS"))
                        .findFirst()
                        .orElseThrow()
                        .getValue();
            }
        }
        if (worker == null) {
            worker = kafka.logged(
                    "worker",
                    withLogin(kafka.java(
                            MODULE,
                            heap,
                            "-XX:+ExitOnOutOfMemoryError",
                            "-Dlog4j2.configurationFile=" + file("log4j2.yaml"),
                            "org.apache.kafka.connect.cli.ConnectDistributed",
                            file("worker.properties").toString())));
        }
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    private ProcessBuilder withLogin(ProcessBuilder builder) {
        builder.environment()
                .putAll(Map.of(
                        "DB_USERNAME", "connect", "DB_PASSWORD", "unused-password", "TMPDIR", folder.toString()));
        return builder;
    }

    Run job() throws Exception {
        Files.writeString(file("report"), "");
        int exitCode = LocalKafka.await(kafka.logged(
                "job",
                withLogin(new ProcessBuilder(
                        "sh",
                        file("run.sh").toString(),
                        kafka.module(MODULE) + "/lib/*:" + plugins + "/debezium-connector-postgres",
                        "Connectors",
                        file("connectors.json").toString(),
                        file("no-certificate").toString(),
                        file("report").toString()))));
        System.out.println(kafka.log("job"));
        assertThat(worker.isAlive()).as("the worker runs").isTrue();
        return new Run(exitCode, kafka.log("job"), Files.readString(file("report")));
    }

    /** Calls the REST API. */
    String api(String method, String path, String body) {
        try {
            HttpResponse<String> response = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://" + address + path))
                                    .header("Content-Type", "application/json")
                                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
            return response.body();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    static Admin admin(LocalKafka kafka) {
        return Admin.create(Map.of("bootstrap.servers", kafka.plaintext, "default.api.timeout.ms", 300_000));
    }

    /** Shows each committed record of a topic, which may not exist. */
    static void read(LocalKafka kafka, String topic, Consumer<ConsumerRecord<String, String>> visitor) {
        try (var consumer = consumer(kafka, Map.of())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofMillis(100)).forEach(visitor);
            }
        }
    }

    static KafkaConsumer<String, String> consumer(LocalKafka kafka, Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.putAll(Map.of(
                "bootstrap.servers",
                kafka.plaintext,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                20));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }
}
