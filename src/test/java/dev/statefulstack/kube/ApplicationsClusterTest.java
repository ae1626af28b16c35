package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications that share their Deployment with an autoscaler or another tool, on a real control plane. */
@Tag("extended")
class ApplicationsClusterTest {
    private static final ControlPlane CLUSTER = ControlPlane.get();
    private static final String APPLY = "statefulstack apply --yes --skip-health-checks ";

    @TempDir
    private Path folder;

    private String type(String commands) {
        ControlPlane.Result result = CLUSTER.run("cd '" + folder + "'; exec 2>&1\n" + commands);
        assertThat(result.exitCode()).as(commands + "\n" + result.out()).isZero();
        return result.out();
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    private static ApplicationStack web(String namespace) {
        return StatefulStack.deployment("web").namespace(namespace).image("example.com/web:1");
    }

    private String replicas(String namespace) {
        return type("kubectl -n " + namespace + " get deployment web -o jsonpath={.spec.replicas}");
    }

    /** No autoscaler runs here, so nothing would repair a lost count. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCountSurvivesOnlyWithTheStep(boolean isServerSide) throws IOException {
        String tool = "kubectl apply " + (isServerSide ? "--server-side --field-manager=gitops " : "") + "-f ";
        for (String way : List.of("none", "plan", "apply")) {
            String namespace = "count-" + way + "-" + isServerSide;
            write("old.yaml", web(namespace).yaml());
            write("new.yaml", web(namespace).autoscaled().yaml());
            type("kubectl create namespace " + namespace + "; " + tool + "old.yaml");

            if (way.equals("plan")) {
                String step = Procedure.of(folder.resolve("old.yaml"), folder.resolve("new.yaml"))
                        .commands()
                        .lines()
                        .findFirst()
                        .orElseThrow();
                type(step);
                type(step);
            } else if (way.equals("apply")) {
                assertThat(type(APPLY + "new.yaml")).contains("3 -> autoscaled replicas");
            }
            type(tool + "new.yaml");

            assertThat(replicas(namespace)).as(way).isEqualTo(way.equals("none") ? "1" : "3");
            assertThat(type("statefulstack plan --live new.yaml")).contains("nothing changes");
        }
    }

    @Test
    void anAutoscalerKeepsItsPodsAndContinuesAfterAStop() throws IOException {
        EtcdStack etcd = StatefulStack.etcd("etcd").namespace("scaled").replicas(1);
        ApplicationStack web = web("scaled").uses(etcd);
        write("fixed.yaml", Environment.only(etcd, web).yaml());
        write("scaled.yaml", Environment.only(etcd, web.autoscaled()).yaml());
        write("stopped.yaml", Environment.only(etcd, web.autoscaled()).stopped().yaml());
        String five =
                "\nkubectl -n scaled wait deployment/web --for=jsonpath={.spec.replicas}=5 --timeout=3m; kubectl -n scaled rollout status deployment/web";
        String pods = "kubectl -n scaled get pods -o name";
        type(APPLY + "fixed.yaml; kubectl -n scaled autoscale deployment web --min=5 --max=9" + five);
        String before = type(pods);

        assertThat(type(APPLY + "scaled.yaml"))
                .contains("5 -> autoscaled replicas")
                .doesNotContain("overwrite");
        assertThat(type(pods)).isEqualTo(before);

        // A stop that is abandoned after its first command.
        type(Procedure.of(folder.resolve("scaled.yaml"), folder.resolve("stopped.yaml"))
                .commands()
                .split(" &&", 2)[0]);
        assertThat(replicas("scaled")).isEqualTo("0");
        type(APPLY + "scaled.yaml" + five);

        type(APPLY + "stopped.yaml");
        assertThat(replicas("scaled")).isEqualTo("0");
        type(APPLY + "scaled.yaml" + five);
    }

    @Test
    void kustomizeKeepsTheApplicationsOwnSettingsAndThePlanNamesIt() throws IOException {
        write("shop.jsh", """
                var db = StatefulStack.postgresql("db").namespace("patched").replicas(1);
                emit(Environment.only(db, StatefulStack.externalApplication("orders").namespace("patched").springBoot().uses(db).env("A", "old")).secure());
                """);
        write("base.yaml", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: storefront, namespace: patched}
                spec:
                  selector: {matchLabels: {app: storefront}}
                  template:
                    metadata: {labels: {app: storefront}}
                    spec:
                      containers:
                      - name: main
                        image: example.com/orders:1
                        envFrom: [{configMapRef: {name: own, optional: true}}]
                        env: [{name: OWN, value: $(DB_HOST)}, {name: SPRING_DATASOURCE_PASSWORD, value: former}]
                """);
        type(APPLY + "shop.jsh; statefulstack patch shop.jsh --container main >connections.yaml");
        // The entry comes from the patch's header.
        type("""
                { echo 'resources: [base.yaml]'; sed -n 's/^#   //p' connections.yaml; } >kustomization.yaml
                sed -i 's/name: ".*"/name: storefront/' kustomization.yaml
                kubectl apply -k .
                """);

        assertThat(type("kubectl -n patched get deployment storefront -o 'jsonpath={..envFrom..name} {..env[*].name}'")
                        .split(" "))
                .containsSubsequence("own", "DB_HOST", "DB_PASSWORD", "SPRING_DATASOURCE_PASSWORD", "OWN");
        assertThat(type("sed -i s/old/new/ shop.jsh; statefulstack plan --live shop.jsh"))
                .contains("restart Deployment patched/storefront.");
        assertThat(type(APPLY + "shop.jsh")).contains("restart Deployment patched/storefront.");
    }

    @Test
    void aDeploymentThatBecomesExternalKeepsRunning() throws IOException {
        write("old.yaml", web("leaving").yaml());
        write(
                "new.yaml",
                StatefulStack.externalApplication("web").namespace("leaving").yaml());

        type(APPLY + "old.yaml; " + APPLY + "--prune new.yaml; kubectl -n leaving get configmap web-connections");

        assertThat(replicas("leaving")).isEqualTo("3");
    }
}
