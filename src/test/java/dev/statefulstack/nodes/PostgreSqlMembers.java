package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.kube.Await;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** The members of a stack in a scenario, and a client of them. */
final class PostgreSqlMembers {
    static final PostgreSqlStack SHOP = StatefulStack.postgresql("shop").namespace("production");

    /** When each server last acknowledged a write, by its address. */
    final Map<String, Long> lastWrites = new ConcurrentHashMap<>();

    private final Scenario scenario;
    private final String name;

    PostgreSqlMembers(Scenario scenario, String name) {
        this.scenario = scenario;
        this.name = name;
    }

    /** Starts the stack {@code shop}, and a client that writes at this address. */
    static PostgreSqlMembers start(Scenario scenario, String yaml, ClientView view) throws IOException {
        scenario.start(yaml);
        PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
        members.keepWriting(view, "password");
        return members;
    }

    Client client() throws IOException {
        return scenario.shell(Patroni.SPEC.defaultImage());
    }

    static String psql(String url, String user, String password, String sql) {
        return "PGPASSWORD=" + KubectlText.word(password) + " timeout 10 psql -XAtq -U " + KubectlText.word(user) + " '"
                + url + "' -c " + KubectlText.word(sql);
    }

    /** Writes as the superuser, whose password is in this key of the stack's Secret. */
    void keepWriting(ClientView view, String key) throws IOException {
        String password = scenario.secret(name, key);
        keepWriting(client(), statement -> psql(view.libpqUrl("postgres"), "postgres", password, statement));
    }

    /** Each write has a connection of its own. The pause leaves the processor to the servers. */
    void keepWriting(Client client, UnaryOperator<String> sql) {
        client.insist(sql.apply("CREATE TABLE IF NOT EXISTS numbers (n int)"));
        scenario.keepWriting(
                number -> lastWrites.put(
                        client.ask("sleep 0.4; "
                                + sql.apply(
                                        "INSERT INTO numbers VALUES (" + number + ") RETURNING inet_server_addr()")),
                        System.nanoTime()),
                () -> client.ask(sql.apply("TABLE numbers")));
    }

    String in(String pod, String command) {
        return scenario.type("kubectl -n production exec " + pod + " -c " + name + " -- " + command)
                .strip();
    }

    String atPrimary(String database, String sql) {
        return in(name + "-0", "sh /etc/patroni/primary.sh psql -XAtq " + database + " -c " + KubectlText.word(sql));
    }

    String primary() {
        return Await.success(
                "there is a primary",
                Await.LONG,
                Scenario.PAUSE,
                () -> in(name + "-0", "patronictl list -f tsv | grep -w Leader | cut -f 2"));
    }

    /** As a part of a stage. */
    void handOverTo(String pod) {
        scenario.eventually(pod + " is the primary", () -> {
            if (!primary().equals(pod)) {
                in(pod, "patronictl switchover --force --candidate " + pod);
            }
            assertThat(primary()).isEqualTo(pod);
        });
    }

    String field(String pod, String path) {
        return scenario.type("kubectl -n production get pod " + pod + " -o jsonpath='{" + path + "}'");
    }
}
