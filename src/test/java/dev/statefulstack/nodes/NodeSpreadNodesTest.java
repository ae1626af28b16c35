package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.etcd.EtcdStack;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The default spread with the real scheduler, on three Kubernetes nodes. */
@Tag("extended")
class NodeSpreadNodesTest {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd")
            .namespace("production")
            .cpu("10m")
            .memory("256Mi")
            .storage("1Gi");

    private static final EtcdStack LOCAL = ETCD.storageClass("local").grace(1).editPods(pod -> {
        pod.getSpec().getContainers().getFirst().setImage("localhost/absent:1");
        pod.getSpec().getContainers().getFirst().setImagePullPolicy("Never");
    });

    private static final String LOCAL_VOLUMES = """
            kubectl create -f - <<END
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local, labels: {test: spread}},
              provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
            END
            for name in node-0-{a,b,c,d} node-{1,2}-a; do
              mkdir $name
              kubectl create -f - <<END
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: $name, labels: {test: spread}},
              spec: {storageClassName: local, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: $PWD/$name},
                nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
                  {key: kubernetes.io/hostname, operator: In, values: [${name%-*}]}]}]}}}}
            END
            done
            """;

    /** Its pods are scheduled, and never start. */
    private static final ApplicationStack PROBE = StatefulStack.deployment("probe")
            .namespace("production")
            .image("localhost/absent:1")
            .cpu("10m")
            .memory("64Mi")
            .editPods(pod -> pod.getSpec().getContainers().getFirst().setImagePullPolicy("Never"));

    /** Requests most of two nodes, so that the scores for resources favor node-0. These pods never start either. */
    private static final String BALLAST = """
            kubectl create namespace ballast
            for node in node-1 node-2; do
              read -r cpu memory < <(kubectl get node $node -o 'jsonpath={.status.allocatable.cpu} {.status.allocatable.memory}{"\\n"}')
              [[ $cpu == *m ]] || cpu=${cpu}000m
              kubectl create -f - <<END
            apiVersion: v1
            kind: Pod
            metadata: {name: $node, namespace: ballast}
            spec:
              nodeName: $node
              terminationGracePeriodSeconds: 0
              containers:
              - name: ballast
                image: localhost/absent:1
                imagePullPolicy: Never
                resources: {requests: {cpu: $((${cpu%m} * 8 / 10))m, memory: $((${memory%Ki} * 7 / 10))Ki}}
            END
            done
            """;

    private static final String RESET = """
            kubectl uncordon node-{0,1,2}
            for i in 0 1 2; do kubectl label --overwrite node node-$i %s=zone-$i; done
            kubectl delete namespace ballast --ignore-not-found
            """.formatted(ZONE);

    /** Returns the nodes of a stack's pods, in the order of the pods' names. */
    private static List<String> nodes(Scenario scenario, String stack) {
        return scenario.kubectl("get pods -l 'app.kubernetes.io/instance=" + stack
                        + ",!job-name' --no-headers -o custom-columns=:.spec.nodeName")
                .lines()
                .map(String::strip)
                .toList();
    }

    /** Returns where the scheduler puts the pods of a Deployment. */
    private static List<String> place(Scenario scenario, ApplicationStack stack, int pods) {
        String file = scenario.file("probe.yaml", stack.replicas(pods).yaml());
        scenario.type("kubectl apply -f " + file);
        scenario.eventually(
                "the pods are scheduled",
                () -> assertThat(nodes(scenario, "probe")).hasSize(pods).allMatch(node -> node.startsWith("node-")));
        List<String> nodes = nodes(scenario, "probe");
        scenario.type("kubectl delete --cascade=foreground -f " + file);
        return nodes;
    }

