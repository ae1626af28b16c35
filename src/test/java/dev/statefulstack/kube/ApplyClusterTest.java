package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code apply} as a process, against a real control plane. No container runs, so each {@code kubectl exec} is only logged. */
class ApplyClusterTest {
    private static final ControlPlane CLUSTER = ControlPlane.get();

    /** Logs each call. After the first one that matches {@code $SIGNAL_AFTER}, it signals the process that called it. */
    private static final String KUBECTL = """
            #!/bin/bash
            call="$*"
            echo "${call//$'\\n'/}" >>calls
            case $call in
              *' exec '*netstats) exit 1 ;;
              *' detached '*) echo; echo 'detached: 0' ;;
              *'nodetool status && echo end') echo 'UN  10.0.0.1'; echo end ;;
              *' exec '*) echo done ;;
              *) "$REAL_KUBECTL" "$@" || exit ;;
            esac
            if [[ -n $SIGNAL_AFTER && $call =~ $SIGNAL_AFTER ]] && mkdir signalled 2>/dev/null; then
              kill "-$SIGNAL" "$PPID"
              # The call does not return, or a slow machine would let apply begin the next step.
              while kill -0 "$PPID" 2>/dev/null; do sleep 0.2; done
            fi
            """;

    private static final String NEVER_READY = "statefulstack.dev/ready-after";

