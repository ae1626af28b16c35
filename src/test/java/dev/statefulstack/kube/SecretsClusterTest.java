package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code statefulstack secrets} and {@code Environment.externalSecrets()} against a real API server. */
class SecretsClusterTest {
    private static final ControlPlane CLUSTER = ControlPlane.get();

    @TempDir
    private Path folder;

    private Result run(String commands) {
        return CLUSTER.run("cd '" + folder + "'\n" + commands);
    }

    private String value(String secret, String key) {
        return run("kubectl -n secrets get secret " + secret + " -o 'jsonpath={.data." + key + "}' | base64 -d")
                .success();
    }

    @Test
    void createsCompletesRenewsAndRefuses() throws Exception {
        String yaml = StatefulStack.rabbitmq("mq")
                .namespace("secrets")
                .replicas(1)
                .tls("mq-tls")
                .yaml();
        Files.writeString(folder.resolve("mq.yaml"), yaml);
        assertThat(run("statefulstack secrets mq.yaml").exitCode()).isEqualTo(1);
        String created = run("statefulstack secrets --create mq.yaml").success();
        String password = value("mq", "password");
        String certificate = value("mq-tls", "tls\\.crt");
        assertThat(created).contains("created  namespace secrets").doesNotContain(password);

        run("kubectl -n secrets patch secret mq -p '{\"data\": {\"erlang-cookie\": null}}'")
                .success();
        assertThat(run("statefulstack secrets --create mq.yaml").success())
                .contains("added    secrets/mq: erlang-cookie");
        assertThat(run("statefulstack secrets --renew mq.yaml").success()).contains("renewed  secrets/mq-tls");
        assertThat(value("mq", "password")).hasSize(32).isEqualTo(password);
        assertThat(value("mq-tls", "tls\\.crt")).isNotEqualTo(certificate);

        CLUSTER.apply(yaml).success();
        Files.writeString(folder.resolve("tls.key"), value("mq-tls", "tls\\.key"));
        run("""
                openssl req -x509 -key tls.key -subj /CN=mq -days 10 -out tls.crt
                kubectl -n secrets delete secret mq-tls mq
                kubectl -n secrets create secret tls mq-tls --key tls.key --cert tls.crt
                kubectl -n secrets create -f - <<END
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-mq-5},
                 spec: {volumeName: restored, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                END
                """).success();
        assertThat(run("statefulstack doctor -n secrets").out())
                .containsPattern("warning: Secret secrets/mq-tls: tls.crt expires on \\S+, in 9 days");
        Result refused = run("statefulstack secrets --create mq.yaml");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out()).contains("refused  secrets/mq");
        assertThat(run("kubectl -n secrets get secret mq --ignore-not-found").success())
                .isEmpty();
    }

    /** Proxies such as Rancher's put a path before the API's. kubectl's own proxy removes its prefix in the same way. */
    @Test
    void updatesASecretThroughAServerUrlWithAPath() throws Exception {
        Files.writeString(
                folder.resolve("mq.yaml"),
                StatefulStack.rabbitmq("mq")
                        .namespace("secrets-path")
                        .replicas(1)
                        .yaml());
        String applied = "kubectl -n secrets-path apply view-last-applied secret/mq";
        run("""
                kubectl create namespace secrets-path
                kubectl -n secrets-path create secret generic mq --save-config --from-literal=password=chosen
                """).success();
        String before = run(applied).success();

        Result result = run("""
                kubectl proxy --port=0 --api-prefix=/k8s/clusters/c-abc/ >proxy.log &
                trap "kill $!" EXIT
                until grep -qs Starting proxy.log; do kill -0 $!; sleep 0.1; done
                export KUBECONFIG=$PWD/kubeconfig
                kubectl config set-cluster proxy --server="http://$(grep -o '127[0-9.:]*' proxy.log)/k8s/clusters/c-abc"
                kubectl config set-context proxy --cluster=proxy
                kubectl config use-context proxy
                statefulstack secrets --create mq.yaml
                kubectl apply -f mq.yaml
                kubectl -n secrets-path rollout status statefulset/mq
                statefulstack secrets --rotate mq:erlang-cookie --yes --skip-health-checks mq.yaml
                """);

        assertThat(result.success()).contains("added    secrets-path/mq: erlang-cookie", "rotated");
        assertThat(run(applied).success()).isEqualTo(before).doesNotContain("erlang-cookie");
        // The rotation has added its spare keys and its annotation, and removed them.
        assertThat(run("kubectl -n secrets-path get secret mq -o yaml").success())
                .contains("erlang-cookie")
                .doesNotContain("spare-", "statefulstack.dev/rotation");
    }

    @Test
    void aKubercThatAsksBeforeDeletingStopsNoDeletion() throws Exception {
        Files.writeString(folder.resolve("kuberc"), """
                apiVersion: kubectl.config.k8s.io/v1beta1
                kind: Preference
                defaults:
                - command: delete
                  options: [{name: interactive, default: "true"}]
                """);
        Files.writeString(
                folder.resolve("m.yaml"),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, namespace: secrets-kuberc}}");
        String withKuberc = "export KUBERC=$PWD/kuberc\n";

        assertThat(run(withKuberc + "statefulstack apply --yes m.yaml").success())
                .contains("applied");
        run(withKuberc + "kubectl delete -f m.yaml </dev/null");

        // kubectl itself obeys the file, but apply has deleted its journal and its Lease.
        assertThat(run("kubectl -n secrets-kuberc get configmaps,secrets,leases -o name")
                        .success())
                .contains("configmap/kept")
                .doesNotContain("statefulstack-apply");
    }

    /** cert-manager does not run here, so the test writes its Secret. */
    @Test
    @Tag("extended")
    void applyRenewsAwaitsOrPausesForACertificate() throws Exception {
        KafkaStack kafka = StatefulStack.kafka("db").namespace("secrets-apply").secure();
        KafkaStack external = kafka.external(ExternalAccess.loadBalancers("broker-{id}.one.example.com"));
        KafkaStack moved = kafka.external(ExternalAccess.loadBalancers("broker-{id}.two.example.com"));
        Files.writeString(folder.resolve("first.yaml"), servers(kafka));
        Files.writeString(folder.resolve("external.yaml"), servers(external));
        Files.writeString(folder.resolve("moved.yaml"), servers(moved));
        Files.writeString(folder.resolve("issued.yaml"), servers(moved.certificateFrom(Issuer.named("company"))));
        String apply = "statefulstack apply --yes --skip-health-checks ";
        String get = "kubectl -n secrets-apply get ";
        run(apply + "first.yaml").success();

        assertThat(run(apply + "external.yaml").success())
                .containsSubsequence(
                        "renew    secrets-apply/db-tls",
                        "*.one.example.com",
                        "renewed  secrets-apply/db-tls",
                        "step 1/");
        assertThat(run(get + "secret db-tls -o 'jsonpath={.data.tls\\.crt}' | base64 -d | openssl x509 -noout -text")
                        .success())
                .contains("DNS:*.one.example.com");
        assertThat(run(get + "secret db-tls -o yaml").success()).doesNotContain("statefulstack.dev/rotation");

        run(issue(external)).success();
        Result paused = run(apply + "--accept-risk external-address-changed moved.yaml");
        assertThat(paused.exitCode()).as(paused.err()).isEqualTo(3);
        assertThat(paused.out()).contains("invalid  secrets-apply/db-tls", "lacks *.two.example.com");

        assertThat(run(apply + "--accept-risk external-address-changed issued.yaml >log &\n"
                                + "until grep -qs 'Wait for the certificate in' log; do kill -0 $!; sleep 0.2; done\n"
                                + get + "certificate db-tls -o yaml | grep -c two.example.com\n"
                                + get + "statefulset db -o yaml | grep -c one.example.com\n"
                                + issue(moved) + "wait $!; cat log")
                        .success())
                .containsSubsequence(
                        "await    secrets-apply/db-tls", "Wait for the certificate in", "step 1/", "applied");
    }

    /** No container runs, so no Job would complete. */
    private static String servers(KafkaStack stack) {
        return Stream.of(stack.yaml().split("(?m)^---\n", -1))
                .filter(document -> !document.contains("\nkind: Job\n"))
                .collect(Collectors.joining("---\n"));
    }

    /** The commands that put a self-signed certificate with the stack's names into its Secret. */
    private static String issue(KafkaStack stack) {
        return """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out tls.crt -days 90 \\
                  -subj /CN=db -addext 'subjectAltName=DNS:%s' 2>/dev/null
                kubectl -n secrets-apply create secret tls db-tls --key tls.key --cert tls.crt --dry-run=client -o json |
                  kubectl -n secrets-apply patch secret db-tls --type=merge --patch-file=/dev/stdin
                """.formatted(String.join(",DNS:", stack.certificateNames()));
    }

    @Test
    void thePublishedCrdsAcceptTheGeneratedObjects() throws Exception {
        String files = Processes.run(new ProcessBuilder("src/kube/crds.sh"), Duration.ofMinutes(25))
                .out();
        assertThat(files.lines()).hasSize(5);
        // Other tests expect a cluster without these kinds, or have stand-ins for them.
        StringBuilder crds = new StringBuilder();
        for (String file : files.lines().toList()) {
            crds.append("\n---\n")
                    .append(Files.readString(Path.of(file)).replaceAll("(?m)^(  (name|group): \\S+\\.io)$", "$1.test"));
        }
        String objects = Environment.only(
                        StatefulStack.postgresql("db").namespace("default").tls("db-tls"))
                .externalSecrets()
                .stacks()
                .getFirst()
                .yaml()
                .replaceAll("(?m)^(apiVersion: \\S+\\.io)/", "$1.test/");
        Files.writeString(folder.resolve("crds.yaml"), crds);
        Files.writeString(folder.resolve("objects.yaml"), objects);
        Files.writeString(folder.resolve("wrong.yaml"), objects.replace("CreatedOnce", "Once"));
        assertThat(run("kubectl create -f crds.yaml\nkubectl wait -f crds.yaml --for=condition=Established")
                        .exitCode())
                .isZero();
        String check = "kubectl create --dry-run=server --validate=strict -f ";
        assertThat(run(check + "objects.yaml").success().lines()).hasSize(6);
        assertThat(run(check + "wrong.yaml").err()).contains("Unsupported value: \"Once\"");

        // A dry run needs namespaces that exist.
        var db = StatefulStack.postgresql("db").namespace("default").tls("db-tls");
        var orders = StatefulStack.externalApplication("orders").namespace("kube-public");
        String copies = Environment.only(db, orders.uses(db)).externalSecrets().stacks().stream()
                .filter(stack -> stack.name().equals("objects"))
                .map(stack -> stack.yaml().replaceAll("(?m)^(apiVersion: \\S+(secrets|manager)\\.io)/", "$1.test/"))
                .collect(Collectors.joining("---\n"));
        Files.writeString(folder.resolve("copies.yaml"), copies);
        assertThat(run(check + "copies.yaml").success())
                .contains("secretstore.external-secrets.io.test/db.from.default", "/db-tls.for.kube-public");
        run("kubectl delete -f crds.yaml").success();
    }
}
