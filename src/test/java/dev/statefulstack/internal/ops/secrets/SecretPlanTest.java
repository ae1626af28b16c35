package dev.statefulstack.internal.ops.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.StackBase;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretPlanTest {
    private final Instant now = Instant.now();
    private static final String DB =
            StatefulStack.postgresql("db").namespace("shop").tls("db-tls").yaml();

    private final Map<String, Secret> secrets = new TreeMap<>();
    private final List<String> messages = new ArrayList<>();
    private String objects = "";

    private final MemoryStore store = new MemoryStore(secrets, () -> objects);

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("test", yaml).documents();
    }

    private static List<SecretNeed> needs(String yaml) {
        return SecretNeeds.in(documents(yaml), Systems.changes());
    }

    private SecretPlan plan(String yaml, int daysLater, String... ignored) {
        return new SecretPlan(needs(yaml), store, List.of(ignored), now.plus(Duration.ofDays(daysLater)));
    }

    private void create(String yaml) {
        plan(yaml, 0).create(messages::add);
    }

    private X509Certificate certificate(String secret) {
        return Pem.certificates(secrets.get(secret).text("tls.crt")).getFirst();
    }

    @Test
    void aCertificateForAnotherDomainIsReportedAndRenewed() {
        PostgreSqlStack db = StatefulStack.postgresql("db").namespace("shop").secure();
        String annotated = db.annotation("example.com/runbook", "https://wiki.svc.example.com/db")
                .yaml();
        create(db.clusterDomain("example.com").yaml());
        String ca = secrets.get("shop/db-tls").text("ca.crt");

        assertThat(plan(annotated, 0).in(State.RENEW))
                .hasSize(2)
                .allSatisfy(status -> assertThat(status.toString())
                        .contains("lacks", "*.db-headless.shop.svc.cluster.local", "secrets --renew"));
        plan(annotated, 0).renew(messages::add);

        assertThat(plan(annotated, 0).in(State.RENEW)).isEmpty();
        assertThat(Pem.names(certificate("shop/db-tls"))).contains("db.shop.svc.cluster.local");
        assertThat(secrets.get("shop/db-tls").text("ca.crt")).isEqualTo(ca);
    }

    @Test
    void aForeignCertificateWithWrongNamesGetsAWarning() {
        create(DB);
        DatedSecrets.foreign(List.of("db.shop.svc.example.com"), 0)
                .forEach((key, value) ->
                        secrets.compute("shop/db-tls", (name, secret) -> secret.with(key, Secret.decode(value))));

        assertThat(plan(DB, 0).in(State.EXISTS).toString())
                .contains(
                        "warning: the certificate lacks",
                        "db.shop.svc.cluster.local",
                        "fix: renew it where it was issued");
    }

    /** The stacks know their needs from their options; the command sees only manifests. */
    @Test
    @Tag("exhaustive")
    void manifestsShowAllThatTheStacksRequire() throws Exception {
        List<StackBase<?>> stacks = new ArrayList<>(Golden.all().values());
        stacks.add(StatefulStack.postgresql("db").namespace("a").tls("t").clusterDomain("eu.example"));
        stacks.add(StatefulStack.kafka("k")
                .namespace("a")
                .tls("t")
                .external(ExternalAccess.loadBalancers("broker.{id}.example.com"))
                .allow("kafka-external-plaintext", "behind a firewall"));
        List<String> wrong = new ArrayList<>();
        int certificates = 0;
        for (StackBase<?> stack : stacks) {
            List<Requirement> required = stack.requirements().stream()
                    .filter(each -> each.kind() == Requirement.Kind.SECRET)
                    .toList();
            Map<String, SecretNeed> found = new TreeMap<>();
            needs(required.isEmpty() ? "" : stack.yaml()).forEach(need -> found.put(need.name(), need));
            for (Requirement requirement : required) {
                SecretNeed need = found.get(requirement.name());
                for (Map.Entry<String, String> key : requirement.keys().entrySet()) {
                    String holds = key.getValue();
                    SecretNeed.Key derived = need.keys().get(key.getKey());
                    boolean isGenerated = holds.matches("the (first password|password|Erlang cookie|cluster id).*")
                            && !holds.contains("remote_monitoring_user");
                    if (isGenerated && (derived == null || derived.format() == Format.MANUAL)) {
                        wrong.add(need + " " + key);
                    }
                    if (holds.startsWith("a certificate")) {
                        certificates++;
                        List<String> names = List.of(
                                holds.replaceFirst(".* with the names ", "").split(", ", -1));
                        if (need.certificate() == null
                                || !need.certificate().names().containsAll(names)) {
                            wrong.add(need.certificate() + " lacks one of " + names);
                        } else if (!names.containsAll(need.certificate().required())) {
                            wrong.add(need + " requires " + need.certificate().required() + ", but users are told "
                                    + names);
                        }
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(certificates).isGreaterThan(20);
    }

    @Test
    void aLoginsCertificateHasItsOwnCaAndIsCopiedToItsClient() {
        String server = StatefulStack.zookeeper("zk")
                .namespace("shop")
                .secure()
                .login("orders")
                .yaml();
        String client = StatefulStack.of("orders")
                .namespace("apps")
                .image("example.com/orders:1")
                .port("http", 8080)
                .env("ZOOKEEPER", "zk.shop.svc.cluster.local:2181")
                .secretFile("/login.pem", "zk-login-orders", "tls-combined.pem")
                .secretFile("/admin.pem", "zk-admin", "tls-combined.pem")
                .yaml();
        create(server + "---\n" + client);
        X509Certificate login = certificate("shop/zk-login-orders");
        assertThat(login.getSubjectX500Principal().getName()).isEqualTo("CN=orders");
        assertThat(certificate("shop/zk-admin").getSubjectX500Principal().getName())
                .isEqualTo("CN=admin");
        assertThat(Pem.isSignedBy(login, certificate("shop/zk-logins-ca"))).isTrue();
        assertThat(Pem.isSignedBy(certificate("shop/zk-tls"), certificate("shop/zk-logins-ca")))
                .isFalse();
        assertThat(secrets).doesNotContainKey("apps/zk-admin");
        plan(server + "---\n" + client, 3300).renew(messages::add);
        assertThat(certificate("shop/zk-login-orders")).isNotEqualTo(login);
        assertThat(secrets.get("apps/zk-login-orders").text("tls-combined.pem"))
                .isEqualTo(secrets.get("shop/zk-login-orders").text("tls-combined.pem"));
    }

    @Test
    void createsWhatIsMissingOnceAndShowsNoValue() {
        store.write(Secret.empty("shop", "db", Secret.OPAQUE).with("password", "chosen-by-a-person"));
        create(DB);
        assertThat(secrets).containsOnlyKeys("shop/db", "shop/db-ca", "shop/db-tls");
        assertThat(secrets.get("shop/db").text("password")).isEqualTo("chosen-by-a-person");
        assertThat(secrets.get("shop/db").text("replication-password")).matches("[A-Za-z0-9]{32}");
        assertThat(messages).first().isEqualTo("added    shop/db: replication-password");
        Map<String, Secret> first = new TreeMap<>(secrets);
        create(DB);
        assertThat(secrets).isEqualTo(first);
        assertThat(plan(DB, 0).statuses()).extracting(SecretStatus::state).containsOnly(State.EXISTS);
        secrets.values().forEach(secret -> assertThat(messages.toString()).doesNotContain(secret.values()));
    }

    @Test
    void printWritesNothingAndSatisfiesTheManifests() {
        String printed = plan(DB, 0).print(messages::add);
        assertThat(secrets).isEmpty();
        assertThat(plan(printed + "---\n" + DB, 0).statuses())
                .extracting(SecretStatus::state)
                .containsExactly(State.PROVIDED, State.PROVIDED);
    }

    @Test
    void namesWhatOnlyAPersonHas() {
        String yaml = StatefulStack.kafka("kafka")
                .namespace("shop")
                .clusterIdFrom("kafka-id", "id")
                .envFromSecret("AWS_KEY", "backup", "key")
                .yaml();
        create(yaml);
        assertThat(secrets).containsOnlyKeys("shop/kafka-id");
        assertThat(secrets.get("shop/kafka-id").text("id")).matches("\\w[\\w-]{20}[AQgw]");
        assertThat(plan(yaml, 0).in(State.MANUAL).getFirst()).hasToString("""
                manual   shop/backup: key
                  key: variable AWS_KEY of StatefulSet kafka
                  fix: kubectl -n shop create secret generic backup --from-file=backup/key""");
    }

    @ParameterizedTest
    @CsvSource({"db.shop.svc.cluster.local, true", "db.other.svc.cluster.local, false"})
    void copiesAPasswordOnlyToAClientOfThatServer(String host, boolean isCopied) {
        create(DB + """
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: app, namespace: apps}
                spec:
                  containers:
                  - name: app
                    env:
                    - {name: HOST, value: %s}
                    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
                """.formatted(host));
        assertThat(secrets.containsKey("apps/db")).isEqualTo(isCopied);
        if (isCopied) {
            assertThat(secrets.get("apps/db").data())
                    .isEqualTo(Map.of("password", secrets.get("shop/db").data().get("password")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        // Applied before its Secrets.
        "postgresql, pvc-u1, 00:00:01, waiting, db, MISSING",
        "rabbitmq, pvc-u1, 00:00:01, waiting, db, MISSING",
        // A later pod, a retained volume, a running pod.
        "postgresql, pvc-u1, 01:00:00, waiting, db, REFUSED",
        "postgresql, restored, 00:00:01, waiting, db, REFUSED",
        "postgresql, pvc-u1, 00:00:01, running, db, REFUSED",
        // A rotation, which a bootstrap password does not allow.
        "postgresql, pvc-u1, 00:00:01, running, old, MISSING",
        "rabbitmq, pvc-u1, 00:00:01, running, old, REFUSED"
    })
    void tellsALostCredentialFromANewOne(
            String system, String volume, String podCreated, String state, String podReads, State expected) {
        objects = """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-db-0, uid: u1, creationTimestamp: "2026-01-01T00:00:00Z"}
                spec: {volumeName: %s}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: db-0, creationTimestamp: "2026-01-01T%sZ"}
                status: {containerStatuses: [{state: {%s: {}}}]}
                spec: {volumes: [{name: a, secret: {secretName: %s}}]}
                """.formatted(volume, podCreated, state, podReads);
        StackBase<?> stack = system.equals("rabbitmq") ? StatefulStack.rabbitmq("db") : StatefulStack.postgresql("db");
        String yaml = stack.namespace("shop").yaml();
        assertThat(plan(yaml, 0).in(expected)).anyMatch(status -> status.keys().contains("password"));
        if (expected == State.REFUSED) {
            assertThatThrownBy(() -> create(yaml)).hasMessageContaining("--ignore-data shop/db");
            assertThat(secrets).isEmpty();
            plan(yaml, 0, "shop/db").create(messages::add);
            assertThat(secrets).containsOnlyKeys("shop/db");
        }
    }

    @Test
    void renewsOnlyCertificatesAndExtendsTheCaWithItsKey() {
        create(DB);
        Secret passwords = secrets.get("shop/db");
        X509Certificate first = certificate("shop/db-tls");
        X509Certificate ca = certificate("shop/db-ca");
        assertThat(plan(DB, 334).in(State.RENEW)).isEmpty();
        assertThat(plan(DB, 336).in(State.RENEW).toString()).contains("tls.crt expires on", "--renew");
        assertThat(plan(DB, 366).in(State.RENEW).toString()).contains("tls.crt expired on");

        assertThat(plan(DB, 336).renew(messages::add)).isTrue();
        assertThat(plan(DB, 336).in(State.RENEW)).isEmpty();
        assertThat(certificate("shop/db-ca")).isEqualTo(ca);
        assertThat(certificate("shop/db-tls").getPublicKey()).isNotEqualTo(first.getPublicKey());
        assertThat(certificate("shop/db-tls").getSubjectX500Principal()).isEqualTo(first.getSubjectX500Principal());

        plan(DB, 3400).renew(messages::add);
        assertThat(certificate("shop/db-ca").getNotAfter()).isAfter(ca.getNotAfter());
        assertThat(Pem.isSignedBy(first, certificate("shop/db-ca"))).isTrue();
        assertThat(Pem.certificates(secrets.get("shop/db-tls").text("ca.crt")))
                .containsExactly(certificate("shop/db-ca"));
        assertThat(secrets.get("shop/db")).isSameAs(passwords);

        secrets.remove("shop/db-ca");
        assertThat(plan(DB, 3400).in(State.RENEW).toString())
                .contains("the Secret shop/db-ca with its CA is missing", "fix: restore shop/db-ca");
        assertThatThrownBy(() -> plan(DB, 3400).renew(messages::add))
                .hasMessageContaining("shop/db-ca with its CA is missing");
    }

    @ParameterizedTest
    @CsvSource({
        "db.shop.svc, DB.shop.svc, true",
        "db.shop.svc, *.shop.svc, true",
        "db.shop.svc, *.svc, false",
        "::1, 0:0:0:0:0:0:0:1, true",
        "*.db-headless.shop.svc, db-0.db-headless.shop.svc db-1.db-headless.shop.svc db-2.db-headless.shop.svc, true",
        "*.db-headless.shop.svc, db-0.db-headless.shop.svc db-1.db-headless.shop.svc db-7.db-headless.shop.svc, false",
        "*.example.com, a.example.com b.example.com c.example.com, true",
        "*.example.com, a.example.com, false"
    })
    void comparesNamesAsAClientWould(String wanted, String names, boolean isValid) {
        SecretNeed need = needs(DB).stream()
                .filter(each -> each.certificate() != null)
                .findFirst()
                .orElseThrow();
        assertThat(new CertificateNames(List.of(names.split(" ", -1)))
                        .lacking(List.of(wanted), need)
                        .isEmpty())
                .isEqualTo(isValid);
    }

    @Test
    void anUnusableCaWritesNothing() {
        store.write(Secret.empty("shop", "db-ca", Secret.OPAQUE).with("tls.crt", "no certificate"));
        assertThatThrownBy(() -> create(DB)).hasMessageContaining("shop/db-ca cannot sign certificates");
        assertThat(secrets).containsOnlyKeys("shop/db-ca");
    }

    @Test
    void membersCompleteAMutualHandshake() throws Exception {
        create(DB);
        SSLContext context = context(secrets.get("shop/db-tls"));
        for (String host : List.of("db-7.db-headless.shop.svc.cluster.local", "db-read.shop.svc", "127.0.0.1")) {
            assertThat(handshake(context, host)).isEqualTo("CN=db");
        }
        assertThatThrownBy(() -> handshake(context, "db.other.svc")).isInstanceOf(SSLHandshakeException.class);
    }

    private static SSLContext context(Secret secret) throws Exception {
        byte[] der =
                Base64.getMimeDecoder().decode(secret.text("tls.key").replaceAll("-----\\w+ PRIVATE KEY-----", ""));
        KeyStore own = KeyStore.getInstance("JKS");
        own.load(null, null);
        own.setKeyEntry(
                "own",
                KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(der)),
                new char[0],
                Pem.certificates(secret.text("tls.crt")).toArray(X509Certificate[]::new));
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "ca", Pem.certificates(secret.text("ca.crt")).getFirst());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(own, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Connects on loopback, verifies the given name, and returns whom the server has authenticated. */
    private static String handshake(SSLContext context, String host) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = context.getServerSocketFactory().createServerSocket(0, 1, loopback)) {
            ((SSLServerSocket) server).setNeedClientAuth(true);
            FutureTask<String> peer = new FutureTask<>(() -> {
                try (SSLSocket accepted = (SSLSocket) server.accept()) {
                    return accepted.getSession().getPeerPrincipal().getName();
                }
            });
            new Thread(peer).start();
            int port = server.getLocalPort();
            try (SSLSocket client =
                    (SSLSocket) context.getSocketFactory().createSocket(new Socket(loopback, port), host, port, true)) {
                SSLParameters parameters = client.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                client.setSSLParameters(parameters);
                client.startHandshake();
                return peer.get();
            }
        }
    }
}
