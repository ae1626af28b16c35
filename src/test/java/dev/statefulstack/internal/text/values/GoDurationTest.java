package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoDurationTest {
    @ParameterizedTest
    @CsvSource({
        "0, PT0S",
        "1h30m, PT90M",
        "+1.5h, PT90M",
        "-.5s, PT-0.5S",
        "5.s1ms, PT5.001S",
        "1\u00b5s2ns, PT0.000001002S",
        "2562047h, PT2562047H",
        "2562048h,",
        "'',",
        "5,",
        "1d,",
        "1H,",
        "1h 30m,",
        "1h-30m,",
        ".s,"
    })
    void aDurationIsReadAsInGo(String text, Duration expected) {
        assertThat(GoDuration.parse(text)).isEqualTo(expected == null ? null : Long.valueOf(expected.toNanos()));
    }
}
