package dev.statefulstack.internal.systems.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Links;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.StackGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Two regions from one declaration. */
class RemoteMirrorTest {
    private static final KafkaStack EVENTS =
            StatefulStack.kafka("events").namespace("data").topic("orders", 12);
    private static final KafkaConnectStack CONNECT =
            StatefulStack.kafkaConnect("connect").namespace("data").uses(EVENTS);
    private static final KafkaStack SOURCE = in("eu").mirrorLogin("connect-mirror");
    private static final Environment EU = eu(SOURCE).context("eu-admin");
    private static final Environment US = us(CONNECT.mirrors(EU, EVENTS)).context("us-admin");

    private static KafkaStack in(String region) {
        return EVENTS.external(ExternalAccess.loadBalancers("broker-{id}." + region + ".example.com"));
    }

    private static Environment eu(KafkaStack kafka) {
        return Environment.of("eu", kafka).secure();
    }

    private static Environment us(KafkaConnectStack connect) {
        return Environment.of("us", connect, in("us")).secure();
    }

    private static List<Requirement> copies(Environment environment) {
        return environment.requirements().stream()
                .filter(each -> each.kind() == Requirement.Kind.SECRET_COPY)
                .toList();
    }

    @Test
    void theConnectorsGetTheExternalListenerAndTheLogin() {
        assertThat(KafkaConnectTest.settings(US, "mirror-eu-events"))
                .containsEntry(Connector.KIND, Mirror.KIND)
                .containsEntry("source.cluster.alias", "eu-events")
                .containsEntry("source.cluster.bootstrap.servers", "broker-bootstrap.eu.example.com:9094")
                .containsEntry("source.cluster.security.protocol", "SASL_SSL")
                .containsEntry("source.cluster.sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry("source.cluster.sasl.jaas.config", "${env:MIRROR_EU_EVENTS_SASL_JAAS_CONFIG}")
                .containsEntry(
                        "source.cluster.ssl.truststore.location",
                        "/etc/statefulstack/servers/mirror-eu-events/ca/ca.crt")
                .containsEntry("target.cluster.bootstrap.servers", "events.data.svc.cluster.local:9096");
        assertThat(KafkaConnectTest.settings(US, "mirror-eu-events.offsets"))
                .containsEntry(Connector.KIND, Mirror.OFFSETS);
        assertThat(US.yaml()).contains("acl connect LITERAL WRITE TOPIC *").doesNotContain("acl connect-mirror");
        assertThat(US.manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @Test
    void theSourceIsAmongTheServers() {
        assertThat(US.stack(CONNECT).servers())
                .extracting(each -> each.environment() + ":" + each.namespace() + "/" + each.name() + " as "
                        + each.login().name())
                .containsExactly(":data/events as connect", "eu:data/events as connect-mirror");
    }

    @Test
    void theSourcesLoginOnlyReads() {
        assertThat(EU.yaml().lines().map(String::strip).filter(line -> line.matches("acl connect-mirror .* \\*")))
                .containsExactlyInAnyOrder(
                        "acl connect-mirror LITERAL READ TOPIC *",
                        "acl connect-mirror LITERAL DESCRIBE_CONFIGS TOPIC *",
                        "acl connect-mirror LITERAL DESCRIBE GROUP *");
        assertThat(eu(SOURCE.login("connect-mirror").withoutMirrorLogin("connect-mirror"))
                        .yaml())
                .isEqualTo(eu(in("eu").login("connect-mirror")).yaml());
    }

    @Test
    void theRequirementsCopyOnlyTheLoginAndTheCa() {
        List<Requirement> copies = copies(US);

        assertThat(copies).extracting(Requirement::name).containsExactly("eu-events.ca", "eu-events.connect-mirror");
        assertThat(copies.getFirst().toString())
                .endsWith(
                        "kubectl --context eu-admin -n data get secret events-tls -o go-template='{\"apiVersion\":"
                                + "\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"eu-events.ca\"},\"data\":{\"ca.crt\":"
                                + "\"{{index .data \"ca.crt\"}}\"}}' | kubectl --context us-admin -n data apply --server-side -f -");
        assertThat(copies.getLast().keys()).containsOnlyKeys("password", "username");
        assertThat(copies.getLast().value()).contains("get secret events-login-connect-mirror ");
        assertThat(US.requirements())
                .noneMatch(each ->
                        each.kind() == Requirement.Kind.SECRET && each.name().startsWith("eu-"))
                .anyMatch(each -> each.kind() == Requirement.Kind.EGRESS
                        && each.name().contains("broker-bootstrap.eu.example.com:9094"));
        assertThat(copies(us(CONNECT.mirrors(eu(SOURCE), EVENTS))).getFirst().value())
                .contains("--context <context of eu> ", "--context <context of this environment> ");
    }

    @Test
    void nothingGeneratesTheCopies() {
        List<SecretNeed> needs = SecretNeeds.in(
                Snapshot.ofText("us.yaml", US.yaml()).documents(), List.of(Kafka.SPEC, KafkaConnect.SPEC));

        assertThat(needs.stream()
                        .filter(need -> need.name().startsWith("eu-events."))
                        .flatMap(need -> need.keys().values().stream()))
                .hasSize(3)
                .allSatisfy(key -> {
                    assertThat(key.format()).isEqualTo(Credential.Format.MANUAL);
                    assertThat(key.original()).isEmpty();
                    assertThat(key.holds()).contains("of the environment eu", "statefulstack requirements");
                });
        assertThat(copies(US.externalSecrets())).isEqualTo(copies(US));
    }

    @Test
    void aSecretThatTheEnvironmentProvidesNeedsNoCopy() {
        assertThat(copies(US.with("""
                        apiVersion: external-secrets.io/v1
                        kind: ExternalSecret
                        metadata: {name: eu-events.ca, namespace: data}
                        spec:
                          secretStoreRef: {kind: ClusterSecretStore, name: vault}
                          dataFrom: [{extract: {key: eu/ca}}]
                        """))).extracting(Requirement::name).containsExactly("eu-events.connect-mirror");
    }

    @Test
    void aCertificateLoginReplacesThePassword() {
        Environment us =
                us(CONNECT.mirrors(eu(SOURCE.certificateLogin("connect-mirror").externalCertificateLogins()), EVENTS));

        assertThat(KafkaConnectTest.settings(us, "mirror-eu-events"))
                .containsEntry("source.cluster.security.protocol", "SSL")
                .containsKey("source.cluster.ssl.keystore.location")
                .doesNotContainKey("source.cluster.sasl.mechanism");
        assertThat(copies(us).getLast().value()).contains("get secret events-certificate-connect-mirror.1 ");
    }

    @Test
    void anOpenSourceNeedsNoLoginAndNoSecret() {
        Environment open = Environment.of("eu", in("eu").allow("kafka-external-plaintext", "a private network"));
        Environment us = us(CONNECT.mirrors(open, EVENTS));

        assertThat(KafkaConnectTest.settings(us, "mirror-eu-events"))
                .containsEntry("source.cluster.security.protocol", "PLAINTEXT");
        assertThat(copies(us)).isEmpty();
    }

    @Test
    void namesakesOfSeveralEnvironmentsAreMirroredInAnyOrder() {
        Environment asia = Environment.of(
                        "9/Asia.Pacific/the-production-cluster-of-the-company",
                        in("asia").mirrorLogin("connect-mirror"))
                .secure();

        assertThat(us(CONNECT.mirrors(EU, EVENTS).mirrors(asia, EVENTS).mirrors(EU, EVENTS))
                        .yaml())
                .isEqualTo(us(CONNECT.mirrors(asia, EVENTS).mirrors(EU, EVENTS)).yaml())
                .contains("mirror-eu-events", "mirror-9-asia-pacific-");
    }

    @Test
    void theSourcesDeclarationsAreCompared() {
        Environment us =
                us(CONNECT.mirrors(EU, EVENTS.topic("lost", 1)).connectorConfig("mirror-eu-events", "topics", "order"));

        assertThat(us.manifests().findings())
                .extracting(Finding::id)
                .contains("connector-filter-matches-nothing", "server-copy-differs");
    }

    @Test
    void planSeesThatTheMirrorStops() {
        assertThat(Changes.between(
                                Snapshot.ofText("us.yaml", US.yaml()),
                                Snapshot.ofText("us.yaml", us(CONNECT).yaml()))
                        .verdicts())
                .extracting(Verdict::id)
                .contains("connector-removed");
    }

    static Stream<Arguments> mistakes() {
        String unreachable = "connect-mirror-source-unreachable";
        String login = "connect-mirror-login-missing";
        String form = ".mirrors(environment, source)";
        return Stream.of(
                arguments(CONNECT.mirrors(in("eu")), "connect-mirror-loop", form),
                arguments(CONNECT.mirrors(EVENTS.namespace("eu")), "server-not-in-environment", form),
                arguments(CONNECT.mirrors(EU, EVENTS.namespace("eu")), "server-not-in-environment", "source's"),
                arguments(CONNECT.mirrors(eu(in("eu")), EVENTS), login, ".mirrorLogin(\"connect-mirror\") on"),
                arguments(CONNECT.mirrors(eu(in("eu").login("connect-mirror")), EVENTS), login, ".mirrorLogin("),
                arguments(
                        CONNECT.mirrors(eu(SOURCE.certificateLogin("other").externalCertificateLogins()), EVENTS),
                        login,
                        "call .certificateLogin(\"connect-mirror\")"),
                arguments(CONNECT.mirrors(eu(EVENTS), EVENTS), unreachable, ".external("),
                arguments(
                        CONNECT.mirrors(
                                eu(SOURCE.external(ExternalAccess.nodePorts("localhost", 31090)))
                                        .development(),
                                EVENTS),
                        unreachable,
                        "both clusters resolve"),
                arguments(CONNECT.mirrors(eu(SOURCE.replicas(-1)), EVENTS), unreachable, "fix those first"),
                arguments(CONNECT.mirrors(Environment.only(SOURCE).secure(), EVENTS), unreachable, "Environment.of("),
                arguments(CONNECT.mirrors(Environment.of("us", SOURCE), EVENTS), unreachable, ".mirrors(source)"),
                arguments(CONNECT.mirrors(Environment.partOf("eu", SOURCE), EVENTS), unreachable, "Environment.join("),
                arguments(CONNECT.mirrors(eu(in("us")), EVENTS), "connect-mirror-loop", "its own host names"),
                arguments(CONNECT.mirrors((Environment) null, EVENTS), "null-argument", "pass a value"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsOneErrorAtItsCall(KafkaConnectStack connect, String rule, String fix) {
        assertThatExceptionOfType(InvalidStackException.class)
                .isThrownBy(us(connect)::yaml)
                .satisfies(e -> assertThat(e.findings())
                        .filteredOn(finding -> finding.severity() == Severity.ERROR)
                        .singleElement()
                        .satisfies(finding -> {
                            assertThat(finding.id()).isEqualTo(rule);
                            assertThat(finding.fix()).contains(fix);
                            assertThat(finding.where()).contains(".mirrors(");
                            assertThat(finding.origin()).startsWith("RemoteMirrorTest.java:");
                        }));
    }

    private static List<String> errorsOfProject(Environment... environments) {
        Map<String, List<Links>> project = new LinkedHashMap<>();
        for (Environment environment : environments) {
            StackGroup group = new StackGroup();
            environment.stacks().forEach(stack -> group.add(stack, ""));
            assertThat(group.errors()).isEmpty();
            project.put(
                    environment.name(),
                    group.members().stream().map(StackGroup.Member::links).toList());
        }
        return Environments.check(project, true).stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .map(Finding::id)
                .toList();
    }

    @Test
    void theProjectMustGenerateTheSourceThatTheCallPassed() {
        assertThat(errorsOfProject(EU, US)).isEmpty();
        assertThat(errorsOfProject(eu(SOURCE.topic("more", 1)), US)).isEmpty();
        for (KafkaStack other : List.of(in("eu"), SOURCE.externalPort(9999), SOURCE.tls("company-tls"))) {
            assertThat(errorsOfProject(eu(other), US)).containsExactly("connect-mirror-source-differs");
        }
    }

    @Test
    void aLoopThroughTwoEnvironmentsIsAnError() {
        Environment us = Environment.of("us", CONNECT.mirrors(EU, EVENTS), in("us").mirrorLogin("connect-mirror"))
                .secure();
        Environment back =
                Environment.of("eu", SOURCE, CONNECT.mirrors(us, EVENTS)).secure();
        Environment onwards =
                Environment.of("asia", in("asia"), CONNECT.mirrors(us, EVENTS)).secure();

        assertThat(errorsOfProject(back, us)).containsExactly("connect-mirror-loop", "connect-mirror-loop");
        assertThat(errorsOfProject(EU, us, onwards)).isEmpty();
    }
}
