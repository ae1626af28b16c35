package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ApiServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A chart from {@code helm create} uses a secure PostgreSQL with nothing but the patch. */
@Tag("extended")
class ApplicationsFromHelmNodesTest {
    private static final String OTHER = "helm-web";

    /** The manual's two lines, and a program for the image, which is that of the server because it has psql. */
    private static final String CHART = """
            helm create orders
            sed -i '/imagePullPolicy:/r /dev/stdin' orders/templates/deployment.yaml <<'END'
                      env: {{ toJson .Values.env }}
                      envFrom: {{ toJson .Values.envFrom }}
                      command: [bash, -c, {{ toJson .Values.program }}]
            END
            """;

    @Test
    void theChartWorksThroughTwoRotations() throws IOException {
        RealNodes.outside("bash", "src/kube/programs.sh", "build", "helm");
        String helm = "helm() { '" + ApiServer.path("helm") + "' \"$@\"; }\n";
        try (Scenario scenario = new Scenario("postgresql")) {
            scenario.file("shop.jsh", """
                    var db = StatefulStack.postgresql("db").namespace("production");
                    var orders = StatefulStack.externalApplication("orders").login("orders").springBoot().uses(db);
                    emit(Environment.only(db, orders.namespace("production"),
                            orders.namespace("%s").podSelector("app.kubernetes.io/instance", "orders")).secure().development());
                    """.formatted(OTHER));
            scenario.file("manifests.yaml", scenario.type("statefulstack run shop.jsh"));
            try {
                scenario.type(Namespace.create().replace(Namespace.NAME, OTHER));
                new Applies(scenario).run();
                String[] image = scenario.kubectl("get pod db-0 -o jsonpath={.spec.containers[0].image}")
                        .split(":", -1);
                // Each write opens a connection. A pod exits at the first one that fails.
                scenario.file("values.yaml", """
                        image: {repository: %s, tag: %s}
                        livenessProbe: null
                        readinessProbe: {httpGet: null, exec: {command: [test, -e, /dev/shm/ready]}, periodSeconds: 2, timeoutSeconds: 10}
                        podSecurityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                        program: |
                          trap exit TERM
                          export PGUSER=$SPRING_DATASOURCE_USERNAME PGPASSWORD=$SPRING_DATASOURCE_PASSWORD
                          until psql "$DB_URL" -c 'CREATE TABLE IF NOT EXISTS writes (pod text, who text)'; do sleep 1; done
                          while psql "$DB_URL" -Atc "INSERT INTO writes VALUES ('$HOSTNAME', session_user) RETURNING who"; do touch /dev/shm/ready; sleep 1; done
                        """.formatted(image[0], image[1]));
                scenario.type(helm + CHART);
                for (String namespace : List.of(Namespace.NAME, OTHER)) {
                    scenario.type(
                            helm + "statefulstack patch shop.jsh --tool helm --application " + namespace + "/orders >"
                                    + namespace + ".yaml\n" + "helm install orders orders --wait -f values.yaml -n "
                                    + namespace + " -f " + namespace + ".yaml");
                }
                checkAccess(scenario);
                String user = checkUser(scenario);
                for (int rotation = 0; rotation < 2; rotation++) {
                    scenario.type("statefulstack secrets --rotate production/db-login-orders --yes manifests.yaml");
                    scenario.type(helm + "helm upgrade orders orders --wait --reuse-values -n " + OTHER);
                    String former = user;
                    user = checkUser(scenario);
                    assertThat(user).isNotEqualTo(former);
                }
                checkEnvFile(scenario, user);
                assertThat(scenario.type("statefulstack plan --live manifests.yaml"))
                        .contains("nothing changes");
                assertThat(scenario.type("statefulstack status manifests.yaml --timeout=180s"))
                        .contains("db");
            } finally {
                scenario.run("kubectl delete namespace --wait=false " + OTHER);
            }
        }
    }

    private static void checkAccess(Scenario scenario) {
        assertThat(scenario.kubectl("exec deployment/orders -- bash -c 'ls ${DB_CA_FILE%/*}'"))
                .isEqualTo("ca.crt\n");
        assertThat(scenario.type("kubectl -n " + OTHER
                        + " get secret db-tls -o go-template='{{range $key, $_ := .data}}{{$key}}{{end}}'"))
                .isEqualTo("ca.crt");
    }

    /** Checks that the pods write as the Secret's user, and that no write of any pod has failed. Returns that user. */
    private static String checkUser(Scenario scenario) {
        String user = scenario.secret("db-login-orders", "username");
        for (String namespace : List.of(Namespace.NAME, OTHER)) {
            assertThat(scenario.type("kubectl -n " + namespace + " logs deployment/orders")
                            .lines())
                    .contains(user);
        }
        assertThat(scenario.type(
                                "kubectl get events -A --field-selector=reason=Started -o jsonpath='{range .items[*]}{.involvedObject.name} {.count}{\"\\n\"}{end}'")
                        .lines())
                .filteredOn(line -> line.startsWith("orders-"))
                .as("container starts, also of replaced pods")
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .allMatch(line -> line.endsWith(" 1"));
        return user;
    }

    private static void checkEnvFile(Scenario scenario, String user) {
        String connect = """
                until grep -qs '^env:' forward.out; do kill -0 $forward; sleep 0.2; done
                stat -c 'mode %a' db.env
                cat >Query.java <<'END'
                class Query {
                    public static void main(String[] none) throws Exception {
                        var env = System.getenv();
                        var row = java.sql.DriverManager.getConnection(env.get("SPRING_DATASOURCE_URL"), env.get("SPRING_DATASOURCE_USERNAME"),
                                env.get("SPRING_DATASOURCE_PASSWORD")).createStatement().executeQuery("SELECT session_user FROM writes");
                        row.next();
                        System.out.println("JDBC as " + row.getString(1));
                    }
                }
                END
                (set -a; . ./db.env; java -cp "$driver/*" Query.java)
                """;
        String options =
                "db -n production --timeout=180s --login orders --env-file db.env --application " + OTHER + "/orders";

        assertThat(scenario.type(LoginChecks.localClient("postgresql")
                        + DailyChecks.FORWARD.formatted(NamespaceAdmin.JAVA, options, connect)))
                .contains("mode 600", "JDBC as " + user + "\n")
                .doesNotContain(scenario.secret("db-login-orders", "password"));
        assertThat(scenario.folder.resolve("db.env")).doesNotExist();
    }
}
