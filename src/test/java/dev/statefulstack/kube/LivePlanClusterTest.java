package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.Environment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code plan --live} with the user's kubectl, on manifests that were applied and then edited by hand. */
class LivePlanClusterTest {
    private static final ControlPlane CLUSTER = ControlPlane.get();
    private static final String YAML =
            StatefulStack.cassandra("cassandra").namespace("live").replicas(3).yaml();

    @TempDir
    private Path folder;

    @BeforeAll
    static void namespace() {
        CLUSTER.run("kubectl create namespace live").success();
    }

    @BeforeEach
    void apply() {
        CLUSTER.run("kubectl -n live delete statefulset cassandra --ignore-not-found")
                .success();
        // One test adds a member, whose PVC would be drift in the others.
        CLUSTER.run("kubectl -n live delete pvc data-cassandra-3 --ignore-not-found")
                .success();
        CLUSTER.apply(YAML).success();
    }

    private String plan(String yaml) throws Exception {
        Files.writeString(folder.resolve("cassandra.yaml"), yaml);
        return run("statefulstack plan --details --fail-on none --live cassandra.yaml");
    }

    private String run(String commands) {
        return CLUSTER.run("cd '" + folder + "'\n" + commands).success();
    }

    @Test
    void whatWasAppliedIsNoDifference() throws Exception {
        assertThat(plan(YAML)).isEqualTo("nothing changes\n");
    }

    @Test
    void editsByHandAreNamedAsThePageShows() throws Exception {
        CLUSTER.run("""
                kubectl -n live scale statefulset cassandra --replicas=4
                kubectl -n live set env statefulset/cassandra -c cassandra DEBUG=1
                kubectl -n live rollout restart statefulset cassandra
                kubectl -n live label service cassandra team=data
                """).success();
        Files.createDirectories(folder.resolve("manifests/live"));
        Files.writeString(folder.resolve("manifests/live/cassandra.yaml"), YAML);
        String page = Files.readString(Path.of("src/doc/repository/plan.md")).replace("production", "live");
        Matcher output = Pattern.compile("(?s)```text\n(  Edited: .*?)```").matcher(page);
        assertThat(output.find()).isTrue();
        Matcher commands = Pattern.compile("(?s)<!-- run by LivePlanClusterTest -->\n```sh\n(.*?)```")
                .matcher(page);
        int count = 0;
        while (commands.find()) {
            assertThat(run(commands.group(1).replace("plan ", "plan --fail-on none ")))
                    .contains("~ cassandra  4 -> 3 members", "4 -> 3; cassandra-3 stops", output.group(1));
            count++;
        }
        assertThat(count).isEqualTo(2);
    }

    @Test
    void applyDeletesOnlyWhatWasRemovedAndNoticesTheWrongTarget() throws Exception {
        var db = StatefulStack.etcd("db").namespace("target").replicas(1).backup(Backup.toS3("s3://backups/a", "s3"));
        var app = StatefulStack.deployment("app").namespace("target").image("example.com/app:1");
        var renamed = StatefulStack.etcd("kv").namespace("target").replicas(1);
        Environment production = Environment.of("production", db, app.uses(db));
        Files.writeString(folder.resolve("all.yaml"), production.yaml());
        Files.writeString(
                folder.resolve("set.yaml"), production.manifests().files().get("db.statefulset.yaml"));
        Files.writeString(
                folder.resolve("staging.yaml"),
                Environment.of("staging", db, app.uses(db)).yaml());
        Files.writeString(
                folder.resolve("kv.yaml"),
                Environment.of("production", renamed, app.uses(renamed)).yaml());
        Files.writeString(folder.resolve("s.jsh"), """
                emit(Environment.of("staging", StatefulStack.etcd("db").namespace("target").replicas(1)).context("tests"));
                """);
        run("""
                kubectl create namespace target
                kubectl -n target create secret generic s3 --from-literal={access-key-id,secret-access-key,passphrase}=x
                kubectl -n target annotate secret s3 statefulstack.dev/passphrase-copied=yes
                kubectl apply -f all.yaml
                kubectl -n target rollout status statefulset/db
                """);
        String apply = "statefulstack apply --yes --skip-health-checks 2>&1 ";
        String refused = " && exit 1 || test $? = 1";

        assertThat(run(apply + "set.yaml")).contains("nothing changes", "left alone", "Service db-headless");
        assertThat(run(apply + "--prune set.yaml" + refused)).contains("add --accept-risk service-deleted,");
        assertThat(run(apply + "kv.yaml" + refused)).contains("add --accept-risk clients-move-to-empty-stack");
        assertThat(run("statefulstack secrets --create --context= s.jsh 2>&1" + refused))
                .contains("runs the environment");
        Matcher rename = Pattern.compile("first\\s+run:\\s+(.*)").matcher(run(apply + "staging.yaml" + refused));
        assertThat(rename.find()).isTrue();
        assertThat(run(rename.group(1) + " >/dev/null\n" + apply + "staging.yaml"))
                .contains("nothing changes");

        run("sed -i \"s#path='a/#path='b/#\" staging.yaml");
        assertThat(run(apply + "staging.yaml" + refused)).contains("add --accept-risk backup-location-changed");
        run(apply + "--accept-risk backup-location-changed staging.yaml");
        assertThat(run("kubectl -n target get jobs")).containsPattern("db-backup-new-location +Complete");
        // That Job has the stack's labels, but is not pruned.
        assertThat(run(apply + "--prune staging.yaml")).contains("nothing changes");

        // An earlier version of a ConfigMap makes plan list the pods, which have no owner now.
        run("""
                kubectl -n live create configmap cassandra-logging-0123456789
                kubectl -n live annotate configmap cassandra-logging-0123456789 statefulstack.dev/base-name=cassandra-logging
                kubectl -n live label configmap cassandra-logging-0123456789 app.kubernetes.io/managed-by=statefulstack
                kubectl -n live rollout status statefulset/cassandra
                kubectl -n live delete statefulset cassandra --cascade=orphan
                """);
        Files.writeString(folder.resolve("cassandra.yaml"), YAML);
        assertThat(run("statefulstack plan --details --live --prune cassandra.yaml 2>&1"))
                .contains(
                        "sts-adopts-pods", "\n1 in place, 1 created\n", "delete configmap cassandra-logging-0123456789")
                .doesNotContain("delete pod");
        run("kubectl -n live delete configmap cassandra-logging-0123456789");
    }

    @Test
    void theServerSaysWhatItRefuses() throws Exception {
        String unknown = """
                ---
                apiVersion: example.com/v1
                kind: Backup
                metadata: {name: db, namespace: live}
                """;
        String quota = """
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: client, namespace: live}
                spec: {priorityClassName: none, containers: [{name: client, image: "client:1"}]}
                """;
        assertThat(plan(YAML + unknown + quota))
                .contains("the API server responds: no matches for kind \"Backup\" in version \"example.com/v1\"")
                .contains(
                        "the API server responds: pods \"client\" is forbidden: no PriorityClass with name none was found")
                .endsWith("2 rejected, 2 created\n");
        assertThat(plan(YAML.replace("serviceName: cassandra-headless", "serviceName: other")))
                .contains("rejected  sts-immutable-field  spec.serviceName");
    }
}
