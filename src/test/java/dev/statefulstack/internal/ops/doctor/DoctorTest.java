package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each case is what kubectl prints of a small set with one thing wrong. */
class DoctorTest {
    private static final String SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: production, labels: {app.kubernetes.io/instance: db}}
            spec:
              replicas: 2
              serviceName: db-headless
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: "x:1"}]}
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {resources: {requests: {storage: 10Gi}}}
            status: {updateRevision: r2}
            ---
            """;

    private static final String REST = """
            apiVersion: v1
            kind: Service
            metadata: {name: db-headless, namespace: production}
            spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: db, namespace: production}
            spec: {clusterIP: 10.0.0.7, selector: {app: db}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: coredns-0, namespace: kube-system, labels: {k8s-app: kube-dns}}
            status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
            ---
            """;

    /** @param status of its only container, or conditions */
    private static String pod(int ordinal, String revision, String ready, String status) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: db-%1$d, namespace: production, labels: {app: db, controller-revision-hash: %2$s}}
                spec:
                  hostname: db-%1$d
                  subdomain: db-headless
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-%1$d}}]
                status:
                  phase: Running
                  podIP: 10.1.0.%1$d
                  conditions: [{type: Ready, status: "%3$s"}%4$s
                ---
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: db-headless-%1$d, namespace: production, labels: {kubernetes.io/service-name: db-headless}}
                endpoints: [{addresses: [10.1.0.%1$d], conditions: {ready: true}, targetRef: {name: db-%1$d}}]
                ---
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: db-%1$d, namespace: production, labels: {kubernetes.io/service-name: db}}
                endpoints: [{addresses: [10.1.0.%1$d], conditions: {ready: %5$s}, targetRef: {name: db-%1$d}}]
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-db-%1$d, namespace: production}
                spec: {storageClassName: fast, resources: {requests: {storage: 10Gi}}}
                status: {phase: Bound, capacity: {storage: 10Gi}}
                ---
                """.formatted(ordinal, revision, ready, status, ready.equals("True"));
    }

    private static String ready(int ordinal) {
        return pod(ordinal, "r2", "True", "]");
    }

    private static String waits(int ordinal) {
        return pod(ordinal, "r2", "False", "]");
    }

    private static String container(int ordinal, String status) {
        return pod(ordinal, "r2", "False", "]\n  containerStatuses: [{name: db, " + status + "}]");
    }

    private static String event(String kind, String name, String reason, String message) {
        return """
                apiVersion: v1
                kind: Event
                metadata: {name: "%2$s.%3$s", namespace: production}
                involvedObject: {kind: %1$s, name: %2$s}
                reason: %3$s
                message: '%4$s'
                ---
                """.formatted(kind, name, reason, message);
    }

    private static String examine(String... objects) {
        return new Doctor(
                        Snapshot.ofText("kubectl", String.join("", objects)).documents(),
                        List.of(),
                        Systems.operations())
                .report(List.of(), List.of())
                .text();
    }

    @Test
    void aServiceThatMissesItsPodsByOneLabelIsNamed() {
        String typo = """
                apiVersion: v1
                kind: Service
                metadata: {name: db-clients, namespace: production}
                spec: {clusterIP: 10.0.0.8, selector: {app: db, tier: typo}}
                ---
                """;
        assertThat(examine(SET, REST, typo, ready(0), ready(1)))
                .contains("cause: the Service db-clients selects no pod: its selector is {app=db, tier=typo}");
    }

    private static String otherSet(String name, int replicas) {
        return SET.replace("{app: db}", "{app: db, instance: " + name + "}")
                .replace("{name: db, namespace", "{name: " + name + ", namespace")
                .replace("replicas: 2", "replicas: " + replicas);
    }

    private static String service(String name, String instance) {
        return "{apiVersion: v1, kind: Service, metadata: {name: " + name + ", namespace: production},"
                + " spec: {clusterIP: 10.0.0.9, selector: {app: db, instance: " + instance + "}}}\n---\n";
    }

    @Test
    void theServiceOfASetWithoutPodsIsNotBlamedOnOtherSets() {
        assertThat(examine(REST, otherSet("a", 1), otherSet("b", 0), service("b", "b")))
                .doesNotContain("selects no pod");
    }

    @Test
    void aServiceThatMissesManySetsIsReportedOnceForItsNamesake() {
        StringBuilder sets = new StringBuilder(REST);
        for (int i = 0; i < 8; i++) {
            sets.append(otherSet("db" + i, 1));
        }
        assertThat(examine(sets.toString(), service("db3-read", "typo")))
                .containsOnlyOnce("the Service db3-read selects no pod");
    }

    @Test
    void podsOutliveASetThatWasDeletedWithoutThem() {
        String orphan = """
                apiVersion: v1
                kind: Pod
                metadata: {name: old-0, namespace: production, labels: {statefulset.kubernetes.io/pod-name: old-0}}
                status: {phase: Running}
                ---
                """;
        assertThat(examine(SET, REST, ready(0), ready(1), orphan))
                .contains("pod old-0: its StatefulSet does not exist");
    }

    @Test
    void aHealthySetIsOneLine() {
        assertThat(examine(SET, REST, ready(0), ready(1)))
                .isEqualTo("StatefulSet production/db: 2 of 2 pods are ready\n");
        assertThat(examine(SET.replace("replicas: 2", "replicas: 0"), REST))
                .isEqualTo("StatefulSet production/db: 0 of 0 pods are ready\n");
    }

    @Test
    void theCauseComesFirstThenWhatFollowsThenTheNextCommand() {
        String claim = waits(1).replace("phase: Bound", "phase: Pending").replace("phase: Running", "phase: Pending");
        String said =
                event("PersistentVolumeClaim", "data-db-1", "ProvisioningFailed", "storageclass \"fast\" not found");
        assertThat(examine(SET, REST, waits(0), claim, said)).isEqualTo("""
                        StatefulSet production/db: 0 of 2 pods are ready
                          cause: pod db-1: its PVC data is not bound: storageclass "fast" not found
                          why:   a pod starts only when all its PVCs are bound to volumes
                          likely consequences:
                          - pod db-0: it is running but not ready
                          - clients of the Service db cannot connect: no pod behind it is ready
                          next:  kubectl -n production describe pvc data-db-1
                        """);
    }

    @Test
    void theFatalLogMessageIsShown() {
        String crash = "restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason:"
                + " Error, exitCode: 1, message: \"%s\"}}";
        assertThat(examine(
                        SET, REST, ready(0), container(1, crash.formatted("disk \\aful\\n\\tat a.B.c(B.java:1)\\n"))))
                .contains("Error, exit code 1, 9 restarts; its log says: disk \\u0007ful\n")
                .contains("next:  kubectl -n production logs db-1");
        assertThat(examine(
                        SET.replace("status: {", "status: {readyReplicas: 2, "),
                        REST,
                        ready(0),
                        container(1, crash.formatted("member 9b35 has already been bootstrapped"))))
                .contains(
                        "cause: pod db-1: the container db keeps exiting",
                        "its log says: member 9b35 has already been bootstrapped\n")
                .contains("why:   this member has lost its data, but is still in the cluster's member list.")
                .contains("next:  kubectl -n production exec db-0 -c db -- etcdctl member list\n");
    }

    @Test
    void aContainerThatSucceededAtLastIsNoReason() {
        assertThat(examine(
                        SET,
                        REST,
                        ready(0),
                        container(
                                1,
                                "state: {terminated: {reason: Completed, exitCode: 0}}, lastState: {terminated: {reason:"
                                        + " Error, exitCode: 1}}")))
                .doesNotContain("keeps exiting", "keeps restarting");
    }

    @Test
    void containersSayWhyTheyDoNotRun() {
        String unknown = "state: {waiting: {reason: ErrImagePull, message: not found}}";
        assertThat(examine(SET, REST, container(0, unknown), container(1, unknown)))
                .contains("cause: pods db-0, db-1: the container db cannot start: ErrImagePull: not found\n");
        String killed =
                "restartCount: 7, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason:"
                        + " OOMKilled, exitCode: 137}}";
        assertThat(examine(SET, REST, ready(0), container(1, killed)))
                .contains("keeps exiting: OOMKilled, exit code 137, 7 restarts", "more memory than its limit")
                .contains("next:  kubectl -n production logs db-1 -c db --previous --tail=50");
        // Between two ends it is ready for a moment.
        String between = container(1, "lastState: {terminated: {reason: Error, exitCode: 1}}, state: {running: {}}")
                .replace("status: \"False\"", "status: \"True\"");
        assertThat(examine(SET, REST, ready(0), between)).hasLineCount(1);
        assertThat(examine(SET, REST, ready(0), between, event("Pod", "db-1", "BackOff", "restarting")))
                .contains("keeps exiting: Error, exit code 1");
        assertThat(examine(
                        SET,
                        REST,
                        ready(0),
                        container(1, "state: {waiting: {reason: ContainerCreating}}"),
                        event("Pod", "db-1", "FailedMount", "secret \"db\" not found")))
                .contains("cause: pod db-1: its containers cannot be created: secret \"db\" not found");
    }

    /** The event of its restarts stays for an hour. */
    @Test
    void aServerThatGotFurtherThanBeforeHasRecovered() {
        String pod = container(
                        1,
                        "lastState: {terminated: {reason: Error, exitCode: 1, startedAt: '2026-12-21T10:00:50Z',"
                                + " finishedAt: '2026-12-21T10:01:05Z'}}, state: {running: {startedAt: '2026-12-21T10:02:00Z'}}")
                .replace("status: \"False\"", "status: \"True\", lastTransitionTime: '2026-12-21T10:02:30Z'");
        String backOff = event("Pod", "db-1", "BackOff", "restarting");
        assertThat(examine(SET, REST, ready(0), pod, backOff)).hasLineCount(1);
        assertThat(examine(SET, REST, ready(0), pod.replace("10:02:30", "10:02:10"), backOff))
                .contains("keeps exiting");
    }

    @Test
    void anUpdateWaitsForANewVolume() {
        String asked = event(
                "PersistentVolumeClaim", "data-db-1", "ExternalProvisioning", "Waiting for a volume to be created");
        assertThat(examine(SET, REST, pod(0, "r1", "True", "]"), waits(1).replace("Bound", "Pending"), asked))
                .contains("is not bound", "- the rolling update is waiting: ");
    }

    @Test
    void unschedulableAndEvictedPodsAreReported() {
        String pending = pod(1, "r2", "False", "}, {type: PodScheduled, status: \"False\", message: no memory}]")
                .replace("\"False\"}}", "\"False\"}");
        assertThat(examine(SET, REST, ready(0), pending))
                .contains("cause: pod db-1: it cannot be scheduled: no memory");
        String evicted = event("Pod", "db-1", "Evicted", "The node was low on resource: memory.");
        assertThat(examine(SET, REST, ready(0), ready(1), evicted))
                .contains("cause: pod db-1: it was evicted: The node was low on resource: memory.");
        assertThat(examine(SET, REST, ready(0), waits(1), event("Pod", "db-1", "NodeNotReady", "Node is not ready")))
                .contains("is unreachable");
    }

    @Test
    void membersNeedTheirNames() {
        assertThat(examine(SET, REST.replace("name: db-headless,", "name: db-peers,"), ready(0), ready(1)))
                .contains("cause: the Service db-headless does not exist");
        assertThat(examine(SET, REST.replace("clusterIP: None", "clusterIP: 10.0.0.8"), ready(0), ready(1)))
                .contains("cause: the Service db-headless is not headless: it has the cluster IP 10.0.0.8");
        assertThat(examine(SET, REST, ready(0), ready(1).replace("subdomain: db-headless", "subdomain: old")))
                .contains("cause: pod db-1: its DNS name is db-1.old, but its peers look up db-1.db-headless");
        assertThat(examine(SET, REST, ready(0), ready(1).replace("podIP: 10.1.0.1", "podIP: 10.1.0.9")))
                .contains("selects it, but has no endpoint with its address 10.1.0.9");
        assertThat(examine(SET, REST.replace("publishNotReadyAddresses: true, ", ""), waits(0), waits(1)))
                .contains("cause: the Service db-headless publishes no DNS records for pods that are not ready");
    }

    @Test
    void theClustersDnsIsACause() {
        assertThat(examine(SET, REST.replace("\"True\"", "\"False\""), ready(0), waits(1)))
                .contains("cause: no cluster DNS pod is ready: pod coredns-0: it is running but not ready")
                .contains("- pod db-1: it is running but not ready")
                .contains("next:  kubectl -n kube-system logs coredns-0 --all-containers --tail=50");
    }

    @Test
    void theControllersCreateFailureIsShown() {
        assertThat(examine(SET, REST, ready(0), event("StatefulSet", "db", "FailedCreate", "exceeded quota: small")))
                .contains("cause: 1 of 2 pods is missing: exceeded quota: small");
    }

    @Test
    void stuckRolloutsAreReported() {
        assertThat(examine(SET, REST, ready(0), pod(1, "r1", "False", "]")))
                .contains("cause: pod db-1: it runs an old revision, and is updated only after it becomes ready")
                .contains("next:  kubectl -n production delete pod db-1");
        assertThat(examine(SET, REST, pod(0, "r1", "True", "]"), waits(1)))
                .contains("cause: pod db-1: it is running but not ready")
                .contains("- the rolling update is waiting: 1 of 2 pods runs an old revision");
        String broken = container(1, "state: {waiting: {reason: ErrImagePull, message: not found}}");
        assertThat(examine(SET, REST, pod(0, "r1", "True", "]"), broken))
                .contains("- the rolling update is stuck: 1 of 2 pods runs an old revision");
        String onDelete = SET.replace("  replicas", "  updateStrategy: {type: OnDelete}\n  replicas");
        assertThat(examine(onDelete, REST, ready(0), pod(1, "r1", "True", "]")))
                .contains("cause: 1 of 2 pods runs an old revision");
    }

    @Test
    void aHeldRolloutIsLeftToApply() {
        String held = SET.replace("  replicas", "  updateStrategy: {type: OnDelete}\n  replicas")
                .replaceFirst("metadata: \\{", "$0annotations: {statefulstack.dev/held-rollout: 'true'}, ");

        assertThat(examine(held, REST, ready(0), pod(1, "r1", "True", "]")))
                .contains("the rollout is held: 1 of 2 pods", "statefulstack apply")
                .doesNotContain("delete pod");
    }

    @Test
    void aMemberThatHasNotCaughtUpGetsItsReasonAndTheOverride() {
        String said = "Readiness probe failed: " + CatchUp.PREFIX + "12 partitions are behind";

        assertThat(examine(SET, REST, ready(0), waits(1), event("Pod", "db-1", "Unhealthy", said)))
                .contains("12 partitions are behind", "replication throttle", "exec db-1", "touch " + CatchUp.MARKER);
    }

    /** As Kubernetes 1.37 shows them in a normal update. */
    @Test
    void aProgressingRolloutIsNoProblem() {
        String leaves =
                pod(1, "r1", "False", "]").replace("metadata: {name: db-1, namespace: production, labels: {app", """
                metadata: {name: db-1, namespace: production, deletionTimestamp: "2026-12-21T18:25:02Z", labels: {app""");
        // Its server has ended with the number of the signal, and the pod is there for a moment more.
        for (String stage : List.of(leaves, leaves.replace("phase: Running", "phase: Failed"))) {
            assertThat(examine(SET, REST, pod(0, "r1", "True", "]"), stage))
                    .contains("cause: pod db-1: it is terminating")
                    .doesNotContain("is updated only after it becomes ready", "is stuck");
        }

        String probe = "startupProbe: {failureThreshold: 180, periodSeconds: 10}";
        String starts = container(1, "started: false, restartCount: 0, state: {running: {}}")
                .replace("  hostname", "  containers: [{name: db, " + probe + "}]\n  hostname");
        String refused = event("Pod", "db-1", "Unhealthy", "Startup probe failed: dial tcp 10.1.0.1:9092: refused");
        assertThat(examine(SET, REST, pod(0, "r1", "True", "]"), starts, refused))
                .contains("cause: pod db-1: it is starting, and may take 30 minutes: Startup probe failed: dial tcp"
                        + " <pod IP>:9092: refused\n")
                .doesNotContain("is stuck");
        assertThat(examine(SET, REST, ready(0), starts.replace("restartCount: 0", "restartCount: 1"), refused))
                .contains("cause: pod db-1: it is running but not ready: Startup probe failed");
        assertThat(examine(SET, REST, ready(0), starts.replace("started: false", "started: true"), refused))
                .contains("cause: pod db-1: it is running but not ready\n");
        assertThat(examine(SET, REST, ready(0), starts, event("Pod", "db-1", "Unhealthy", "Startup probe failed: ")))
                .contains("may take 30 minutes: Startup probe failed\n");
    }

    /** A pod that leaves is ready until its last moment. */
    @Test
    void aBudgetThatWaitsForADrainedPodIsNoProblem() {
        String budget = """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: db, namespace: production}
                spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}
                status: {disruptionsAllowed: 0, currentHealthy: %d, desiredHealthy: 1, expectedPods: 2}
                ---
                """;
        assertThat(examine(SET, REST, ready(0), ready(1), budget.formatted(1)))
                .isEqualTo("StatefulSet production/db: 2 of 2 pods are ready\n");
        assertThat(examine(SET, REST, ready(0), ready(1), budget.formatted(2)))
                .contains("cause: the PodDisruptionBudget db blocks evictions, although all pods are ready");
        assertThat(examine(SET, REST, ready(0), waits(1), budget.formatted(1)))
                .contains("- the PodDisruptionBudget db blocks evictions until more pods are ready");
    }

    @Test
    void podsWithTheSameProblemAreOneLine() {
        String said = "Readiness probe failed: dial tcp 10.1.0.%d:8080: refused";
        assertThat(examine(
                        SET,
                        REST,
                        waits(0),
                        waits(1),
                        event("Pod", "db-0", "Unhealthy", said.formatted(0)),
                        event("Pod", "db-1", "Unhealthy", said.formatted(1))))
                .contains("cause: pods db-0, db-1: it is running but not ready: Readiness probe failed: dial tcp"
                        + " <pod IP>:8080: refused\n");
    }

    /** A set makes its pods anew under their names. */
    @Test
    void whatHappenedToAFormerPodIsNoCause() {
        String creating = container(1, "state: {waiting: {reason: ContainerCreating}}")
                .replace("metadata: {name: db-1, namespace: production, labels: {app", """
                metadata: {name: db-1, namespace: production, uid: new, labels: {app""")
                .replace("phase: Running", "phase: Pending");
        String failed = event("Pod", "db-1", "FailedCreatePodSandBox", "no network");
        assertThat(examine(SET, REST, ready(0), creating, failed.replace("name: db-1}", "name: db-1, uid: old}")))
                .contains("cause: pod db-1: it is starting\n");
        assertThat(examine(SET, REST, ready(0), creating, failed.replace("name: db-1}", "name: db-1, uid: new}")))
                .contains("cause: pod db-1: its containers cannot be created: no network");
        String evicted = event("Pod", "db-1", "Evicted", "The node was low on resource: memory.");
        assertThat(examine(SET, REST, ready(0), creating, evicted.replace("name: db-1}", "name: db-1, uid: old}")))
                .as("only the event tells of it")
                .contains("it was evicted");
    }

    @Test
    void aMissingSecretIsNamedAlsoForPodsWithInitContainers() {
        String said = event("Pod", "db-1", "FailedMount", "secret \"db\" not found");
        String initializing = container(1, "state: {waiting: {reason: PodInitializing}}")
                .replace(
                        "containerStatuses",
                        "initContainerStatuses: [{name: first, state: {waiting: {reason: PodInitializing}}}]"
                                + "\n  containerStatuses")
                .replace("phase: Running", "phase: Pending");
        assertThat(examine(SET, REST, ready(0), initializing, said))
                .contains("cause: pod db-1: its containers cannot be created: secret \"db\" not found");
        String mounted = initializing.replace(
                "status: \"False\"}", "status: \"False\"}, {type: PodReadyToStartContainers, status: \"True\"}");
        assertThat(examine(SET, REST, ready(0), mounted, said))
                .as("the Secret came")
                .contains("cause: pod db-1: it is starting\n");
    }

    @Test
    void volumesThatDidNotGrowAreNamed() {
        String asked = "requests: {storage: 10Gi}";
        assertThat(examine(SET, REST, ready(0), ready(1).replace(asked, "requests: {storage: 20Gi}")))
                .contains("cause: pod db-1: its PVC data has 10Gi, not the requested 20Gi");
        assertThat(examine(SET.replace(asked, "requests: {storage: 20Gi}"), REST, ready(0), ready(1)))
                .contains(
                        "cause: pods db-0, db-1: its PVC data requests 10Gi, but the volumeClaimTemplate requests 20Gi")
                .contains("kubectl -n production patch pvc data-db-0 -p '{\"spec\":");
    }

    /** Who reads the cause wants to end it. */
    @Test
    void thePodThatHoldsAVolumeIsNamed() {
        String waiting = container(1, "state: {waiting: {reason: ContainerCreating}}")
                .replace("phase: Running", "phase: Pending");
        String said = event("Pod", "db-1", "FailedAttachVolume", "Multi-Attach error for volume \"pvc-1\"");
        String holder = """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: old-6fc-x2
                  namespace: production
                  labels: {pod-template-hash: 6fc}
                  ownerReferences: [{kind: ReplicaSet, name: old-6fc}]
                spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}
                status: {phase: Running}
                ---
                """;
        assertThat(examine(SET, REST, ready(0), waiting, said, holder))
                .contains("why:   the pod old-6fc-x2 of the Deployment old uses the same volume")
                .contains("next:  kubectl -n production scale deployment/old --replicas=0\n");
        assertThat(examine(SET, REST, ready(0), waiting, said, holder.replaceFirst("(?m)^  ownerReferences.*\n", "")))
                .contains("next:  kubectl -n production delete pod old-6fc-x2\n");
        assertThat(examine(SET, REST, ready(0), waiting, said, holder.replace("phase: Running", "phase: Succeeded")))
                .as("a Job's pod has let it go")
                .contains("force-detaches it after 6 minutes", "next:  kubectl -n production get volumeattachments\n");
    }

    @Test
    void aVolumeInAnotherZoneNeedsANodeThere() {
        String message = "0/3 nodes are available: 3 node(s) had volume node affinity conflict.";
        String pending = pod(1, "r2", "False", ", {type: PodScheduled, status: \"False\", message: '" + message + "'}]")
                .replace("storageClassName: fast", "storageClassName: fast, volumeName: pvc-1");
        assertThat(examine(SET, REST, ready(0), pending))
                .contains("it cannot be scheduled: 0/3 nodes", "volumeBindingMode: WaitForFirstConsumer")
                .contains("next:  kubectl -n production describe pv pvc-1\n");
    }

    @Test
    void aVolumeThatDoesNotGrowSaysWhatItWaitsFor() {
        String small = ready(1).replace("requests: {storage: 10Gi}", "requests: {storage: 20Gi}");
        String external = event("PersistentVolumeClaim", "data-db-1", "ExternalExpanding", "waiting for a controller");
        assertThat(examine(SET, REST, ready(0), small, external))
                .contains("has 10Gi, not the requested 20Gi: no controller expands volumes of the StorageClass fast\n")
                .contains("next:  kubectl -n production get storageclass fast -o yaml\n");
        String begun = event("PersistentVolumeClaim", "data-db-1", "Resizing", "resizing volume");
        assertThat(examine(SET, REST, ready(0), small, external, begun))
                .as("the driver has begun")
                .doesNotContain("no controller");
        String grown = small.replace(
                "capacity: {storage: 10Gi}",
                "capacity: {storage: 10Gi}, conditions: [{type: FileSystemResizePending}]");
        assertThat(examine(SET, REST, ready(0), grown, external, begun))
                .contains("the volume is expanded, but its file system is not\n")
                .contains("next:  kubectl -n production delete pod db-1\n");
        String failed = event("PersistentVolumeClaim", "data-db-1", "VolumeResizeFailed", "no quota");
        assertThat(examine(SET, REST, ready(0), grown, failed)).contains("not the requested 20Gi: no quota\n");
    }

    /** Each start in order begins like that, so only time tells them apart. */
    @Test
    void aPodThatWaitsForLaterPodsBlocksTheirCreation() {
        String first = container(0, "restartCount: 0, state: {running: {startedAt: \"2026-12-21T10:00:00Z\"}}");
        String refused = event("Pod", "db-0", "Unhealthy", "Readiness probe failed: no quorum");
        String late =
                refused.replace("reason: Unhealthy", "reason: Unhealthy\nlastTimestamp: \"2026-12-21T10:11:00Z\"");
        String found = examine(SET, REST, first, late);
        assertThat(found)
                .contains("cause: pod db-0: it is running but not ready: Readiness probe failed: no quorum\n")
                .contains(
                        "why:   the StatefulSet creates the other pod only when this one is ready, but this one may be waiting for it.")
                .contains("next:  kubectl -n production delete statefulset db --cascade=orphan\n");
        assertThat(examine(SET, REST, first, late.replace("10:11", "10:09"), ""))
                .doesNotContain("--cascade");
        assertThat(examine(SET, REST, first, refused)).doesNotContain("--cascade");
        assertThat(examine(SET, REST, first, waits(1), late)).doesNotContain("--cascade");
        assertThat(examine(SET.replace("  replicas", "  podManagementPolicy: Parallel\n  replicas"), REST, first, late))
                .doesNotContain("--cascade");
        String lostReadiness =
                first.replace("{type: Ready,", "{type: Ready, lastTransitionTime: \"2026-12-21T10:10:00Z\",");
        assertThat(examine(SET, REST, lostReadiness, late)).doesNotContain("--cascade");
    }

    @Test
    void minutesGoOnOverTheEndsOfMonths() {
        assertThat(LivePod.minute("2028-03-01T00:01:00Z") - LivePod.minute("2028-02-28T23:59:00Z"))
                .isEqualTo(24 * 60 + 2);
        assertThat(LivePod.minute("2027-01-01T00:00:00.123456Z") - LivePod.minute("2026-12-31T23:59:59Z"))
                .isEqualTo(1);
        assertThat(LivePod.minute("yesterday")).isZero();
    }

    @Test
    void aSetCanFailBecauseOfAnotherOne() {
        String other = SET.replace("name: db,", "name: controller,").replace("replicas: 2", "replicas: 1");
        String quota = event("StatefulSet", "controller", "FailedCreate", "exceeded quota: small");
        assertThat(examine(SET, other, REST, ready(0), waits(1), quota))
                .startsWith("StatefulSet production/controller: 0 of 1 pods are ready\n  cause: 1 of 1 pod is missing")
                .contains("cause: the StatefulSet production/controller of the same system is unhealthy");
    }

    @Test
    void whatTheClusterSaysCannotSteerATerminal() {
        String message = "\\u001B[2J" + "x".repeat(5000);
        String said = event("StatefulSet", "db", "FailedCreate", "x").replace("'x'", "\"" + message + "\"");
        assertThat(examine(SET, REST, ready(0), said)).doesNotContain("\u001B").hasSizeLessThan(1500);
    }
}
