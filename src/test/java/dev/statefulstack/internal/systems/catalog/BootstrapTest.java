package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Passwords that a server reads only when its data is founded. */
class BootstrapTest {
    private static final String SECRET = """
            apiVersion: v1
            kind: Secret
            metadata: {name: shop-db, namespace: shop}
            data: {password: %s, other: %s}
            ---
            """;

    private static final String CLIENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: shop, namespace: shop}
            spec:
              selector: {matchLabels: {app: shop}}
              template:
                metadata: {labels: {app: shop}}
                spec:
                  containers:
                  - name: shop
                    image: registry.example.com/shop:1.0
                    env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: shop-db, key: password}}}]
            ---
            """;

    private static final String SERVER = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: shop}
            spec:
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers:
                  - name: db
                    image: %s
                    env: [%s]
            %s
            """;

    private static String server(String image, String variable) {
        return server(image, variable, "password");
    }

    private static String server(String image, String variable, String key) {
        String reference = "{name: " + variable + ", valueFrom: {secretKeyRef: {name: shop-db, key: " + key + "}}}";
        return SERVER.formatted(image, reference, "");
    }

    private static Change plan(String server, String password, String other) {
        return between(
                SECRET.formatted("b2xk", "b2xk") + CLIENT + server,
                SECRET.formatted(password, other) + CLIENT + server);
    }

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static List<String> commands(Change change) {
        List<String> commands = new ArrayList<>();
        for (Step step : change.steps()) {
            commands.addAll(step.commands());
        }
        return commands;
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            postgres:16.4,          POSTGRES_PASSWORD,          psql -U
            mysql:8.4.2,            MYSQL_ROOT_PASSWORD,        mysql -u root -p
            mariadb:11.4,           MARIADB_PASSWORD,           mariadb -u root -p
            mongo:7.0,              MONGO_INITDB_ROOT_PASSWORD, passwordPrompt()
            rabbitmq:4.1.2,         RABBITMQ_DEFAULT_PASS,      rabbitmqctl change_password
            elastic/elasticsearch:8.19.10, ELASTIC_PASSWORD,    elasticsearch-reset-password
            neo4j:5.26.1,           NEO4J_AUTH,                 cypher-shell -u neo4j --change-password
            emqx/emqx:5.8.4,        EMQX_DASHBOARD__DEFAULT_PASSWORD, emqx ctl admins passwd
            bitnami/cassandra:4.1,  CASSANDRA_PASSWORD,         cqlsh -u cassandra
            """)
    void thePasswordIsRotatedInTheServerFirstAndOnlyItsClientsRestart(String image, String variable, String command) {
        Change change = plan(server(image, variable), "bmV3", "b2xk");

        assertThat(change.verdicts())
                .extracting(Verdict::effect, Verdict::id)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(Effect.AT_RISK, "config-only-at-founding"));
        List<String> commands = commands(change);
        assertThat(commands.getFirst())
                .startsWith("kubectl -n shop exec -it db-0 -c db -- ")
                .contains(command);
        assertThat(commands.subList(1, commands.size()))
                .containsExactly(
                        "kubectl apply -f new.yaml",
                        "kubectl -n shop rollout restart deployment/shop --field-manager=flux-client-side-apply",
                        "kubectl -n shop rollout status deployment/shop");
        assertThat(change.text()).doesNotContain("bmV3", "b2xk");
    }

    /** A cookie may be in the same Secret. */
    @Test
    void anotherKeyOfTheSecretRestartsWhoReadsIt() {
        String server = SERVER.formatted(
                "rabbitmq:4.1.2",
                "{name: RABBITMQ_DEFAULT_PASS, valueFrom: {secretKeyRef: {name: shop-db, key: password}}}",
                "        volumeMounts: [{name: cookie, mountPath: /var/lib/rabbitmq/.erlang.cookie, subPath: cookie}]\n"
                        + "      volumes: [{name: cookie, secret: {secretName: shop-db, items: [{key: other, path: cookie}]}}]");

        assertThat(commands(plan(server, "b2xk", "bmV3")))
                .containsExactly(
                        "kubectl apply -f new.yaml",
                        "kubectl -n shop rollout restart statefulset/db --field-manager=flux-client-side-apply",
                        "kubectl -n shop rollout status statefulset/db");
        assertThat(commands(plan(server, "bmV3", "b2xk"))).noneMatch(command -> command.contains("statefulset/db"));
    }

    @Test
    void aPasswordInAFileIsNoOther() {
        String server = SERVER.formatted(
                "postgres:16.4",
                "{name: POSTGRES_PASSWORD_FILE, value: /run/secrets/password}",
                "        volumeMounts: [{name: secrets, mountPath: /run/secrets}]\n"
                        + "      volumes: [{name: secrets, secret: {secretName: shop-db}}]");

        assertThat(commands(plan(server, "bmV3", "b2xk"))).first().asString().contains("exec -it db-0");
    }

    /** Then the pods restart anyway, and the server keeps its password. */
    @Test
    void anotherSourceOfThePasswordChangesNothingInTheServer() {
        String secret = SECRET.formatted("b2xk", "bmV3");

        Change change = between(
                secret + server("postgres:16.4", "POSTGRES_PASSWORD", "password"),
                secret + server("postgres:16.4", "POSTGRES_PASSWORD", "other"));

        assertThat(change.verdicts())
                .extracting(Verdict::id)
                .containsExactlyInAnyOrder("config-only-at-founding", "sts-rolls");
        assertThat(commands(change)).first().asString().contains("exec -it db-0");
    }

    @Test
    void aClusterIdIsKept() {
        Change change = plan(server("apache/kafka:4.4.0", "CLUSTER_ID"), "bmV3", "b2xk");

        assertThat(change.isApplicable()).isFalse();
        assertThat(change.text()).contains("keep the cluster id");
    }
}
