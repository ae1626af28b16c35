package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The loaded segment of each system. {@link TestedSystem#load} has the data and the load, and {@code -Dnodes.stages=REGEX} selects stages. */
@Tag("extended")
class LoadedNodesTest {
    /** The node may reach every pod, as Prometheus may. */
    static final String SCRAPE = """
            kubectl -n production get pods -o go-template='{{range .items}}{{$address := .status.podIP}}{{range .spec.containers}}\
            {{range .ports}}{{.name}} {{$address}} {{.containerPort}}{{"\\n"}}{{end}}{{end}}{{end}}' | grep -E '(metrics|prometheus) ' |
              while read -r _ address port; do
                [[ $address != *:* ]] || address=[$address]
                curl -gfsS --noproxy '*' --max-time 60 "http://$address:$port/metrics" | tee -a metrics.txt | grep -c '^# TYPE'
              done
            """;

    @Test
    void etcd() throws IOException {
        // 12.5 MB of live data, and 1.1 GB in the Raft log.
        check(
                TestedSystem.ETCD.load(),
                run -> run.stage("large values", () -> run.load.run("overwrite", 0, 50, 250_000, 30, 150)));
    }

    @Test
    void postgresql() throws IOException {
        check(TestedSystem.POSTGRESQL.load(), run -> {
            run.stage("import", new PostgreSqlBulkLoad(run)::assertAllWalIsArchived);
            run.stage("store outage", new PostgreSqlBulkLoad(run)::assertAnOutageIsReported);
        });
    }

    @Test
    void valkey() throws IOException {
        onFullServers(TestedSystem.VALKEY.load(), run -> rollAndReplace(run, TestedSystem.VALKEY.load()));
    }

    /** Valkey's stages together take longer than a segment may. */
    @Test
    void valkeyFailuresAndBackups() throws IOException {
        onFullServers(TestedSystem.VALKEY.load(), LoadedNodesTest::failAndBackUp);
    }

    @Test
    void kafka() throws IOException {
        check(TestedSystem.KAFKA.load(), run -> {});
    }

    @Test
    void zookeeper() throws IOException {
        check(TestedSystem.ZOOKEEPER.load(), run -> {});
    }

    @Test
    void rabbitmq() throws IOException {
        check(TestedSystem.RABBITMQ.load(), run -> {});
    }

    @Test
    void elasticsearch() throws IOException {
        check(TestedSystem.ELASTICSEARCH.load(), run -> {});
    }

    @Test
    void cassandra() throws IOException {
        onFullServers(TestedSystem.CASSANDRA.load(), run -> rollAndReplace(run, TestedSystem.CASSANDRA.load()));
    }

    /** Cassandra's stages together take longer than a segment may. Each restore test takes one node, as in a very large stack. */
    @Test
    void cassandraFailuresAndBackups() throws IOException {
        var stack = TestedSystem.CASSANDRA.load().stack().apply(false);
        var profile =
                TestedSystem.CASSANDRA.load().on(stack.edit(ConfigMap.class, "db-backup", BackupRun::testOnePart));
        onFullServers(profile, run -> {
            failAndBackUp(run);
            run.stage("further samples", () -> assertSampleRotates(run));
        });
    }

    private static void rollAndReplace(LoadedRun run, LoadProfile profile) {
        rollByApply(run);
        rollByKubectl(run);
        replaceLeader(run, profile);
        checkStatusAndData(run);
    }

    private static void failAndBackUp(LoadedRun run) {
        loseLeader(run);
        checkStatusAndData(run);
        backUpAndTest(run);
    }

    private static void assertSampleRotates(LoadedRun run) {
        run.statefulstack("backups --test manifests.yaml");
        run.statefulstack("backups --now --test manifests.yaml");
        assertThat(run.backups.succeeds(""))
                .containsPattern("passed \\S+ for 2 of 3 nodes")
                .containsPattern("passed \\S+ for 1 of 3 nodes")
                .containsPattern("last tested in the backup of \\S+: \\S+0, \\S+1\n")
                .containsPattern("last tested in the backup of \\S+: \\S+2\n");
    }

    /** @param ofSystem the stages that only this system has */
    private static void check(LoadProfile profile, Consumer<LoadedRun> ofSystem) throws IOException {
        onFullServers(profile, run -> {
            rollByApply(run);
            rollByKubectl(run);
            loseLeader(run);
            replaceLeader(run, profile);
            checkStatusAndData(run);
            if (profile.hasBackups()) {
                backUpAndTest(run);
            }
            ofSystem.accept(run);
        });
    }

    static void onFullServers(LoadProfile profile, Consumer<LoadedRun> stages) throws IOException {
        try (LoadedRun run = new LoadedRun(profile)) {
            run.startAndFill();
            stages.accept(run);
        }
    }

    private static void rollByApply(LoadedRun run) {
        run.stage("rolling update by apply", run::revise, () -> run.statefulstack("apply --yes manifests.yaml"));
    }

    private static void rollByKubectl(LoadedRun run) {
        run.stage("rolling update by kubectl", run::revise, () -> {
            run.scenario.kubectl("apply -f manifests.yaml");
            run.scenario.kubectl("rollout status statefulsets --timeout=14m >>apply.log");
        });
    }

    static void loseLeader(LoadedRun run) {
        Scenario scenario = run.scenario;
        run.stage("drain", run::reviseOnce, () -> drain(scenario, run.leader()));
        run.stage(
                "killed leader",
                () -> {
                    run.reviseOnce();
                    scenario.within(run.budgetOfKilledLeader())
                            .restarting(run.leader() + "/" + serverContainer(scenario));
                },
                () -> scenario.killContainer(run.leader(), serverContainer(scenario)));
    }

    static void replaceLeader(LoadedRun run, LoadProfile profile) {
        run.stage(
                "replace",
                () -> {
                    run.reviseOnce();
                    if (profile.system() == TestedSystem.CASSANDRA) {
                        // The new node learns the dead one's address in its first start, and replaces it in the
                        // second.
                        run.scenario.restarting(run.leader() + "/cassandra");
                    }
                },
                () -> run.statefulstack("replace " + run.leader() + " --delete-data --yes -n production"));
    }

    static void checkStatusAndData(LoadedRun run) {
        run.stage("status", () -> run.statefulstack("status db -n production"));
        run.stage("metrics and data", () -> {
            run.load.assertComplete();
            run.scenario.type(SCRAPE);
        });
    }

    static void backUpAndTest(LoadedRun run) {
        Runnable backUp = () -> run.statefulstack("backups --now manifests.yaml");
        run.stage("backup", () -> run.backups.withSlowStore(Throttle.MEMBERS, backUp));
        run.stage(
                "restore test",
                RunRecord.selects("backup") ? () -> {} : backUp,
                () -> run.statefulstack("backups --test manifests.yaml"));
    }

    /** The application stays, because its own restart would count as downtime. */
    static void drain(Scenario scenario, String pod) {
        String node = scenario.kubectl("get pod " + pod + " -o jsonpath={.spec.nodeName}");
        try {
            scenario.type(Pages.block("scale", "kubectl drain").strip().replace("NODE", node)
                    + " --pod-selector app.kubernetes.io/instance=db");
        } finally {
            scenario.type("kubectl uncordon " + node);
        }
    }

    private static String serverContainer(Scenario scenario) {
        return scenario.kubectl("get statefulset db -o 'jsonpath={.spec.template.spec.containers[0].name}'");
    }
}
