package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTest {
    private static final List<String> UNITS = List.of(
            "", "n", "u", "m", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei", "e3", "E3", "e-3",
            "e+3");

    /** fabric8 reads them too, and takes 5 ms more of a cold start. It rounds to 16 digits, which Kubernetes does not. */
    @Property
    void amountsMatchFabric8(@ForAll("amounts") String text) {
        BigDecimal expected = Quantity.parse(text).getNumericalAmount();
        BigDecimal amount = Objects.requireNonNull(Quantities.parse(text), text);
        assertThat(amount.round(MathContext.DECIMAL32))
                .as(text)
                .isEqualByComparingTo(expected.round(MathContext.DECIMAL32));
    }

    @Provide
    Arbitrary<String> amounts() {
        Arbitrary<String> sign = Arbitraries.of("", "-");
        Arbitrary<String> number = Arbitraries.oneOf(
                Arbitraries.integers().between(0, 1_000_000).map(String::valueOf),
                Arbitraries.bigDecimals()
                        .between(BigDecimal.ZERO, BigDecimal.valueOf(5000))
                        .ofScale(3)
                        .map(BigDecimal::toPlainString));
        return Combinators.combine(sign, number, Arbitraries.of(UNITS))
                .as((minus, amount, unit) -> minus + amount + unit);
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
                "1 "
            })
    void whatIsNoAmountIsNone(String text) {
        assertThat(Quantities.parse(text)).isNull();
    }
}
