package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Requirement.Kind;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stacks in a namespace with a ResourceQuota, a LimitRange or an egress policy. */
class TenantTest {
    private static final Backup STORE =
            Backup.toS3("s3://backups/shop", "s3-keys").endpoint("https://s3.example.com:9000");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db")
            .namespace("shop")
            .replicas(3)
            .cpu("1", "2")
            .memory("2Gi", "4Gi")
            .storage("10Gi")
            .backup(STORE);
    private static final String BASIC = "{to: [{podSelector: {}}]}, {ports: [{port: 53, protocol: UDP}, {port: 53}]}";
    private static final String OUTSIDE = "to: [{ipBlock: {cidr: 192.0.2.0/24}}]";

    private static String quota(String hard) {
        return "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {" + hard + "}}}";
    }

    private static String range(String item) {
        return "{apiVersion: v1, kind: LimitRange, metadata: {name: r}, spec: {limits: [{type: " + item + "}]}}";
    }

    private static String egress(String rules) {
        return "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: e}, spec: {podSelector: {}, policyTypes: [Egress], egress: ["
                + rules + "]}}";
    }

    private static String warnings(AnyStack stack, String objects) {
        return Environment.only(stack).with(objects).stacks().getFirst().findings().stream()
                .map(finding -> finding.id() + ": " + finding.what() + "; " + finding.fix())
                .collect(Collectors.joining("\n"));
    }

    private static List<Requirement> requirements(AnyStack stack, Kind kind) {
        return stack.requirements().stream().filter(each -> each.kind() == kind).toList();
    }

    static Stream<Arguments> objects() {
        return Stream.of(
                arguments(quota("limits.cpu: 1"), "quota-requires-resources: .*backup-agent.*defaultCpuLimit.*"),
                arguments(quota("limits.cpu: 99") + "\n---\n" + range("Container, max: {cpu: 2}"), ""),
                arguments(quota("cpu: 3"), "quota-exceeded: the manifests use 3.03 of cpu.*"),
                arguments(quota("count/services: 1"), "quota-exceeded: .*"),
                arguments(quota("pods: 0").replace("{hard", "{scopes: [BestEffort], hard"), ""),
                arguments(
                        quota("persistentvolumeclaims: 3"),
                        "quota-without-headroom: .*db-restore-test needs 1 more.* to 5,.*"),
                arguments(quota("requests.storage: 40Gi"), ""),
                // The first backup, four backups and a failed test stay. Each of the three, and a command, can start
                // another Job.
                arguments(quota("count/jobs.batch: 1"), "quota-exceeded: the manifests use 6 of .* to 10,.*"),
                arguments(quota("count/jobs.batch: 6"), "quota-without-headroom: .*A new run of .* to 10,.*"),
                arguments(quota("count/jobs.batch: 10"), ""),
                // Three members, those ten Jobs, and two retries in each of five backups.
                arguments(
                        quota("pods: 7, count/pods: 7"),
                        "quota-exceeded: the manifests use 9 of count/pods.* to 23,.*"),
                arguments(quota("count/pods: 23"), ""),
                // Five in the manifests, four of Patroni, and the namespace's CA bundle.
                arguments(quota("configmaps: 2"), "quota-exceeded: the manifests use 10 of .*; \\D*"),
                arguments(
                        quota("count/configmaps: 10"), "quota-without-headroom: .*records of apply need 1 more; \\D*"),
                arguments(quota("secrets: 1"), "quota-exceeded: the manifests use 2 of secrets.*; \\D*"),
                arguments(quota("count/secrets: 2"), "quota-without-headroom: .*records of apply.*"),
                arguments(quota("request.memory: 1Gi"), "quota-key-unknown: .*; write requests.memory"),
                arguments(quota("requests/cpu: 1"), "quota-key-unknown: .*; write requests.cpu"),
                arguments(
                        quota("Pods: 1").replace("{hard", "{scopes: [BestEffort], hard"),
                        "quota-key-unknown: .*; write pods"),
                arguments(quota("count/jobs: 1"), "quota-key-unknown: .*; write count/jobs.batch"),
                arguments(
                        quota("count/ingress.networking.k8s.io: 1"),
                        "quota-key-unknown: .*; write count/ingresses.networking.k8s.io"),
                arguments(
                        quota("ssd.storageclass.storage.k8s.io/request.storage: 1"),
                        "quota-key-unknown: .*; write ssd.*/requests.storage"),
                arguments(quota("disk: 1"), "quota-key-unknown: .*; use a key such as .*"),
                arguments(
                        quota(
                                "hugepages-2Mi: 0, requests.nvidia.com/gpu: 0, count/widgets.example.com: 0, count/endpoints: 9,"
                                        + " count/networkpolicies.networking.k8s.io: 9, ssd.storageclass.storage.k8s.io/requests.storage: 0"),
                        ""),
                arguments(
                        range("Container, default: {cpu: 50m}"),
                        "limit-range-violated: .*the request 0.1 and the limit 0.05;.*"),
                arguments(range("Container, min: {cpu: 50m}"), "limit-range-violated: .*backup-agent.*"),
                arguments(
                        range("Container, maxLimitRequestRatio: {memory: 1500m}"),
                        "limit-range-violated: .*2Gi and the limit 4Gi.*"),
                arguments(range("Container, maxLimitRequestRatio: {memory: 2}"), ""),
                arguments(range("Pod, max: {memory: 4Gi}"), "limit-range-violated: .*a pod of StatefulSet.*"),
                arguments(range("PersistentVolumeClaim, max: {storage: 5Gi}"), "limit-range-violated: .*a PVC of.*"),
                arguments(range("PersistentVolumeClaim, max: {storage: 10Gi}"), ""),
                arguments(egress(BASIC), "policy-blocks-egress: .*API server.*\n.*s3.example.com on TCP port 9000.*"),
                arguments(
                        egress(BASIC + ", {" + OUTSIDE + ", ports: [{port: 6443}]}"),
                        "policy-blocks-egress: .*port 9000.*"),
                arguments(egress(BASIC + ", {" + OUTSIDE + "}"), ""),
                arguments(egress(BASIC.replace("UDP", "TCP")), "(?s).*UDP and TCP port 53.*"),
                arguments(egress("{ports: [{port: 53}]}"), "(?s).*Job shop/db-.* reach the Service shop/db.*"),
                arguments(
                        egress(BASIC)
                                .replace(
                                        "podSelector: {}, ",
                                        "podSelector: {matchExpressions: [{key: web, operator: Exists}]}, "),
                        ""),
                arguments(
                        egress(BASIC)
                                + "\n---\n{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: c, namespace: shop}}",
                        ""));
    }

