package dev.statefulstack.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the gate's script in local processes. Each pod has its own loopback address, and its server only opens a port. */
@EnabledOnOs(OS.LINUX)
@Tag("exhaustive")
class BootstrapGateTest {
    private static final String SYSTEM = """
            volume=$VOLUME gate_port=%d server_port=%d votes=%s groups=(%s)
            host_of() { echo "127.0.$2.$((${1##*-} + 1))"; }
            bind=$ADDRESS only_joins=$VOLUME/only-joins
            has_data() { [[ -e $volume/data ]]; }
            has_joined() { [[ -e $volume/joined ]]; }
            """;

    private static final String SERVER = """
            touch "$VOLUME/data"
            exec perl -MIO::Socket::IP -e '$| = 1; $s = IO::Socket::IP->new(LocalAddr => shift, ReuseAddr => 1, Listen => 128) or die $@;
              print "server: $ENV{BOOTSTRAP_GATE} $ENV{BOOTSTRAP_GATE_PEER}\\n"; $s->accept while 1' "$ADDRESS:$0"
            """;

    private static final String THREE = "'member db 0 3 1'";

    @TempDir
    Path folder;

    private final Map<String, Process> pods = new HashMap<>();
    private int gatePort;
    private int serverPort;

    @BeforeEach
    void install() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket gate = new ServerSocket(0, 1, loopback);
                ServerSocket server = new ServerSocket(0, 1, loopback)) {
            gatePort = gate.getLocalPort();
            serverPort = server.getLocalPort();
        }
        Files.writeString(folder.resolve("gate.sh"), BootstrapGate.script());
        system(true, THREE);
    }

    @AfterEach
    void stopAll() {
        List.copyOf(pods.keySet()).forEach(this::kill);
    }

    @Test
    void bootstrapsOnlyAfterAllMembersHaveAnswered() throws IOException {
        start("db-0", "db-1");
        awaitLog("db-0", "this volume is empty; waiting for db-2; has data: none\n");
        awaitLog("db-1", "this volume is empty; waiting for db-2; has data: none\n");
        assertThat(log("db-0") + log("db-1")).doesNotContain("starting");

        start("db-2");
        pods.keySet().forEach(pod -> awaitLog(pod, "server: bootstrap"));
    }

    @Test
    void emptyMembersJoinTheSurvivorOneAtATime() throws IOException {
        start("db-0", "db-1");
        awaitLog("db-0", "waiting for db-2;");
        awaitLog("db-1", "waiting for db-2;");
        startWithData("db-2");
        awaitLog("db-0", "server: join 127.0.1.3");
        awaitLog("db-1", "waiting for db-0; has data: db-2\n");
        assertThat(log("db-1")).doesNotContain("starting");

        touch("db-0", "joined");
        awaitLog("db-1", "server: join");
        assertThat(folder.resolve("db-0").resolve(BootstrapGate.MARKER)).doesNotExist();
    }

    @Test
    void aMemberThatExitsBeforeItHasJoinedIsStillEmptyAndLosesItsTurn() throws IOException {
        startWithData("db-2");
        start("db-0", "db-1");
        awaitLog("db-0", "server: join");
        kill("db-0");
        start("db-0");
        awaitLog("db-1", "server: join");
        awaitLog("db-0", "waiting for db-1; has data: db-2\n");
        assertThat(log("db-0")).doesNotContain("starting");
    }

    @Test
    void aMajorityWithDataNeedsNoAnswerFromTheRest() throws IOException {
        system(true, "'member db 0 5 1'");
        startWithData("db-1", "db-2", "db-3");
        start("db-0");
        awaitLog("db-0", "server: join");
    }

    @Test
    void withoutVotingOneMemberWithDataIsEnough() throws IOException {
        system(false, THREE);
        startWithData("db-1");
        // The list of members does not have it yet.
        start("db-3");
        awaitLog("db-3", "server: join 127.0.1.2");
    }

    @Test
    void aWitnessNeverWaitsAndMustBeEmptyForABootstrap() throws IOException {
        system(true, "'member db 0 1 1' 'witness broker 0 2 2'");
        startWithData("broker-0");
        start("db-0", "broker-1");
        awaitLog("broker-1", "server: join");
        awaitLog("db-0", "waiting for broker-0; has data: broker-0\n");

        kill("broker-0");
        Files.delete(folder.resolve("broker-0/data"));
        start("broker-0");
        awaitLog("db-0", "server: bootstrap");
    }

    @Test
    void aMemberThatMayOnlyJoinNeverBootstraps() throws IOException {
        touch("db-0", "only-joins");
        touch("db-1", "only-joins");
        start("db-0", "db-1", "db-2");
        awaitLog("db-0", BootstrapGate.ALL_EMPTY);
        assertThat(log("db-0") + log("db-1")).doesNotContain("starting");

        awaitLog("db-2", "server: bootstrap");
        touch("db-2", "joined");
        awaitLog("db-0", "server: join");
    }

    @Test
    void theLoggedFileSkipsTheWait() throws IOException {
        start("db-0");
        awaitLog("db-0", "touch " + folder.resolve("db-0/bootstrap-gate/start"));
        touch("db-0", "bootstrap-gate/start");
        awaitLog("db-0", "server: override");
    }

    @Test
    void theOverrideStillProtectsASurvivor() throws IOException {
        Files.writeString(folder.resolve("system.sh"), "recover() { echo recovering; }\n", StandardOpenOption.APPEND);
        startWithData("db-2");
        start("db-0");
        awaitLog("db-0", "waiting for db-1; has data: db-2\n");
        touch("db-0", "bootstrap-gate/start");
        awaitLog("db-0", "recovering\nserver: override 127.0.1.3");
    }

    @Test
    void aWaitingMemberStopsOnSigterm() throws IOException, InterruptedException {
        start("db-0");
        awaitLog("db-0", "waiting for db-1, db-2;");
        Process gate = Objects.requireNonNull(pods.get("db-0"));
        gate.destroy();
        assertThat(gate.waitFor(9, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void inOrderAWaitingMemberIsReadyUntilTheLaterPodsExist() throws IOException {
        ordered(THREE);
        start("db-0", "db-1");
        awaitLog("db-0", "waiting for db-2\n");
        awaitLog("db-1", "waiting for db-2\n");
        assertThat(folder.resolve("db-0/bootstrap-gate/ready")).exists();

        start("db-2");
        awaitLog("db-0", "server: bootstrap");
        awaitLog("db-2", "waiting for db-0, db-1\n");
        assertThat(folder.resolve("db-0/bootstrap-gate/ready")).doesNotExist();
        assertThat(folder.resolve("db-0/bootstrap-gate/waiting")).doesNotExist();
        assertThat(folder.resolve("db-2/bootstrap-gate/ready")).doesNotExist();

        touch("db-0", "joined");
        awaitLog("db-1", "server: join 127.0.1.1");
        awaitLog("db-2", "waiting for db-1\n");
    }

    @Test
    void inOrderAnEmptyFirstPodLetsTheSurvivorBeCreated() throws IOException {
        ordered(THREE);
        start("db-0");
        startWithData("db-1");
        awaitLog("db-0", "waiting for db-2\n");
        assertThat(folder.resolve("db-0/bootstrap-gate/ready")).exists();

        startWithData("db-2");
        awaitLog("db-0", "server: join 127.0.1.2");
    }

    @Test
    void inOrderOnlyExistingPodsOfOtherStatefulSetsMustAnswer() throws IOException {
        ordered("'member db 0 1 1' 'member rack 0 2 2'");
        Files.writeString(folder.resolve("127.0.2.2"), "");
        start("db-0");
        awaitLog("db-0", "waiting for rack-1\n");

        Files.delete(folder.resolve("127.0.2.2"));
        awaitLog("db-0", "server: bootstrap");
    }

    @Test
    void inOrderOneMemberOfAllStatefulSetsJoinsAtATime() throws IOException {
        ordered("'member db 0 1 1' 'member rack 0 1 2'");
        // Neither may conclude that the other does not exist.
        Files.writeString(folder.resolve("127.0.2.1"), "");
        start("db-0", "rack-0");
        Await.success(
                "one starts",
                Duration.ofMinutes(9),
                Duration.ofMillis(50),
                () -> assertThat(log("db-0") + log("rack-0")).contains("server: bootstrap"));
        String first = log("db-0").contains("server: ") ? "db-0" : "rack-0";
        String second = first.equals("db-0") ? "rack-0" : "db-0";
        awaitLog(second, "waiting for " + first + "\n");

        touch(first, "joined");
        awaitLog(second, "server: join");
    }

    @Test
    void inOrderOnlyASeedBootstraps() throws IOException {
        ordered("'member db 0 1 1' 'member rack 0 1 2'");
        Files.writeString(
                folder.resolve("system.sh"), "is_seed() { [[ $1 == rack-0 ]]; }\n", StandardOpenOption.APPEND);
        start("rack-0", "db-0");
        awaitLog("rack-0", "server: bootstrap");
        touch("rack-0", "joined");
        awaitLog("db-0", "server: join 127.0.2.1");
    }

    /** A file stands for a pod's DNS record, and the first minute is over. */
    private void ordered(String groups) throws IOException {
        Files.writeString(
                folder.resolve("system.sh"),
                SYSTEM.formatted(gatePort, serverPort, false, groups)
                        + "getent() { [[ -e $VOLUME/../$2 ]]; }\nSECONDS=60\n"
                        + Template.load("gate/ordered.sh").fill());
    }

    private void system(boolean votes, String groups) throws IOException {
        Files.writeString(folder.resolve("system.sh"), SYSTEM.formatted(gatePort, serverPort, votes, groups));
    }

    private void startWithData(String... names) throws IOException {
        for (String pod : names) {
            touch(pod, "data");
            start(pod);
            awaitLog(pod, "server: data");
        }
    }

    private void start(String... names) throws IOException {
        for (String pod : names) {
            String gate = folder.resolve("gate.sh").toString();
            ProcessBuilder builder = new ProcessBuilder("setsid", "bash", gate, "sh", "-c", SERVER, "" + serverPort)
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve(pod + ".log").toFile());
            int ordinal = Integer.parseInt(pod.substring(pod.indexOf('-') + 1));
            builder.environment().put("POD_NAME", pod);
            builder.environment().put("VOLUME", folder.resolve(pod).toString());
            builder.environment().put("ADDRESS", (pod.startsWith("db") ? "127.0.1." : "127.0.2.") + (ordinal + 1));
            Files.writeString(folder.resolve(builder.environment().get("ADDRESS")), "");
            pods.put(pod, builder.start());
        }
    }

    /** Kills the whole process group, as the end of a container does. */
    private void kill(String pod) {
        Process gate = Objects.requireNonNull(pods.remove(pod));
        try {
            new ProcessBuilder("bash", "-c", "kill -KILL -- -" + gate.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        gate.onExit().join();
    }

    private void touch(String pod, String file) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve(pod)).resolve(file), "");
    }

    private void awaitLog(String pod, String text) {
        Await.success(pod + " logs " + text, Duration.ofMinutes(9), Duration.ofMillis(50), () -> {
            assertThat(log(pod)).contains(text);
            return "";
        });
    }

    private String log(String pod) {
        try {
            return Files.readString(folder.resolve(pod + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
