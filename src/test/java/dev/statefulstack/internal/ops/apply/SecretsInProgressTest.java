package dev.statefulstack.internal.ops.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.doctor.Doctor;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The places that redact for the commands that work on a cluster. */
class SecretsInProgressTest {
    private static final String KNOWN = "q739155z";
    private static final Snapshot MANIFESTS = Snapshot.ofText(
            "m.yaml",
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: db, namespace: shop}, data: {DB_PASSWORD: " + KNOWN
                    + "}}");

    /** Only the manifests tell that the first value is secret, and only its syntax tells it of the second. */
    private static final String ANSWER = "refused " + KNOWN + " for postgres://app:other739155@db/app";

    private static final String REDACTED = "refused *** for postgres://app:***@db/app";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    private final SimulatedCluster cluster = new SimulatedCluster();

    private ClusterSession session(Kube kube) {
        CommandUser user = new CommandUser() {
            @Override
            public boolean approves() {
                return true;
            }

            @Override
            public void diagnose(String namespace) {}
        };
        ClusterSession session =
                new ClusterSession(new Cluster(kube, cluster, "", out), List.of(), Plans.YES, user, out);
        session.log.hideSecretsOf(MANIFESTS.documents());
        return session;
    }

    private String printed() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void noLineShowsASecretOfTheManifests() {
        ClusterSession session = session(cluster);
        session.log.heading("heading " + KNOWN);
        session.log.status("status " + KNOWN);
        cluster.sleep(Duration.ofMinutes(2));
        session.log.heartbeat();

        assertThat(printed().lines()).hasSize(3).allMatch(line -> line.endsWith(" ***"));
    }

    @Test
    void namesAndCommandsThatLookLikeSecretsStay() {
        List<String> lines = List.of(
                "pod/auth-0: not ready",
                "kubectl create secret generic db --from-literal=password=NEW",
                "kubectl --context shop-etcd patch application shop-etcd");
        String etcd = StatefulStack.etcd("etcd").namespace("shop").yaml();
        ClusterSession session = session(cluster);
        session.log.hideSecretsOf(Snapshot.ofText("etcd.yaml", etcd).documents());
        lines.forEach(session.log::line);

        assertThat(printed()).contains(lines);
    }

    @Test
    void aFailureShowsNoSecretOfTheManifests() {
        assertThatThrownBy(() -> session(cluster).locked(List.of(), () -> {
                    throw StoppedException.paused("pod/auth-0: waits for " + KNOWN);
                }))
                .hasMessage("pod/auth-0: waits for ***")
                .isInstanceOfSatisfying(
                        StoppedException.class, e -> assertThat(e.isPause()).isTrue());
    }

    @Test
    void theRunnerRedactsWhatKubectlPrints() {
        ClusterSession session = session((timeout, input, words) -> new Kube.Result(1, "", ANSWER));

        assertThatThrownBy(() -> session.runner().apply(MANIFESTS.documents())).hasMessageEndingWith(REDACTED);
    }

    @Test
    void aSystemsProcedureMayQuoteAServerInItsFailure() {
        ClusterSession session = session(cluster);
        SessionConsole console =
                new SessionConsole(session, new StackName("shop", "db"), OperationRecord.Section.REBALANCE);

        assertThat(console.failure(ANSWER, "set --password=NEW")).hasMessage(REDACTED + "\n  fix: set --password=NEW");
    }

    @Test
    void aWaitRedactsItsMeter() {
        Waiter waiter = session(cluster).waiter;
        waiter.measure(() -> ANSWER);
        waiter.until(
                Duration.ofMinutes(10),
                List.of(),
                () -> new Waiter.Poll(printed().contains("refused"), "copying"));

        assertThat(printed()).contains("copying; " + REDACTED).doesNotContain("739155");
    }

    @Test
    void theDryRunRedactsRejectionsAndWarnings() {
        Kube kube = (timeout, input, words) -> new Kube.Result(1, "", "Warning: " + ANSWER + "\n" + ANSWER);

        assertThat(new Cluster(kube, cluster, "", out).dryRun(MANIFESTS).values())
                .containsExactly("Warning: " + REDACTED + "\n" + REDACTED);
        assertThat(printed()).contains("the API server: Warning: " + REDACTED);
    }

    @Test
    void doctorRedactsOperationRecords() {
        List<Document> objects = MANIFESTS.documents();

        assertThat(new Doctor(objects, List.of(), List.of()).printable(ANSWER + "\n"))
                .isEqualTo(REDACTED + "\n");
    }
}
