package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTest {
    @ParameterizedTest
    @CsvSource({
        "1n, 1e-9",
        "1u, 1e-6",
        "500m, 0.5",
        "-1.5, -1.5",
        "+.5k, 500",
        "1.M, 1e6",
        "1G, 1e9",
        "1T, 1e12",
        "1P, 1e15",
        "1E, 1e18",
        "1.5Ki, 1536",
        "1Mi, 1048576",
        "1Gi, 1073741824",
        "1Ti, 1099511627776",
        "1Pi, 1125899906842624",
        "1Ei, 1152921504606846976",
        "1e3, 1000",
        "1E+3, 1000",
        "1e-3, 0.001",
        "1e9999, 1e9999",
        "9223372036854775807, 9223372036854775807"
    })
    void amountsAreExact(String text, BigDecimal amount) {
        assertThat(Quantities.parse(text)).isEqualByComparingTo(amount);
    }

    @ParameterizedTest
    @CsvSource({"200GB,200Gi", "4g,4Gi", "10 Gi,10Gi", "1.5tb,1.5Ti", "1500m,1500Mi", "1GiB,1Gi", "64kb,64Ki"})
    void anotherSpellingOfASizeIsUnderstood(String text, String meant) {
        assertThat(Quantities.suggest(text)).isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GB", "much", "10", "-1GB", "0GB", "1.2.3g", "3 apples", "5Gigs"})
    void whatCouldMeanAnythingIsNotGuessed(String text) {
        assertThat(Quantities.suggest(text)).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Gi",
                "1GB",
                "1gb",
                "1 Gi",
                "1.2.3",
                "1i",
                "1K",
                "1kB",
                "ten",
                "--1",
                "1e",
                "1ex",
                "1e999999999",
                "1Gii",
                "1e-999999999",
                "1K5",
                "1m3",
                "1i3",
                "1e1.5",
                "\u0663Gi",
                "1e\u0663",
                "1 "
            })
    void whatIsNoAmountIsNone(String text) {
        assertThat(Quantities.parse(text)).isNull();
    }
}
