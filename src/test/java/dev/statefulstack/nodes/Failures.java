package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The severe stages of a {@link Scenario}, the same for every system with three members: full volumes, two lost disks, a bad change. */
final class Failures {
    /** The commands that {@code doctor} prints to rebuild a cluster. */
    private static final Pattern RECOVERY = Pattern.compile("(?m)^ *recover:.*\\n((?:    .*\\n)+)");

    /** A lost node in the ring of a Cassandra survivor that has restarted. The empty nodes do not learn of it, and join. */
    private static final Pattern WITHOUT_GOSSIP = Pattern.compile("DN (\\S+) \\? ");

    /**
     * RabbitMQ and Elasticsearch block writes before one fails. A memory-mapped file that cannot grow faults. Valkey exits after a short
     * write, without naming the error.
     */
    private static final Pattern OUT_OF_SPACE =
            Pattern.compile("(?i)no space left|disk resource limit alarm|flood.stage|unsafe memory access|short write");

    /** Long enough for two empty members to form a cluster, if they were allowed to. */
    private static final Duration TIME_TO_GO_WRONG = Duration.ofSeconds(45);

    private final Scenario scenario;
    private final Disks disks;
    private final String set;
    private final List<String> pods;
    private final List<String> lost;
    private final String survivor;

    /** The members' containers. Servers exit on a full volume, with a bad setting, or if they find no quorum. */
    private final String members;

    Failures(Scenario scenario, String set) {
        this.scenario = scenario;
        this.set = set;
        disks = new Disks(scenario);
        pods = List.of(set + "-0", set + "-1", set + "-2");
        lost = pods.subList(0, 2);
        survivor = pods.get(2);
        members = set + "-[012]/.*";
    }

    /** Call it before the first apply, with the size of the stack's volumes. */
    void useDisksThatCanFill(String size) {
        disks.create(pods, size);
    }

    /**
     * {@code doctor} names a full volume, the system recovers once there is room, and it survives the next restart too.
     *
     * @param flood writes some megabytes, and may fail: servers allocate their files ahead
     */
    void allVolumesFull(Runnable flood) {
        allVolumesFull(flood, () -> {});
    }

    /** @param recovery what the manual tells users to do once the volumes have room */
    void allVolumesFull(Runnable flood, Runnable recovery) {
        scenario.expecting(".*").within(Budget.FULL_VOLUMES).restarting(members).stage("all volumes are full", () -> {
            disks.fill(pods);
            scenario.eventually("doctor names a full volume", () -> {
                String refusal = "";
                try {
                    flood.run();
                } catch (AssertionError refused) {
                    refusal = refused.toString();
                }
                assertThat(aServerIsOutOfSpace())
                        .as("a server is out of space. %s", refusal)
                        .isTrue();
                Result doctor = scenario.doctor();
                assertThat(doctor.out()).containsPattern("cause: .*data-" + set + "-\\d.* full");
                assertThat(doctor.exitCode()).isOne();
            });
            scenario.saveState("volumes-full");
            disks.makeRoom(pods);
            recovery.run();
        });
        scenario.expecting(".*")
                .within(Budget.FULL_STOP)
                .stage(
                        "all pods restart after that",
                        () -> kubectl("delete pod " + String.join(" ", pods) + " --grace-period=1"));
    }

    /** A volume that is nearly full is enough for {@code doctor}, and proves nothing about the server. */
    private boolean aServerIsOutOfSpace() {
        return OUT_OF_SPACE
                .matcher(scenario.type("for pod in " + String.join(" ", pods) + "; do for flag in false true; do\n"
                        + "kubectl -n production logs $pod --previous=$flag --tail=2000 2>&1 || true; done; done"))
                .find();
    }

    /** Two members lose their disks while the third runs. */
    void twoDisksLost() {
        scenario.expecting(".*")
                .within(Budget.LOST_QUORUM)
                .restarting(members)
                .stage("two disks are lost, the survivor runs", () -> {
                    scenario.whileNobodyWrites(() -> {
                        disks.lose(lost);
                        kubectl("delete pod " + String.join(" ", lost) + " --grace-period=1");
                    });
                    recover("two-disks-lost");
                });
    }

    /** All members stop, two lose their disks, and these two start first. They must not take a write. */
    void twoDisksLostEmptyPairFirst() {
        scenario.expecting(".*")
                .within(Budget.LOST_QUORUM)
                .restarting(members)
                .stage("two disks are lost, the empty pair starts first", () -> {
                    scenario.whileNobodyWrites(() -> {
                        kubectl("scale statefulset " + set + " --replicas=0");
                        kubectl("delete pod " + String.join(" ", pods) + " --grace-period=1 --ignore-not-found");
                        disks.lose(lost);
                        kubectl("wait --for=delete pvc/data-" + String.join(" pvc/data-", lost));
                    });
                    int before = scenario.acknowledged();
                    kubectl("scale statefulset " + set + " --replicas=2");
                    LockSupport.parkNanos(TIME_TO_GO_WRONG.toNanos());
                    assertThat(scenario.acknowledged())
                            .as("writes that the empty pair took")
                            .isEqualTo(before);
                    kubectl("scale statefulset " + set + " --replicas=3");
                    recover("empty-pair-first");
                });
    }

