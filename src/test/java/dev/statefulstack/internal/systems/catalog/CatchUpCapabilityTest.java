package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.systems.catalog.Systems.Known;
import dev.statefulstack.stack.ServerBase;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each system's readiness has a {@link CatchUp}, or a reason in {@link #WITHOUT}. */
class CatchUpCapabilityTest {
    /** @param probe the part of the readiness probe on which the reason depends */
    private record Reason(String probe, String text) {}

    private static final Map<String, Reason> WITHOUT = Map.of(
            "postgresql", new Reason("lag=", "the read Service needs the lag bound at all times, so it is not latched"),
            "zookeeper", new Reason("Mode:", "a server reports its mode only after it has synced with the leader"),
            "etcd",
                    new Reason(
                            "/readyz",
                            "its linearizable read waits until the member has applied all committed entries"));

    @ParameterizedTest
    @MethodSource("dev.statefulstack.internal.systems.catalog.CapabilitiesTest#systems")
    void aMemberIsReadyOnlyWhenItHasCaughtUp(Known system) {
        ServerBase<?> stack =
                ((ServerBase<?>) system.stack().apply("db")).namespace("shop").replicas(3);
        ServerBase<?> plain = system.name().equals("elasticsearch") ? stack.insecure() : stack;
        for (Container server : List.of(server(plain), server(stack.secure()))) {
            String readiness = server.getReadinessProbe().toString();
            Reason reason = WITHOUT.get(system.name());
            if (reason == null) {
                assertThat(readiness).contains(CatchUp.MARKER);
            } else {
                assertThat(readiness).as(reason.text()).contains(reason.probe()).doesNotContain(CatchUp.MARKER);
            }
            assertThat(server.getStartupProbe() + " " + server.getLivenessProbe())
                    .as("these probes would kill a member that is catching up")
                    .doesNotContain(CatchUp.MARKER);
        }
    }

    private static Container server(ServerBase<?> stack) {
        return stack.resources().stream()
                .filter(resource -> resource instanceof StatefulSet
                        && resource.getMetadata().getName().equals("db"))
                .map(set -> ((StatefulSet) set)
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst())
                .findFirst()
                .orElseThrow();
    }
}
