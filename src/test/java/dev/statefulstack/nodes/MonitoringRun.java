package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A stack that a real Prometheus watches, with the texts that users paste.
 *
 * <p>Prometheus has each rule as it is, and as a quick one that does not wait and looks back for seconds only. The first may never fire
 * while all is well. The second shows in a minute what the first would in an hour. A third copy has no threshold for a resource's use, so
 * that no test must fill a heap.
 */
final class MonitoringRun implements AutoCloseable {
    private static final String IN_POD = "kubectl -n monitoring exec prometheus -c prometheus -- ";

    private static final String UNCORDON = "kubectl uncordon -l kubernetes.io/os\n";
    private static final Pattern SELECTOR = Pattern.compile("\\w+\\{[^}]*}");

    /** One test causes these for all systems. */
    private static final List<String> OF_ALL =
            List.of("Down", "MembersMissing", "MetricsMissing", "DiskFullSoon", "DrainsBlocked", "CertificateEndsSoon");

    final Scenario scenario;
    private final Set<String> unseen = new TreeSet<>();
    private final Set<String> queries = new TreeSet<>();
    private String title = "";
    private PrometheusApi prometheus;

    /** Other claims are folders of the machine's disk, which may be nearly full. */
    private String ownDisk = "";

    MonitoringRun(String system) throws IOException {
        GivenCluster.skipTest("it needs the build's own images of Prometheus and the exporters, and pod addresses");
        scenario = new Scenario(system, "monitoring");
    }

    /** Starts both, and waits until even the quick rules are silent. */
    void start(StackBase<?> stack) {
        String yaml = monitored(stack);
        Map<String, String> files = filesIn(yaml);
        String rules = files.get("rules.yaml");
        Field dashboard = PrometheusApi.json(files.get("production." + stack.name() + ".json"));
        title = dashboard.get("title").text().replaceFirst(" .*", "");
        for (Field panel : dashboard.get("panels").items()) {
            queries.add(
                    panel.get("targets").items().getFirst().get("expr").text().replace("$__rate_interval", "1m"));
        }
        for (Field rule : Manifests.read(rules)
                .documents()
                .getFirst()
                .get("groups")
                .items()
                .getFirst()
                .get("rules")
                .items()) {
            unseen.add(rule.get("alert").text().substring(title.length()));
            // Without the count in the pattern of a Deployment's pods, whose brace would end the labels.
            SELECTOR.matcher(rule.get("expr").text().replace("{5}", "+"))
                    .results()
                    .forEach(found -> queries.add(found.group()));
        }
        scenario.apply(yaml);
        scenario.type(
                Pages.block("monitoring", "get configmap").replace("kafka-prometheus", stack.name() + "-prometheus")
                        + "mv kafka-scrape.yaml scrape.yaml; mv kafka-rules.yaml rules.yaml");
        String quick = rules.replace("alert: " + title, "alert: Quick")
                .replaceAll("for: \\d+m", "for: 0s")
                .replaceAll("\\[\\d+m]", "[40s]")
                .replaceAll("\\[\\d+h]", "[3m]")
                .replace("< 15 * 60", "< 0");
        scenario.file("quick.yaml", quick);
        scenario.file("low.yaml", quick.replace("alert: Quick", "alert: Low").replaceAll("> 0\\.\\d+", ">= 0"));
        scenario.type("cp " + PrometheusApi.resource("prometheus.yaml") + " .");
        prometheus = PrometheusApi.start(scenario);
        scenario.type("kubectl -n production rollout status statefulsets,deployments");
        assertThat(scenario.type("statefulstack plan --live manifests.yaml")).isEqualTo("nothing changes\n");
        scenario.eventually("the doctor has no complaint", () -> scenario.type("statefulstack doctor -n production"));
        scenario.type(IN_POD + "promtool check config --lint-fatal prometheus.yaml");

        scenario.eventually(
                "the rules have seen the servers",
                () -> assertThat(prometheus.query("up{namespace=\"production\"} offset 5s == 1"))
                        .isNotEmpty());
        isSilent();
    }

    private static String monitored(StackBase<?> stack) {
        return stack.namespace("production")
                .monitoring(Prometheus.withoutOperator())
                .yaml();
    }

