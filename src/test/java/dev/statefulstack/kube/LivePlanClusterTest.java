package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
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
        CLUSTER.apply(YAML).success();
    }

    private String plan(String yaml) throws Exception {
        Files.writeString(folder.resolve("cassandra.yaml"), yaml);
        return run("statefulstack plan --fail-on none --live cassandra.yaml");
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
        String page = Files.readString(Path.of("src/doc/plan.md")).replace("production", "live");
        Matcher output = Pattern.compile("(?s)```text\n(  edited .*?)```").matcher(page);
        assertThat(output.find()).isTrue();
        Matcher commands = Pattern.compile("(?s)<!-- run by LivePlanClusterTest -->\n```sh\n(.*?)```")
                .matcher(page);
        int count = 0;
        while (commands.find()) {
            assertThat(run(commands.group(1).replace("plan ", "plan --fail-on none ")))
                    .contains("    4 -> 3; cassandra-3 stops", output.group(1))
                    .endsWith("1 at risk, 1 edited\n");
            count++;
        }
        assertThat(count).isEqualTo(2);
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