    @Test
    void anEmptyNodeDoesNotAttractAllPods() throws IOException {
        GivenCluster.skipTest("it names the nodes");
        // What 0.3.0 generated.
        ApplicationStack former = PROBE.editPods(pod -> {
            var constraints = pod.getSpec().getTopologySpreadConstraints();
            TopologySpreadConstraint zones = new TopologySpreadConstraint();
            zones.setTopologyKey(ZONE);
            zones.setMaxSkew(1);
            zones.setWhenUnsatisfiable("ScheduleAnyway");
            zones.setLabelSelector(constraints.getFirst().getLabelSelector());
            constraints.addFirst(zones);
            pod.getSpec().setAffinity(null);
        });
        try (Scenario scenario = new Scenario("etcd")) {
            try {
                scenario.type(BALLAST + "kubectl label nodes --all " + ZONE + "-");
                assertThat(place(scenario, former, 3)).containsOnly("node-0");
                assertThat(place(scenario, PROBE, 3)).doesNotHaveDuplicates();

                scenario.type(
                        "kubectl label node node-0 node-1 " + ZONE + "=a; kubectl label node node-2 " + ZONE + "=b");
                assertThat(place(scenario, PROBE, 2)).containsExactlyInAnyOrder("node-0", "node-2");
                assertThat(place(scenario, PROBE, 3)).doesNotHaveDuplicates();
            } finally {
                scenario.type(RESET);
            }
        }
    }

    /** The test cluster's own volumes follow their pods. */
    @Test
    void aRollingUpdateSpreadsMembersAndADrainFinishes() throws IOException {
        GivenCluster.skipTest("it names the nodes");
        try (Scenario scenario = new Scenario("etcd")) {
            try {
                scenario.cannotAnswer("-- (hostname|getent) ");
                scenario.type(BALLAST + "kubectl cordon node-1 node-2");
                scenario.start(ETCD.yaml());
                assertThat(nodes(scenario, "etcd")).containsExactly("node-0", "node-0", "node-0");

                scenario.type("kubectl uncordon node-1 node-2");
                scenario.update(
                        "a rolling update after nodes were added",
                        ETCD.cpu("20m").yaml());
                assertThat(nodes(scenario, "etcd")).doesNotHaveDuplicates();

                // A drain refuses pods without a controller.
                scenario.type("kubectl -n ballast delete pods --all");
                scenario.drainNodeOf("etcd-1");
            } finally {
                scenario.type(RESET);
            }
        }
    }

    /** Only the scheduler matters here, so the servers never start. */
    @Test
    void localVolumesKeepNoMemberPending() throws IOException {
        GivenCluster.skipTest("it names the nodes");
        try (Scenario scenario = new Scenario("etcd")) {
            try {
                scenario.type(LOCAL_VOLUMES + "kubectl cordon node-1 node-2");
                scenario.apply(LOCAL.yaml());
                awaitNodes(scenario, "node-0", "node-0", "node-0");

                scenario.type("kubectl uncordon node-1 node-2");
                scenario.kubectl("delete pod etcd-{0,1,2}");
                awaitNodes(scenario, "node-0", "node-0", "node-0");
                assertThat(planOfRequiredSpread(scenario)).contains("sts-spread-may-block", ".preferNodeSpread()");

                scenario.type("kubectl cordon node-2");
                scenario.deleteDisk("etcd-1");
                awaitNodes(scenario, "node-0", "node-1", "node-0");
                scenario.type("kubectl uncordon node-2");
                scenario.deleteDisk("etcd-2");
                awaitNodes(scenario, "node-0", "node-1", "node-2");
                assertThat(planOfRequiredSpread(scenario)).contains("etcd").doesNotContain("sts-spread-may-block");
            } finally {
                scenario.type(RESET + """
                        kubectl -n production delete statefulsets,pvc --all
                        kubectl delete pv,storageclass -l test=spread
                        """);
            }
        }
    }

    private static void awaitNodes(Scenario scenario, String... nodes) {
        scenario.eventually(
                "the members are scheduled",
                () -> assertThat(nodes(scenario, "etcd")).containsExactly(nodes));
    }

    private static String planOfRequiredSpread(Scenario scenario) {
        return scenario.ask("plan --live "
                        + scenario.file(
                                "required.yaml", LOCAL.requireNodeSpread().yaml()))
                .out();
    }
}