    private static Map<String, String> filesIn(String yaml) {
        Map<String, String> files = new TreeMap<>();
        Manifests.read(yaml)
                .all("ConfigMap")
                .forEach(map -> files.putAll(map.get("data").textEntries()));
        return files;
    }

    /** Tests a stack's rules with the series in a file. The stack need not run. */
    void promtoolTest(String file, StackBase<?> stack) {
        scenario.file("tested.yaml", filesIn(monitored(stack)).get("rules.yaml"));
        scenario.type("cp " + PrometheusApi.resource(file) + " .\n" + IN_POD + "promtool test rules " + file);
    }

    /** Each panel, and each metric that a rule names. */
    void everyQueryHasData() {
        scenario.eventually("every query has data", () -> {
            queries.removeIf(query -> !prometheus.query(query).isEmpty());
            assertThat(queries).isEmpty();
        });
    }

    /** Each alert for a resource that is nearly used fires without its threshold. */
    void everyUseIsMeasured() {
        List<String> alerts =
                unseen.stream().filter(alert -> alert.endsWith("NearlyUsed")).toList();
        scenario.eventually(
                "these fire without a threshold: " + alerts,
                () -> assertThat(firing("Low")).containsAll(alerts));
        unseen.removeAll(alerts);
    }

    /** No rule as users get it fires while all pods are replaced. */
    void anUpdateIsSilent(String set) {
        long begin = System.nanoTime();
        scenario.type("kubectl -n production rollout restart statefulset/" + set
                + "\nkubectl -n production rollout status statefulset/" + set);
        isSilent();
        long seconds = (System.nanoTime() - begin) / 1_000_000_000;
        assertThat(prometheus.query("count_over_time(ALERTS{alertname=~\"" + title + ".*\",alertstate=\"firing\"}["
                        + seconds + "s])"))
                .isEmpty();
    }

    /** Runs a command in the first container of a pod. */
    String in(String pod, String command) {
        return scenario.type("kubectl -n production exec " + pod + " -- " + command);
    }

    /** The pods end, and no node takes them until {@link #allComeBack}. */
    void stop(String pods) {
        scenario.type("kubectl cordon -l kubernetes.io/os\nkubectl -n production delete pod --grace-period=1 " + pods);
    }

    void allComeBack() {
        scenario.type(UNCORDON);
        isSilent();
    }

    /** Gives the claim of a stopped pod an empty disk of 100 MB. */
    void smallDisk(String claim) {
        scenario.type("volume=$(kubectl -n production get pvc " + claim + " -o jsonpath={.spec.volumeName})\n"
                + "mount -t tmpfs -o size=100M disk \"$(kubectl get pv $volume -o jsonpath={.spec.local.path})\"");
        ownDisk = claim;
    }

    void fires(String... alerts) {
        firesWhile(() -> {}, alerts);
    }

    /** For what is counted: the cause is repeated. */
    void firesWhile(Runnable cause, String... alerts) {
        scenario.eventually("these fire: " + List.of(alerts), () -> {
            cause.run();
            assertThat(firing("Quick")).contains(alerts);
        });
        assertThat(prometheus.get("alerts")).doesNotContain("<error", "<no value>");
        unseen.removeAll(List.of(alerts));
        System.out.println(title + " with Prometheus: fired " + List.of(alerts));
    }

    void isSilent() {
        scenario.eventually("no alert fires", () -> assertThat(firing("Quick")).isEmpty());
        assertThat(prometheus.get("rules")).doesNotContain("\"health\":\"err\"");
    }

    /** A new alert needs a cause in its system's test. */
    void eachOwnAlertHasFired() {
        assertThat(unseen).isSubsetOf(OF_ALL);
    }

    private List<String> firing(String copy) {
        return prometheus
                .query("ALERTS{alertname=~\"" + copy + ".*\",persistentvolumeclaim=~\"|" + ownDisk + "\"}")
                .stream()
                .map(alert -> alert.get("metric", "alertname").text().substring(copy.length()))
                .toList();
    }

    @Override
    public void close() {
        try (scenario) {
            scenario.type(UNCORDON + PrometheusApi.END);
        }
    }
}
