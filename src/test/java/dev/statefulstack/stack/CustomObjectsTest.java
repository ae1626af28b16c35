package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.kafka.KafkaStack;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Objects that no stack makes, in an environment. */
class CustomObjectsTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("production").insecure();

    private static final ResourceQuota QUOTA = new ResourceQuotaBuilder()
            .withNewMetadata()
            .withName("quota")
            .endMetadata()
            .withNewSpec()
            .addToHard("pods", new Quantity("30"))
            .endSpec()
            .build();

    private static final String QUOTA_YAML = """
            apiVersion: v1
            kind: ResourceQuota
            metadata:
              name: quota
              namespace: production
            spec:
              hard:
                pods: "30"
            """;

    private static String ids(Environment environment) {
        return catchThrowableOfType(InvalidStackException.class, environment::yaml).findings().stream()
                .map(Finding::id)
                .toList()
                .toString();
    }

    @Test
    void anObjectPrecedesTheStacksAndGetsTheirNamespace() {
        Environment typed = Environment.only(KAFKA).with(QUOTA);

        assertThat(typed.yaml()).isEqualTo(QUOTA_YAML + "---\n" + KAFKA.yaml());
        assertThat(Environment.only(KAFKA)
                        .with(QUOTA_YAML.replace("  namespace: production\n", ""))
                        .yaml())
                .isEqualTo(typed.yaml());
    }

    @Test
    void yamlKeepsItsValues() {
        String yaml = """
                apiVersion: v1
                kind: Namespace
                metadata:
                  name: production
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: settings
                  namespace: production
                data:
                  version: "1.10"
                  text: |
                    two
                      lines
                immutable: true
                """;

        assertThat(Environment.only(KAFKA).with(yaml).yaml()).isEqualTo(yaml + "---\n" + KAFKA.yaml());
        assertThat(Environment.only(KAFKA).with(yaml.replace("\n", "\r\n")).yaml())
                .isEqualTo(Environment.only(KAFKA).with(yaml).yaml());
    }

    @Test
    void itIsCheckedLikeTheStacksAndWithThem() {
        String service = """
                apiVersion: v1
                kind: Service
                metadata: {name: NAME, namespace: production}
                spec:
                  selector: {app.kubernetes.io/instance: kafka, app.kubernetes.io/name: kafka}
                  ports: [{port: 9092}]
                """;

        assertThat(ids(Environment.only(KAFKA).with(service.replace("NAME", "kafka"))))
                .contains("object-duplicate");
        assertThat(Environment.only(KAFKA)
                        .with(service.replace("NAME", "bootstrap"))
                        .manifests()
                        .findings())
                .extracting(Finding::id)
                .doesNotContain("service-selects-nothing");
        assertThat(Environment.only(KAFKA)
                        .with(service.replace("NAME", "bootstrap").replace("instance: kafka", "instance: events"))
                        .manifests()
                        .findings())
                .extracting(Finding::id)
                .contains("service-selects-nothing");
    }

    @Test
    void whatCannotBeReadIsNamedWithItsLine() {
        for (String text : List.of("kind: [", "", "just: text", "apiVersion: v1\nkind: Service")) {
            assertThat(catchThrowableOfType(
                                    InvalidStackException.class,
                                    () -> Environment.only(KAFKA).with(text).yaml())
                            .findings())
                    .as(text)
                    .isNotEmpty()
                    .allMatch(finding -> finding.origin().startsWith("CustomObjectsTest.java:"));
        }
    }

    /** $A and $B stand for two ConfigMaps in one line each, and a slash with spaces for a line break. */
    private static Environment with(String text) {
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}";
        return Environment.only(KAFKA)
                .with(text.replace("$A", map.formatted("first"))
                        .replace("$B", map.formatted("second"))
                        .replace(" / ", "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --- / $A / --- / --- / $B                                                                                     |
            --- / $A / ... / --- / $B                                                                                     |
            apiVersion: v1 / kind: List / items: [$A, {apiVersion: v1, kind: List, items: [$B]}]                          |
            --- / $A / --- / {apiVersion: a.io/v1, kind: AllowList, metadata: {name: second, namespace: a}, items: [a]}   |
            --- / $A / --- / {apiVersion: v1, kind: ConfigMap, metadata: {generateName: second-}}                         | own-object-generate-name
            --- / $A / --- / {apiVersion: v1, kind: ConfigMap, metadata: {name: second}, data: {a: b, a: c}}              | yaml-duplicate-key
            """)
    void everyObjectIsWritten(String text, String warning) {
        Manifests manifests = with(text).manifests();

        assertThat(manifests.yaml()).contains("name: first", "ame: second");
        assertThat(manifests.findings())
                .extracting(Finding::id)
                .isEqualTo(warning == null ? List.of() : List.of(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apiVersion: v1 / kind: Secret / metadata: {name: a} / apiVersion: v1 / kind: Secret / metadata: {name: b}     | put a line with ---
            apiVersion: v1 / kind: List / items: [$A] / apiVersion: v1 / kind: List / items: [$B]                         | put a line with ---
            apiVersion: v1 / kind: List / items: [$A] / items: [$B]                                                       | the first items are lost
            apiVersion: v1 / kind: List / items: [{apiVersion: v1, kind: A, metadata: {}, kind: B, metadata: {name: b}}]  | begin each item
            apiVersion: v1 / kind: List / items: [$A, [$B]]                                                               | this item is not a manifest
            --- / $A / --- / apiVersion: v1 / kind: List / items: $B                                                      | is not a list
            --- / $A / --- / apiVersion: kustomize.config.k8s.io/v1beta1 / kind: Kustomization                            | a Kustomize file
            --- / $A / --- / [$B]                                                                                         | .with(yaml):4
            --- / $A / --- / $A                                                                                           | appears twice
            """)
    void whatWouldLoseAnObjectIsRefused(String text, String cause) {
        assertThatThrownBy(with(text)::yaml)
                .isInstanceOf(InvalidStackException.class)
                .hasMessageContaining("own-object-unreadable")
                .hasMessageContaining(cause);
    }

    @Test
    void aCustomResourceThatTwoCallsAddGetsAWarning() {
        String issuer = "apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: ca}\n";

        assertThat(Environment.only(KAFKA).with(issuer).with(issuer).manifests().findings())
                .extracting(Finding::id)
                .containsExactly("object-duplicate");
    }

    @Test
    void anAddressInAnotherNamespaceIsStillChecked() {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: a, namespace: shop}
                spec: {containers: [{name: a, image: "a:1", env: [{name: HOST, value: "kafkb.production.svc:9092"}]}]}
                """;

        assertThat(Environment.only(KAFKA).with(pod).manifests().findings())
                .extracting(Finding::id)
                .contains("service-name-unknown");
    }

    @Test
    void aFieldThatIsNotThereIsFoundAsByTheLint() {
        assertThat(Environment.only(KAFKA)
                        .with(QUOTA_YAML.replace("hard", "hrad"))
                        .manifests()
                        .findings())
                .extracting(Finding::id)
                .containsExactly("unknown-field");
    }

    @Test
    void aCustomObjectWithoutNamespaceGetsAWarning() {
        String issuer = "apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: ca}\n";

        assertThat(Environment.only(KAFKA).with(issuer).manifests().findings()).isEmpty();
        assertThat(Environment.only(KAFKA)
                        .with(issuer.replace("Cluster", ""))
                        .manifests()
                        .findings())
                .extracting(Finding::id)
                .containsExactly("own-object-maybe-without-namespace");
    }

    @Test
    void twoNamespacesLeaveNoDoubt() {
        KafkaStack other = KAFKA.namespace("staging");

        assertThat(ids(Environment.only(KAFKA, other).with(QUOTA))).contains("own-object-without-namespace");
        assertThat(Environment.only(KAFKA, other).with(QUOTA_YAML).yaml()).contains(QUOTA_YAML);
    }

    @Test
    void itIsThereAsAnObjectToo() {
        AnyStack own = Environment.only(KAFKA).with(QUOTA).stacks().getFirst();
        HasMetadata object = own.resources().getFirst();

        assertThat(object.getKind()).isEqualTo("ResourceQuota");
        assertThat(object.getMetadata().getNamespace()).isEqualTo("production");
        assertThat(own.dns()).isEmpty();
        assertThatThrownBy(own::clientView).isInstanceOf(InvalidStackException.class);
    }
}
