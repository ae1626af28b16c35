package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.kafka.KafkaStack;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class VersionAndStorageClassTest {
    private static final String SERVERS = "dev.statefulstack.stack.EveryOptionTest#servers";
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");

    @ParameterizedTest
    @MethodSource(SERVERS)
    void everySeriesSelectsItsLatestImage(BuiltInBase<?> stack) {
        Releases known = stack.releases().stream()
                .filter(each -> each.defaultImage().equals(Settings.imageOf(stack)))
                .findFirst()
                .orElseThrow();
        for (Releases.Series series : known.series()) {
            assertThat(stack.version(series.toString()).yaml())
                    .isEqualTo(stack.image(series.image()).yaml());
        }
    }

    @Test
    void anExactVersionKeepsTheRepositoryAndTheFormOfTheTag() {
        assertThat(Settings.imageOf(StatefulStack.rabbitmq("x").version("4.3.1")))
                .isEqualTo("rabbitmq:4.3.1-management");
        assertThat(Settings.imageOf(StatefulStack.kafkaConnect("x").version("4.3.1")))
                .isEqualTo("apache/kafka:4.3.1");
        assertThat(KAFKA.image("example.com/kafka").version("4.3.1").yaml()).contains("image: example.com/kafka:4.3.1");
        assertThat(KAFKA.version("wrong").image(Settings.imageOf(KAFKA)).yaml()).isEqualTo(KAFKA.yaml());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "latest", "14", "1", "17.1", "17-alpine"})
    void anUnknownVersionListsTheSeries(String version) {
        assertThatThrownBy(() -> StatefulStack.postgresql("db").version(version).yaml())
                .hasMessageContainingAll("version-without-image", ".version(\"" + version + "\")", "\"16\", \"17\"");
    }

    @Test
    void theTagsOfAnotherDistributionAreNotGuessed() {
        assertThatThrownBy(() -> KAFKA.image("confluentinc/cp-kafka:7.9.0")
                        .version("4.3")
                        .yaml())
                .hasMessageContaining("put the tag into .image(...)");
    }

    @ParameterizedTest
    @MethodSource(SERVERS)
    void theStorageClassOfAStackOverridesTheEnvironments(StackBase<?> stack) {
        Manifests manifests = Environment.only(stack.storageClass("gp3").storage("50Gi"))
                .storageClass("gp2")
                .manifests();
        assertThat(manifests.yaml())
                .contains("storageClassName: gp3")
                .isEqualTo(Environment.only(stack.storage("50Gi"))
                        .storageClass("gp3")
                        .yaml());
        assertThat(manifests.findings()).extracting(Finding::id).doesNotContain("option-without-effect");
    }

    @Test
    void aStorageClassThatNoVolumeGetsIsReported() {
        assertThat(KAFKA.storage("50Gi", "gp2").storageClass("gp3").findings())
                .anyMatch(finding -> finding.what().contains("names another StorageClass"));
        assertThat(StatefulStack.deployment("web")
                        .image("web:1")
                        .storageClass("gp3")
                        .findings())
                .anyMatch(finding -> finding.what().contains("has no PersistentVolumeClaim"));
    }
}
