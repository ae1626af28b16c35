package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TextScanTest {
    private final AtomicInteger scans = new AtomicInteger();
    private final TextScan<String> scan = new TextScan<>((name, text) -> {
        scans.incrementAndGet();
        return name + text.charAt(0);
    });

    @Test
    void scansEqualStringsOnce() {
        assertThat(scan.of("a.", "x".repeat(TextScan.SHORTEST))).isEqualTo("a.x");
        assertThat(scan.of("a.", "x".repeat(TextScan.SHORTEST))).isEqualTo("a.x");
        assertThat(scans).hasValue(1);
    }

    @Test
    void scansAgainForAnotherNameOrString() {
        assertThat(scan.of("a.", "x".repeat(TextScan.SHORTEST))).isEqualTo("a.x");
        assertThat(scan.of("b.", "x".repeat(TextScan.SHORTEST))).isEqualTo("b.x");
        assertThat(scan.of("a.", "y".repeat(TextScan.SHORTEST))).isEqualTo("a.y");
    }

    @Test
    void forgetsResultsBeyondItsCapacity() {
        for (String letter : new String[] {"x", "y", "z", "x"}) {
            assertThat(scan.of("", letter.repeat(Memo.MAX_CHARACTERS / 2))).isEqualTo(letter);
        }
        assertThat(scans).hasValue(4);
    }
}
