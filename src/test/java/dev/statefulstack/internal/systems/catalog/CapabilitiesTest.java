package dev.statefulstack.internal.systems.catalog;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus;
import dev.statefulstack.internal.systems.catalog.Systems.Known;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ServerBase;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Systems against capabilities: each system passes each test, or has a reason in {@link #EXCEPTIONS}. */
@ParameterizedClass
@MethodSource("systems")
@Tag("exhaustive")
class CapabilitiesTest {
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "kafka: switchover", "each partition has its own leader, and the KRaft leader moves only when it stops",
            "cassandra: switchover", "all nodes are equal",
            "elasticsearch: switchover", "clients do not depend on which node is the master",
            "zookeeper: switchover", "it has no command that moves the leader",
            "rabbitmq: switchover", "each queue has its own leader",
            "valkey: logins without restart", "users are in the configuration",
            "redis: logins without restart", "users are in the configuration",
            "zookeeper: administrator's password", "the administrator has a certificate");

    private static final List<String> OPEN = List.of("kafka", "cassandra", "zookeeper", "etcd");

    private final String system;
    private final ServerBase<?> plain;
    private final ServerBase<?> secure;

    CapabilitiesTest(Known known) {
        system = known.name();
        plain = ((ServerBase<?>) known.stack().apply("db")).namespace("shop");
        secure = plain.secure().login("orders").login("mailer", Grant.read("orders"));
    }

    static Stream<Named<Known>> systems() {
        return Systems.WITH_STACKS.stream().map(system -> Named.of(system.name(), system));
    }

    private void assumeHas(String capability) {
        String key = system + ": " + capability;
        assumeFalse(EXCEPTIONS.containsKey(key), EXCEPTIONS.get(key));
    }

    private static ServerBase<?> monitored(ServerBase<?> stack) {
        return stack.monitoring(Prometheus.operator("release", "prometheus"));
    }

    private static List<Document> documents(String yaml) {
        return Lint.of().text("db.yaml", yaml).run().documents();
    }

    private static Change between(ServerBase<?> old, ServerBase<?> now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()));
    }

    private static List<StatefulSet> servers(ServerBase<?> stack) {
        return stack.resources().stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .toList();
    }

    @Test
    void aSecureStackHasNoWarning() {
        String yaml = monitored(secure).yaml();
        assertThat(monitored(secure).findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(Lint.of().text("db.yaml", yaml).run().findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(Environment.only(secure)
                        .development()
                        .openShift()
                        .manifests()
                        .findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @Test
    void theEnvironmentAndTheOrderOfCallsChangeNothing() {
        ServerBase<?> reordered =
                plain.login("mailer").login("orders").login("mailer", Grant.read("orders"), Grant.read("orders"));
        assertThat(Environment.only(reordered).secure().yaml()).isEqualTo(secure.yaml());
    }

    @Test
    void everySecretIsGenerated() {
        SecretPlan secrets = SecretPlan.offline(documents(monitored(secure).yaml()), Systems.changes());
        assertThat(secrets.statuses()).allMatch(status -> status.state() == SecretStatus.State.MISSING);
        assertThat(secrets.statuses())
                .extracting(status -> status.secret().name())
                .contains("db-tls", "db-login-orders", "db-login-mailer");
        assertThat(Environment.only(monitored(secure)).externalSecrets().requirements())
                .noneMatch(requirement -> requirement.kind().name().equals("SECRET"));
    }

    /** A word that a script seems to use as a password would be masked in all reports about the stack. */
    @Test
    void noWordOfTheManifestsIsTakenForASecret() {
        String words =
                "the cluster has a user, a role, a name, a file, a value, a key, an error, a login, none, true, self";
        assertThat(Document.redactor(documents(monitored(secure).yaml())).message(words))
                .isEqualTo(words);
    }

    @Test
    void everyRuleOfThePolicyNamesItsPeers() {
        assertThat(secure.resources().stream().filter(NetworkPolicy.class::isInstance))
                .isNotEmpty()
                .allSatisfy(
                        policy -> assertThat(((NetworkPolicy) policy).getSpec().getIngress())
                                .allMatch(rule -> !rule.getFrom().isEmpty()));
    }

    @Test
    void onlyTheClientsCertificateComesFromTheIssuer() {
        ServerBase<?> issued = secure.tls("own-tls").certificateFrom(Issuer.named("company-ca"));
        assertThat(issued.resources())
                .filteredOn(resource -> resource.getKind().equals("Certificate"))
                .extracting(resource -> resource.getMetadata().getName())
                .containsExactly("own-tls");
        assertThat(issued.clientView().ca().secret()).isEqualTo("own-tls");
        assertThat(plain.tls("own-tls").clientView().ca().secret()).isEqualTo("own-tls");
        assertThat(issued.certificateNames()).contains("db.shop.svc.cluster.local");
    }

    @Test
    void theAdministratorsPasswordHasOneName() {
        assumeHas("administrator's password");
        assertThat(secure.adminPassword("db-root", "value").requirements())
                .filteredOn(requirement -> requirement.name().equals("db-root"))
                .singleElement()
                .satisfies(secret -> assertThat(secret.keys()).containsOnlyKeys("value"));
    }

    @Test
    void theLeaderCanMove() {
        assumeHas("switchover");

        assertThat(Systems.stackOps().get(system).handover()).isNotNull();
    }

    @Test
    void aLoginRestartsNoServer() {
        assumeHas("logins without restart");
        assertThat(servers(secure)).isEqualTo(servers(plain.secure()));
    }

    @Test
    void planAnnouncesARemovedLogin() {
        Change change = between(secure, plain.secure().login("orders"));
        assertThat(change.verdicts()).extracting(Verdict::id).containsOnlyOnce("login-removed");
        assertThat(change.of(Effect.FAILING)).isEmpty();
    }

    /** The running cluster, both phases, and the secure one. */
    private List<ServerBase<?>> states(boolean hasTls) {
        ServerBase<?> three =
                plain.replicas(3).login("orders").allow("login-without-authentication", "it is about to be secured");
        ServerBase<?> last = hasTls ? three.tls("db-tls") : three;
        if (hasTls && system.equals("elasticsearch")) {
            last = last.adminPassword("db-admin", "password");
        }
        ServerBase<?> first = !hasTls && system.equals("elasticsearch") ? last.insecure() : last;
        return List.of(first, first.secure(Phase.PREPARE), first.secure(Phase.SWITCH), last.secure());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void planAcceptsOnePhaseAtATimeAndNoReturnFromTheLast(boolean hasTls) {
        List<ServerBase<?>> states = states(hasTls);
        for (int from = 0; from < states.size(); from++) {
            for (int to = 0; to < states.size(); to++) {
                Change change = between(states.get(from), states.get(to));
                boolean isAllowed = from == to || (Math.abs(from - to) == 1 && from < 3);
                assertThat(change.isApplicable())
                        .as("%d -> %d%n%s", from, to, change.text())
                        .isEqualTo(isAllowed);
                assertThat(change.text()).doesNotContain("needs a new cluster");
                if (from != to) {
                    assertThat(change.verdicts())
                            .extracting(Verdict::id)
                            .containsOnlyOnce(isAllowed ? "secure-phase" : "secure-changed-on-running-cluster");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everySecretOfEveryPhaseIsGenerated(boolean hasTls) {
        for (ServerBase<?> state : states(hasTls)) {
            assertThat(SecretPlan.offline(documents(state.yaml()), Systems.changes())
                            .statuses())
                    .allMatch(status -> status.state() == SecretStatus.State.MISSING);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void planAnnouncesAFullStopOnePhaseAhead(boolean hasTls) {
        List<ServerBase<?>> states = states(hasTls);
        boolean stops = system.equals("rabbitmq") || (!hasTls && system.matches("valkey|redis|elasticsearch"));
        String prepare = between(states.get(0), states.get(1)).text();

        assertThat(prepare).contains("apply .secure(Phase.SWITCH)").doesNotContain("--replicas=0", "Apply the clients");
        assertThat(prepare.contains("needs a full stop")).isEqualTo(stops);
        assertThat(between(states.get(1), states.get(2)).text().contains("--replicas=0"))
                .isEqualTo(stops);
        assertThat(between(states.get(2), states.get(3)).text()).doesNotContain("--replicas=0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void applicationsChangeOnlyWithTheSwitch(boolean hasTls) {
        List<String> pods = new ArrayList<>();
        for (ServerBase<?> server : states(hasTls)) {
            AnyStack orders = StatefulStack.deployment("orders")
                    .namespace("shop")
                    .image("example.com/orders:1")
                    .uses(server);
            documents(Environment.only(server, orders).yaml()).stream()
                    .filter(document -> document.kind().equals("Deployment")
                            && document.name().equals("orders"))
                    .forEach(document -> pods.add(YamlWriter.write(List.of(new Workload(document).template()))));
        }
        assertThat(pods).containsExactly(pods.get(0), pods.get(0), pods.get(3), pods.get(3));
    }

    @Test
    void thePhasesLeaveNoTraceAndCloseNoPolicy() {
        ServerBase<?> open = system.equals("elasticsearch") ? plain.insecure() : plain;
        for (Phase phase : Phase.values()) {
            assertThat(plain.secure(phase).secure().yaml())
                    .isEqualTo(plain.secure().yaml());
            assertThat(plain.secure().secure(phase).yaml())
                    .isEqualTo(plain.secure(phase).yaml());
            assertThat(open.secure(phase).findings()).extracting(Finding::id).contains("secure-incomplete");
            assertThat(documents(open.secure(phase).yaml()))
                    .filteredOn(document -> document.kind().equals("NetworkPolicy"))
                    .anyMatch(policy -> policy.description().network().hasDefaultClients());
        }
    }

    @Test
    void eachGeneratedCredentialCanBeRotated() {
        Snapshot manifests =
                Snapshot.ofText("db.yaml", monitored(secure.replicas(3)).yaml());
        for (SecretNeed need : SecretNeeds.in(manifests.documents(), Systems.changes())) {
            List<String> names = new ArrayList<>();
            need.keys().forEach((name, key) -> {
                if (key.format() == Credential.Format.PASSWORD) {
                    names.add(need + ":" + name);
                }
            });
            if (need.certificate() != null) {
                names.addAll(List.of(need.name(), need.certificate().ca()));
            }
            assertThat(names).as("%s", need).isNotEmpty();
            for (String name : names) {
                String steps = new Rotate(manifests, Systems.changes(), name).steps();
                assertThat(steps).containsPattern("(?m)^     \\S");
                assertThat(steps.contains("--replicas=0")).as(steps).isEqualTo(name.endsWith("erlang-cookie"));
            }
        }
    }

    @Test
    void anOpenServerIsNamedUnlessThatIsIntended() {
        String rule = "server-without-authentication";
        assertThat(plain.findings().stream().anyMatch(finding -> finding.id().equals(rule)))
                .isEqualTo(OPEN.contains(system));
        assertThat(plain.insecure().findings()).extracting(Finding::id).doesNotContain(rule);
        assertThat(secure.findings()).extracting(Finding::id).doesNotContain(rule);
        if (!system.equals("elasticsearch")) {
            assertThat(withoutCalls(plain.insecure().yaml()))
                    .isEqualTo(withoutCalls(plain.yaml().replaceAll(" probe=\\S+", "")));
        }
    }

    @Test
    void mistakesAreErrors() {
        assertThat(secure.insecure().findings()).extracting(Finding::id).contains("option-not-secure");
        for (ServerBase<?> wrong : List.of(
                secure.login("Orders"),
                secure.login("admin"),
                secure.login("a'; drop"),
                secure.login("audit", Grant.write("orders*")))) {
            assertThat(wrong.findings()).extracting(Finding::id).contains("login-illegal");
        }
    }

    @Test
    void aViewFromBeforeTheEnvironmentSecuredTheServerIsAnError() {
        ServerBase<?> open = system.equals("elasticsearch") ? plain.tls("db-tls") : plain;
        var client = StatefulStack.deployment("orders").namespace("shop").image("registry.example.com/orders:1");
        assertThatExceptionOfType(InvalidStackException.class)
                .isThrownBy(Environment.only(open, client.env("DB", open.clientView()))
                        .secure()::yaml)
                .withMessageContaining("client-view-before-secure");
        assertThat(Environment.only(open, client.uses(open)).secure().yaml()).contains("db-login-orders");
    }
}
