package dev.statefulstack.internal.ops.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.PublicOptions;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.ops.backups.ListJobs;
import dev.statefulstack.internal.ops.preflight.ProbeJob;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.SupportsBackup;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes every option about pods against every container of all systems, including those of the Jobs that commands create. */
class EveryPodTest {
    private static final Backup STORE = Backup.toS3("s3://backups/shop", "s3-keys");

    /** The shared options that are about something else. A new one must be here, or have a {@link Reach}. */
    private static final String NOT_ABOUT_PODS =
            "without.*|prefer.*|bare|namespace|context|clusterDomain|ipv6|kubernetesVersion|replicas|stopped|firstOrdinal"
                    + "|image|storage.*|annotation|secure|clientsFrom.*|monitoring|backup|externalSecrets|development|edit|with|keepConfigMap|allow"
                    + "|mayLoseWrites|startsEmpty|require";

    private static final Exemption HELPERS = new Exemption(
            "helpers have their own sizes",
            each -> !each.isMember() || each.name().equals(BackupPaths.AGENT));
    private static final Exemption NO_SERVERS = new Exemption(
            "variables configure the server",
            each -> !each.isMember() || each.name().matches("copy-.*|make-keystore"));
    private static final Exemption ALONE = new Exemption(
            "a single pod has nothing to be spread from",
            each -> each.workload().replicas() == 1);
    private static final Exemption SURGE = new Exemption(
            "a rollout would need a spare node", each -> each.workload().isDeployment());
    private static final Exemption TASKS = new Exemption(
            "a changed annotation would run the Jobs again, and exporters are built like them",
            each -> each.workload().isJob() || each.workload().name().matches(".*-(exporter|metrics|probe)"));

    private static final List<Workload> WORKLOADS = workloads();

    private record Subject(Workload workload, MapNode container) {
        String name() {
            return Nodes.text(container, "name");
        }

        boolean isMember() {
            return workload.document().isGenerated()
                    && !workload.isJob()
                    && workload.name().matches("[a-z]+(-broker|-data|-dc1.*)?");
        }

        @Override
        public String toString() {
            return workload.name() + "/" + name();
        }
    }

    private record Exemption(String reason, Predicate<Subject> covers) {}

    record Reach(String option, Predicate<Subject> holds, List<Exemption> exemptions) {
        @Override
        public String toString() {
            return option;
        }
    }

    private static Reach ofPod(String option, String path, String text, Exemption... exemptions) {
        return new Reach(option, each -> has(each.workload().template(), path, text), List.of(exemptions));
    }

    private static Reach ofContainer(String option, String path, String text, Exemption... exemptions) {
        return new Reach(option, each -> has(each.container(), path, text), List.of(exemptions));
    }

    private static boolean has(MapNode from, String path, String text) {
        return Nodes.all(from, path).stream().anyMatch(node -> Nodes.contains(node, text));
    }

    static List<Reach> options() {
        return List.of(
                ofPod("label", "metadata.labels", "company"),
                ofPod("podAnnotation", "metadata.annotations", "of-environment"),
                ofPod("podAnnotation", "metadata.annotations", "of-stack", TASKS),
                ofPod("serviceAccount", "spec.serviceAccountName", "team"),
                ofPod("pullSecret", "spec.imagePullSecrets", "hub"),
                ofPod("priorityClass", "spec.priorityClassName", "high"),
                ofPod("nodeSelector", "spec.nodeSelector", "ssd"),
                ofPod("nodeSelectorIn", "spec.affinity.nodeAffinity", "pool"),
                ofPod("nodeSelectorExists", "spec.affinity.nodeAffinity", "Exists"),
                ofPod("toleration", "spec.tolerations", "dedicated"),
                ofPod("requireZoneSpread", "spec.topologySpreadConstraints", "DoNotSchedule", ALONE),
                ofPod(
                        "requireNodeSpread",
                        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
                        "hostname",
                        ALONE,
                        SURGE),
                ofPod("editPods", "spec.hostAliases", "192.0.2.1"),
                ofPod("editPods", "metadata.annotations", "edited"),
                ofContainer("editPods", "terminationMessagePath", "edited"),
                ofContainer("editPods", "env", "EDITED"),
                ofContainer("editPods", "securityContext.privileged", "false"),
                ofContainer("registry", "image", "harbor.example.com"),
                ofContainer("images", "image", "@sha256:"),
                ofContainer("defaultCpuLimit", "resources.limits", "cpu"),
                ofContainer("cpu", "resources.limits.cpu", "7", HELPERS),
                ofContainer("memory", "resources.requests.memory", "6Gi", HELPERS),
                ofContainer("memory", "resources.limits.memory", "8Gi", HELPERS),
                ofContainer("env", "env", "PLAIN_VALUE", NO_SERVERS),
                ofContainer("envFromSecret", "env", "OF_SECRET", NO_SERVERS),
                ofContainer("envFromConfigMap", "env", "OF_CONFIG", NO_SERVERS),
                new Reach("openShift", each -> !Nodes.contains(each.workload().template(), "runAsUser"), List.of()));
    }

    private static Snapshot manifests(List<StackBase<?>> stacks) {
        Environment environment = Environment.only(
                        stacks.stream().map(EveryPodTest::withOptions).toList())
                .secure()
                .backup(STORE)
                .monitoring(Prometheus.operator())
                .registry("harbor.example.com/hub")
                .openShift()
                .label(Labels.PART_OF, "company")
                .podAnnotation("of-environment", "yes")
                .pullSecret("hub")
                .priorityClass("high")
                .nodeSelector("disk", "ssd")
                .nodeSelectorIn("pool", "a", "b")
                .nodeSelectorExists("approved")
                .toleration("dedicated", Toleration.Effect.NO_SCHEDULE)
                .requireNodeSpread()
                .defaultCpuLimit("1")
                .editPods(EveryPodTest::edit);
        for (String image : environment.manifests().images().values()) {
            environment = environment.images(image + "@sha256:" + "a".repeat(64));
        }
        return Snapshot.ofText("manifests", environment.yaml());
    }

