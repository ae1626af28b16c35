package dev.statefulstack.internal.ops.status;

import static dev.statefulstack.internal.ops.status.Shop.NOW;
import static dev.statefulstack.internal.ops.status.Shop.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.sweep.SimulatedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("exhaustive")
class PassphraseStatusTest {
    private final SimulatedCluster shop = Shop.running(SHOP);

    @ParameterizedTest
    @ValueSource(strings = {"s3-keys=\n", "s3-keys=\nother=yes\n", "old-s3-keys=yes\n", ""})
    void anUnconfirmedCopyIsAProblem(String annotations) {
        shop.answers("passphrase-copied", annotations);
        Status status = Shop.status(shop, NOW);

        assertThat(status.isWell()).isFalse();
        assertThat(status.text(false, ""))
                .contains(
                        "db: no backup can be restored without the passphrase in the Secret shop/s3-keys",
                        "kubectl -n shop annotate secret s3-keys statefulstack.dev/passphrase-copied=yes\n")
                .doesNotContain("kafka: no backup");
    }

    @Test
    void anUnreadAnnotationIsUnknown() {
        shop.answers("passphrase-copied", new Kube.Result(1, "", "Error from server (Forbidden): no"));
        Status status = Shop.status(shop, NOW);

        assertThat(status.isWell()).isFalse();
        assertThat(status.text(false, ""))
                .contains("db: unknown: the Secret s3-keys: ")
                .doesNotContain("annotate");
    }
}
