package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.internal.generate.options.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release generates its README's shop, which runs under load. Today's {@code apply} upgrades it from the same script. */
@Tag("release")
class ShopUpgradeNodesTest {
    private static final String PGBENCH = """
            export PGUSER=$DB_USERNAME PGPASSWORD=$DB_PASSWORD PGCONNECT_TIMEOUT=5
            while sleep 1; do
              psql -c 'TABLE pgbench_branches' "$DB_URL" || pgbench -iq -s 10 "$DB_URL"
              pgbench -n -c 4 -R 100 -L 1000 -P 5 -T 86400 "$DB_URL&tcp_user_timeout=10000"
            done
            """;

    private static final String PRODUCER = """
            cat >/tmp/client.properties <<END
            bootstrap.servers=$KAFKA_ADDRESS
            security.protocol=$KAFKA_PROTOCOL
            ssl.truststore.type=PEM
            ssl.truststore.location=$KAFKA_CA_FILE
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="$KAFKA_USERNAME" password="$KAFKA_PASSWORD";
            linger.ms=100
            END
            while sleep 1; do
              /opt/kafka/bin/kafka-producer-perf-test.sh --topic events --num-records 100000000 --record-size 1000 --throughput 500 \\
                --command-config /tmp/client.properties
            done
            """;

    private static final List<String> SERVERS = List.of("db-0", "db-1", "db-2", "kafka-0", "kafka-1", "kafka-2");

    @Test
    void onlyChangedServersRestartAndNoWriteIsLost() throws Exception {
        try (BackupRun run = new BackupRun("postgresql", "kafka")) {
            Scenario scenario = run.scenario;
            scenario.diagnose(false);
            LastRelease.extract(scenario.folder, "README.md");
            String script = scenario.file("shop.jsh", script(scenario.folder.resolve("README.md")));
            scenario.start(scenario.type(PackedCommand.lastRelease().words() + "run " + script));

            scenario.keepWriting(new Application(scenario, Protocol.POSTGRESQL));
            Application checkout = new Application(scenario, Protocol.KAFKA, "kafka", "checkout");
            checkout.prepare();
            Writes records = new Writes(checkout::write, checkout::read);
            Process watch = watchServers(scenario);
            try {
                awaitLoad(scenario);
                records.longestWait();
                records.begin();
                scenario.describeWorkload(() -> "100 writes/s by pgbench; 500 writes/s by kafka-producer-perf-test");
                Map<String, String> before = revisions(scenario);
                scenario.update("the upgrade", scenario.type("statefulstack run " + script));
                records.longestWait();

                Writes.Tally kafka = records.tally();
                scenario.say("Kafka: " + kafka);
                assertThat(kafka.lost()).isEmpty();
                assertThat(kafka.downtime()).isLessThanOrEqualTo(Budget.PLANNED.seconds);
                assertThat(checkout.refusals).isEmpty();
                Map<String, String> after = revisions(scenario);
                assertThat(podsByName(scenario))
                        .containsOnlyKeys(SERVERS)
                        .allSatisfy((name, pods) -> assertThat(pods)
                                .as("%s is replaced once, and only for a new template", name)
                                .isEqualTo(before.get(name).equals(after.get(name)) ? 1 : 2));
                awaitLoad(scenario);
            } finally {
                records.stop();
                RealNodes.end(watch);
            }

            scenario.diagnose(true);
            scenario.stage("a backup and its test", run::backUp);
        }
    }

    /** Returns README's script for the test cluster, with programs in place of the applications' images. */
    private static String script(Path readme) throws IOException {
        String script = Files.readString(readme).replaceFirst("(?s).*## A whole shop.*?```java\n(.*?)```.*", "$1");
        String kafkaImage = Settings.imageOf(StatefulStack.kafka("kafka"));
        for (Map.Entry<String, String> edit : List.of(
                Map.entry("(\"db\")", "(\"db\").cpu(\"300m\")"),
                Map.entry("(\"kafka\")", "(\"kafka\").cpu(\"300m\").topic(\"events\", 12)"),
                Map.entry(".image(\"registry.example.com/orders:1.4.2\")", runs(Protocol.POSTGRESQL.image(), PGBENCH)),
                Map.entry(".image(\"registry.example.com/mailer:2.0.0\")", runs(kafkaImage, "exec sleep infinity")),
                Map.entry("emit(Environment.only(", """
                        var checkout = StatefulStack.deployment("checkout").namespace("shop")%s
                                .uses(kafka, Grant.write("orders"), Grant.read("orders"));
                        var events = StatefulStack.deployment("events").namespace("shop")%s.uses(kafka);
                        emit(Environment.only(checkout, events,\s""".formatted(
                                runs(Protocol.KAFKA.image(), "exec sleep infinity"), runs(kafkaImage, PRODUCER))),
                Map.entry("\"shop\"", "\"production\""),
                Map.entry(
                        "company-backups/eu1\", \"s3-keys\")",
                        "backups/eu1\", \"s3-keys\").endpoint(\"https://s3.storage.svc.cluster.local:8333\").ca(\"s3-ca\", \"ca.crt\")"))) {
            assertThat(script).contains(edit.getKey());
            script = script.replace(edit.getKey(), edit.getValue());
        }
        return script;
    }

    private static String runs(String image, String program) {
        String literal = program.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return ".image(\"%s\").replicas(1).cpu(\"100m\").memory(\"1Gi\").user(1000).scratch(\"/tmp\").grace(3).command(\"bash\", \"-c\", \"%s\")"
                .formatted(image, literal);
    }

    private static void awaitLoad(Scenario scenario) {
        scenario.eventually("the load runs", () -> {
            assertThat(scenario.kubectl("logs --since=15s deployment/orders"))
                    .containsPattern("s, [1-9]\\d*\\.\\d tps");
            assertThat(scenario.kubectl("logs --since=15s deployment/events")).contains(" records sent");
        });
    }

    private static Process watchServers(Scenario scenario) throws IOException {
        return scenario.cluster
                .command(
                        "kubectl",
                        "--namespace=" + scenario.namespace,
                        "get",
                        "pods",
                        "--selector=apps.kubernetes.io/pod-index",
                        "--watch",
                        "--output=jsonpath={.metadata.name} {.metadata.uid}{\"\\n\"}")
                .redirectOutput(scenario.folder.resolve("servers.log").toFile())
                .start();
    }

    /** Returns the revision of each server's pod template. */
    private static Map<String, String> revisions(Scenario scenario) {
        return SERVERS.stream()
                .collect(Collectors.toMap(
                        name -> name,
                        name -> scenario.kubectl(
                                "get pod " + name + " -o jsonpath={.metadata.labels.controller-revision-hash}")));
    }

    /** Counts the pods that have had each name. The stage itself fails if a container restarts. */
    private static Map<String, Long> podsByName(Scenario scenario) {
        return scenario.type("sort -u servers.log")
                .lines()
                .collect(Collectors.groupingBy(line -> line.replaceFirst(" .*", ""), Collectors.counting()));
    }
}
