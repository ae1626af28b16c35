package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real Prometheus runs what the Prometheus Operator makes of the monitors and rules of all secure systems. */
@Tag("extended")
class PrometheusOperatorNodesTest {
    /** Does what the operator's volumes and its config reloader do. Backups are overdue after minutes, and no alert waits. */
    private static final String FETCH = """
            mkdir -p certs rules
            kubectl -n monitoring get secret prometheus-main -o 'jsonpath={.data.prometheus\\.yaml\\.gz}' | base64 -d | gunzip |
              sed -E 's/[$][(](SHARD|POD_NAME)[)]/0/; s|/etc/prometheus/|/files/|; s|rules/prometheus-main-rulefiles-0|rules|' >prometheus.yaml
            kubectl -n monitoring get secret prometheus-main-tls-assets-0 -o go-template='{{range $k, $v := .data}}{{println $k $v}}{{end}}' |
              while read -r name value; do base64 -d <<<"$value" >"certs/$name"; done
            rules='kubectl -n monitoring get configmap prometheus-main-rulefiles-0'
            for name in $($rules -o go-template='{{range $k, $v := .data}}{{println $k}}{{end}}'); do
              $rules -o go-template="{{index .data \\"$name\\"}}" |
                sed -E 's/for: [0-9]+m/for: 0s/; s/[[][0-9]+m]/[1m]/g; /kube_cronjob_created/s/> [0-9]+ [*] 3600/> 150/' >"rules/$name"
            done
            ls rules
            """;

    private static String yaml() {
        List<AnyStack> stacks = Stream.<ServerBase<?>>of(
                        StatefulStack.postgresql("postgresql")
                                .backup(BackupRun.STORE)
                                .pooler(),
                        StatefulStack.etcd("etcd").backup(BackupRun.STORE),
                        StatefulStack.kafka("kafka").memory("1Gi"),
                        StatefulStack.cassandra("cassandra").memory("2Gi"),
                        StatefulStack.elasticsearch("elasticsearch").memory("1Gi"),
                        StatefulStack.zookeeper("zookeeper").memory("1Gi"),
                        StatefulStack.rabbitmq("rabbitmq"),
                        StatefulStack.valkey("valkey"))
                .<AnyStack>map(
                        stack -> stack.namespace(Namespace.NAME).replicas(1).cpu("50m"))
                .toList();
        return Environment.only(stacks)
                .secure()
                .monitoring(Prometheus.operator("release", "kube-prometheus-stack"))
                .yaml();
    }

    @Test
    void itScrapesAllSystemsAndAlertsWhenTheStoreIsDown() throws IOException {
        try (Controller operator = new Controller("prometheus-operator");
                BackupRun run = new BackupRun(
                        "postgresql",
                        "etcd",
                        "kafka",
                        "cassandra",
                        "elasticsearch",
                        "zookeeper",
                        "rabbitmq",
                        "valkey",
                        "monitoring")) {
            Scenario scenario = run.scenario;
            scenario.type("kubectl apply -f " + PrometheusApi.resource("operator.yaml"));
            scenario.file("manifests.yaml", yaml());
            new Applies(scenario).run();
            scenario.eventually(
                    "the operator has accepted all rules",
                    () -> assertThat(scenario.type(FETCH).lines()).hasSize(8));
            PrometheusApi prometheus = PrometheusApi.start(scenario);
            try {
                scrapesEveryEndpoint(prometheus);
                assertThat(Files.readString(operator.folder.resolve("prometheus-operator.log"))
                                .lines())
                        .noneMatch(line -> line.matches("(?i).*(skipping|invalid).*"));
                scenario.type(
                        "kubectl -n production delete statefulsets kafka cassandra elasticsearch zookeeper rabbitmq valkey");
                alertsWhileTheStoreIsDown(run, prometheus);
            } finally {
                scenario.type(PrometheusApi.END);
            }
        }
    }

    private static void scrapesEveryEndpoint(PrometheusApi prometheus) {
        List<String> pools = Manifests.read(yaml()).all("ServiceMonitor").stream()
                .flatMap(monitor -> IntStream.range(
                                0, monitor.get("spec", "endpoints").items().size())
                        .mapToObj(index -> "serviceMonitor/production/"
                                + monitor.get("metadata", "name").text() + "/" + index))
                .toList();
        assertThat(pools).hasSizeGreaterThan(8);
        prometheus.scenario().eventually("every endpoint is scraped, and no alert fires", () -> {
            List<Field> targets = PrometheusApi.json(prometheus.get("targets"))
                    .get("data", "activeTargets")
                    .items();
            assertThat(targets.stream().map(target -> target.get("scrapePool").text()))
                    .containsAll(pools);
            assertThat(targets).allMatch(target -> target.get("health").text().equals("up"));
            assertThat(prometheus.query("probe_ssl_earliest_cert_expiry")).hasSize(8);
            assertThat(prometheus.get("rules")).doesNotContain("\"health\":\"err\"", "\"health\":\"unknown\"");
            // The volumes are folders of one disk, and no scheduled backup has run yet.
            assertThat(prometheus.labels("ALERTS{alertname!~\".*(TooOld|DiskFullSoon)\"}", "alertname"))
                    .isEmpty();
        });
        prometheus.scenario().say(pools.size() + " endpoints are scraped");
    }

    private static void alertsWhileTheStoreIsDown(BackupRun run, PrometheusApi prometheus) {
        Scenario scenario = run.scenario;
        scenario.type(
                "kubectl -n production patch cronjob etcd-backup etcd-restore-test -p '{\"spec\": {\"schedule\": \"* * * * *\"}}'");
        Supplier<List<String>> firing = () -> {
            run.in("postgresql-0", "psql -c 'CREATE TABLE t (); DROP TABLE t' -c 'SELECT pg_switch_wal()'");
            return prometheus.labels("ALERTS{alertname=~\"(?i)etcd.*TooOld|.*ArchiveFails\"}", "alertname");
        };
        scenario.eventually("backups succeed", () -> {
            assertThat(prometheus.query(
                            "kube_cronjob_status_last_successful_time{cronjob=~\"etcd-(backup|restore-test)\"}"))
                    .hasSize(2);
            assertThat(firing.get()).isEmpty();
        });
        run.withoutStore(() -> scenario.eventually(
                "the three alerts fire", () -> assertThat(firing.get()).hasSize(3)));
        scenario.say("the backup alerts have fired");
        scenario.eventually("the alerts end", () -> assertThat(firing.get()).isEmpty());
    }
}
