package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.PostgreSqlMembers.psql;
import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.NO_TLS;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.plan.ClientView;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A client of the secure stack {@code shop}, whose login {@code mailer} may read the database of the login {@code orders}. */
final class PostgreSqlLoginClient {
    private static final int SQL = 5432;
    private static final int API = 8008;
    private static final String IN_MEMBER = "kubectl -n production exec shop-0 -c shop -- ";

    /** The paths of a certificate and its key in a member, without their extensions. */
    private static final String OF_MEMBERS = "/var/run/postgresql/members-tls";

    private static final String OF_CLIENTS_CA = "/var/run/postgresql/tls";

    private final Scenario scenario;
    private final PostgreSqlMembers members;
    private final ClientView view;
    private final Client client;
    private final Map<String, String> passwords = new ConcurrentHashMap<>();

    PostgreSqlLoginClient(Scenario scenario, PostgreSqlMembers members, ClientView view) throws IOException {
        this.scenario = scenario;
        this.members = members;
        this.view = view;
        client = members.client();
        client.ask("echo " + scenario.type("kubectl -n production get secret shop-tls -o 'jsonpath={.data.ca\\.crt}'")
                + " | base64 -d >/tmp/ca.crt");
    }

    private String command(ClientView address, String login, String database, String sql) {
        String password = passwords.computeIfAbsent(login, name -> scenario.secret("shop-login-" + name, "password"));
        return psql(address.libpqUrl(database) + "&sslrootcert=/tmp/ca.crt", login, password, sql);
    }

    String as(String login, String database, String sql) {
        return client.ask(command(view, login, database, sql));
    }

    void keepWriting() {
        members.keepWriting(client, sql -> command(view, "orders", "orders", sql));
        assertThat(as("orders", "orders", "SELECT tableowner FROM pg_tables WHERE tablename = 'numbers'"))
                .isEqualTo("orders:owner");
    }

    void checkRefusals() {
        as("orders", "orders", "CREATE TABLE markers (marker text)");
        String own = command(view, "orders", "orders", "SELECT");
        Runnable connect = () -> client.ask(own);
        new Refusals(scenario, "shop")
                .clients(SQL)
                .startTls(SQL, "postgres")
                .membersApi(API)
                .refuses(NO_TLS, SQL, connect, () -> client.ask(own.replace("verify-full", "disable")), "no encryption")
                .refuses(
                        NO_PASSWORD,
                        SQL,
                        connect,
                        () -> client.ask(own.replaceFirst("PGPASSWORD=\\S+", "")),
                        "no password supplied")
                .refuses(
                        OTHER_USER,
                        SQL,
                        connect,
                        () -> as("orders", "mailer", "SELECT"),
                        "permission denied for database")
                .refuses(
                        OTHER_USER,
                        SQL,
                        () -> client.ask(command(view.forReads(), "mailer", "orders", "TABLE markers")),
                        () -> as("mailer", "orders", "DELETE FROM markers"),
                        "permission denied for table")
                .refuses(OTHER_USER, SQL, replicate(OF_MEMBERS, "true"), replicate(OF_CLIENTS_CA, "true"), "unknown ca")
                .refuses(
                        NO_PASSWORD,
                        SQL,
                        replicate(OF_MEMBERS, "true"),
                        replicate("/none", "true"),
                        "valid client certificate")
                .refuses(
                        OTHER_USER,
                        SQL,
                        replicate(OF_MEMBERS, "database dbname=postgres"),
                        replicate(OF_MEMBERS, "database dbname=orders"),
                        "rejects connection")
                .refuses(NO_PASSWORD, API, reload(OF_MEMBERS, true), reload(OF_MEMBERS, false), "401")
                .refuses(NO_PASSWORD, API, reload(OF_MEMBERS, true), reload("", true), "403")
                .refuses(
                        OTHER_USER,
                        API,
                        reload(OF_MEMBERS, true),
                        reload(OF_CLIENTS_CA, true),
                        "(?i)unknown.ca|reset|EOF|broken pipe")
                .encrypts(marker -> as("orders", "orders", "INSERT INTO markers VALUES ('" + marker + "')"), SQL)
                .check();
    }

    /** With the right password. */
    private static String replicate(String certificate, String replication) {
        return IN_MEMBER
                + "sh -c 'PGPASSWORD=$(cat /etc/patroni/password-1/*) psql -Xc IDENTIFY_SYSTEM \"host=127.0.0.1 user=standby"
                + " sslmode=require sslcert=%1$s.crt sslkey=%1$s.key replication=%2$s\"'"
                        .formatted(certificate, replication);
    }

    private static String reload(String certificate, boolean withPassword) {
        return IN_MEMBER + """
                python3 -c 'import base64, json, os, ssl, sys, urllib.request as u
                tls = ssl.create_default_context(cafile="%s/ca.crt")
                if sys.argv[1]: tls.load_cert_chain(sys.argv[1] + ".crt", sys.argv[1] + ".key")
                user = "{username}:{password}".format(**json.load(open(os.environ["PATRONICTL_CONFIG_FILE"]))["restapi"]["authentication"])
                headers = {"Authorization": "Basic " + base64.b64encode(user.encode()).decode()} if sys.argv[2] == "true" else {}
                try: u.urlopen(u.Request("https://127.0.0.1:8008/reload", b"", headers), context=tls)
                except OSError as error: sys.exit(str(error))' '%s' %s
                """.formatted(SecurePaths.MEMBERS, certificate, withPassword);
    }

    /** After {@link Scenario#secrets}, for a pod that has not restarted since. */
    void awaitRenewedCertificate(String pod) {
        String serial = scenario.type("openssl x509 -noout -serial -in tls.crt").strip();
        scenario.eventually(
                pod + " shows the new certificate",
                () -> assertThat(client.ask("openssl s_client -starttls postgres -connect " + pod
                                + ".shop-headless:5432 2>/dev/null | openssl x509 -noout -serial"))
                        .isEqualTo(serial));
    }
}
