package dev.statefulstack.internal.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import io.fabric8.kubernetes.api.model.HostAliasBuilder;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The translation of manifests into {@code compose.yaml} and the applications' variables. */
class ComposeFileTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final CustomStack OWN = StatefulStack.of("own")
            .namespace("shop")
            .image("example.com/own:1")
            .user(1000)
            .port("http", 8080);
    private static final ApplicationStack ORDERS =
            StatefulStack.externalApplication("orders").namespace("shop");
    private static final Backup STORE = Backup.toS3("s3://real-bucket/shop", "s3-keys");

    @TempDir
    private Path directory;

    private WrittenProject write(Environment environment, String... applications) throws IOException {
        return WrittenProject.of(environment, directory, applications);
    }

    /** {@code -Dgolden=accept} rewrites the file. It has each mount on one line, and no programs or revisions. */
    @Test
    void kafkaAndPostgreSqlAreAsReviewed() throws IOException {
        Environment environment = Environment.only(KAFKA, DB);
        Map<String, Map<String, byte[]>> secrets = new TreeMap<>();
        WrittenProject.contents(write(environment).directory().resolve("secrets"))
                .keySet()
                .forEach(path -> secrets.computeIfAbsent(path.replaceFirst("/[^/]+$", ""), _ -> new TreeMap<>())
                        .put(path.replaceFirst(".*/", ""), new byte[] {'x'}));
        String yaml = new ComposeFile(
                        new LocalEnvironment(Environments.declared(environment), List.of()),
                        Systems.stackOps(),
                        (_, port) -> 10_000 + port,
                        secrets,
                        directory)
                .yaml("shop")
                .replaceAll("(?m)^( +)(- |\\S+: )\\|[-+]?\n(?:\\1  .*\n|\n)++", "$1$2PROGRAM\n")
                .replaceAll("(?m)\"?\\b[0-9a-f]{16}\"?$", "REVISION")
                .replaceAll("\n {6,8}(?=(source|target|read_only|volume|bind|nocopy|selinux):)", " ");
        Path approved = Path.of("src/test/resources/compose/kafka-and-postgresql.txt");
        if ("accept".equals(System.getProperty("golden"))) {
            Files.writeString(approved, yaml);
        }

        assertThat(yaml).isEqualTo(Files.readString(approved));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $HOME     | $$HOME
            ${A:-b}   | $${A:-b}
            5$        | 5$$
            $(ls) $1  | $$(ls) $$1
            """)
    void composeInterpolatesNoValue(String value, String inFile) {
        Interpolation secrets = new Interpolation();

        assertThat(Nodes.text(Interpolation.escape(ScalarNode.string(value + secrets.placeholder("a/b-c/d", "x")))))
                .isEqualTo(inFile + "${SECRET_A_B_C_D}");
    }

    @Test
    void aContainerGetsWhatKubernetesWouldGiveIt() throws IOException {
        Node own = write(Environment.only(OWN.editPods(pod -> pod.getSpec()
                                .getContainers()
                                .getFirst()
                                .setArgs(List.of("$(PRICE)", "$$(PRICE)", "$(UNKNOWN)", "${SHELL}")))
                        .env("PRICE", "5$")))
                .services()
                .get("own");

        assertThat(Nodes.text(own, "environment", "PRICE")).isEqualTo("5$$");
        assertThat(Nodes.texts(Nodes.find(own, "command")))
                .containsExactly("5$$", "$$(PRICE)", "$$(UNKNOWN)", "$${SHELL}");
    }

    @Test
    void aSubPathOfAnEmptyDirIsCreatedAfterTheVolumeIsEmptied() throws IOException {
        CustomStack own = OWN.editPods(pod -> {
            pod.getSpec()
                    .getVolumes()
                    .add(new VolumeBuilder()
                            .withName("work")
                            .withNewEmptyDir()
                            .endEmptyDir()
                            .build());
            pod.getSpec()
                    .getContainers()
                    .getFirst()
                    .getVolumeMounts()
                    .add(new VolumeMountBuilder()
                            .withName("work")
                            .withMountPath("/logs")
                            .withSubPath("logs")
                            .build());
        });
        Node prepare = write(Environment.only(own)).services().get(ComposeFile.PREPARE);

        assertThat(Nodes.texts(Nodes.find(prepare, "command")))
                .map(word -> word.replaceFirst(":.*", ""))
                .containsSubsequence("shop_own_work", "shop_own_work/logs");
    }

    @Test
    void secretsWithSimilarNamesStayApartAndAreQuoted() {
        Interpolation secrets = new Interpolation();
        secrets.placeholder("a/b-c/d", "$x \"y\" \\ #\n");
        secrets.placeholder("a/b/c-d", "other");

        assertThat(secrets.file())
                .isEqualTo("SECRET_A_B_C_D=\"\\$x \\\"y\\\" \\\\ #\\n\"\nSECRET_A_B_C_D_=\"other\"\n");
    }

    @Test
    void noSecretIsInTheComposeFileOrInAMessage() throws IOException {
        WrittenProject written = write(Environment.only(
                        KAFKA, DB, ORDERS.springBoot().uses(KAFKA).uses(DB), OWN.envFromSecret("TOKEN", "api", "token"))
                .secure());
        String visible = written.yaml()
                + written.project().summary()
                + written.project().findings()
                + written.project().file().applications()
                + written.read("local.properties");
        Map<String, String> secrets = WrittenProject.contents(directory.resolve("secrets"));
        secrets.keySet().removeIf(path -> path.endsWith("username"));

        assertThat(secrets).containsKeys("shop/api/token", "shop/db-login-orders/password", "shop/kafka-tls/tls.key");
        secrets.forEach((path, value) -> assertThat(visible.contains(value.lines()
                        .skip(value.contains("\n") ? 1 : 0)
                        .findFirst()
                        .orElseThrow()))
                .as(path)
                .isFalse());
        assertThat(written.findings()).containsExactly("compose-secret-unknown: the key token gets a random value");
        assertThat(written.read(".env")).contains("SECRET_SHOP_API_TOKEN=\"" + secrets.get("shop/api/token"));
    }

    @Test
    void namesakesInTwoNamespacesStayApart() throws IOException {
        PostgreSqlStack other = DB.namespace("billing");
        WrittenProject written = write(Environment.only(
                DB, other, ORDERS.uses(DB), ORDERS.namespace("billing").uses(other)));
        Map<String, List<Integer>> ports = written.project().file().ports();

        assertThat(ports).containsOnlyKeys("db.shop", "db.billing");
        assertThat(ports.get("db.shop")).doesNotContainAnyElementsOf(ports.get("db.billing"));
        for (String namespace : List.of("shop", "billing")) {
            assertThat(written.properties(namespace + ".orders"))
                    .containsEntry(
                            "DB_ADDRESS",
                            "localhost:" + ports.get("db." + namespace).getFirst())
                    .containsEntry("DB_PASSWORD", written.read("secrets/" + namespace + "/db-login-orders/password"));
            assertThat(Nodes.texts(
                            Nodes.find(written.services().get("db." + namespace), "networks", "default", "aliases")))
                    .contains("db." + namespace + ".svc.cluster.local")
                    .allMatch(alias -> alias.contains("." + namespace));
        }
    }

    /** The application is in shop. SHOP and BILLING stand for the host's ports of the two servers named db. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            URL=db:5432,db.billing:5432                | URL=localhost:SHOP,localhost:BILLING     |
            URL=db-0.db-headless:5432                  | URL=localhost:SHOP                       |
            URL=pg://db:5432@db.billing.svc/db         | URL=pg://db:5432@localhost:BILLING/db    |
            PGHOST=db PGPORT=5432                      | PGHOST=localhost PGPORT=SHOP             |
            A_HOST=db.billing A_PORT=5432              | A_HOST=localhost A_PORT=BILLING          |
            NAME=db URL=s3://db/a OTHER=ledger:5432    | NAME=db URL=s3://db/a OTHER=ledger:5432  |
            SERVER=db.shop.svc PORT=5432               | SERVER=db.shop.svc PORT=5432             | SERVER
            A_HOST=db.shop.svc A_PORT=8008             | A_HOST=db.shop.svc A_PORT=8008           | A_HOST
            URL=http://db:8008                         | URL=http://db:8008                       | URL
            URL=https://private.web.svc/a              | URL=https://private.web.svc/a            | URL
            """)
    void anApplicationsOwnAddressBecomesLocalOrIsReported(String declared, String expected, String reported)
            throws IOException {
        ApplicationStack orders = ORDERS.uses(DB);
        for (String variable : declared.split(" ", -1)) {
            orders = orders.env(variable.replaceFirst("=.*", ""), variable.replaceFirst(".*?=", ""));
        }
        WrittenProject written = write(Environment.only(
                DB, DB.namespace("billing"), StatefulStack.postgresql("ledger").namespace("billing"), orders));
        Map<String, List<Integer>> ports = written.project().file().ports();

        assertThat(written.properties("orders").entrySet())
                .map(Object::toString)
                .contains(expected.replace(
                                "SHOP", ports.get("db.shop").getFirst().toString())
                        .replace("BILLING", ports.get("db.billing").getFirst().toString())
                        .split(" ", -1));
        assertThat(written.findings())
                .isEqualTo(
                        reported == null
                                ? List.of()
                                : List.of("compose-not-translated: the application lacks a local address in "
                                        + reported));
    }

    private static Arguments edited(String finding, Consumer<PodSpec> change) {
        return Arguments.of(finding, OWN.editPods(pod -> change.accept(pod.getSpec())));
    }

    static Stream<Arguments> untranslatable() {
        return Stream.of(
                edited(
                        "the field hostAliases has no effect",
                        pod -> pod.setHostAliases(List.of(new HostAliasBuilder()
                                .withIp("192.0.2.1")
                                .withHostnames("a")
                                .build()))),
                edited("the field shareProcessNamespace has no effect", pod -> pod.setShareProcessNamespace(true)),
                edited("the pod cannot reach a Kubernetes API", pod -> pod.setAutomountServiceAccountToken(true)),
                edited(
                        "the field postStart has no effect",
                        pod -> pod.getContainers()
                                .getFirst()
                                .setLifecycle(new LifecycleBuilder()
                                        .withNewPostStart()
                                        .withNewExec()
                                        .withCommand("true")
                                        .endExec()
                                        .endPostStart()
                                        .build())),
                edited(
                        "the pod lacks the content of the volume share",
                        pod -> pod.getVolumes()
                                .add(new VolumeBuilder()
                                        .withName("share")
                                        .withNewNfs("/", true, "nfs.example.com")
                                        .build())),
                edited(
                        "the container own gets no additional privileges",
                        pod -> pod.getContainers()
                                .getFirst()
                                .getSecurityContext()
                                .getCapabilities()
                                .setAdd(List.of("NET_BIND_SERVICE"))),
                Arguments.of("the pod lacks the variable MODE", OWN.envFromConfigMap("MODE", "elsewhere", "mode")),
                Arguments.of(
                        "the HTTPS probe only checks that its port is open", OWN.readiness(Probe.https("http", "/"))),
                Arguments.of(
                        "port 53 is not published on the host",
                        OWN.port("dns", 53, Port.Role.CLIENT, Port.Protocol.UDP)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("untranslatable")
    void whatComposeLacksGetsAFinding(String finding, CustomStack stack) throws IOException {
        WrittenProject written = write(Environment.only(stack));

        assertThat(written.findings()).containsExactly("compose-not-translated: " + finding);
        assertThat(written.project().findings().getFirst().fix()).contains("compose.override.yaml");
        assertThat(ComposeRules.inTest(written.project().findings().getFirst()).fix())
                .doesNotContain("compose.override.yaml");
    }

    static Stream<Arguments> real() {
        KafkaStack old = StatefulStack.kafka("old").namespace("shop");
        KafkaConnectStack connect =
                StatefulStack.kafkaConnect("connect").namespace("shop").uses(KAFKA);
        Environment remote = Environment.of(
                        "eu",
                        old.external(ExternalAccess.loadBalancers("{name}.real.example.com"))
                                .mirrorLogin("connect-mirror"))
                .secure();
        return Stream.of(
                Arguments.of("real-bucket", 0, Environment.only(DB).backup(STORE)),
                Arguments.of(
                        "real-bucket",
                        1,
                        Environment.only(DB.restoredFrom(STORE.of("shop", "old").at("2026-12-01T00:00:00Z")))),
                Arguments.of("mirror-old", 1, Environment.only(old, KAFKA, connect.mirrors(old))),
                Arguments.of(
                        "real.example.com",
                        1,
                        Environment.only(KAFKA, connect.mirrors(remote, old)).secure()),
                Arguments.of(
                        "real.example.com",
                        1,
                        Environment.only(
                                KAFKA, connect.mirrors("old", Map.of("bootstrap.servers", "real.example.com:9092")))),
                Arguments.of(
                        "real.example.com",
                        1,
                        Environment.only(
                                KAFKA,
                                connect.connector(
                                        "copy",
                                        "org.apache.kafka.connect.mirror.MirrorSourceConnector",
                                        Map.of("source.cluster.bootstrap.servers", "real.example.com:9092")))),
                Arguments.of(
                        "real.example.com",
                        0,
                        Environment.only(KAFKA.external(ExternalAccess.loadBalancers("{name}.real.example.com")))
                                .secure()),
                Arguments.of(
                        "exporter",
                        0,
                        Environment.only(DB, StatefulStack.valkey("cache").namespace("shop"))
                                .monitoring(Prometheus.operator())),
                Arguments.of("company", 0, Environment.only(DB).require("company", "nothing passes", _ -> false)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("real")
    void nothingOfARealClusterRunsOrBlocks(String trace, int findings, Environment environment) throws IOException {
        WrittenProject written = write(environment);

        assertThat(WrittenProject.contents(directory))
                .allSatisfy((path, text) -> assertThat(path.endsWith(".java") || !text.contains(trace))
                        .as(path)
                        .isTrue());
        assertThat(written.findings()).hasSize(findings).allMatch(each -> each.startsWith("compose-not-run"));
    }

    @Test
    void mirrorsAndImageListsAlsoApplyToTheHelpers() throws IOException {
        Map<String, Node> mirrored =
                write(Environment.only(DB).registry("mirror.example.com")).services();
        assertThat(mirrored).containsKeys("db_lock", ComposeFile.PREPARE, ComposeFile.READY);
        assertThat(mirrored.values()).allMatch(each -> Nodes.text(each, "image").startsWith("mirror.example.com/"));

        String list = Storage.Copy.BUSYBOX + " example.com/box:1\n"
                + Systems.stackOps().get("etcd").spec().defaultImage() + " example.com/lock:1\n";
        Map<String, Node> listed = write(Environment.only(DB).images(list)).services();
        assertThat(Stream.of("db_lock", ComposeFile.PREPARE, ComposeFile.READY)
                        .map(each -> Nodes.text(listed.get(each), "image")))
                .containsExactly("example.com/lock:1", "example.com/box:1", "example.com/box:1");
    }

    @Test
    void anApplicationSelectsItsServersAndDoesNotRun() throws IOException {
        ApplicationStack deployed = StatefulStack.deployment("web")
                .namespace("shop")
                .image("example.com/web:1")
                .uses(DB);
        Environment environment = Environment.only(KAFKA, DB, deployed, ORDERS.uses(KAFKA));

        assertThat(write(environment, "web").project().file().ports()).containsOnlyKeys("db");
        assertThat(write(environment, "shop/orders").project().file().ports()).containsOnlyKeys("kafka");
        assertThat(write(environment).services()).containsKeys("db", "kafka").doesNotContainKeys("web", "orders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | kafka.bootstrap.servers        | quarkus.datasource.jdbc.url | quarkus.datasource.password | kafka.ssl.truststore.location
            false | spring.kafka.bootstrap-servers | spring.datasource.url       | spring.datasource.password  | spring.kafka.ssl.trust-store-location
            """)
    void aFrameworkGetsItsPropertiesInAnyDirectory(
            boolean isQuarkus, String brokers, String url, String password, String ca) throws IOException {
        Path odd = directory.resolve("my shop & $more");
        ApplicationStack orders = ORDERS.uses(KAFKA).uses(DB);
        WrittenProject written = WrittenProject.of(
                Environment.only(KAFKA, DB, isQuarkus ? orders.quarkus() : orders.springBoot())
                        .secure(),
                odd);
        Properties properties = written.properties("orders");
        Map<String, List<Integer>> ports = written.project().file().ports();

        assertThat(properties)
                .containsEntry(brokers, "localhost:" + ports.get("kafka").getFirst())
                .containsEntry(password, written.read("secrets/shop/db-login-orders/password"));
        assertThat(Nodes.text(written.services().get("kafka"), "environment", "KAFKA_ADVERTISED_LISTENERS"))
                .contains("://" + properties.getProperty(brokers));
        assertThat(properties.getProperty(url))
                .startsWith("jdbc:postgresql://localhost:" + ports.get("db").getFirst() + "/orders?")
                .contains("/my%20shop%20%26%20%24more/files/");
        assertThat(Path.of(properties.getProperty(ca).replaceFirst("^file:", "")))
                .startsWith(odd)
                .content()
                .contains("BEGIN CERTIFICATE");
        assertThat(written.project().summary()).contains("--project-directory '" + odd + "' up");
    }
}
