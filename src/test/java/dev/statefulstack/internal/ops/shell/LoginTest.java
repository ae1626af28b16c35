package dev.statefulstack.internal.ops.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.Golden;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.status.Shop;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.files.Subprocess;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code --login} of {@code shell} and {@code port-forward}. */
class LoginTest implements Foreground {
    private static final String PASSWORD = "s3cr3t '\"\\n $HOME `id` %s é";
    private static final Account ORDERS = new Account(
            "orders", "orders.2", new Forwarding.SecretValue("password", "db-login-orders", "password"), PASSWORD);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final List<String> arguments = new CopyOnWriteArrayList<>();
    private final Map<String, String> localVariables = new HashMap<>();
    private boolean listens = true;

    /** Runs the program of a {@code kubectl exec} on this machine. */
    private Kube.Result exec(String input, List<String> words) {
        arguments.addAll(words);
        try {
            Subprocess run = Subprocess.run(words.subList(words.indexOf("--") + 1, words.size()), Map.of(), 120, input);
            return new Kube.Result(run.exitCode(), new String(run.out(), StandardCharsets.UTF_8), run.err());
        } catch (IOException | InterruptedException | Subprocess.TimedOut e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public int attach(List<String> words, boolean readsInput) {
        Kube.Result result = exec("the user's input", words);
        out.print(result.output());
        return result.exitCode();
    }

    @Override
    public int follow(List<String> words, Consumer<String> lines) {
        if (listens) {
            lines.accept("Forwarding from 127.0.0.1:4000 -> " + words.getLast().substring(1));
        }
        return 0;
    }

    @Override
    public int runLocally(List<String> program, Map<String, String> variables, boolean readsInput) throws IOException {
        if (program.contains("missing")) {
            throw new IOException("Cannot run program");
        }
        localVariables.putAll(variables);
        return 0;
    }

    private static SimulatedCluster secure(String system) throws IOException {
        return Shop.running(Golden.read(system, system.equals("redis") ? "secure-one-server" : "secure"));
    }

    private static LiveStack.Member server(LiveStack stack) {
        return stack.members().stream()
                .filter(member -> Destination.system(stack).servesClients(member.set()))
                .findFirst()
                .orElseThrow();
    }

    private static LoginShell shell(LiveStack stack) {
        return Destination.system(stack)
                .shellAs(server(stack).set(), server(stack).name(), ORDERS);
    }

    static Stream<String> systems() {
        return Systems.WITH_STACKS.stream().map(Systems.Known::name);
    }

    @ParameterizedTest
    @MethodSource("systems")
    void everySystemUsesTheLoginAndHasNoSecretInAnArgument(String system) throws IOException {
        LiveStack stack = Shop.stacks(secure(system)).getFirst();
        LoginShell shell = shell(stack);
        String programs = shell.client().interactive() + " "
                + shell.client().command().apply(shell.client().example());
        Forwarding forwarding = Destination.system(stack)
                .forwarding(server(stack).set(), server(stack).name(), ORDERS);

        assertThat(programs + shell + ORDERS + forwarding).doesNotContain("s3cr3t");
        // ZooKeeper's user name is in the certificate.
        assertThat(programs + shell.variables() + shell.file())
                .contains(system.equals("zookeeper") ? PASSWORD : "orders.2");
        if (forwarding.refusal().isEmpty()) {
            assertThat(forwarding.credentials()).containsExactly(ORDERS.key());
            assertThat((forwarding.endpoints() + " " + forwarding.advertised()).contains("orders.2"))
                    .isEqualTo(!system.equals("zookeeper"));
        }
    }

    private int inPod(UnaryOperator<String> transit, String script) throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/shm")), "SKIPPED: the scripts are for Linux");
        LoginShell shell = LoginShell.inPod(ClientShell.configured(List.of(), "sh"))
                .with("PROOF", PASSWORD)
                .withFile("two\nlines\n");
        return new PodLauncher(
                        (timeout, input, words) -> exec(transit.apply(input), words),
                        this,
                        server(Shop.stack(secure("etcd"), "etcd")),
                        shell,
                        false,
                        out)
                .run(List.of("sh", "-c", script), true);
    }

    @Test
    void theClientGetsTheSecretsAndTheUsersInput() throws IOException {
        assertThat(inPod(
                        UnaryOperator.identity(),
                        "printenv PROOF; cat /dev/fd/9 /dev/fd/9; stat -Lc '%h links' /dev/fd/9; cat; exit 7"))
                .isEqualTo(7);

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .isEqualTo(PASSWORD + "\ntwo\nlines\ntwo\nlines\n0 links\nthe user's input");
        assertThat(arguments).noneMatch(word -> word.contains("s3cr3t"));
    }

    @Test
    void withoutAllSecretsNothingRuns() throws IOException {
        assertThat(inPod(input -> input.substring(0, input.indexOf('\n')), "echo started"))
                .isOne();

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("nothing was run")
                .doesNotContain("started");
    }

    /** Kafka reads a properties file, and then its JAAS line with a {@link StreamTokenizer}. */
    @Test
    void kafkaReadsThePasswordBack() throws IOException {
        Properties properties = new Properties();
        String line = "jaas="
                + shell(Shop.stacks(secure("kafka")).getFirst()).variables().get("LOGIN_JAAS");
        properties.load(new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8)));
        StreamTokenizer tokens = new StreamTokenizer(
                new StringReader(properties.getProperty("jaas").replaceFirst(".* password=", "")));