    private static AnyStack withOptions(StackBase<?> stack) {
        return stack.namespace("shop")
                .cpu("1", "7")
                .memory("6Gi", "8Gi")
                .serviceAccount("team")
                .requireZoneSpread()
                .podAnnotation("of-stack", "yes")
                .env("PLAIN_VALUE", "1")
                .envFromSecret("OF_SECRET", "my-secret", "key")
                .envFromConfigMap("OF_CONFIG", "site", "key");
    }

    private static void edit(PodTemplateSpec pod) {
        pod.getMetadata().getAnnotations().put("edited", "yes");
        pod.getSpec().getHostAliases().add(new HostAlias(List.of("example.com"), "192.0.2.1"));
        Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .forEach(container -> {
                    container.setTerminationMessagePath("/tmp/edited");
                    container.getEnv().add(new EnvVar("EDITED", "yes", null));
                    container.getSecurityContext().setPrivileged(false);
                });
    }

    private static List<Workload> workloads() {
        PostgreSqlStack db = StatefulStack.postgresql("db").login("orders").pooler();
        List<StackBase<?>> stacks = new ArrayList<>(List.of(
                db,
                StatefulStack.kafka("split").dedicatedControllers(3),
                StatefulStack.elasticsearch("search").dedicatedMasters(3),
                StatefulStack.of("custom").image("example/custom:1").port("http", 8080),
                StatefulStack.deployment("web").image("example/web:1"),
                StatefulStack.cronJob("report", "0 3 * * *")
                        .image("example/report:1")
                        .deadline(60)));
        for (Systems.Known system : Systems.WITH_STACKS) {
            StackBase<?> stack = system.stack().apply(system.name());
            stacks.add(
                    stack instanceof SupportsBackup<?> saved
                            ? (StackBase<?>)
                                    saved.restoredFrom(STORE.of("shop", "old").at("2026-12-26T07:44:13Z"))
                            : stack);
        }
        List<Document> documents = manifests(stacks).documents();
        List<Workload> all = new ArrayList<>(Workload.in(documents));
        List<MapNode> jobs = new ArrayList<>(ListJobs.of(documents));
        all.forEach(each -> jobs.add(
                new ProbeJob(each, List.of(Nodes.text(each.containers().getFirst(), "image")), List.of()).manifest()));
        for (Step step : Changes.between(
                        manifests(List.of(db.image("example/patroni:17.9"))),
                        manifests(List.of(db.image("example/patroni:18.6"))))
                .steps()) {
            for (Action action : step.actions()) {
                if (action.kind() instanceof ActionKind.RunJob run) {
                    jobs.add(run.job().root());
                }
            }
        }
        jobs.forEach(job -> all.add(new Workload(new Document(job, ""))));
        assertThat(all)
                .extracting(Workload::name)
                .contains("db-pg-check", "db-pg-upgrade", "list-etcd", "list-db-backup", "db-pooler");
        return all;
    }

    @ParameterizedTest
    @MethodSource("options")
    void anOptionReachesEveryContainerOrHasAReason(Reach reach) {
        List<Subject> missed = WORKLOADS.stream()
                .flatMap(workload ->
                        workload.allContainersWithAgent().stream().map(container -> new Subject(workload, container)))
                .filter(reach.holds().negate())
                .toList();

        assertThat(missed)
                .filteredOn(each -> reach.exemptions().stream()
                        .noneMatch(exemption -> exemption.covers().test(each)))
                .isEmpty();
        reach.exemptions()
                .forEach(exemption -> assertThat(missed).as(exemption.reason()).anyMatch(exemption.covers()));
    }

    @Test
    void everySharedOptionIsListed() {
        assertThat(Stream.of(StackBase.class, Environment.class)
                        .map(PublicOptions.byType()::get)
                        .flatMap(List::stream)
                        .map(Method::getName)
                        .filter(name -> !name.matches(NOT_ABOUT_PODS)))
                .isSubsetOf(options().stream().map(Reach::option).toList());
    }

    /** An anti-affinity also keeps the selected pods away, so a Job would find no node beside the members. */
    @Test
    void membersRepelOnlyEachOther() {
        assertThat(WORKLOADS)
                .filteredOn(each -> each.isStatefulSet() && each.replicas() > 1)
                .isNotEmpty()
                .allSatisfy(set -> {
                    Map<String, String> selector = Nodes.strings(Nodes.all(
                                    set.template(),
                                    "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchLabels")
                            .getFirst());
                    assertThat(WORKLOADS)
                            .filteredOn(each -> Workload.selects(selector, each.podLabels()))
                            .extracting(Workload::name)
                            .containsExactly(set.name());
                });
        assertThat(WORKLOADS)
                .filteredOn(Workload::isJob)
                .noneMatch(job -> has(job.template(), "spec.affinity", "podAntiAffinity"));
    }

    @Test
    void everyCronJobHasADeadline() {
        assertThat(WORKLOADS)
                .extracting(Workload::document)
                .filteredOn(each -> each.kind().equals("CronJob"))
                .isNotEmpty()
                .allMatch(each ->
                        Nodes.integer(each.root(), 0, "spec", "jobTemplate", "spec", "activeDeadlineSeconds") > 0);
    }
}
