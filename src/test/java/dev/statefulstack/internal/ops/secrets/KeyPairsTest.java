package dev.statefulstack.internal.ops.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyPairsTest {
    @Test
    void noKeyIsReturnedTwiceEvenBeyondThePreparedOnes() {
        KeyPairs keys = new KeyPairs(false);
        keys.prepare(2);
        assertThat(List.of(keys.next(), keys.next(), keys.next()))
                .extracting(KeyPair::getPublic)
                .doesNotHaveDuplicates();
    }
}
