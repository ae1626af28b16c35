package dev.statefulstack.benchmark;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.doctor.Doctor;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * How the time of {@code doctor} grows with the number of StatefulSets, in one namespace and where each has its own. Ten times
 * the sets should take about ten times as long. Each has three pods, one of them pending, with PVCs, nine events, two Services
 * with endpoints, and a PodDisruptionBudget.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class DoctorBenchmark {
    private static final String SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: NAME, namespace: SPACE, labels: {app.kubernetes.io/instance: NAME}}
            spec:
              replicas: 3
              serviceName: NAME-headless
              template: {metadata: {labels: {app: db, instance: NAME}}, spec: {containers: [{name: db, image: "db:1"}]}}
            status: {updateRevision: r1}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: NAME-headless, namespace: SPACE}
            spec: {clusterIP: None, selector: {app: db, instance: NAME}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: NAME, namespace: SPACE}
            spec: {clusterIP: 10.0.0.1, selector: {app: db, instance: NAME}}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: NAME, namespace: SPACE}
            spec: {selector: {matchLabels: {app: db, instance: NAME}}}
            status: {disruptionsAllowed: 0, currentHealthy: 2, expectedPods: 3}
            ---
            """;

    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: POD, namespace: SPACE, labels: {app: db, instance: NAME, controller-revision-hash: r1}}
            spec: {hostname: POD, subdomain: NAME-headless, volumes: [{name: data, persistentVolumeClaim: {claimName: data-POD}}]}
            status: STATUS
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data-POD, namespace: SPACE}
            status: {phase: Bound}
            ---
            """;

    private static final String READY = "{phase: Running, podIP: 10.1.0.1, conditions: [{type: Ready, status: 'True'}]}";

    private static final String PENDING =
            "{phase: Pending, conditions: [{type: PodScheduled, status: 'False', message: ReadWriteOncePod is in use}]}";

    private static final String SLICE = """
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: %1$s, namespace: SPACE, labels: {kubernetes.io/service-name: %1$s}}
            endpoints: [{addresses: [10.1.0.1], targetRef: {name: NAME-0}}, {addresses: [10.1.0.1], targetRef: {name: NAME-1}}]
            ---
            """;

    private static final String EVENT = """
            apiVersion: v1
            kind: Event
            metadata: {name: POD.%1$s, namespace: SPACE}
            involvedObject: {kind: Pod, name: POD}
            reason: %1$s
            ---
            """;

    @Param({"100", "300", "1000"})
    private int sets;

    @Param({"one", "each"})
    private String namespaces = "";

    private String text = "";

    @Setup
    public void write() {
        StringBuilder one = new StringBuilder(SET + SLICE.formatted("NAME") + SLICE.formatted("NAME-headless"));
        for (int pod = 0; pod < 3; pod++) {
            String objects = POD.replace("STATUS", pod < 2 ? READY : PENDING)
                    + EVENT.formatted("Pulled") + EVENT.formatted("Created") + EVENT.formatted("Started");
            one.append(objects.replace("POD", "NAME-" + pod));
        }
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < sets; i++) {
            String namespace = namespaces.equals("one") ? "production" : "team-" + i;
            all.append(one.toString().replace("NAME", "db" + i).replace("SPACE", namespace));
        }
        text = all.toString();
    }

    @Benchmark
    public Doctor.DoctorReport doctor() {
        return new Doctor(Snapshot.ofText("kubectl", text).documents(), List.of(), Systems.operations()).report(List.of(), List.of());
    }
}
