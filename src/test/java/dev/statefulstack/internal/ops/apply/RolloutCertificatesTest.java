package dev.statefulstack.internal.ops.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.secrets.DatedSecrets;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.checks.CertificateChange;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class RolloutCertificatesTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("db").namespace("shop").secure();
    private static final ExternalAccess OUTSIDE = ExternalAccess.loadBalancers("broker-{id}.kafka.example.com");
    private static final String OLD = KAFKA.yaml();
    private static final String EXTERNAL = KAFKA.external(OUTSIDE).yaml();
    private static final String NEW_NAME = "*.kafka.example.com";
    private static final String TLS = "shop/db-tls";
    private static final String ROLLOUT = "rollout";
    private static final String RELOAD = "run --from=cronjob/db-certificates";
    private static final String PROGRESS = "statefulstack.dev/rotation";
    private static final PrintStream NOWHERE =
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

    /** Without evictions, a restart is one patch. {@code RolloutTest} has the evictions. */
    private final SimulatedCluster simulated = new SimulatedCluster().answers("auth can-i", "no");

    private final Cluster cluster = new Cluster(this::observed, simulated, "", NOWHERE);
    private final List<String> events = new ArrayList<>();
    private int writesUntilKill = -1;
    private boolean hasCertManager;
    private String running = "";
    private ProcedureFlags options = Plans.YES;
    private String printed = "";
    private Runnable beforeRollout = () -> {};

    /** The process dies after a write. To die after a read leaves the same state. */
    private static final class Killed extends Error {}

    /** Passes a call to the cluster, and adds what it does to the events. */
    private Kube.Result observed(Duration timeout, String input, List<String> words) {
        String call = String.join(" ", words).replaceFirst("^--namespace=\\S+ ", "");
        String namespace = words.getFirst().replace("--namespace=", "");
        Matcher patched = Pattern.compile("^patch .*?(secret|statefulset|deployment)/(\\S+)")
                .matcher(call);
        String target = patched.find() ? namespace + "/" + patched.group(2) : "";
        Map<String, String> before = call.startsWith("patch secret/") ? data(target) : Map.of();
        Kube.Result result = simulated.run(timeout, input, words);
        if (!target.isEmpty() && !patched.group(1).equals("secret")) {
            events.add("restart " + patched.group(2));
        } else if (!target.isEmpty() && !before.equals(data(target))) {
            events.add("write " + target);
        } else if (call.startsWith("create job")) {
            events.add("run " + words.getLast());
        } else if (call.startsWith("exec ")) {
            events.add(call.contains(" cat ") ? "read " + words.get(2) : "exec " + words.getLast());
        } else if (call.startsWith("apply ")) {
            Snapshot.ofText("applied", input).documents().forEach(this::applied);
        }
        if (!call.matches("(?s)(get|auth) .*|exec .* cat .*") && --writesUntilKill == 0) {
            throw new Killed();
        }
        return result;
    }

    private void applied(Document document) {
        events.add("apply " + document);
        if (hasCertManager && Secrets.isCertificate(document)) {
            store("shop/" + Secrets.providedBy(document), DatedSecrets.foreign(Secrets.requestedNames(document), 0));
        }
    }

    /** Stores a Secret by {@code namespace/name}, with its data in Base64. */
    private void store(String id, Map<String, String> data) {
        String[] parts = id.split("/", 2);
        simulated
                .namespace(parts[0])
                .install("{apiVersion: v1, kind: Secret, metadata: {name: %s}, data: %s}"
                        .formatted(parts[1], new JsonMapper().writeValueAsString(data)));
    }

    private Map<String, String> data(String id) {
        String[] parts = id.split("/", 2);
        return Nodes.strings(
                simulated.get(parts[0], "secret/" + parts[1]).getFirst().root(), "data");
    }

    private String text(String id, String key) {
        return new String(Base64.getDecoder().decode(data(id).get(key)), StandardCharsets.UTF_8);
    }

    private void assertNoRenewalIsUnfinished() {
        assertThat(simulated.objects("secret/.*"))
                .isNotEmpty()
                .noneMatch(secret -> secret.at("/metadata/annotations").has(PROGRESS));
    }

    private void replaceMembers() {
        simulated.remove("pod/db-.*").settle();
    }

    private static ProcedureFlags options(boolean isRepair, boolean skipsHealthChecks, String... risks) {
        return new ProcedureFlags(
                Plans.TIMEOUT,
                false,
                false,
                List.of(),
                List.of(risks),
                isRepair,
                skipsHealthChecks,
                false,
                Console.DEFAULT_THROTTLE);
    }

    private RolloutCertificates plan(String old, String now) {
        Plans plans = Plans.between(old, now);
        Snapshot live = Snapshot.ofText("live", old);
        if (!old.equals(running)) {
            running = old;
            for (String manifest : old.split("\n---\n", -1)) {
                simulated
                        .namespace(manifest.contains("\n  namespace: apps\n") ? "apps" : "shop")
                        .install(manifest);
            }
        }

        RolloutCertificates certificates = new RolloutCertificates(
                SecretPlan.of(plans.target().documents(), Systems.changes(), cluster)
                        .certificates(plans.target().documents()),
                plans.proposal(live),
                Systems.changes(),
                options);
        printed = String.join("\n", certificates.text());
        return certificates;
    }

    /** The rollout replaces the pods of the StatefulSets if the manifests differ. */
    private void apply(String old, String now) {
        RolloutCertificates certificates = plan(old, now);
        certificates.check();
        CommandUser user = new CommandUser() {
            @Override
            public boolean approves() {
                return true;
            }

            @Override
            public void diagnose(String namespace) {}
        };
        certificates.around(new ClusterSession(cluster, List.of(), options, user, NOWHERE), () -> {
            beforeRollout.run();
            events.add(ROLLOUT);
            if (!old.equals(now)) {
                replaceMembers();
            }
        });
    }

    private void assertPauses(String old, String now, String words) {
        assertThatThrownBy(() -> apply(old, now))
                .isInstanceOfSatisfying(
                        StoppedException.class, e -> assertThat(e.isPause()).isTrue())
                .hasMessageContaining(words);
    }

    @Test
    void aMissingNameIsAddedBeforeTheRollout() {
        DatedSecrets.create(OLD, cluster, 0);
        assertThat(plan(OLD, OLD).isEmpty()).isTrue();
        assertThat(printed).isEmpty();
        String ca = text(TLS, "ca.crt");

        apply(OLD, EXTERNAL);

        assertThat(printed).contains("renew    " + TLS, "lacks", NEW_NAME);
        assertThat(events).containsSubsequence("write " + TLS, RELOAD, ROLLOUT).doesNotContain("restart db");
        assertThat(DatedSecrets.names(text(TLS, "tls.crt"))).contains(NEW_NAME);
        assertThat(text(TLS, "ca.crt")).isEqualTo(ca);
        assertThat(plan(EXTERNAL, EXTERNAL).isEmpty()).isTrue();
    }

    /** Kafka reloads the clients' certificate, and must restart for the members'. */
    @ParameterizedTest
    @CsvSource({"db-tls, " + RELOAD, "db-members, restart db"})
    @Tag("exhaustive")
    void aRunThatIsKilledAfterAnyWriteIsCompletedByTheNext(String name, String delivery) {
        String secret = "shop/" + name;
        // The certificates of another cluster domain lack this one's names.
        DatedSecrets.create(KAFKA.clusterDomain("old.example").yaml(), cluster, 0);
        Map<String, String> outdated = data(secret);
        SecretPlan.of(Snapshot.ofText("test", OLD).documents(), Systems.changes(), cluster)
                .renew(message -> {});
        boolean wasKilled = true;
        for (int call = 1; wasKilled; call++) {
            store(secret, outdated);
            events.clear();
            writesUntilKill = call;
            try {
                apply(OLD, OLD);
                wasKilled = false;
            } catch (Killed e) {
                apply(OLD, OLD);
            }
            assertThat(events)
                    .as("call %d", call)
                    .containsSubsequence("write " + secret, delivery)
                    .containsOnlyOnce("write " + secret);
            assertThat(events.stream().filter("restart db"::equals)).hasSizeLessThan(2);
            assertNoRenewalIsUnfinished();
        }
    }

    @Test
    void aRolloutReplacesTheRestart() {
        DatedSecrets.create(KAFKA.clusterDomain("old.example").yaml(), cluster, 0);
        apply(OLD, EXTERNAL);
        assertThat(printed).contains("shop/db-members", "unless the rollout has replaced all its pods");
        assertThat(events).containsSubsequence("write shop/db-members", ROLLOUT).doesNotContain("restart db");
    }

    @Test
    void podsThatOnlyAPersonReplacesPauseTheDelivery() {
        DatedSecrets.create(KAFKA.clusterDomain("old.example").yaml(), cluster, 0);
        String onDelete = OLD.replace("type: RollingUpdate", "type: OnDelete");
        assertPauses(onDelete, onDelete, "delete db-0, db-1, db-2 one at a time");
        replaceMembers();
        apply(onDelete, onDelete);
        assertNoRenewalIsUnfinished();
    }

    @ParameterizedTest
    @CsvSource({"334, false, ''", "336, false, read db-0", "400, false, " + RELOAD, "336, true, write " + TLS})
    void anExpiringCertificateIsRenewedWithoutAnyOtherChange(int age, boolean skipsHealthChecks, String event) {
        DatedSecrets.create(OLD, cluster, age);
        options = options(false, skipsHealthChecks);
        assertThat(plan(OLD, OLD).isEmpty()).isEqualTo(event.isEmpty());
        apply(OLD, OLD);
        assertThat(events).contains(event.isEmpty() ? ROLLOUT : event).doesNotContain("restart db");
        assertThat(printed.contains("the CronJob reloads it within a day")).isEqualTo(skipsHealthChecks);
        assertThat(plan(OLD, OLD).isEmpty()).isTrue();
    }

    @Test
    void anOutdatedCopyIsReplacedAndItsClientRestarts() {
        String yaml = StatefulStack.zookeeper("db")
                        .namespace("shop")
                        .secure()
                        .login("orders")
                        .yaml()
                + "---\n"
                + StatefulStack.of("orders")
                        .namespace("apps")
                        .image("example.com/orders:1")
                        .port("http", 8080)
                        .env("ZOOKEEPER", "db.shop.svc.cluster.local:2181")
                        .secretFile("/login.pem", "db-login-orders", "tls-combined.pem")
                        .yaml();
        simulated.namespace("apps");
        DatedSecrets.create(yaml, cluster, 0);
        String copy = "apps/db-login-orders";
        store(
                copy,
                Map.of("tls-combined.pem", DatedSecrets.foreign(List.of(), 360).get("tls.crt")));

        apply(yaml, yaml);

        assertThat(printed).contains("in the copy " + copy);
        assertThat(events).containsSubsequence("write " + copy, "restart orders");
        assertThat(text(copy, "tls-combined.pem")).isEqualTo(text("shop/db-login-orders", "tls-combined.pem"));
    }

    @ParameterizedTest
    @CsvSource({
        "0, deleted, shop/db-ca with its CA is missing, restore shop/db-ca",
        "0, rotating, unfinished rotation of shop/db-ca, --rotate shop/db-ca",
        "3630, kept, its CA cannot renew it: in shop/db-ca, which extends the CA"
    })
    void aCaThatCannotRenewIsNamed(int age, String ca, String problem, String fix) {
        DatedSecrets.create(OLD, cluster, age);
        if (ca.equals("deleted")) {
            simulated.remove("secret/db-ca");
        } else if (ca.equals("rotating")) {
            simulated.edit(
                    "secret/db-ca", "metadata: {annotations: {" + PROGRESS + ": shop/db-ca ADD 2027-01-01T00:00:00Z}}");
        }
        assertPauses(OLD, EXTERNAL, TLS);
        assertThat(printed).contains(problem, fix);
        assertThat(events).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        // age, has the new name, rolls, flag, printed
        "0, true, true, none, ''",
        "340, true, true, none, warning",
        "366, true, true, none, invalid",
        "366, true, true, risk, invalid",
        "366, true, true, repair, warning",
        "366, true, false, none, warning",
        "0, false, true, none, invalid",
        "0, false, true, risk, warning",
        "0, false, true, allow, warning",
        "0, false, false, none, warning"
    })
    void aUsersCertificatePausesOnlyARolloutThatClientsWouldReject(
            int age, boolean hasName, boolean rolls, String flag, String word) {
        KafkaStack external = KAFKA.external(OUTSIDE);
        store(TLS, DatedSecrets.foreign((hasName ? external : KAFKA).certificateNames(), age));
        options = options(flag.equals("repair"), false, flag.equals("risk") ? "certificate-needs-names" : "other");
        String now = flag.equals("allow")
                ? external.allow("certificate-needs-names", "a proxy ends TLS").yaml()
                : EXTERNAL;
        if (word.equals("invalid")) {
            assertPauses(OLD, now, "add --repair");
        } else {
            apply(rolls ? OLD : now, now);
        }
        assertThat(printed.split(" ", -1)[0]).isEqualTo(word);
        assertThat(events).isEqualTo(word.equals("invalid") ? List.of() : List.of(ROLLOUT));
    }

    @Test
    void aSecretAmongTheManifestsIsJudgedInsteadOfTheStoredOne() {
        store(TLS, DatedSecrets.foreign(KAFKA.certificateNames(), 400));
        String secret =
                "---\n{apiVersion: v1, kind: Secret, metadata: {name: db-tls, namespace: shop}, data: {tls.crt: %s}}\n";
        assertPauses(OLD, EXTERNAL + secret.formatted(data(TLS).get("tls.crt")), TLS);
        plan(
                OLD,
                EXTERNAL
                        + secret.formatted(
                                DatedSecrets.foreign(KAFKA.external(OUTSIDE).certificateNames(), 0)
                                        .get("tls.crt")));
        assertThat(printed).isEmpty();
    }

    @Test
    void theRolloutWaitsForCertManager() {
        KafkaStack issued = KAFKA.certificateFrom(Issuer.named("company"));
        String old = issued.yaml();
        String now = issued.external(OUTSIDE).yaml();
        store(TLS, DatedSecrets.foreign(issued.certificateNames(), 0));
        assertThatThrownBy(() -> apply(old, now))
                .hasMessageContainingAll("lacks " + NEW_NAME, "describe certificate db-tls");
        assertThat(events).containsExactly("apply Certificate shop/db-tls");

        // The Certificate is in the cluster now, and nothing rolls.
        assertThatThrownBy(() -> apply(now, now)).hasMessageContaining("the manifests are applied");

        events.clear();
        hasCertManager = true;
        apply(old, now);
        assertThat(events).containsExactly("apply Certificate shop/db-tls", ROLLOUT);
    }

    @Test
    void onlyRunningServersWaitForAFirstCertificate() {
        String plain = StatefulStack.etcd("db").namespace("shop").yaml();
        String secure = Environment.only(
                        StatefulStack.etcd("db").namespace("shop").tls("db-tls"))
                .externalSecrets()
                .yaml();
        apply("", secure);
        assertThat(events).containsExactly(ROLLOUT);

        events.clear();
        hasCertManager = true;
        apply(plain, secure);
        assertThat(events)
                .containsExactly(
                        "apply Issuer shop/db-ca-self-signed",
                        "apply Certificate shop/db-ca",
                        "apply Issuer shop/db-ca",
                        "apply Certificate shop/db-tls",
                        ROLLOUT);
    }

    @Test
    void aFinishedReloadIsNeitherRepeatedNorPredictedAgain() {
        DatedSecrets.create(OLD, cluster, 0);
        Change change = Plans.between(OLD, EXTERNAL).change();
        assertThat(CertificateChange.confirmed(change, plan(OLD, EXTERNAL)::lacksNames)
                        .text())
                .contains("certificate-needs-names");
        beforeRollout = () -> {
            throw StoppedException.failed("interrupted");
        };
        assertThatThrownBy(() -> apply(OLD, EXTERNAL)).hasMessage("interrupted");
        assertThat(events).contains(RELOAD);
        plan(OLD, OLD);
        assertThat(printed).doesNotContain(TLS);
        assertThat(CertificateChange.confirmed(change, plan(OLD, EXTERNAL)::lacksNames)
                        .text())
                .doesNotContain("certificate-needs-names");
    }
}
