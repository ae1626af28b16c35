package dev.statefulstack.internal.ops.daily;

import static dev.statefulstack.internal.ops.daily.RunningShop.NOW;
import static dev.statefulstack.internal.ops.daily.RunningShop.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.cluster.Kube;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PassphraseStatusTest {
    private final RunningShop shop = new RunningShop(SHOP);

    @ParameterizedTest
    @ValueSource(strings = {"s3-keys=\n", "s3-keys=\nother=yes\n", "old-s3-keys=yes\n", ""})
    void anUnconfirmedCopyIsAProblem(String annotations) {
        shop.answering("passphrase-copied", annotations);
        Status status = shop.status(shop.stacks(), NOW);

        assertThat(status.isWell()).isFalse();
        assertThat(status.text(false, ""))
                .contains(
                        "db: no backup can be restored without the passphrase in the Secret shop/s3-keys",
                        "kubectl -n shop annotate secret s3-keys statefulstack.dev/passphrase-copied=yes\n")
                .doesNotContain("kafka: no backup");
    }

    @Test
    void anUnreadAnnotationIsUnknown() {
        shop.failing("passphrase-copied", new Kube.Result(1, "", "Error from server (Forbidden): no"));
        Status status = shop.status(shop.stacks(), NOW);

        assertThat(status.isWell()).isFalse();
        assertThat(status.text(false, ""))
                .contains("db: unknown: the Secret s3-keys: ")
                .doesNotContain("annotate");
    }
}
