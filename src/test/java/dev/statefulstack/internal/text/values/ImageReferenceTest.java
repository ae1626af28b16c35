package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ImageReferenceTest {
    private static final String HASH = "0a".repeat(32);

    @ParameterizedTest
    @CsvSource({
        "kafka, kafka, , docker.io/library/kafka",
        "localhost:5000, localhost, 5000, docker.io/library/localhost",
        "localhost:5000/kafka, localhost:5000/kafka, , localhost:5000/kafka",
        "MyRegistry.example.com/apache/kafka:4.4.0, MyRegistry.example.com/apache/kafka, 4.4.0, MyRegistry.example.com/apache/kafka",
        "Registry/kafka:_V1, Registry/kafka, _V1, Registry/kafka",
        "[fd00::1]:5000/kafka:4, [fd00::1]:5000/kafka, 4, [fd00::1]:5000/kafka",
        "my_team/a__b---c.d:1, my_team/a__b---c.d, 1, docker.io/my_team/a__b---c.d"
    })
    void aValidReferenceHasItsParts(String text, String repository, String tag, String normalized) {
        assertThat(ImageReference.parse(text)).isEqualTo(new ImageReference(repository, tag, null));
        assertThat(ImageReference.parse(text + "@sha256:" + HASH))
                .isEqualTo(new ImageReference(repository, tag, "sha256:" + HASH));
        assertThat(Registries.normalize(repository)).isEqualTo(normalized);
    }

    static Stream<String> invalid() {
        return Stream.of(
                "",
                "Kafka",
                "example.com/Apache/kafka",
                "example.com/a..b/kafka",
                "example.com/a___b",
                "example.com/kafka-",
                "-example.com/kafka",
                "example.com:port/kafka",
                "example.com//kafka",
                "https://example.com/kafka",
                "[fe80::1%eth0]/kafka",
                "kafka:",
                "kafka:.4",
                "kafka:4\n",
                "kafka:" + "1".repeat(129),
                "kafka@sha256:" + HASH + "0",
                "kafka@sha256:" + "0A".repeat(32),
                "kafka@md5:" + HASH,
                "a/".repeat(20_000) + "kafka",
                HASH);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("invalid")
    void whatTheKubeletRejectsIsNoReference(String text) {
        assertThat(ImageReference.parse(text)).isNull();
    }
}
