package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.nodes.Protocol.Session;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A Helm release of {@code src/test/charts} in a {@link Scenario}, its cutover to a stack, and the rollback. */
final class ChartMigration implements AutoCloseable, Protocol.Starter {
    /** For every server. A pod without a CPU request starves on a busy machine. */
    static final String CPU = "200m";

    private static final String PAGE = "bitnami";
    private static final String ROLLOUT =
            "kubectl -n production rollout status --timeout=15m statefulset -l app.kubernetes.io/name=";

    final Scenario scenario;
    private final String system;
    private final String clientImage;
    private final Path helm = Objects.requireNonNull(ApiServer.path("helm"));

    /** @param system the name of the chart, of the release, and of a script in {@code src/nodes/images} */
    ChartMigration(String system, String clientImage) throws IOException {
        GivenCluster.skipTest("its charts run the build's images, in a namespace of their own");
        this.system = system;
        this.clientImage = clientImage;
        scenario = new Scenario(
                system + "-release", List.of(system.equals("elasticsearch") ? "elasticsearch-older" : system));
        scenario.diagnose(false);
    }

    private void install() throws IOException {
        RealNodes.outside("bash", "src/kube/programs.sh", "build", "helm");
        Path chart = Path.of("src/test/charts", system);
        Files.createDirectories(scenario.folder.resolve("chart/templates"));
        Files.copy(chart.resolve("Chart.yaml"), scenario.folder.resolve("chart/Chart.yaml"));
        scenario.file(
                "chart/templates/release.yaml",
                Files.readString(chart.resolve("templates/release.yaml"))
                        .replace(" limits:\n", " requests: {cpu: " + CPU + "}\n            limits:\n")
                        .replace("docker.io/bitnami/", "docker.elastic.co/elasticsearch/"));
        // The charts' pods are not restricted.
        scenario.type("kubectl label namespace production pod-security.kubernetes.io/enforce-");
        withHelm("helm -n production install " + system + " chart\n" + ROLLOUT + system);
    }

    /** The DNS name of the client Service, which the migration keeps. */
    String host() {
        return host(system);
    }

    String host(String name) {
        return name + "." + scenario.namespace + ".svc.cluster.local";
    }

    Session connect(Protocol protocol, String variable, String value) {
        return protocol.connect().apply(Map.of(variable, value), this);
    }

    /**
     * Installs the release, and runs the page's cutover and its rollback while a client writes.
     *
     * @param membersAgree asserts that the three members are one cluster
     */
    void cutOverAndRollBack(StackBase<?> stack, Session session, Runnable membersAgree) throws IOException {
        install();
        scenario.file(system + ".yaml", stack.namespace(Namespace.NAME).yaml());
        scenario.eventually("the release is one cluster with the client's data", () -> {
            session.prepare().run();
            membersAgree.run();
        });
        scenario.keepWriting(session.write(), session.read());
        scenario.afterEachStage(membersAgree);
        // Kubernetes 1.37 replaces all pods at once that have been ready for less than the stack's minReadySeconds.
        scenario.type("sleep $(sed -n 's/^  minReadySeconds: //p' " + system
                + ".yaml | sort -n | tail -n 1 | grep . || echo 0)");
        scenario.stage("cutover", () -> {
            withHelm(Pages.block(PAGE, "apply -f " + system + ".yaml"));
            assertThat(podsOfTheChart()).isEmpty();
        });
        scenario.stage("rollback", () -> {
            withHelm(Pages.block(PAGE, "rollback " + system + " 1") + ROLLOUT + system);
            assertThat(podsOfTheChart()).hasSize(3);
        });
    }

    private List<String> podsOfTheChart() {
        return scenario.kubectl("get pods -o name -l helm.sh/chart").lines().toList();
    }

    private void withHelm(String commands) {
        scenario.type("helm() { '" + helm + "' \"$@\"; }\n" + commands);
    }

    @Override
    public Client start(List<String> program) {
        try {
            return scenario.client(clientImage, program);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String file(String text) {
        throw new UnsupportedOperationException("the charts have no TLS, so their clients need no files");
    }

    @Override
    public void close() {
        scenario.close();
    }
}