    /** Either the system heals by itself, or {@code doctor} names the survivor and its commands are typed as printed. */
    private void recover(String state) {
        int before = scenario.acknowledged();
        String commands =
                Await.success("the system heals, or doctor has the recovery", RealNodes.LONG, Scenario.PAUSE, () -> {
                    Result doctor = scenario.doctor();
                    Matcher recovery = RECOVERY.matcher(doctor.out());
                    if (recovery.find()) {
                        assertThat(recovery.group(1).lines())
                                .as("doctor asks to be run again")
                                .anyMatch(line -> !line.strip().startsWith("#"));
                        assertThat(recovery.group().lines().findFirst().orElseThrow())
                                .contains(survivor);
                        scenario.saveState(state);
                        return recovery.group(1).replaceAll("(?m)^    ", "");
                    }
                    if (doctor.out().contains("3 of 3 pods are ready")
                            && WITHOUT_GOSSIP.matcher(doctor.out()).find()) {
                        return removalOfLostNodes(doctor.out());
                    }
                    assertThat(doctor.exitCode()).as(doctor.out()).isZero();
                    assertThat(scenario.acknowledged()).isGreaterThan(before);
                    return "";
                });
        scenario.say(commands.isEmpty() ? "it healed by itself" : "recovery by the commands of doctor");
        scenario.type(commands);
    }

    /** Once no member is empty, {@code doctor} advises in words, and the manual has the commands. */
    private static String removalOfLostNodes(String diagnosis) {
        assertThat(diagnosis).contains("nodetool assassinate", "nodetool repair -full");
        String remove = Pages.block("lost-disks", "nodetool assassinate");
        return WITHOUT_GOSSIP
                        .matcher(diagnosis)
                        .results()
                        .map(node -> remove.replace("ADDRESS", node.group(1)))
                        .distinct()
                        .collect(Collectors.joining())
                + Pages.block("lost-disks", "nodetool repair");
    }

    /**
     * A setting stops the first updated pod. An old pod that restarts meanwhile keeps its configuration, and the steps of
     * {@code plan} revert the change.
     */
    void badChangeAndRevert(String bad, String good) {
        // Kubernetes 1.37 replaces all pods at once that are ready but not yet available.
        kubectl("wait statefulset/" + set + " --for=jsonpath='{.status.availableReplicas}'=3 --timeout=5m");
        String before = revision(survivor);
        scenario.apply(bad);
        scenario.expecting(".*").eventually("the update is stuck", () -> {
            assertThat(revision(survivor)).isNotEqualTo(before);
            Result doctor = scenario.doctor();
            assertThat(doctor.out()).containsPattern("cause: .*" + survivor);
            // Patroni outlives a server that does not start.
            String restarts =
                    kubectl("get pod " + survivor + " -o 'jsonpath={.status.containerStatuses[0].restartCount}'");
            assertThat(restarts.matches("[1-9][0-9]*")
                            || doctor.out().contains("does not start with its configuration"))
                    .as(doctor.out())
                    .isTrue();
        });
        scenario.saveState("bad-change");
        scenario.within(Budget.LOST_QUORUM).restarting(members).update("a bad change and its revert", good, () -> {
            scenario.killContainer(
                    pods.getFirst(),
                    kubectl("get pod " + pods.getFirst() + " -o 'jsonpath={.spec.containers[0].name}'"));
            // From 1.37 on, the controller of a Parallel set replaces an old pod as soon as it is not ready.
            scenario.eventually("the old pod is ready again, or replaced", () -> {
                if (isKept(pods.getFirst(), before)) {
                    kubectl("wait --for=condition=Ready --timeout=5s pod/" + pods.getFirst());
                }
            });
            scenario.say(
                    isKept(pods.getFirst(), before)
                            ? "the old pod kept its configuration"
                            : "Kubernetes replaced the old pod");
        });
    }

    private boolean isKept(String pod, String oldRevision) {
        return revision(pod).equals(oldRevision)
                && kubectl("get pod " + pod + " -o jsonpath={.metadata.deletionTimestamp}")
                        .isBlank();
    }

    private String revision(String pod) {
        return kubectl("get pod " + pod + " -o 'jsonpath={.metadata.labels.controller-revision-hash}'");
    }

    private String kubectl(String arguments) {
        return scenario.type("kubectl -n production " + arguments);
    }
}
