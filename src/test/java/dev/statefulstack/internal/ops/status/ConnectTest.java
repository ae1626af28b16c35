package dev.statefulstack.internal.ops.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.secrets.DatedSecrets;
import dev.statefulstack.internal.ops.shell.Destination;
import dev.statefulstack.internal.ops.shell.PortForward;
import dev.statefulstack.internal.ops.shell.Shell;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** {@code shell} and {@code port-forward}. */
class ConnectTest implements Foreground {
    private final SimulatedCluster shop = Shop.running(Shop.SHOP);
    private final List<String> started = new ArrayList<>();
    private final Deque<Integer> exitCodes = new ArrayDeque<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private boolean listens = true;

    @Override
    public int attach(List<String> arguments, boolean readsInput) {
        started.add(String.join("|", arguments));
        return Objects.requireNonNullElse(exitCodes.poll(), 0);
    }

    @Override
    public int follow(List<String> arguments, Consumer<String> lines) {
        if (listens) {
            lines.accept("Forwarding from 127.0.0.1:5432 -> 5432");
            lines.accept("Handling connection for 5432");
        }
        return attach(arguments, false);
    }

    @Override
    public int runLocally(List<String> program, Map<String, String> variables, boolean readsInput) {
        throw new AssertionError("the administrator's clients run in the pod");
    }

    private LiveStack.Member member(String stack, @Nullable String pod) {
        return Destination.of(shop, Shop.stack(shop, stack), pod, Kube.QUICK);
    }

    private PortForward forward(String stack) {
        return new PortForward(new Cluster(shop, Timer.SYSTEM, "", out), this, Shop.stack(shop, stack), null, out);
    }

    private Shell shell(LiveStack stack, LiveStack.Member member, boolean isTerminal) {
        return new Shell(new Cluster(shop, Timer.SYSTEM, "", out), this, stack, member, null, isTerminal, out);
    }

    @Test
    void aCommandRunsOnThePrimaryWithTheClientsOptions() {
        exitCodes.add(7);

        assertThat(shell(Shop.stack(shop, "cache"), member("cache", null), false)
                        .run(List.of("valkey-cli", "get", "a b")))
                .isEqualTo(7);
        shell(Shop.stack(shop, "db"), member("db", null), true).open(new BufferedReader(new StringReader("")));

        assertThat(started)
                .containsExactly(
                        "--namespace=shop|exec|cache-1|-c|cache|--stdin|--|valkey-cli|--tls|--cacert|/etc/valkey/tls/ca.crt|-e|get|a b",
                        "--namespace=shop|exec|db-1|-c|db|--stdin|--tty|--|psql|--set=HISTFILE=/dev/null");
    }

    @Test
    void withoutOnePrimaryTheUserChooses() {
        shop.answers("exec db-1", Kube.Result.unfinished("timed out")).answers("exec cache-0", "role:master\r\n");

        assertThatThrownBy(() -> member("db", null))
                .hasMessageContainingAll("db-1 does not answer: timed out", "--pod: db-0, db-1, db-2");
        assertThatThrownBy(() -> member("cache", null)).hasMessageContaining("several members claim");
        assertThatThrownBy(() -> member("cache", "cache-sentinel-0"))
                .hasMessageEndingWith("name one of cache-0, cache-1, cache-2");
        assertThat(member("db", "db-2").name()).isEqualTo("db-2");
    }

    @Test
    void aSystemWithoutAPrimaryIsNotAsked() {
        shop.remove("pod/kafka-0");

        assertThat(member("kafka", null).name()).isEqualTo("kafka-1");
        assertThat(shop.calls()).noneMatch(call -> call.contains("exec"));
    }

    @Test
    void aStoppedOrCustomStackHasNoShell() throws IOException {
        shop.edit("statefulset/.*", "spec: {replicas: 0}");
        SimulatedCluster custom = Shop.running(Golden.read("custom", "commands"));

        assertThatThrownBy(() -> member("db", null)).hasMessageStartingWith("shop/db is stopped");
        assertThatThrownBy(() -> Destination.of(custom, Shop.stack(custom, "ledger"), null, Kube.QUICK))
                .hasMessageEndingWith("kubectl port-forward with statefulset/ledger");
    }

    @Test
    void etcdRunsEachLineAndStopsAtAFailure() throws IOException {
        LiveStack etcd = Shop.stack(Shop.running(Golden.read("etcd", "secure")), "etcd");
        Shell shell = shell(etcd, etcd.members().getFirst(), false);
        exitCodes.addAll(List.of(0, 5));

        assertThat(shell.open(new BufferedReader(new StringReader("put k 'a \"b'c \"\"\n\netcdctl get k\nnever\n"))))
                .isEqualTo(5);
        assertThat(shell.open(new BufferedReader(new StringReader("put k 'open\nnever\n"))))
                .isEqualTo(2);
        assertThat(started)
                .map(call -> call.replaceFirst(".*\\|--\\|", ""))
                .containsExactly("etcdctl|put|k|a \"bc|", "etcdctl|get|k");
    }

    @Test
    void forwardingPrintsWhatThePageShowsAndKeepsItsPortForTheNextPrimary() throws IOException {
        exitCodes.addAll(List.of(1, 1, 130));
        Deque<String> primaries = new ArrayDeque<>(List.of("db-1", "db-1", "db-2"));

        assertThat(forward("db").run(0, () -> member("db", primaries.poll()))).isEqualTo(130);

        String[] announcements = printed.toString(StandardCharsets.UTF_8).split("(?=Forwarding to)", -1);
        String ca = announcements[0].replaceFirst("(?s).*\nca: +(\\S+).*", "$1");
        assertThat(Files.readString(Path.of(ca))).startsWith("-----BEGIN CERTIFICATE-----");
        assertThat(Files.readString(Path.of("src/doc/operate/daily.md")))
                .contains(announcements[0].replace(ca, "/tmp/db-ca-1.crt") + "```");
        assertThat(announcements).hasSize(2);
        assertThat(started)
                .map(call -> call.replaceFirst(".*pod/", ""))
                .containsExactly("db-1|:5432", "db-1|5432:5432", "db-2|5432:5432");
    }

    @Test
    void theUrlHasANameOfTheCertificate() {
        Map<String, String> data = DatedSecrets.foreign(List.of("*.db-headless.shop.svc.example.com"), 0);
        shop.answers("secret/", "db-tls;" + data.get("tls.crt") + ";" + data.get("ca.crt") + ";");

        forward("db").run(0, () -> member("db", null));

        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("@db-1.db-headless.shop.svc.example.com:5432/");
    }

    @Test
    void aPortThatIsInUseIsNotTriedAgain() {
        listens = false;
        exitCodes.add(1);

        assertThat(forward("db").run(80, () -> member("db", null))).isOne();
        assertThat(started).containsExactly("--namespace=shop|port-forward|--address=127.0.0.1|pod/db-1|80:5432");
        assertThat(printed.size()).isZero();
    }

    @Test
    void withoutTheCaNothingIsForwarded() {
        shop.answers("secret/", new Kube.Result(1, "", "Error from server (Forbidden): no"));

        assertThatThrownBy(() -> forward("db").run(0, () -> member("db", null)))
                .hasMessageStartingWith("kubectl cannot read the CA in the Secret db-tls");
        assertThat(started).isEmpty();
    }

    @Test
    void kafkaPointsToTheShell() {
        assertThatThrownBy(() -> forward("kafka"))
                .hasMessageEndingWith("statefulstack shell kafka -n shop -- kafka-topics.sh --list");
    }
}
