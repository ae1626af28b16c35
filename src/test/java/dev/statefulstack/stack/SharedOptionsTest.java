package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.stack.Requirement.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an environment says for all its stacks. */
class SharedOptionsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("production");
    private static final CustomStack ORDERS = StatefulStack.of("orders")
            .namespace("production")
            .image("registry.example.com/orders:1.4.2")
            .user(1000)
            .port("http", 8080)
            .env("KAFKA", KAFKA.clientView());

    private static List<Finding> errors(Environment environment) {
        return catchThrowableOfType(InvalidStackException.class, environment::yaml)
                .findings();
    }

    @Test
    void environmentOptionsEqualTheSameStackOptions() {
        Environment shared = Environment.only(KAFKA, ORDERS)
                .label("cost-center", "42")
                .annotation("team", "data")
                .podAnnotation("scan", "no")
                .nodeSelector("pool", "data")
                .toleration("dedicated", "data", Toleration.Effect.NO_SCHEDULE)
                .toleration("spot", Toleration.Effect.NO_EXECUTE)
                .pullSecret("hub")
                .priorityClass("high")
                .kubernetesVersion("1.33");

        assertThat(shared.yaml())
                .isEqualTo(Environment.only(said(KAFKA), said(ORDERS)).yaml());
        assertThat(KAFKA.yaml()).as("a stack knows nothing of its environment").doesNotContain("cost-center");
    }

    private static <S extends StackBase<S>> S said(S stack) {
        return stack.label("cost-center", "42")
                .annotation("team", "data")
                .podAnnotation("scan", "no")
                .nodeSelector("pool", "data")
                .toleration("dedicated", "data", Toleration.Effect.NO_SCHEDULE)
                .toleration("spot", Toleration.Effect.NO_EXECUTE)
                .pullSecret("hub")
                .priorityClass("high")
                .kubernetesVersion("1.33");
    }

    @Test
    void stackOptionsOverrideEnvironmentOptions() {
        KafkaStack own = KAFKA.label("team", "streams")
                .priorityClass("low")
                .storage("10Gi", "slow")
                .nodeSelector("pool", "kafka");
        String yaml = Environment.only(own)
                .label("team", "platform")
                .label("cost-center", "42")
                .priorityClass("high")
                .storageClass("fast")
                .nodeSelector("pool", "data")
                .yaml();

        assertThat(yaml)
                .contains("team: streams", "cost-center: \"42\"", "priorityClassName: low", "storageClassName: slow")
                .contains("pool: kafka")
                .doesNotContain("platform", "high", "fast", "pool: data");
        assertThat(Environment.only(KAFKA).storageClass("fast").yaml()).contains("storageClassName: fast");
    }

    @Test
    void podsOfJobsHaveTheLabelsAndAnnotationsToo() {
        String yaml = Environment.only(KAFKA.scram("users", "orders"))
                .label("cost-center", "42")
                .podAnnotation("sidecar.istio.io/inject", "false")
                .yaml();
        String job = yaml.substring(yaml.indexOf("kind: Job"));

        assertThat(job.substring(job.indexOf("template:"), job.indexOf("containers:")))
                .contains("cost-center: \"42\"", "sidecar.istio.io/inject: \"false\"");
    }

    @Test
    void aMistakeIsReportedOnceAndNamesTheCall() {
        List<Finding> errors =
                errors(Environment.only(KAFKA, ORDERS).pullSecret("Hub").registry("https://harbor.example.com"));

        assertThat(errors)
                .extracting(Finding::path)
                .containsExactlyInAnyOrder(
                        "environment: .pullSecret(\"Hub\")", "environment: .registry(\"https://harbor.example.com\")");
        assertThat(errors).allMatch(finding -> finding.origin().startsWith("SharedOptionsTest.java:"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "harbor",
                "harbor/hub",
                "harbor.example.com/",
                "harbor.example.com/hub:1",
                "https://harbor.example.com",
                "harbor..example.com"
            })
    void whatNoImageCanBeginWithIsNoRegistry(String registry) {
        assertThat(errors(Environment.only(KAFKA).registry(registry)))
                .extracting(Finding::id)
                .containsExactly("image-illegal");
        assertThat(Environment.only(KAFKA).registry("localhost:5000/hub").yaml())
                .contains("image: localhost:5000/hub/apache/kafka:");
    }

    @Test
    void aMirrorReplacesPublicRegistries() {
        Environment environment = Environment.only(
                        KAFKA,
                        ORDERS,
                        StatefulStack.etcd("etcd").namespace("production"),
                        StatefulStack.cassandra("db").namespace("production").image("cassandra:5.0.8"))
                .registry("harbor.example.com/hub")
                .registry("quay.io", "harbor.example.com/quay");

        assertThat(environment.manifests().images())
                .containsEntry("harbor.example.com/hub/library/cassandra:5.0.8", "docker.io/library/cassandra:5.0.8")
                .containsEntry("registry.example.com/orders:1.4.2", "registry.example.com/orders:1.4.2")
                .hasSize(5)
                .allSatisfy((image, source) -> assertThat(image)
                        .matches(
                                "(harbor.example.com/(hub/apache/kafka|quay/coreos/etcd|hub/library/(cassandra|busybox))"
                                        + "|registry.example.com/orders):.*"));
        assertThat(environment.requirements())
                .filteredOn(requirement -> requirement.kind() == Kind.REGISTRY)
                .extracting(Requirement::name)
                .containsExactly("harbor.example.com/hub", "harbor.example.com/quay");
    }

    /** Each of the approved stacks, so that no container of any is forgotten. */
    @Test
    void everyImageOfEveryStackComesFromTheRegistry() {
        SoftAssertions softly = new SoftAssertions();
        for (Map.Entry<String, StackBase<?>> golden : Samples.of(Golden.all().entrySet())) {
            Environment environment = Environment.only(golden.getValue());
            Environment mirrored = environment.registry("harbor.example.com/hub");
            Map<String, String> sources = new TreeMap<>(mirrored.manifests().images());
            softly.assertThat(sources.values())
                    .as(golden.getKey())
                    .containsExactlyInAnyOrderElementsOf(
                            environment.manifests().images().values());
            sources.keySet()
                    .removeIf(image -> image.startsWith("harbor.example.com/hub/")
                            || image.contains(".example.com/")
                            || image.contains(".example.org/"));
            softly.assertThat(sources).as(golden.getKey()).isEmpty();
        }
        softly.assertAll();
    }

    @Test
    void onOpenShiftNoUserIdIsSetOrRequired() {
        SoftAssertions softly = new SoftAssertions();
        for (Map.Entry<String, StackBase<?>> golden : Samples.of(Golden.all().entrySet())) {
            Environment environment = Environment.only(golden.getValue());
            String yaml = environment.openShift().yaml();
            softly.assertThat(yaml)
                    .as(golden.getKey())
                    .doesNotContain("runAsUser:", "runAsGroup:", "fsGroup:")
                    .contains("runAsNonRoot: true");
            softly.assertThat(ids(yaml)).as(golden.getKey()).isEqualTo(ids(environment.yaml()));
        }
        softly.assertAll();
    }

    private static List<String> ids(String yaml) {
        return StatefulStack.lint().text("all.yaml", yaml).run().findings().stream()
                .map(Finding::id)
                .sorted()
                .toList();
    }

    // ---- who may connect

    @Test
    void onlyNamedClientsReachThePortsForClients() {
        String policy = policy(KAFKA.clientsFrom(ORDERS).clientsFrom("shop"));

        assertThat(policy).contains("""
                spec:
                  ingress:
                  - ports:
                    - protocol: TCP
                      port: 9092
                    from:
                    - podSelector:
                        matchLabels:
                          app.kubernetes.io/instance: kafka
                          app.kubernetes.io/name: kafka
                    - namespaceSelector:
                        matchLabels:
                          kubernetes.io/metadata.name: production
                      podSelector:
                        matchLabels:
                          app.kubernetes.io/instance: orders
                    - namespaceSelector:
                        matchLabels:
                          kubernetes.io/metadata.name: shop
                  - ports:
                """);
        assertThat(policy(KAFKA.clientsFromAnywhere())).contains("""
                spec:
                  ingress:
                  - ports:
                    - protocol: TCP
                      port: 9092
                  - ports:
                """);
    }

    private static String policy(KafkaStack stack) {
        String yaml = stack.yaml();
        return yaml.substring(yaml.indexOf("kind: NetworkPolicy"));
    }

    @Test
    void aStackThatIsKeptOutGetsAWarning() {
        assertThat(Environment.only(KAFKA.clientsFrom("shop"), ORDERS)
                        .manifests()
                        .findings())
                .filteredOn(finding -> finding.severity() == Severity.WARNING)
                .extracting(Finding::id)
                .containsExactly("client-kept-out");
        for (KafkaStack open : List.of(KAFKA.clientsFrom(ORDERS), KAFKA.clientsFrom("production"), KAFKA)) {
            assertThat(Environment.only(open, ORDERS).manifests().findings())
                    .extracting(Finding::id)
                    .doesNotContain("client-kept-out");
        }
    }

    @Test
    void withoutAPolicyNoClientIsBlocked() {
        assertThat(KAFKA.clientsFrom("shop").withoutNetworkPolicy().findings())
                .extracting(Finding::id)
                .contains("option-without-effect");
    }

    @Test
    void anAddressInAnotherDomainIsReported() {
        assertThat(ORDERS.clusterDomain("k8s.internal").findings())
                .extracting(Finding::id)
                .contains("client-of-other-domain");
        assertThat(ORDERS.findings()).extracting(Finding::id).doesNotContain("client-of-other-domain");
    }
}
