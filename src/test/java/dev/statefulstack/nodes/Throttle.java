package dev.statefulstack.nodes;

import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Slows the network of the test cluster, so that a gigabyte takes as long to copy as far more data would. */
final class Throttle {
    /** The rate at which each member receives, in megabytes per second. */
    static final int MEMBERS = 12;

    /** Each new pod has a new link. Its end on the router's side sends what the pod receives. */
    private static final String LIMIT = """
            kubectl -n production get pods -l apps.kubernetes.io/pod-index -o 'jsonpath={.status.podIP}{"\\n"}' --watch |
              while read -r address; do
                link=$(ip -o route get "$address" | grep -o 'veth[0-9a-f]*') &&
                  tc qdisc replace dev "$link" root tbf rate %dmbps burst 512kb latency 100ms
              done
            """.formatted(MEMBERS);

    private static final String LIFT = """
            for address in $(kubectl -n production get pods -o jsonpath={..podIP}); do
              tc qdisc del dev "$(ip -o route get "$address" | grep -o 'veth[0-9a-f]*')" root || true
            done
            """;

    private final Scenario scenario;
    private @Nullable Process watch;

    Throttle(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Throttles the members, and the pods that replace them. */
    void limitMembers() {
        if (watch != null && watch.isAlive()) {
            return;
        }
        try {
            watch = scenario.cluster
                    .command("bash", "-c", scenario.inNamespace(LIMIT))
                    .redirectErrorStream(true)
                    .redirectOutput(scenario.folder.resolve("throttle.log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Await.success(
                "the members are throttled; see throttle.log",
                Duration.ofMinutes(1),
                () -> scenario.type("[ $(tc qdisc show | grep -c tbf) -ge 3 ]"));
    }

    void lift() {
        if (watch != null) {
            RealNodes.end(watch);
            watch = null;
            scenario.type(LIFT);
        }
    }
}
