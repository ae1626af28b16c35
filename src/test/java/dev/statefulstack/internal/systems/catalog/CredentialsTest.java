package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every credential of every system, with another reference and with another value. The rows are in {@link #TABLE}. */
class CredentialsTest {
    private static final Path FOLDER = Path.of("src/test/resources/credentials");
    private static final Path TABLE = FOLDER.resolve("table.md");
    private static final String NAMESPACE = "shop";
    private static final String OLD = "oldMarker";
    private static final String NEW = "newMarker";

    /** Nearly every row has these. */
    private static final List<String> ORDINARY = List.of(
            "sts-rolls", "workload-rolls", "change-created", "change-object-left", "change-metadata", "config-renamed");

    private static final Pattern COMMAND = Pattern.compile(
            "kubectl (?:-n \\S+ )?(?:(apply)|(exec)|(get|describe) secret"
                    + "|(scale) statefulset/(\\S+) --replicas=(\\d+)|rollout (restart) \\w+/(\\S+)|(wait) job/|(delete) job \\S+ --ignore)");

    record Row(String manifests, String secret, String key, String renamed, String changed) {
        @Override
        public String toString() {
            return manifests + " " + secret + "/" + key;
        }
    }

    static List<Row> rows() throws IOException {
        List<Row> rows = new ArrayList<>();
        for (String line : Files.readAllLines(TABLE)) {
            String[] cells = line.split("\\s*\\|\\s*", -1);
            if (cells.length == 7 && !cells[1].equals("manifests") && !cells[1].startsWith("---")) {
                rows.add(new Row(cells[1], cells[2], cells[3], cells[4], cells[5]));
            }
        }
        return rows;
    }

    /** @param n gives the name of each Secret, and of each key that users choose */
    private static String manifests(String name, UnaryOperator<String> n) throws IOException {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace(NAMESPACE);
        return switch (name) {
            case "kafka" ->
                kafka.clusterIdFrom(n.apply("id"), n.apply("cluster-id"))
                                .memberPasswords(n.apply("members"))
                                .clientTls(n.apply("client-tls"))
                                .internalTls(n.apply("internal-tls"))
                                .listener("PARTNERS", 9095, n.apply("partner-tls"))
                                .scram(n.apply("scram"), "alice")
                                .plain(n.apply("plain"), "bob")
                                .yaml()
                        + client("alice", n.apply("scram"), "alice")
                        + client("bob", n.apply("plain"), "bob");
            case "kafka-controllers" ->
                kafka.dedicatedControllers(3)
                        .memberPasswords(n.apply("members"))
                        .yaml();
            case "postgresql" ->
                Environment.only(StatefulStack.postgresql("db")
                                        .namespace(NAMESPACE)
                                        .adminPassword(n.apply("superuser"), n.apply("superuser-password"))
                                        .replicationPassword(n.apply("replication"), n.apply("replication-password"))
                                        .database("orders", "orders", n.apply("owner"), n.apply("owner-password"))
                                        .tls(n.apply("tls")))
                                .monitoring(Prometheus.operator())
                                .yaml()
                        + client("orders", n.apply("owner"), n.apply("owner-password"));
            case "rabbitmq" ->
                StatefulStack.rabbitmq("mq")
                                .namespace(NAMESPACE)
                                .cookie(n.apply("cookie"), n.apply("value"))
                                .admin("admin", n.apply("admin"), n.apply("password"))
                                .tls(n.apply("tls"))
                                .yaml()
                        + client("orders", n.apply("admin"), n.apply("password"));
            case "rabbitmq-definitions" ->
                StatefulStack.rabbitmq("mq")
                        .namespace(NAMESPACE)
                        .cookie(n.apply("cookie"), n.apply("value"))
                        .definitions("{\"vhosts\": [{\"name\": \"/\"}]}", n.apply("users"), n.apply("users.json"))
                        .yaml();
            case "valkey" -> cache(StatefulStack.valkey("cache").tls(n.apply("tls")), n);
            case "redis" -> cache(StatefulStack.redis("cache").tls(n.apply("tls")), n);
            case "valkey-single" -> cache(StatefulStack.valkey("cache").replicas(1), n);
            case "elasticsearch" ->
                Environment.only(StatefulStack.elasticsearch("search")
                                .namespace(NAMESPACE)
                                .tls(n.apply("tls"))
                                .adminPassword(n.apply("elastic"), n.apply("elastic-password"))
                                .monitoringPassword(n.apply("monitoring"), n.apply("monitoring-password"))
                                .secureSetting("s3.client.default.secret_key", n.apply("s3"), n.apply("secret_key")))
                        .monitoring(Prometheus.operator())
                        .yaml();
            case "cassandra" ->
                StatefulStack.cassandra("ring")
                        .namespace(NAMESPACE)
                        .envFromSecret("KEYSTORE_PASSWORD", n.apply("keystore"), n.apply("password"))
                        .yaml();
            case "connect" ->
                Environment.only(
                                kafka,
                                StatefulStack.kafkaConnect("connect")
                                        .namespace(NAMESPACE)
                                        .uses(kafka)
                                        .secretFiles(n.apply("tls")))
                        .yaml();
            case "custom" ->
                application("app")
                        .pullSecret(n.apply("registry"))
                        .secretFile("/etc/app/signing.key", n.apply("signing"), n.apply("key"))
                        .secretFolder("/etc/app/tls", n.apply("tls"))
                        .yaml();
            default -> thirdParty(name).replace("SECRET_NAME", n.apply("auth"));
        };
    }

    private static String cache(ValkeyStack stack, UnaryOperator<String> n) {
        return stack.namespace(NAMESPACE)
                .adminPassword(n.apply("auth"), n.apply("password"))
                .yaml();
    }

    private static CustomStack application(String name) {
        return StatefulStack.of(name)
                .namespace(NAMESPACE)
                .image("registry.example.com/app:1.0")
                .port("http", 8080);
    }

    private static String client(String name, String secret, String key) {
        return "---\n"
                + application(name).envFromSecret("PASSWORD", secret, key).yaml();
    }

    /** A StatefulSet with three replicas, around the pod spec that {@code third-party.yaml} has under the name. */
    private static String thirdParty(String name) throws IOException {
        Matcher pod = Pattern.compile("(?m)^" + name + ":\n((?: .*\n)+)")
                .matcher(Files.readString(FOLDER.resolve("third-party.yaml")));
        assertThat(pod.find()).as(name).isTrue();
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: shop}
                spec:
                  replicas: 3
                  serviceName: db
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                """ + pod.group(1).indent(4);
    }

    private static String secret(String name, String key, String marker) {
        String value = key.equals("ca.crt")
                ? certificate(marker)
                : key.contains("jaas")
                        ? "KafkaServer {username=\\\"admin\\\" password=\\\"" + marker + "\\\";};"
                        : marker;
        return "---\n{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: shop}, stringData: {%s: \"%s\"}}\n"
                .formatted(name, key, value);
    }

    private static String certificate(String body) {
        return "-----BEGIN CERTIFICATE-----\\n" + body + "\\n-----END CERTIFICATE-----\\n";
    }

    private static String manifests(Row row) throws IOException {
        return manifests(row.manifests(), name -> name);
    }

    private static String renamed(Row row, String what) throws IOException {
        return manifests(row.manifests(), name -> name.equals(what) ? name + "-2" : name);
    }

    private static Change plan(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    /** The verdicts and the steps, as the table writes them. */
    private static String summary(Change change) {
        Set<String> verdicts = new TreeSet<>();
        change.verdicts().stream()
                .filter(verdict -> !ORDINARY.contains(verdict.id()))
                .filter(verdict -> !verdict.id().equals("change-in-place")
                        || verdict.spot().object().kind().equals("Secret"))
                .forEach(verdict -> verdicts.add(verdict.effect().id() + " " + verdict.id()));
        List<String> steps = new ArrayList<>();
        for (Step step : change.steps()) {
            if (step.commands().isEmpty() || step.commands().getFirst().startsWith("sleep ")) {
                steps.add(change.isApplicable() ? "by hand" : "refused");
            }
            for (String command : step.commands()) {
                Matcher matcher = COMMAND.matcher(command);
                if (matcher.find()) {
                    steps.add(step.title().startsWith("Apply the clients") ? "apply clients" : token(matcher));
                }
            }
        }
        return (verdicts.isEmpty() ? "" : String.join(", ", verdicts) + ": ") + String.join(", ", steps);
    }

    private static String token(Matcher command) {
        if (command.group(4) != null) {
            return (command.group(6).equals("0") ? "stop " : "start ") + command.group(5);
        }
        if (command.group(7) != null) {
            return "restart " + command.group(8);
        }
        if (command.group(3) != null) {
            return "check";
        }
        if (command.group(9) != null || command.group(10) != null) {
            return command.group(9) != null ? "wait for Job" : "delete Job";
        }
        return command.group(1) != null ? "apply" : "exec";
    }

    @ParameterizedTest
    @MethodSource("rows")
    @Tag("exhaustive")
    void aRenamedSecretOrKey(Row row) throws IOException {
        String old = manifests(row);
        Change change = plan(old, renamed(row, row.secret()));
        assertThat(summary(change)).as("renamed %s", row).isEqualTo(row.renamed());

        String otherKey = renamed(row, row.key());
        if (!otherKey.equals(old)) {
            assertThat(summary(plan(old, otherKey))).as("key of %s", row).isEqualTo(row.renamed());
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    @Tag("exhaustive")
    void aChangedValue(Row row) throws IOException {
        String manifests = manifests(row);

        Change change = plan(
                manifests + secret(row.secret(), row.key(), OLD), manifests + secret(row.secret(), row.key(), NEW));

        assertThat(summary(change)).as("changed %s", row).isEqualTo(row.changed());
        assertThat(change.text() + change.json() + Change.markdown(Map.of("shop", change)))
                .doesNotContain(OLD, NEW, "b2xkTWFya2Vy", "bmV3TWFya2Vy");
    }

    @Test
    void everySecretOfEveryStackHasARow() throws IOException {
        Map<String, Set<String>> secrets = new LinkedHashMap<>();
        for (Row row : rows()) {
            secrets.computeIfAbsent(row.manifests(), name -> new TreeSet<>()).add(row.secret());
        }
        for (Map.Entry<String, Set<String>> stack : secrets.entrySet()) {
            String yaml = manifests(stack.getKey(), name -> name);
            for (Workload workload :
                    Workload.in(Snapshot.ofText("all.yaml", yaml).documents())) {
                assertThat(stack.getValue())
                        .as("rows of %s for %s", stack.getKey(), workload.document())
                        .containsAll(
                                PodReferences.in(workload.template(), "Secret").keySet());
            }
        }
        for (Systems.Known system : Systems.WITH_STACKS) {
            if (!secrets.containsKey(system.name())) {
                assertThat(system.stack().apply("db").namespace(NAMESPACE).yaml())
                        .as("%s has no rows", system.name())
                        .doesNotContain("secretName", "secretKeyRef", "secretRef", "secret:");
            }
        }
    }

    @Test
    void everyOptionThatTakesASecretIsCalled() throws IOException {
        String test = Files.readString(
                Path.of("src/test/java/dev/statefulstack/internal/systems/catalog/CredentialsTest.java"));
        // An option that undoes another adds no Secret.
        Pattern option = Pattern.compile("public \\w+ (?!without)(\\w+)\\([^)]*String secret\\b");
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(path -> path.toString().matches(".*(Stack|Base)\\.java"))
                    .toList()) {
                option.matcher(Files.readString(file))
                        .results()
                        .forEach(method -> assertThat(test)
                                .as("%s of %s needs a row", method.group(1), file)
                                .containsPattern("\\." + method.group(1) + "\\(.*n\\.apply"));
            }
        }
    }

    @Test
    void aRenamedSecretWithTheSameValueOnlyRolls() throws IOException {
        String old = manifests("rabbitmq", name -> name) + secret("cookie", "value", OLD);
        String now = manifests("rabbitmq", name -> name.replace("cookie", "cookie-2"))
                + secret("cookie-2", "value", OLD).replace("stringData", "data").replace(OLD, "b2xkTWFya2Vy");

        assertThat(summary(plan(old, now))).isEqualTo("apply");
    }

    @Test
    void aChangedCiphertextMayBeAnotherValue() throws IOException {
        String sealed = manifests("rabbitmq", name -> name)
                + "---\n{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: cookie, namespace: shop},"
                + " spec: {encryptedData: {value: %s}}}\n";

        assertThat(summary(plan(sealed.replace("value: %s", "value: AgA"), sealed.replace("value: %s", "value: AgB"))))
                .contains("at-risk members-restart-together", "stop mq, apply, start mq");
    }

    @Test
    void aCaIsRotatedInStepsThatOverlap() throws IOException {
        String old = manifests("elasticsearch", name -> name) + secret("tls", "ca.crt", OLD);
        String both = old.replace(certificate(OLD), certificate(OLD) + certificate(NEW));

        assertThat(plan(old, both).has(List.of(Effect.AT_RISK))).isFalse();
        assertThat(plan(both, old.replace(OLD, NEW)).has(List.of(Effect.AT_RISK)))
                .isFalse();
    }

    @Test
    void aCaThatIsRenewedWithItsKeyStaysTheSame() throws IOException {
        String search = manifests("elasticsearch", name -> name) + secret("tls", "ca.crt", OLD);
        List<String> versions = new ArrayList<>();
        for (String file : List.of("ca.crt", "ca-renewed.crt", "ca-other-key.crt")) {
            versions.add(search.replace(
                    certificate(OLD), Files.readString(FOLDER.resolve(file)).replace("\n", "\\n")));
        }

        assertThat(summary(plan(versions.get(0), versions.get(1)))).doesNotContain("members-ca-changed");
        assertThat(summary(plan(versions.get(0), versions.get(2)))).contains("members-ca-changed");
    }

    @Test
    void statefulSetsWithoutAReplicasFieldAreScaledUpAgain() throws IOException {
        String one = thirdParty("redis-argument").replace("  replicas: 3\n", "");
        String both = one + "---\n" + one.replace("db", "replica");

        assertThat(summary(plan(both.replace("SECRET_NAME", "auth"), both.replace("SECRET_NAME", "auth-2"))))
                .endsWith("stop db, stop replica, apply, start db, start replica");
    }

    @Test
    void theIssuerOfACertificateStandsForItsCa() {
        KafkaStack kafka =
                StatefulStack.kafka("kafka").namespace(NAMESPACE).tls("tls").certificateFrom(Issuer.named("one"));

        assertThat(summary(plan(kafka.yaml(), kafka.tls("tls-2").yaml()))).doesNotContain("members-ca-changed");
        assertThat(summary(plan(
                        kafka.yaml(), kafka.certificateFrom(Issuer.named("two")).yaml())))
                .contains("at-risk members-ca-changed");
    }

    @Test
    void aNewPlainUserNeedsItsKey() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace(NAMESPACE);

        assertThat(plan(
                                kafka.plain("users", "alice").yaml(),
                                kafka.plain("users", "alice", "bob").yaml())
                        .procedure())
                .contains("the Secret users has the key bob");
    }

    @Test
    void aRemovedScramUserIsDeletedManually() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace(NAMESPACE);

        Change change = plan(
                kafka.scram("users", "mailer", "orders").yaml(),
                kafka.scram("users", "orders").yaml());

        assertThat(summary(change)).isEqualTo("ignored kafka-user-not-deleted: apply, exec");
        assertThat(change.procedure())
                .contains(
                        "kubectl -n shop exec kafka-0 -c kafka -- /opt/kafka/bin/kafka-configs.sh --bootstrap-server"
                                + " localhost:9091 --alter --entity-type users --entity-name mailer --delete-config SCRAM-SHA-512")
                .doesNotContain("--entity-name orders");
    }

    @Test
    void clientsAreAppliedAfterTheJobByLabelOrByFile() throws IOException {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace(NAMESPACE);
        String oldKafka = kafka.scram("users", "orders").yaml();
        String newKafka = kafka.scram("users-2", "orders").yaml();
        String oldClient = client("orders", "users", "orders");
        String newClient = client("orders", "users-2", "orders");

        assertThat(plan(oldKafka + oldClient, newKafka + newClient)
                        .appliedBy(new Applier(Applier.Tool.ARGOCD, true))
                        .procedure())
                .containsSubsequence(
                        "Pause Argo CD",
                        "get secret users-2",
                        "apply -f new.yaml -l 'app.kubernetes.io/instance notin (orders)'",
                        "wait job/kafka-scram-users-",
                        "apply -f new.yaml -l 'app.kubernetes.io/instance in (orders)'",
                        "rollout status statefulset/orders");
        assertThat(Changes.between(
                                Snapshot.ofFiles("old", Map.of("kafka.yaml", oldKafka, "app.yaml", oldClient)),
                                Snapshot.ofFiles("new", Map.of("kafka.yaml", newKafka, "app.yaml", newClient)))
                        .procedure())
                .containsSubsequence("-f new/kafka.yaml", "wait job/", "-f new/app.yaml");
    }
}
