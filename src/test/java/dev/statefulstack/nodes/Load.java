package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Puts a {@link LoadProfile} on the servers, from two more containers in the pod of the {@link Application}. */
final class Load {
    /** Runs a command again and again, for as long as the file with the variables exists. */
    private static final String LOOP = """
            while sleep 0.2; do
              [ -s /tmp/load ] || continue
              (. /tmp/load; eval "$1") >>"/tmp/$0.log" 2>&1 &
              while [ -s /tmp/load ] && kill -0 $!; do sleep 0.3; done
              kill $!
            done 2>/dev/null
            """;

    /** The rest is for the connections, the replication buffers and the application. */
    private static final double SHARE_OF_MAXMEMORY = 0.95;

    private final Scenario scenario;
    private final LoadProfile profile;
    private volatile boolean isStopped;
    private int keys;
    private long since = System.nanoTime();
    private long writesBefore;

    Load(Scenario scenario, LoadProfile profile) {
        this.scenario = scenario;
        this.profile = profile;
    }

    static void addContainers(PodSpec pod, LoadProfile profile, String writersImage) {
        Container application = pod.getContainers().getFirst();
        pod.getContainers()
                .add(loop(
                        application,
                        "load",
                        LoadProfile.IMAGE,
                        "exec load " + profile.system().script() + " $OBJECTS hold " + profile.connections()));
        pod.getContainers()
                .add(loop(application, "writer", writersImage, profile.writer().command()));
    }

    private static Container loop(Container application, String name, String image, String command) {
        return new ContainerBuilder(application)
                .withName(name)
                .withImage(image)
                .withCommand("bash", "-c", LOOP, name, command)
                .withArgs(List.of())
                .build();
    }

    /** Runs a command of {@code src/nodes/servers/load}, and returns its output. */
    String run(String command, int... numbers) {
        var result = scenario.run("kubectl -n production exec deployment/orders -c load -- load %s %d %s %s"
                .formatted(
                        profile.system().script(),
                        profile.data().objects(),
                        command,
                        Arrays.stream(numbers).mapToObj(Integer::toString).collect(Collectors.joining(" "))));
        if (result.exitCode() != 0) {
            throw new AssertionError("the servers did not complete the client's " + command + "\n"
                    + result.err().lines().distinct().collect(Collectors.joining("\n")));
        }
        return result.out().strip();
    }

    private String inPod(String script) {
        return scenario.kubectl("exec deployment/orders -c load -- bash -c '" + script + "'");
    }

    /** The large values come last, so that the writer, which counts from 0, leaves them alone. */
    void fill() {
        run("prepare");
        for (int more = missingKeys(); more > 0; more = missingKeys()) {
            run("fill", keys, keys + more, profile.data().valueBytes());
            keys += more;
        }
        run("fill", keys, values(), LoadProfile.LARGE_BYTES);
    }

    private int missingKeys() {
        int size = profile.data().valueBytes();
        long large = (long) LoadProfile.LARGE_VALUES * LoadProfile.LARGE_BYTES;
        if (profile.data().megabytes() > 0) {
            return (int) ((profile.data().megabytes() * 1_000_000L - large) / size) - keys;
        }
        String info = scenario.type("statefulstack shell db -n production -- valkey-cli info memory");
        double room =
                sum(info, "\\bmaxmemory:(\\d+)") * SHARE_OF_MAXMEMORY - sum(info, "\\bused_memory:(\\d+)") - large;
        // A key's overhead is below half of its value, so each round stays within the room.
        return room < 5e6 ? 0 : (int) (room / (size * 1.5));
    }

    private int values() {
        return keys + LoadProfile.LARGE_VALUES;
    }

    /** A log or a queue may have more, because the client repeats what was not acknowledged. */
    void assertComplete() {
        assertThat(Long.parseLong(run("count", values())))
                .as("the values of the fill")
                .isGreaterThanOrEqualTo(values());
    }

    /** Starts the writer and the idle connections, unless they run, and waits until both work or are stopped. */
    void start() {
        isStopped = false;
        inPod(
                "touch /tmp/{load,writer}.log; [ -s /tmp/load ] || echo RATE=%d SIZE=%d OBJECTS=%d KEYS=%d | tee /tmp/load >>/tmp/load.log"
                        .formatted(
                                profile.writer().rate(),
                                profile.data().valueBytes(),
                                profile.data().objects(),
                                keys));
        long before = writes();
        Await.success("the load runs", Duration.ofMinutes(3), Duration.ofSeconds(2), () -> {
            if (!isStopped) {
                assertThat(inPod("tail -n 3 /tmp/load.log")).endsWith(profile.connections() + " connections\n");
                assertThat(writes()).as(() -> inPod("tail /tmp/writer.log")).isGreaterThan(before);
            }
            return "";
        });
    }

    void stop() {
        isStopped = true;
        inPod("rm -f /tmp/load");
    }

    private long writes() {
        return sum(
                inPod("touch /tmp/writer.log; cat /tmp/writer.log"),
                profile.writer().progress());
    }

    private static long sum(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .sum();
    }

    void resetRate() {
        since = System.nanoTime();
        writesBefore = writes();
    }

    /** States the data and the load, with the rate that the writer has reached since {@link #resetRate}. */
    String describe() {
        LoadProfile.Data data = profile.data();
        long bytes = (long) keys * data.valueBytes() + (long) LoadProfile.LARGE_VALUES * LoadProfile.LARGE_BYTES;
        return String.format(
                Locale.ROOT,
                "%,d MB in %,d values%s; %,d connections; %,d writes/s by %s (reached %,.0f)",
                bytes / 1_000_000,
                values(),
                data.objects() == 0 ? "" : " and " + data.objects() + " " + data.objectsName(),
                profile.connections(),
                profile.writer().rate(),
                profile.writer().name(),
                (writes() - writesBefore) * 1e9 / (System.nanoTime() - since));
    }
}
