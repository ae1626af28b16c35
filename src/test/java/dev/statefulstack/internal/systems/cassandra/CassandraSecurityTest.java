package dev.statefulstack.internal.systems.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.stack.Environment;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** TLS, authentication and logins of a Cassandra stack. */
class CassandraSecurityTest {
    private static final CassandraStack OPEN = StatefulStack.cassandra("db").namespace("shop");
    private static final CassandraStack SECURE = OPEN.secure().login("orders").clientsFrom("shop");
    private static final CassandraStack TWO_CENTERS = SECURE.syncWaves()
            .dataCenter("east", dc -> dc.racks("a", "b", "c").replicas(6))
            .dataCenter("west", dc -> dc.replicas(2));

    @Test
    void secureStacksHaveNoWarnings() {
        Environment all = Environment.only(SECURE.config("client_encryption_options.protocol", "TLSv1.3"));
        assertThat(Stream.of(all, all.openShift(), all.development(), Environment.only(OPEN.tls("mine")))
                        .flatMap(environment -> environment.manifests().findings().stream()))
                .allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @Test
    void tlsAloneEncryptsOnlyClientTraffic() {
        assertThat(OPEN.tls("mine").yaml())
                .contains("client_encryption_options:", "secretName: mine")
                .doesNotContain("server_encryption_options", "PasswordAuthenticator", "kind: Job");
    }

    @Test
    void anOpenStackCreatesTheKeyspaceWithoutAnySecret() {
        assertThat(OPEN.insecure().login("order-mails").yaml())
                .contains("\"secure\": false", "\"keyspace\": \"order_mails\"")
                .doesNotContain("secretName");
        assertThat(OPEN.insecure()
                        .login("orders")
                        .config("authenticator", "PasswordAuthenticator")
                        .yaml())
                .doesNotContain("kind: Job");
    }

    @Test
    void clientsGetTheCaAndTheirLogin() {
        ClientView view = SECURE.clientView();
        assertThat(view.ca()).hasToString("key ca.crt of Secret db-tls");
        assertThat(view.username("orders")).hasToString("key username of Secret db-login-orders");
        assertThat(view.password("admin")).hasToString("key password of Secret db-admin");
    }

    @Test
    void certManagerWritesTheKeyAndTheCertificateIntoOneFile() {
        assertThat(SECURE.certificateFrom(Issuer.named("ca")).yaml()).contains("CombinedPEM", "PKCS8");
    }

    @Test
    void replicationAndCertificateCoverEveryDataCenter() {
        assertThat(TWO_CENTERS.yaml()).contains("\"replication\": {\"east\": 3, \"west\": 2}");
        assertThat(TWO_CENTERS.certificateNames())
                .contains("db-east.shop.svc.cluster.local", "*.db-west-headless.shop.svc.cluster.local");
    }

    @Test
    void theJobIsInTheWaveOfTheLastRack() {
        assertThat(TWO_CENTERS.yaml().split("(?m)^---\n", -1))
                .filteredOn(object -> object.contains("\nkind: Job\n"))
                .singleElement()
                .asString()
                .contains("sync-wave: \"4\"");
    }

    @Test
    void theStrongestGrantOfAKeyspaceWins() {
        assertThat(SECURE.login("mailer", Grant.write("a-b"), Grant.read("a_b"), Grant.read("mailer"))
                        .yaml())
                .contains("{\"a_b\": [\"MODIFY\", \"SELECT\"], \"mailer\": [\"ALTER\",");
    }

    @Test
    void aNewLoginRestartsNoNode() {
        assertThat(plan(SECURE, SECURE.login("mailer")))
                .contains("db-reconcile")
                .doesNotContain("StatefulSet");
    }

    @Test
    void anotherPasswordOfTheAdministratorMustBeStoredFirst() {
        assertThat(plan(SECURE, SECURE.adminPassword("other", "password"))).contains("ALTER ROLE admin");
    }

    @Test
    void tlsOnARunningClusterLocksClientsOut() {
        assertThat(plan(OPEN, OPEN.tls("mine"))).contains("clients need TLS");
    }

    private static String plan(CassandraStack old, CassandraStack now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()))
                .text();
    }
}