    private static final String SHOP = """
            var store = Backup.toS3("s3://backups/prod", "s3-keys").endpoint("https://s3.example.com").ca("s3-ca", "ca.crt");
            var db = StatefulStack.postgresql("db").namespace("NAMESPACE").replicas(3);
            var orders = StatefulStack.deployment("orders").namespace("NAMESPACE").image("example.com/orders:1").replicas(1).uses(db);
            emit(Environment.only(db, orders).secure().backup(store));
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void wrapKubectl() throws IOException {
        Path wrapper = Files.createDirectory(folder.resolve("bin")).resolve("kubectl");
        assertThat(Files.writeString(wrapper, KUBECTL).toFile().setExecutable(true))
                .isTrue();
    }

    private Result run(String commands) {
        return CLUSTER.run("cd '" + folder + "'; exec 2>&1\n" + commands);
    }

    private Result apply(String arguments) {
        return apply("", arguments);
    }

    private Result apply(String variables, String arguments) {
        return run("rm -rf signalled; : >calls; export REAL_KUBECTL=$(command -v kubectl) PATH=$PWD/bin:$PATH "
                + variables + "\nstatefulstack apply --skip-health-checks " + arguments);
    }

    private void interrupt(String signal, String after, String arguments) {
        Result result = apply("SIGNAL=" + signal + " SIGNAL_AFTER='" + after + "'", arguments);
        assertThat(result.exitCode()).as(result.out()).isEqualTo(signal.equals("KILL") ? 137 : 143);
    }

    private static String expect(int exitCode, Result result) {
        assertThat(result.exitCode()).as(result.out()).isEqualTo(exitCode);
        return result.out();
    }

    private void running(String namespace, String yaml) throws IOException {
        write(yaml);
        expect(
                0,
                run("kubectl create namespace " + namespace + "; kubectl apply -f m.yaml; kubectl -n " + namespace
                        + " rollout status statefulset"));
    }

    private void write(String yaml) throws IOException {
        Files.writeString(folder.resolve("m.yaml"), yaml);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }

    private String get(String namespace, String what) {
        return expect(0, run("kubectl -n " + namespace + " get --ignore-not-found " + what));
    }

    private void nothingIsLeft(String namespace) {
        assertThat(get(namespace, "configmaps,secrets,leases -o name")).doesNotContain("statefulstack-");
        assertThat(get(namespace, "statefulsets -o yaml")).doesNotContain("OnDelete", "held-rollout");
    }

    @Test
    void aScriptBecomesARunningDatabase() throws IOException {
        Files.writeString(
                folder.resolve("db.jsh"),
                Files.readString(Path.of("examples/postgresql.jsh")).replace("production", "apply-new"));
        assertThat(expect(3, apply("db.jsh")))
                .containsSubsequence(
                        "context: tests",
                        "+ shop  PostgreSQL 18, 3 members",
                        "in 2 steps",
                        "creates the namespace apply-new",
                        "add --yes");
        assertThat(get("apply-new", "namespace apply-new")).isEmpty();

        String printed = expect(0, apply("--yes db.jsh"));

        assertThat(printed).containsSubsequence("step 1/2", "ready: shop 3/3", "applied");
        assertThat(calls())
                .allMatch(call -> call.startsWith("--context tests ") || call.equals("config current-context"));
        String password = get("apply-new", "secret shop -o jsonpath={.data.password} | base64 -d");
        assertThat(printed + calls()).doesNotContain(password);
        nothingIsLeft("apply-new");
        assertThat(expect(0, apply("db.jsh"))).contains("nothing changes");
    }

    @Test
    @Tag("extended")
    void theFixesWorkAsPastedIntoAnEmptyCluster() throws IOException {
        Files.writeString(folder.resolve("shop.jsh"), SHOP.replace("NAMESPACE", "apply-empty"));

        String paused = expect(3, apply("--yes shop.jsh"));
        assertThat(paused)
                .containsSubsequence("Do this first", "s3-keys/access-key-id: ", "+ db", "+ orders", "Steps:");
        paste(paused, "  (kubectl .*)");
        String printed = expect(3, apply("--yes shop.jsh"));
        paste(printed, " {4}(kubectl .* annotate .*)");
        expect(0, apply("--yes shop.jsh"));

        assertThat(printed)
                .containsSubsequence(
                        "in 5 steps",
                        "generates 7 Secrets",
                        "step 1/5",
                        "step 5/5",
                        "ready: db 3/3, orders 1/1",
                        "the manifests are applied")
                .containsOnlyOnce("db-login-orders")
                .doesNotContain("Do this first");
        assertThat(printed.lines().filter(line -> line.matches(".* (created|added) +apply-empty/.*")))
                .hasSize(7);
        assertThat(printed.lines().takeWhile(line -> !line.matches(" +\\d+:\\d+ .*")))
                .hasSizeLessThan(24)
                .allMatch(line -> line.length() <= 80);
    }

    /** {@code secrets --create} makes the store's Secret with its passphrase, so the keys must be added to that one. */
    @Test
    @Tag("extended")
    void theStepsOfPlanWorkAsPastedIntoAnEmptyCluster() throws IOException {
        Files.writeString(folder.resolve("shop.jsh"), SHOP.replace("NAMESPACE", "plan-empty"));

        String plan = expect(1, run("statefulstack plan --live shop.jsh"));
        paste(plan, "  (statefulstack generate .*)| {5}(kubectl .* create namespace .*)");
        Matcher secrets = Pattern.compile("To generate them: (.*)").matcher(plan);
        assertThat(secrets.find()).as(plan).isTrue();
        String created = expect(1, run(secrets.group(1)));
        paste(created, "  fix: (kubectl .*)");
        expect(0, run(new Procedure(plan).commands().replaceFirst(".* create namespace .*", "")));

        assertThat(get("plan-empty", "secret s3-keys -o jsonpath={.data}"))
                .contains("access-key-id", "secret-access-key", "passphrase");
        assertThat(expect(0, run("statefulstack plan --live shop.jsh"))).endsWith("nothing changes\n");
        assertThat(
                        expect(
                                0,
                                run(
                                        "kubectl -n plan-empty rollout status statefulset/db; statefulstack doctor shop.jsh || true")))
                .contains("plan-empty/db");

        Files.writeString(folder.resolve("shop.jsh"), SHOP.replace("NAMESPACE", "secrets-empty"));
        paste(expect(1, run("statefulstack secrets shop.jsh")), "  fix: (kubectl .*)");
        expect(0, run("statefulstack secrets --create shop.jsh"));
    }

    /** Runs the lines that match, in order and unchanged, after it has saved the values that they read. */
    private void paste(String printed, String command) {
        String commands = Pattern.compile("(?m)^(?:" + command + ")$")
                .matcher(printed)
                .results()
                .map(line -> line.group(1) != null ? line.group(1) : line.group(2))
                .collect(Collectors.joining("\n"));
        assertThat(commands).as(printed).isNotEmpty();
        expect(
                0,
                run("mkdir -p s3-ca s3-keys; printf x | tee s3-ca/ca.crt s3-keys/{access-key-id,secret-access-key}\n"
                        + commands));
    }

    @Test
    void disksGrowAfterAKillBetweenTheDeletionAndTheApply() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-disks");
        running("apply-disks", stack.storage("10Gi").yaml());
        String pods = get("apply-disks", "pods -o jsonpath={..metadata.uid}");
        write(stack.storage("20Gi").yaml());

        interrupt("KILL", "cascade=orphan", "--yes m.yaml");
        assertThat(get("apply-disks", "statefulsets")).isEmpty();
        assertThat(expect(0, apply("--yes m.yaml"))).contains("continues at step 2", "for the lock of");

        assertThat(calls()).noneMatch(call -> call.contains("patch pvc"));
        assertThat(get("apply-disks", "pvc -o jsonpath={..capacity.storage}")).isEqualTo("20Gi 20Gi 20Gi");
        assertThat(get("apply-disks", "pods -o jsonpath={..metadata.uid}")).isEqualTo(pods);
        nothingIsLeft("apply-disks");
    }

    @Test
    void theStepAfterTheManifestsWaitsForItsFlag() throws IOException {
        KafkaStack kafka =
                StatefulStack.kafka("kafka").namespace("apply-upgrade").replicas(3);
        running("apply-upgrade", kafka.image("apache/kafka:4.3.1").yaml());
        write(kafka.yaml());

        interrupt("TERM", "kafka-2/eviction", "--yes m.yaml");
        assertThat(get("apply-upgrade", "leases")).isEmpty();
        assertThat(expect(3, apply("--yes --delete-data m.yaml"))).contains("paused before step 2", "--end-rollback");
        assertThat(calls()).noneMatch(call -> call.contains("kafka-features") || call.contains("kafka-2/eviction"));
        assertThat(get("apply-upgrade", "configmaps -l statefulstack.dev/operation -o yaml"))
                .contains("apply.arguments: --end-rollback")
                .doesNotContain("kafka-features");

        expect(0, apply("--yes --end-rollback m.yaml"));
        assertThat(calls()).filteredOn(call -> call.contains("kafka-features")).hasSize(1);
        nothingIsLeft("apply-upgrade");
    }

    @Test
    @Tag("extended")
    void editedOrOutdatedProgressIsNotFollowed() throws IOException {
        CassandraStack ring =
                StatefulStack.cassandra("ring").namespace("apply-edited").initialReplicas(3);
        running("apply-edited", ring.replicas(4).yaml());
        write(ring.replicas(3).yaml());
        interrupt("TERM", "decommission", "--yes m.yaml");
        expect(0, run("""
                kubectl -n apply-edited patch -p '{"data": {"apply.steps": "apply"}}' \\
                  "$(kubectl -n apply-edited get configmaps -l statefulstack.dev/operation -o name)"
                """));

        assertThat(expect(1, apply("--yes m.yaml"))).contains("was edited");
        assertThat(expect(3, apply("--yes --accept-risk unfinished-operation m.yaml")))
                .contains("add --delete-data");
        assertThat(calls()).anyMatch(call -> call.contains("decommission"));

        // The member is back, so deleting its PVC is no longer the next step.
        expect(0, run("kubectl -n apply-edited scale statefulset ring --replicas=4"));
        assertThat(expect(3, apply("--delete-data m.yaml")))
                .contains("abandons the unfinished apply")
                .doesNotContain("continues at");
    }

    @Test
    void aFailedRolloutIsDiagnosedAndItsRevertIsNotBlocked() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-revert");
        running("apply-revert", stack.yaml());
        write(stack.podAnnotation(NEVER_READY, "never").yaml());
        interrupt("TERM", "zk-2/eviction", "--yes m.yaml");
        expect(0, run("""
                until kubectl -n apply-revert get pod zk-2 -o yaml >pod.yaml \\
                  && grep -q 'ready-after: never' pod.yaml && grep -q 'phase: Running' pod.yaml; do sleep 1; done
                kubectl -n apply-revert wait statefulset/zk --for='jsonpath={.status.readyReplicas}=2' --timeout=10m
                """));
        assertThat(expect(1, apply("--yes --timeout 1s m.yaml")))
                .contains(
                        "$ statefulstack doctor",
                        "zk-2",
                        "stopped at step 1: no progress",
                        "the rollout is held",
                        "rollback: ");
        assertThat(run("statefulstack plan --live m.yaml").out()).doesNotContain("updateStrategy");

        write(stack.yaml());
        assertThat(expect(0, apply("--yes m.yaml"))).contains("continuing, because");
        nothingIsLeft("apply-revert");
    }

    @Test
    void aRotationRestartsClientsOfOtherManifestsAndPausesForTheRest() throws IOException {
        write(StatefulStack.etcd("db")
                .namespace("rotate")
                .replicas(1)
                .secure()
                .login("orders")
                .yaml());
        expect(0, apply("--yes m.yaml"));
        expect(0, run("""
                kubectl -n rotate create deployment other --image=example.com/other:1 --replicas=0
                kubectl -n rotate set env deployment/other --from=secret/db-login-orders
                """));
        String old = get("rotate", "secret db-login-orders -o jsonpath={.data.password} | base64 -d");
        // These pods have no server to ask.
        String rotate = "statefulstack secrets --rotate db-login-orders --accept-risk permissions-lost --pause m.yaml";
        assertThat(expect(3, run(rotate))).contains("Restart Deployment rotate/other", "add --yes");

        assertThat(expect(3, run(rotate + " --yes")))
                .contains("paused after step 2")
                .doesNotContain(old);
        assertThat(get("rotate", "secret db-login-orders -o jsonpath={.data.spare-password} | base64 -d"))
                .isEqualTo(old);
        assertThat(get("rotate", "deployment other -o yaml")).contains("restartedAt");

        assertThat(expect(0, run(rotate + " --yes"))).contains("Revoke", "rotated");
        assertThat(get("rotate", "secret db-login-orders -o jsonpath={.data.username} | base64 -d"))
                .isEqualTo("orders.2");
        assertThat(get("rotate", "secret db-login-orders -o yaml"))
                .doesNotContain("spare-", "statefulstack.dev/rotation");
        nothingIsLeft("rotate");
    }

    /** Like Rancher, {@code kubectl proxy} serves the API below a path. {@code -Dkubectl.oldest=FILE} selects another old kubectl. */
    @Test
    @Tag("extended")
    void aRolloutWorksBehindAProxyWithAPath() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-proxy");
        running("apply-proxy", stack.yaml());
        String oldest = System.getProperty("kubectl.oldest", "");
        if (oldest.isEmpty()) {
            expect(0, CLUSTER.run("bash src/kube/programs.sh build kubectl-oldest"));
            oldest = String.valueOf(ApiServer.path("kubectl-oldest"));
        }

        for (String kubectl : List.of("'" + oldest + "'", "$(command -v kubectl)")) {
            stack = stack.podAnnotation("example.com/round", kubectl.startsWith("$") ? "newest" : "oldest");
            write(stack.yaml());
            String printed = expect(0, run("""
                    : >proxy.log
                    kubectl proxy --port=0 --api-prefix=/k8s/clusters/c-1/ >proxy.log 2>&1 &
                    proxy=$!
                    trap 'kill $proxy' EXIT
                    until grep -q 'Starting to serve' proxy.log; do kill -0 $proxy; sleep 0.2; done
                    export KUBECONFIG=$PWD/proxied KUBECACHEDIR=$PWD/cache REAL_KUBECTL=%s
                    kubectl config set-cluster proxied --server="http://$(sed -n 's/^Starting to serve on //p' proxy.log)/k8s/clusters/c-1"
                    kubectl config set-context proxied --cluster=proxied
                    kubectl config use-context proxied
                    : >calls
                    export PATH=$PWD/bin:$PATH
                    statefulstack apply --skip-health-checks --yes m.yaml
                    """.formatted(kubectl)));

            assertThat(printed).contains("replacing zk-0", "replacing zk-1", "replacing zk-2");
            assertThat(calls()).anyMatch(call -> call.contains("/pods/zk-2/eviction"));
            nothingIsLeft("apply-proxy");
        }
    }

    /** Each change removes a key, which kubectl does only if it knows the last manifest. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anObjectOutgrowsClientSideApplyAndShrinksAgain(boolean isByHand) throws IOException {
        String namespace = "apply-large-" + isByHand;
        expect(0, run("kubectl create namespace " + namespace));
        String keys = "configmap files -o go-template='{{range $key, $_ := .data}}{{$key}}{{end}}'";

        for (String change : List.of("ab 10", "bcd 200000", "cd 200000", "de 10", "e 10", "fg 500000")) {
            String[] words = change.split(" ", 2);
            write(words[0].chars()
                    .mapToObj(key -> "  " + (char) key + ": " + "x".repeat(Integer.parseInt(words[1])) + "\n")
                    .collect(Collectors.joining(
                            "",
                            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: files, namespace: " + namespace
                                    + "}\ndata:\n",
                            "")));

            expect(
                    0,
                    isByHand
                            ? run(new Procedure(expect(0, run("statefulstack plan --live --details m.yaml")))
                                    .commands())
                            : apply("--yes m.yaml"));

            assertThat(get(namespace, keys)).as(change).isEqualTo(words[0]);
            assertThat(expect(0, run("statefulstack plan --live m.yaml"))).endsWith("nothing changes\n");
        }
    }

    @Test
    @Tag("extended")
    void aLargeWorkloadIsCreatedAndChanged() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-large-set");
        for (String name : List.of("A", "B", "C")) {
            stack = stack.env(name, "x".repeat(100_000));
        }

        for (ZooKeeperStack version : List.of(stack, stack.cpu("3"))) {
            write(version.yaml());

            assertThat(expect(0, apply("--yes m.yaml"))).contains("ready: zk 3/3");
            assertThat(expect(0, apply("m.yaml"))).contains("nothing changes");
        }
        nothingIsLeft("apply-large-set");
    }

    @Test
    void refusalsChangeNothing() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-refused");
        running("apply-refused", stack.yaml());
        write(stack.replicas(5).yaml());
        assertThat(expect(1, apply("--yes m.yaml"))).contains("must not be applied");

        write(stack.yaml() + "---\napiVersion: v1\nkind: Secret\nmetadata: {name: zk, namespace: apply-refused}\n"
                + "stringData: {password: 'ENC[AES256_GCM,data:AAAA,type:str]'}\n");
        assertThat(expect(1, apply("--yes m.yaml"))).contains("has encrypted values");

        write(stack.memory("3Gi").yaml());
        expect(0, run("kubectl -n apply-refused label statefulset zk kustomize.toolkit.fluxcd.io/name=apps"));
        assertThat(expect(1, apply("--yes m.yaml"))).contains("Flux manages StatefulSet apply-refused/zk");
        assertThat(expect(1, apply("--yes --ignore-gitops --done 123abc m.yaml")))
                .contains("not a step of this plan");
        assertThat(expect(2, apply("--timeout 5 m.yaml"))).contains("is not a duration");

        assertThat(get("apply-refused", "statefulset zk -o jsonpath={.metadata.generation}"))
                .isEqualTo("1");
        nothingIsLeft("apply-refused");
    }

    @Test
    @Tag("extended")
    void aManualStepPausesUntilItIsDone() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-manual");
        running("apply-manual", stack.image("zookeeper:3.8.4").yaml());
        write(stack.yaml());
        Matcher done = Pattern.compile("paused before step 1: it needs a person.* (--done \\w+)")
                .matcher(expect(3, apply("--yes m.yaml")));
        assertThat(done.find()).isTrue();
        nothingIsLeft("apply-manual");

        assertThat(expect(0, apply("--yes " + done.group(1) + " m.yaml"))).contains("skipped", "ready: zk 3/3");
    }

    /** A full stop is the procedure with the worst state in between: no pod at all. */
    @Test
    @Tag("extended")
    void aFullStopContinuesAfterEachOfItsCommands() throws IOException {
        ZooKeeperStack stack = StatefulStack.zookeeper("zk").namespace("apply-stop");
        running("apply-stop", stack.yaml());
        write(stack.replicas(4).yaml());
        for (String call : List.of("replicas=0", "for=delete", "rollout status", "get.*statefulset/zk")) {
            interrupt("TERM", call, "--yes --accept-risk sts-even-voters m.yaml");
        }
        assertThat(expect(0, apply("--yes m.yaml"))).contains("continues at step", "ready: zk 4/4");
        nothingIsLeft("apply-stop");
    }
}
