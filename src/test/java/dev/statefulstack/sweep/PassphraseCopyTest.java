package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Operator.applying;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.plan.Backup;
import org.junit.jupiter.api.Test;

/** {@code apply} finishes its steps, but reports no success while the passphrase may be only in the cluster. */
class PassphraseCopyTest {
    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("shop").replicas(1);
    private static final EtcdStack SAVED = ETCD.backup(Backup.toS3("s3://backups/shop", "s3"));

    @Test
    void itPausesUntilTheCopyIsConfirmed() {
        Operator user = Operator.with(ETCD);
        user.cluster().store.objects.get("secret/s3").withObject("/metadata").remove("annotations");

        for (String run : new String[] {"ready: etcd 1/1", "nothing changes"}) {
            assertThat(user.fails(applying(SAVED)))
                    .containsSubsequence(
                            run,
                            "the backup passphrase may exist only in this cluster",
                            "-n shop get secret s3 -o 'jsonpath={.data.passphrase}' | base64 -d",
                            "-n shop annotate secret s3 statefulstack.dev/passphrase-copied=yes")
                    .doesNotContainPattern("\\d applied");
            assertThat(user.records()).isEmpty();
        }

        user.cluster()
                .store
                .objects
                .get("secret/s3")
                .withObject("/metadata/annotations")
                .put("statefulstack.dev/passphrase-copied", "yes");
        user.finishes(applying(SAVED));
    }

    @Test
    void anUnreadAnnotationIsNoConfirmation() {
        SimulatedCluster cluster = Operator.with(SAVED).cluster();

        Procedure.Outcome outcome = applying(SAVED)
                .run(
                        (timeout, input, words) -> words.toString().contains("passphrase-copied")
                                ? new Kube.Result(1, "", "connection refused")
                                : cluster.run(timeout, input, words),
                        cluster);

        assertThat(outcome.isSuccess()).isFalse();
        assertThat(outcome.output()).contains("cannot read the Secret s3: connection refused");
    }
}
