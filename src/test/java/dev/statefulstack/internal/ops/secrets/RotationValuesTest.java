package dev.statefulstack.internal.ops.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.secrets.RotationValues.RotationProgress;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationValuesTest {
    private static final String LOGIN = "shop/db-login-orders";

    private final Map<String, Secret> secrets = new TreeMap<>();
    private final MemoryStore store = new MemoryStore(secrets, () -> "");
    private List<Document> documents = List.of();
    private int writes;

    /** The application is in another namespace, so it has copies. */
    private void create(ServerBase<?> declared) {
        ServerBase<?> server = declared.namespace("shop").secure();
        AnyStack orders = StatefulStack.deployment("orders")
                .namespace("apps")
                .image("example.com/orders:1")
                .uses(server);
        documents =
                Snapshot.ofText("test", Environment.only(server, orders).yaml()).documents();
        new SecretPlan(SecretNeeds.in(documents, Systems.changes()), store, List.of(), Instant.now())
                .create(message -> {});
    }

    private RotationValues values(String name) {
        return new RotationValues(RotationPlan.of(documents, Systems.changes(), name), store);
    }

    /** Every second write fails, and the command starts again. The invariant holds before each write. */
    private void rotateWithFailures(String name, Runnable invariant) {
        store.beforeWrite = () -> {
            invariant.run();
            if (++writes % 2 == 0) {
                throw new UnusableInputException("interrupted");
            }
        };
        int steps = RotationPlan.of(documents, Systems.changes(), name).steps().size();
        while (true) {
            RotationValues values = values(name);
            values.check();
            try {
                RotationProgress progress = values.progress();
                for (int step = progress == null ? 0 : progress.step(); step < steps; step++) {
                    progress =
                            progress != null && progress.step() == step ? progress : values.begin(step, Instant.now());
                    values.spread(progress, secret -> {});
                }
                values.finish();
                break;
            } catch (UnusableInputException e) {
                assertThat(e).hasMessage("interrupted");
            }
        }
        invariant.run();
        assertThat(secrets.values())
                .allMatch(secret -> secret.progress().isEmpty()
                        && secret.data().keySet().stream().noneMatch(key -> key.startsWith("spare-")));
    }

    private String login(String secret, String prefix) {
        return secrets.get(secret).text(prefix + "username") + ":"
                + secrets.get(secret).text(prefix + "password");
    }

    @Test
    void aCopyAlwaysHasALoginThatTheServersAccept() {
        create(StatefulStack.postgresql("db"));
        String old = secrets.get(LOGIN).text("password");
        for (String user : List.of("orders.2", "orders.3")) {
            rotateWithFailures(
                    "db-login-orders",
                    () -> assertThat(login("apps/db-login-orders", "")).isIn(login(LOGIN, ""), login(LOGIN, "spare-")));
            assertThat(login("apps/db-login-orders", ""))
                    .matches(user + ":\\w{32}")
                    .doesNotContain(old);
        }
    }

    private boolean trusts(String truster, String presenter, String key) {
        X509Certificate presented =
                Pem.certificates(secrets.get(presenter).text(key)).getFirst();
        return Pem.certificates(secrets.get(truster).text("ca.crt")).stream()
                .anyMatch(ca -> Pem.isSignedBy(presented, ca));
    }

    @Test
    void clientsTrustTheServersThroughoutTheRotationOfTheirCa() {
        create(StatefulStack.etcd("db"));
        String members = secrets.get("shop/db-members").text("tls.crt");
        Secret old = secrets.get("shop/db-tls");

        rotateWithFailures(
                "db-ca",
                () -> assertThat(trusts("apps/db-tls", "shop/db-tls", "tls.crt"))
                        .isTrue());

        assertThat(secrets.get("apps/db-tls").data()).containsOnlyKeys("ca.crt");
        assertThat(Pem.certificates(secrets.get("apps/db-tls").text("ca.crt")))
                .hasSize(1)
                .isNotEqualTo(Pem.certificates(old.text("ca.crt")));
        assertThat(secrets.get("shop/db-members").text("tls.crt")).isEqualTo(members);
    }

    @Test
    void aCertificateThatGrantsAccessIsRevokedWithItsCa() {
        create(StatefulStack.zookeeper("db"));
        String old = secrets.get("shop/db-admin").text("ca.crt");

        rotateWithFailures(
                "db-login-orders",
                () -> assertThat(trusts("shop/db-admin", "apps/db-login-orders", "tls-combined.pem"))
                        .isTrue());

        assertThat(secrets.get("shop/db-admin").text("ca.crt")).doesNotContain(old.strip());
    }

    @Test
    void oneSecretHasOneRotationAtATime() {
        create(StatefulStack.postgresql("db"));
        values("db:password").begin(0, Instant.now());

        assertThatThrownBy(() -> values("db:replication-password").progress())
                .hasMessageContaining("--rotate shop/db:password");
    }

    @Test
    void whatAnotherOwnerManagesIsRefused() {
        create(StatefulStack.etcd("db"));
        store.write(secrets.get(LOGIN).with("spare-password", "theirs"));
        store.write(CertificateAuthority.create(Secret.empty("shop", "db-ca", Secret.TLS), Instant.now()));

        assertThatThrownBy(() -> values("db-login-orders").check())
                .hasMessageContaining("somebody else has added spare-password");
        assertThatThrownBy(() -> values("db-tls").check()).hasMessageContaining("--print-steps");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, shop/db-login-orders:password",
        "db, several credentials",
        "db-backup, backups are encrypted with it"
    })
    void aWrongNameIsExplained(String name, String message) {
        String yaml = StatefulStack.postgresql("db")
                .namespace("shop")
                .login("orders")
                .backup(Backup.toS3("s3://backups", "db-backup"))
                .yaml();

        assertThatThrownBy(() -> RotationPlan.of(Snapshot.ofText("test", yaml).documents(), Systems.changes(), name))
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n    shop/db-backup");
    }
}
