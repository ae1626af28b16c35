package dev.statefulstack.internal.ops.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.status.Shop;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code port-forward} with one Kafka broker. */
class KafkaForwardTest implements Foreground {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    private static final KafkaStack LAPTOP = KAFKA.external(ExternalAccess.nodePorts("localhost", 31100));
    private static final String POD = "kafka-0.kafka-headless.shop.svc.cluster.local";
    private static final Account PASSWORD =
            new Account("orders", "orders.2", new Forwarding.SecretValue("password", "login", "password"), "s3cret");
    private static final Account CERTIFICATE =
            new Account("a", "a", new Forwarding.SecretValue("keystore", "login", Certificate.COMBINED_PEM), "pem");

    private final List<String> started = new ArrayList<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);

    @Override
    public int attach(List<String> arguments, boolean readsInput) {
        throw new AssertionError("nothing is attached");
    }

    @Override
    public int follow(List<String> arguments, Consumer<String> lines) {
        started.add(arguments.getLast());
        lines.accept("Forwarding from 127.0.0.1:" + arguments.getLast().replace(":", " -> "));
        return 0;
    }

    @Override
    public int runLocally(List<String> program, Map<String, String> variables, boolean readsInput) {
        throw new AssertionError("no client is started");
    }

    private static SimulatedCluster small(KafkaStack kafka) {
        return Shop.running(Environment.only(kafka).development().yaml());
    }

    private PortForward forward(SimulatedCluster cluster, @Nullable Account account) {
        return new PortForward(
                new Cluster(cluster, Timer.SYSTEM, "", out), this, Shop.stack(cluster, "kafka"), account, out);
    }

    private static LiveStack.Member broker(SimulatedCluster cluster) {
        return Destination.of(cluster, Shop.stack(cluster, "kafka"), null, Kube.QUICK);
    }

    private static ServerSocket anyPort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.ofLiteral(Forwarding.LOOPBACK));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = anyPort()) {
            return socket.getLocalPort();
        }
    }

    static Stream<Arguments> listeners() {
        KafkaStack both = LAPTOP.secure().certificateLogin("a");
        return Stream.of(
                Arguments.of(KAFKA, null, POD + ":9092", 9092),
                Arguments.of(
                        KAFKA.clusterDomain("example.com"),
                        null,
                        POD.replace("cluster.local", "example.com") + ":9092",
                        9092),
                Arguments.of(LAPTOP.allow("kafka-external-plaintext", "a laptop"), null, "localhost:31100", 9094),
                Arguments.of(KAFKA.secure(), null, POD + ":9096", 9096),
                Arguments.of(
                        KAFKA.secure().external(ExternalAccess.nodePorts("example.com", 31100)),
                        PASSWORD,
                        POD + ":9096",
                        9096),
                Arguments.of(both, PASSWORD, "localhost:31100", 9094),
                Arguments.of(both, CERTIFICATE, POD + ":9099", 9099),
                Arguments.of(both.externalCertificateLogins(), PASSWORD, POD + ":9096", 9096),
                Arguments.of(both.externalCertificateLogins(), null, POD + ":9096", 9096),
                Arguments.of(both.externalCertificateLogins(), CERTIFICATE, "localhost:31100", 9094));
    }

    @ParameterizedTest(name = "{index}: {1} at {2}")
    @MethodSource("listeners")
    void theListenerFitsTheLogin(KafkaStack kafka, @Nullable Account account, String address, int inPod) {
        SimulatedCluster cluster = small(kafka);
        Forwarding forwarding = Destination.system(Shop.stack(cluster, "kafka"))
                .forwarding(broker(cluster).set(), "kafka-0", account);
        Forwarding.Endpoint endpoint = forwarding.endpoints().getFirst();

        assertThat(forwarding.advertised())
                .extracting(each -> each.host() + ":" + each.port())
                .isEqualTo(address);
        assertThat(endpoint.port()).isEqualTo(inPod);
        assertThat(endpoint.host()).isEqualTo(address.replaceFirst("localhost:.*|:.*", ""));
    }

    @Test
    void theAdministratorGetsASettingsFileAndThePasswordThatTheJobsUse() throws IOException {
        int port = freePort();
        SimulatedCluster cluster = small(KAFKA.secure().clientPort(port).adminPassword("root", "word"));

        forward(cluster, null).run(port, () -> broker(cluster));

        assertThat(started).containsExactly(port + ":" + port);
        assertThat(printed.toString(StandardCharsets.UTF_8).replaceAll("[^= ]+-ca-\\d+\\.crt", "CA"))
                .isEqualTo("""
                        Forwarding to kafka-0. Press Ctrl-C to stop.
                        url:      %1$s:%2$d
                        hosts:    127.0.0.1 %1$s
                        config:   security.protocol=SASL_SSL
                        config:   ssl.truststore.type=PEM
                        config:   ssl.truststore.location=CA
                        config:   sasl.mechanism=SCRAM-SHA-512
                        config:   sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
                        username="admin" password="PASSWORD";
                        ca:       CA
                        password: kubectl -n shop get secret root -o 'jsonpath={.data.word}' | base64 -d
                        """.formatted(POD, port));
    }

    @Test
    void anApplicationOfAPlainBrokerNeedsNoLogin(@TempDir Path folder) throws IOException {
        int port = freePort();
        KafkaStack kafka = KAFKA.clientPort(port);
        var orders = StatefulStack.externalApplication("orders")
                .namespace("shop")
                .springBoot()
                .uses(kafka);
        SimulatedCluster cluster =
                Shop.running(Environment.only(kafka, orders).development().yaml());
        LiveStack stack = Shop.stack(cluster, "kafka");
        Path file = folder.resolve("kafka.env");

        forward(cluster, null).run(0, () -> broker(cluster), new EnvFile(file, cluster, stack, null, "orders"));

        assertThat(Destination.admitsEveryone(stack)).isTrue();
        assertThat(Destination.admitsEveryone(Shop.stack(small(KAFKA.secure()), "kafka")))
                .isFalse();
        assertThat(Files.readAllLines(file)).contains("SPRING_KAFKA_BOOTSTRAPSERVERS=" + POD + ":" + port);
        assertThat(printed.toString(StandardCharsets.UTF_8)).containsOnlyOnce("hosts:");
    }

    @Test
    void aCertificateLoginHasItsNewestGenerationAndNoShell() {
        SimulatedCluster cluster = small(KAFKA.secure().certificateLogin("a", 10));
        for (String name : List.of("a.9", "a.10", "ab.11")) {
            cluster.install("{apiVersion: v1, kind: Secret, metadata: {name: kafka-certificate-%s}, data: {%s: cGVt}}"
                    .formatted(name, Certificate.COMBINED_PEM));
        }
        LiveStack stack = Shop.stack(cluster, "kafka");
        Account account = Accounts.read(cluster, stack, "a");

        assertThat(account.key().secret()).isEqualTo("kafka-certificate-a.10");
        assertThatThrownBy(
                        () -> Destination.system(stack).shellAs(broker(cluster).set(), "kafka-0", account))
                .hasMessageContaining("a has a certificate");
    }

    @Test
    void onlyTheAdvertisedPortWorks() throws IOException {
        try (ServerSocket other = anyPort()) {
            int port = other.getLocalPort();
            SimulatedCluster cluster = small(KAFKA.clientPort(port));

            assertThatThrownBy(() -> forward(cluster, null).run(1234, () -> broker(cluster)))
                    .isInstanceOf(UnusableInputException.class)
                    .hasMessageContainingAll("--port: 1234 cannot work", POD + ":" + port, "use --port " + port);
            assertThatThrownBy(() -> forward(cluster, null).run(0, () -> broker(cluster)))
                    .isInstanceOf(StoppedException.class)
                    .hasMessageContainingAll("cannot listen on 127.0.0.1:" + port, "fix: stop the program");
            assertThat(started).isEmpty();
        }
    }

    @Test
    void theBrokersOfAllStatefulSetsCountButNoControllers() {
        KafkaStack one = KAFKA.replicas(1).allow("kafka-single-node", "a test");

        forward(Shop.running(one.dedicatedControllers(3).yaml()), null);
        assertThatThrownBy(() -> forward(Shop.running(one.moreBrokers(1).yaml()), null))
                .hasMessageContainingAll("every one of its 2 brokers", "statefulstack shell kafka");
    }
}
