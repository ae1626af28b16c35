package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.plan.action.KubectlText;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The secure, backed-up shop as a tenant. Its user has only the role {@code admin}, and its namespace has exactly the quota that
 * {@code requirements} states, the manual's egress policy, and an admission policy that only {@code .editPods} satisfies.
 */
@Tag("extended")
class TenantNodesTest {
    /** The API server, DNS and the store run beside the nodes, where the cluster does not filter by itself. */
    private static final String FILTER =
            " INPUT -s 10.244.0.0/16 -m conntrack --ctstate NEW -j NFQUEUE --queue-num 100";

    private static final String ADMISSION = """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: owner}
        spec:
          matchConstraints:
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
          validations: [{expression: "object.metadata.annotations.owner == 'shop'"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: owner}
        spec:
          policyName: owner
          validationActions: [Deny]
          matchResources: {namespaceSelector: {matchLabels: {tenant: shop}}}
        """;

    private ExampleShop shop;
    private Scenario scenario;

    @Test
    void theShopStartsRestoresAndTakesAChange() throws IOException {
        try (BackupRun run = new BackupRun(
                "postgresql", "postgresql-older", "kafka", "valkey", "rabbitmq", "elasticsearch", "client")) {
            scenario = run.scenario;
            String older =
                    ".image(\"" + RealNodes.get().images("postgresql-older").getFirst() + "\")";
            declare(older);
            scenario.type(
                    "kubectl apply -f " + scenario.file("admission.yaml", ADMISSION) + "\npacket-filter -I" + FILTER);
            try {
                start();
                restore(run, older);
                upgrade(older);
                assertThat(scenario.type("kubectl -n production get events"))
                        .doesNotContain("exceeded quota", "failed quota", "ValidatingAdmissionPolicy");
            } finally {
                scenario.type("kubectl delete -f admission.yaml\npacket-filter -D" + FILTER);
            }
        }
    }

    /** PostgreSQL has a member on each node. The other systems have one member, to fit two cores. */
    private void declare(String image) throws IOException {
        shop = new ExampleShop();
        shop.edit(".monitoring(Prometheus.operator(\"release\", \"kube-prometheus-stack\"))", "");
        shop.edit(".replicas(3)", ".replicas(1)");
        for (String stack : List.of("(\"kafka\")", "(\"rabbit\")", "(\"cache\")")) {
            shop.edit(stack, stack + ".replicas(1)");
        }
        shop.edit(".synchronousReplication()", ".synchronousReplication()" + image + ".memory(\"512Mi\", \"1Gi\")");
        shop.edit(
                ".storage(\"100Gi\")",
                ".storage(\"100Gi\").icuLocale(\"orders\", \"de-DE\").connectionLimit(\"orders\", 40)"
                        + ".loginAttribute(\"orders\", dev.statefulstack.postgresql.RoleAttribute.CREATEDB)");
        shop.edit(
                ".secure()",
                ".secure().requireNodeSpread().nodeSelectorIn(\"kubernetes.io/os\", \"linux\").defaultCpuLimit(\"2\")"
                        + ".editPods(pod -> pod.getMetadata().getAnnotations().put(\"owner\", \"shop\"))");
    }

    private void start() {
        String[] api = scenario.type(
                        "kubectl -n default get endpointslice kubernetes -o 'jsonpath={.endpoints[0].addresses[0]} {.ports[0].port}'")
                .split(" ", -1);
        scenario.file(
                "egress.yaml",
                Pages.fenced("pods", "yaml title=\"egress.yaml\"")
                        .replace("namespace: shop", "namespace: production")
                        .replaceAll("cidr: [\\d./]+", "cidr: " + api[0] + "/32")
                        .replace("port: 443", "port: 8333")
                        .replace("port: 6443", "port: " + api[1]));
        scenario.type("""
        kubectl -n production delete rolebinding team-custom-resources
        kubectl label namespace production tenant=shop
        kubectl apply -f egress.yaml
        """);
        scenario.start(withQuota());

        assertThat(scenario.type("kubectl -n production get pods db-0 db-1 db-2 -o jsonpath={..nodeName}")
                        .split(" "))
                .hasSize(3)
                .doesNotHaveDuplicates();
        assertThat(scenario.run("statefulstack lint manifests.yaml quota.yaml egress.yaml")
                        .out())
                .doesNotContain("quota-", "policy-blocks");
        scenario.type("""
        kubectl -n production create job resync --from=cronjob/db-resync
        kubectl -n production wait job/resync --for=condition=Complete --timeout=5m
        kubectl -n production delete job/resync
        """);
        assertThat(sql("db", "SELECT rolcreatedb, rolconnlimit, 'a' < 'B' FROM pg_roles WHERE rolname = 'orders'"))
                .isEqualTo("t|40|t");
        // The policy is in force: without its rule, the store is out of reach.
        String connect = "kubectl -n production exec db-0 -- timeout 5 bash -c ': <>/dev/tcp/" + api[0] + "/8333'";
        scenario.type("sed s/8333/8334/ egress.yaml | kubectl apply -f -");
        scenario.eventually(
                "the store is blocked",
                () -> assertThat(scenario.run(connect).exitCode()).isNotZero());
        scenario.type("kubectl apply -f egress.yaml");
        scenario.eventually("the store is allowed", () -> scenario.type(connect));
    }

    /** Runs all restore tests, and restores a copy of the database. */
    private void restore(BackupRun run, String image) {
        sql("db", "CREATE TABLE kept AS SELECT 42 AS number");
        run.backUp();
        shop.edit(
                "mailer).secure()",
                "mailer, StatefulStack.postgresql(\"copy\").namespace(\"production\").replicas(1).cpu(\"50m\").memory(\"512Mi\")"
                        + image
                        + ".withoutBackup().restoredFrom(store.of(\"production\", \"db\").toTheEnd())).secure()");
        scenario.update("a restored copy", withQuota());

        assertThat(run.preview()).contains("s3://backups/production/production/db");
        assertThat(sql("copy", "TABLE kept")).isEqualTo("42");
    }

    /** A major upgrade needs the most Jobs that no manifest has. */
    private void upgrade(String older) {
        shop.edit(".synchronousReplication()" + older, ".synchronousReplication()");
        scenario.update("a major upgrade", withQuota());

        assertThat(sql("db", "SELECT number, version() FROM kept")).startsWith("42|PostgreSQL 18");
        assertThat(scenario.type("cat apply.log"))
                .contains("probing ")
                .doesNotContain("the preflight check skips timescale");
    }

    /** Returns the manifests, after the cluster's administrator has granted the quota that they require. */
    private String withQuota() {
        String yaml = shop.yaml(scenario);
        String hard = scenario.type(
                        "statefulstack requirements --classes classes --environment production | grep requests.cpu=")
                .strip();
        assertThat(hard).contains("limits.cpu=", "limits.memory=");
        scenario.say("the quota: " + hard);
        scenario.type("kubectl -n production create quota team --hard=" + hard
                + " --dry-run=client -o yaml | tee quota.yaml | kubectl apply -f -");
        scenario.type("kubectl -n production wait quota/team --for=jsonpath={.status.used.pods} --timeout=2m");
        return yaml;
    }

    private String sql(String stack, String statement) {
        return scenario.type("statefulstack shell " + stack + " -n production -- psql -XAt orders -c "
                        + KubectlText.word(statement))
                .strip();
    }
}