        assertThat(tokens.nextToken()).isEqualTo('"');
        assertThat(tokens.sval).isEqualTo(PASSWORD);
    }

    @Test
    void etcdctlRunsLocallyThroughAForwardedPort() throws IOException {
        SimulatedCluster kube = secure("etcd");
        LiveStack etcd = Shop.stack(kube, "etcd");
        Supplier<Shell> shell =
                () -> new Shell(new Cluster(kube, Timer.SYSTEM, "", out), this, etcd, server(etcd), ORDERS, false, out);

        assertThat(shell.get().run(List.of("etcdctl", "get", "/orders/a"))).isZero();

        assertThat(localVariables)
                .containsEntry("ETCDCTL_ENDPOINTS", "https://127.0.0.1:4000")
                .containsEntry("ETCDCTL_PASSWORD", PASSWORD);
        assertThat(Path.of(localVariables.get("ETCDCTL_CACERT"))).content().startsWith("-----BEGIN");
        assertThat(printed.size()).isZero();
        assertThatThrownBy(() -> shell.get().run(List.of("missing"))).hasMessageContaining("fix: install missing");
        listens = false;
        assertThatThrownBy(shell::get).hasMessage("kubectl cannot forward a port to etcd-0");
    }

    private static Account read(String login, String user, String password) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        String secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: etcd-login-orders}, data: {username: '%s', password: '%s'}}"
                        .formatted(
                                base64.encodeToString(user.getBytes(StandardCharsets.UTF_8)),
                                base64.encodeToString(password.getBytes(StandardCharsets.UTF_8)));
        Kube kube = (timeout, input, words) -> switch (words.getLast()) {
            case "secret/etcd-login-orders" -> new Kube.Result(0, secret, "");
            case "secret/etcd-login-hidden" -> new Kube.Result(1, "", "Error from server (Forbidden): no");
            case "secrets" -> new Kube.Result(0, "secret/etcd-tls\nsecret/etcd-login-orders\n", "");
            default -> new Kube.Result(0, "", "");
        };
        return Accounts.read(kube, Shop.stack(secure("etcd"), "etcd"), login);
    }

    @Test
    void aRotatedLoginHasTheUserOfItsSecret() throws IOException {
        assertThat(read("orders", "orders.2\n", PASSWORD + "\n"))
                .extracting(Account::user, Account::proof)
                .containsExactly("orders.2", PASSWORD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order    | orders | x  | fix: name one of orders;
            orders.2 | orders | x  | fix: name one of orders;
            ''       | orders | x  | has no login
            hidden   | orders | x  | kubectl cannot read secret/etcd-login-hidden
            orders   | orders | '' | has no password
            orders   | root   | x  | is not one of the login orders
            """)
    void aLoginThatCannotBeUsedIsRefused(String login, String user, String password, String message) {
        assertThatThrownBy(() -> read(login, user, password))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining(message);
    }
}
