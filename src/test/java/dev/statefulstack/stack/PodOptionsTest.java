package dev.statefulstack.stack;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.NodePool;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.postgresql.PostgreSqlStack;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The values and findings of the options about pods. */
class PodOptionsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("x").namespace("shop");
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("x").namespace("shop").secure();
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("x").namespace("shop").secure();
    private static final ApplicationStack REPORT =
            StatefulStack.cronJob("x", "0 3 * * *").image("example.com/x:1");
    private static final ApplicationStack WEB = StatefulStack.deployment("x").image("example.com/x:1");
    private static final NodePool SMALL =
            NodePool.any().nodeSelector("size", "small").toleration("small", Toleration.Effect.NO_SCHEDULE);

    private static PodSpec pod(AnyStack stack, int set) {
        return Resources.all(stack, StatefulSet.class)
                .get(set)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments("label-illegal", KAFKA.nodeSelectorIn("pool")),
                arguments("label-illegal", KAFKA.nodeSelectorIn("pool", "a", "b,c")),
                arguments("label-illegal", KAFKA.nodeSelectorExists("a b")),
                arguments("label-illegal", KAFKA.dedicatedControllers(3).controllerNodes(SMALL.nodeSelectorIn("pool"))),
                arguments("null-argument", KAFKA.nodeSelectorIn("pool", "a", null)),
                arguments("null-argument", KAFKA.nodeSelectorIn("pool", (String[]) null)),
                arguments(
                        "null-argument",
                        SEARCH.dedicatedMasters(3)
                                .masterNodes(SMALL.nodeSelector("a", null).nodeSelectorExists("b"))),
                arguments("null-argument", KAFKA.memory("1Gi", "2Gi").memory("1Gi", null)),
                arguments("null-argument", KAFKA.editPods(null)),
                arguments(NameRules.ILLEGAL.id(), KAFKA.dedicatedControllers(3).controllerStorageClass("Fast SSD")),
                arguments(AmountRules.OVER_LIMIT.id(), KAFKA.memory("8Gi", "4Gi")),
                arguments(AmountRules.ILLEGAL.id(), KAFKA.memory("2GB", "4Gi")),
                arguments(AmountRules.ILLEGAL.id(), KAFKA.defaultCpuLimit("0")),
                arguments("option-without-effect", KAFKA.controllerNodes(SMALL)),
                arguments("option-without-effect", WEB.requireNodeSpread()),
                arguments(
                        "edit-failed",
                        DB.editPods(pod -> pod.getSpec().getAffinity().setNodeAffinity(null))),
                arguments("edit-changes-nothing", DB.editPods(pod -> {})),
                arguments(
                        "sidecar-blocks-job",
                        DB.editPods(pod -> pod.getSpec()
                                .getContainers()
                                .add(new ContainerBuilder()
                                        .withName("logs")
                                        .withImage("logs:1")
                                        .build()))),
                arguments("mesh-opt-out-misses-jobs", DB.podAnnotation("sidecar.istio.io/inject", "false")),
                arguments(
                        "backup-ignores-proxy",
                        DB.backup(Backup.toS3("s3://backups", "s3-keys"))
                                .env("https_proxy", "http://proxy.example.com")),
                arguments(
                        "backup-ignores-proxy",
                        DB.backup(Backup.toS3("s3://backups", "s3-keys"))
                                .editPods(pod -> pod.getSpec()
                                        .getContainers()
                                        .getFirst()
                                        .getEnv()
                                        .add(new EnvVar("HTTPS_PROXY", "http://proxy.example.com", null)))),
                arguments("cronjob-without-deadline", REPORT),
                arguments("deadline-illegal", REPORT.deadline(0)),
                arguments("application-option-unfit", WEB.deadline(60)));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsReportedOnce(String rule, AnyStack stack) {
        assertThat(stack.findings()).extracting(Finding::id).containsOnlyOnce(rule);
    }

    static Stream<Arguments> memory() {
        return Stream.of(
                arguments(KAFKA, 5120),
                arguments(KAFKA.heap("3Gi"), 3072),
                arguments(SEARCH, 5120),
                arguments(StatefulStack.cassandra("x"), 5120),
                arguments(StatefulStack.zookeeper("x"), 5120),
                arguments(StatefulStack.zookeeper("x").env("ZK_SERVER_HEAP", "2048"), 2048),
                arguments(DB, 2560),
                arguments(DB.config("shared_buffers", "4GB"), 4096),
                arguments(DB.config("shared_buffers", "131072"), 1024),
                arguments(StatefulStack.valkey("x"), 4136),
                arguments(StatefulStack.valkey("x").config("maxmemory", "1g"), 954),
                arguments(StatefulStack.rabbitmq("x"), 4916),
                arguments(StatefulStack.rabbitmq("x").config("vm_memory_high_watermark.relative", "0.5"), 4096),
                arguments(StatefulStack.rabbitmq("x").config("vm_memory_high_watermark.absolute", "2GiB"), 2048),
                arguments(WEB.env("JAVA_TOOL_OPTIONS", "-Xmx2g"), 2048));
    }

    @ParameterizedTest
    @MethodSource("memory")
    void theRequestShouldCoverTheHeapOrTheBuffers(StackBase<?> stack, int mebibytes) {
        assertThat(stack.memory((mebibytes - 1) + "Mi", "10Gi").findings())
                .extracting(Finding::id)
                .contains("memory-request-too-low");
        assertThat(stack.memory(mebibytes + "Mi", "10Gi").findings())
                .extracting(Finding::id)
                .doesNotContain("memory-request-too-low");
    }

    @Test
    void aLaterSizeReplacesTheRequest() {
        assertThat(withoutCalls(DB.memory("4Gi", "8Gi").memory("2Gi").yaml()))
                .isEqualTo(withoutCalls(DB.memory("2Gi").yaml()));
        assertThat(withoutCalls(Environment.only(DB.memory("4Gi", "8Gi"))
                        .requireNodeSpread()
                        .development()
                        .yaml()))
                .isEqualTo(withoutCalls(Environment.only(DB).development().yaml()));
    }

    @Test
    void theDefaultCpuLimitYieldsToALimitAndToALargerRequest() {
        assertThat(List.of(KAFKA.cpu("100m"), KAFKA.cpu("100m", "200m"), KAFKA.cpu("3")))
                .extracting(stack -> pod(stack.defaultCpuLimit("1"), 0)
                        .getContainers()
                        .getFirst()
                        .getResources()
                        .getLimits()
                        .get("cpu")
                        .toString())
                .containsExactly("1", "200m", "3");
    }

    @Test
    void theDefaultSpreadKeepsNoPodPendingAndNeedsNoZoneLabel() {
        PodSpec pod = pod(KAFKA.replicas(3), 0);

        assertThat(pod.getTopologySpreadConstraints())
                .extracting(each -> each.getTopologyKey() + " " + each.getWhenUnsatisfiable())
                .containsExactly("kubernetes.io/hostname ScheduleAnyway");
        assertThat(pod.getAffinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
                .isEmpty();
        assertThat(pod.getAffinity().getPodAntiAffinity().getPreferredDuringSchedulingIgnoredDuringExecution())
                .extracting(each -> each.getPodAffinityTerm().getTopologyKey())
                .containsExactly("kubernetes.io/hostname", "topology.kubernetes.io/zone");
    }

    @Test
    void aStackOverridesItsEnvironment() {
        PodSpec pod = pod(
                Environment.only(KAFKA.nodeSelectorIn("pool", "b", "a")
                                .preferNodeSpread()
                                .editPods(each -> each.getSpec()
                                        .setSchedulerName(each.getSpec().getSchedulerName() + "-stack")))
                        .nodeSelector("pool", "c")
                        .nodeSelectorExists("ssd")
                        .requireNodeSpread()
                        .editPods(each -> each.getSpec().setSchedulerName("environment"))
                        .stacks()
                        .getFirst(),
                0);

        assertThat(pod.getSchedulerName()).isEqualTo("environment-stack");
        assertThat(pod.getNodeSelector()).isEmpty();
        assertThat(pod.getAffinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
                .isEmpty();
        assertThat(pod.getAffinity()
                        .getNodeAffinity()
                        .getRequiredDuringSchedulingIgnoredDuringExecution()
                        .getNodeSelectorTerms()
                        .getFirst()
                        .getMatchExpressions())
                .containsExactly(
                        new NodeSelectorRequirement("pool", "In", List.of("a", "b")),
                        new NodeSelectorRequirement("ssd", "Exists", List.of()));
    }

    @Test
    void controllersAndMastersHaveTheirOwnNodesAndStorageClass() {
        for (StackBase<?> dedicated : List.<StackBase<?>>of(
                KAFKA.dedicatedControllers(3).controllerNodes(SMALL).controllerStorageClass("slow"),
                SEARCH.dedicatedMasters(3).masterNodes(SMALL).masterStorage("5Gi", "slow"))) {
            StackBase<?> stack = dedicated.nodeSelector("disk", "nvme").storage("1Ti", "fast");

            assertThat(pod(stack, 0).getNodeSelector()).containsOnlyKeys("size");
            assertThat(pod(stack, 0).getTolerations()).hasSize(1);
            assertThat(pod(stack, 1).getNodeSelector()).containsOnlyKeys("disk");
            assertThat(pod(stack, 1).getTolerations()).isEmpty();
            assertThat(Resources.all(stack, StatefulSet.class))
                    .extracting(set -> set.getSpec()
                            .getVolumeClaimTemplates()
                            .getFirst()
                            .getSpec()
                            .getStorageClassName())
                    .containsExactly("slow", "fast");
            assertThat(Environment.only(stack).development().yaml()).doesNotContain("size: small");
        }
    }

    @Test
    void correctCallsGetNoWarning() {
        assertThat(DB.podAnnotation("sidecar.istio.io/inject", "false")
                        .label("sidecar.istio.io/inject", "false")
                        .podAnnotation("linkerd.io/inject", "enabled")
                        .env("HTTPS_PROXY", "http://proxy.example.com")
                        .login("orders")
                        .pooler()
                        .edit(
                                Deployment.class,
                                "x-pooler",
                                pooler -> pooler.getSpec().setReplicas(3))
                        .findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(REPORT.deadline(60).yaml()).contains("activeDeadlineSeconds: 60");
    }

    @Test
    void anEditKeepsTheChecksumAndAddsItsRequirements() {
        Manifests edited = DB.editPods(pod -> {
                    pod.getMetadata().setAnnotations(Map.of("team", "a"));
                    pod.getSpec().setRuntimeClassName("gvisor");
                })
                .manifests();

        assertThat(edited.yaml()).containsPattern("config-checksum: \\S+\\s+team: a");
        assertThat(edited.requirements().toString()).contains("kubectl get runtimeclass gvisor");
    }
}