    @ParameterizedTest
    @MethodSource("objects")
    void aStackIsCheckedAgainstTheRulesOfItsNamespace(String objects, String expected) {
        assertThat(warnings(DB, objects)).matches(expected);
    }

    @Test
    void theFixNamesEveryKeyThatIsTooLow() {
        assertThat(warnings(DB, quota("count/jobs.batch: 1, pods: 1, secrets: 1, services: 9"))
                        .lines())
                .isNotEmpty()
                .allMatch(
                        line -> line.matches(".*raise count/jobs.batch to 10, pods to 7, .* the limit on secrets: .*"));
    }

    @Test
    void theStatedQuotaIsEnough() {
        PostgreSqlStack limited = DB.defaultCpuLimit("500m");
        String hard = requirements(limited, Kind.QUOTA).getFirst().value();

        // Three members and a command's Job of 2.5 cores each, and three backup Jobs.
        assertThat(hard).contains("limits.cpu=11.5,", "requests.storage=50Gi,persistentvolumeclaims=5,pods=7");
        assertThat(warnings(limited, quota(hard.replace("=", ": ").replace(",", ", "))))
                .isEmpty();
        assertThat(requirements(limited.stopped(), Kind.QUOTA).getFirst().value())
                .isEqualTo(hard);
        assertThat(requirements(DB, Kind.QUOTA).getFirst().value()).doesNotContain("limits.cpu");
    }

    @ParameterizedTest
    @MethodSource("dev.statefulstack.stack.EveryOptionTest#servers")
    void onlyBackupsAndPatroniLeaveTheNamespace(StackBase<?> server) {
        AnyStack stack = Environment.only(server.allow("backup-not-encrypted", "it is a test"))
                .secure()
                .backup(STORE)
                .monitoring(Prometheus.operator())
                .stacks()
                .getFirst();

        assertThat(requirements(stack, Kind.EGRESS).stream()
                        .map(Requirement::name)
                        .collect(Collectors.joining("; ")))
                .isEqualTo("DNS and its own pods"
                        + (server instanceof PostgreSqlStack ? "; the Kubernetes API server" : "")
                        + (server instanceof KafkaStack ? "" : "; the backup store s3.example.com on TCP port 9000"));
    }

    @Test
    void elasticsearchNodesReachTheStoreThemselves() {
        assertThat(warnings(
                        StatefulStack.elasticsearch("search")
                                .namespace("shop")
                                .secure()
                                .allow("backup-not-encrypted", "it is a test")
                                .backup(STORE),
                        egress(BASIC)))
                .contains("StatefulSet shop/search reach the backup store");
    }

    @Test
    void aLockInEtcdReplacesTheApiServer() {
        assertThat(requirements(
                        DB.withoutBackup()
                                .leaderIn(StatefulStack.etcd("lock")
                                        .namespace("infra")
                                        .clientView()),
                        Kind.EGRESS))
                .extracting(Requirement::name)
                .anyMatch(name -> name.startsWith("the Service infra/lock"))
                .noneMatch(name -> name.contains("API"));
    }

    @Test
    void aLoadBalancerNeedsANodePortToo() {
        PostgreSqlStack exposed = DB.secure().external("db.example.com", "192.0.2.0/24");

        assertThat(requirements(exposed, Kind.QUOTA).getFirst().value())
                .endsWith("services.loadbalancers=1,services.nodeports=1");
        assertThat(warnings(exposed, quota("services.nodeports: 0"))).contains("quota-exceeded");
    }

    @Test
    void placementNeedsNodes() {
        AnyStack kafka =
                StatefulStack.kafka("kafka").moreBrokers(2).requireNodeSpread().nodeSelectorIn("pool", "a", "b");

        assertThat(requirements(kafka, Kind.NODES))
                .extracting(Requirement::value)
                .containsExactly("5");
        assertThat(requirements(kafka, Kind.NODE_LABEL).getFirst().toString())
                .endsWith("kubectl get nodes -l 'pool in (a,b)'");
    }

    @Test
    void aPoolerBehindALoadBalancerNeedsAnIngressRule() {
        assertThat(DB.secure()
                        .login("orders")
                        .pooler()
                        .edit(
                                Service.class,
                                "db-pooler",
                                service -> service.getSpec().setType("LoadBalancer"))
                        .findings())
                .extracting(Finding::id)
                .contains("policy-blocks-external-clients");
    }
}
