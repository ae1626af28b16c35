package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.plan.Prometheus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Options of an environment that name a registry or an alert. */
class UnmatchedNamesTest {
    private static final AnyStack KAFKA = StatefulStack.kafka("kafka").namespace("prod");
    private static final AnyStack ETCD = StatefulStack.etcd("etcd").namespace("prod");
    private static final String MIRROR = "mirror.example.com/hub";

    private static List<String> withoutEffect(Environment environment) {
        return environment.manifests().findings().stream()
                .filter(finding -> finding.id().equals("option-without-effect"))
                .map(finding -> finding.what() + "; " + finding.fix())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker.io", "index.docker.io", "registry-1.docker.io", "registry.hub.docker.com"})
    void everyHostNameOfDockerHubMirrorsItsImages(String host) {
        Environment environment = Environment.only(ETCD, KAFKA).registry(host, MIRROR);

        assertThat(environment.yaml()).contains("image: " + MIRROR + "/apache/kafka:", "image: quay.io/");
        assertThat(withoutEffect(environment)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hub.docker.com", "docker.com", "quay.io"})
    void aRegistryThatNoImageComesFromGetsAWarning(String host) {
        assertThat(withoutEffect(Environment.only(KAFKA).registry(host, MIRROR)))
                .singleElement()
                .asString()
                .contains("'" + host + "'", "use one of docker.io");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            KafkaDiskFullSoon,
            DiskFullSoon,
            EtcdNoLeader,
            KafkaDiskFulSoon,     did you mean KafkaDiskFullSoon?
            CassandraIsElsewhere, use one of Etcd
            """)
    void anAlertMustExistInOneStack(String alert, String fix) {
        List<String> found = withoutEffect(
                Environment.only(KAFKA, ETCD).monitoring(Prometheus.operator().withoutAlert(alert)));

        assertThat(found).hasSize(fix == null ? 0 : 1).allMatch(text -> text.contains(alert) && text.contains(fix));
    }

    @Test
    void aNameThatOneEnvironmentHasIsFineInAll() {
        Map<String, List<Links>> project = new LinkedHashMap<>();
        for (AnyStack stack : List.of(KAFKA, ETCD)) {
            AnyStack shared = Environment.only(stack)
                    .registry("quay.io", MIRROR)
                    .monitoring(Prometheus.operator().withoutAlert("EtcdNoLeader"))
                    .stacks()
                    .getFirst();
            project.put(stack.name(), List.of(new StackGroup.Member(shared, shared.manifests(), "").links()));
        }

        assertThat(Environments.check(project, true)).extracting(Finding::id).containsOnly("stack-without-backup");
    }
}
