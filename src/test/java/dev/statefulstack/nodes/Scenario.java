package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.kube.Procedure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The life of a system in a namespace that enforces {@code restricted}, stage by stage.
 *
 * <p>{@link Stages} measures each stage. Unless the test expects otherwise, a stage is a planned operation: it keeps
 * {@link Budget#PLANNED}, loses no write, and no container restarts or is OOM-killed.
 *
 * <p>During a stage the doctor may name no false cause. After it all pods are ready, {@code doctor --ask-servers} has no complaint,
 * {@code plan --live} finds no difference, the client writes again, and all that was ever acknowledged is there.
 */
public final class Scenario extends Workspace {
    /** Between two tries: each takes the processor from the servers. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Pattern END_OF_COMMAND = Pattern.compile("(?<![&|\\\\])\n");

    private final Verdicts verdicts = new Verdicts(RunRecord.currentTest(), KnownFault.all(), RunRecord.willRepeat());
    private final PodWatch pods;
    private final Stages stages;
    private final Rounds rounds;
    private final Resident statefulstack;
    private final Applies applies = new Applies(this);
    private final Map<String, Integer> stageNames = new HashMap<>();
    private @Nullable Writes writes;
    private Runnable caughtUp = () -> {};
    private String unanswered = "";
    private List<String> refusals = new ArrayList<>();
    private Duration betweenRounds = Duration.ofSeconds(10);
    private Expectation next = Expectation.PLANNED;
    private boolean isDiagnosed = true;
    private String lastDiagnosis = "";

    /** Uses the namespace {@code production}. The arguments are scripts in {@code src/nodes/images}. */
    public Scenario(String system, String... moreImages) throws IOException {
        this(
                Namespace.NAME,
                Stream.concat(Stream.of(system), Stream.of(moreImages)).toList());
    }

    /** @param scripts those in {@code src/nodes/images}; the first names the system */
    Scenario(String namespace, List<String> scripts) throws IOException {
        super(namespace, scripts);
        rounds = new Rounds(this);
        // What a run has left that was killed.
        type(Namespace.delete());
        type(Namespace.create());
        statefulstack = new Resident(this);
        pods = new PodWatch(this);
        stages = new Stages(scripts.getFirst(), verdicts, pods::take, this::say);
    }

    @Override
    String diagnosis() {
        return rounds.lastReport();
    }

    /** Runs a command that only reads, without the cost of a new JVM. */
    Result ask(String arguments) {
        return statefulstack.call(arguments);
    }

    /** Whether a container has been OOM-killed in this stage. */
    boolean hasOomKill() {
        return pods.hasOomKill();
    }

    /** See {@link Stages#describeWorkload}. */
    void describeWorkload(Supplier<String> description) {
        stages.describeWorkload(description);
    }

    /** Creates or renews a Secret with a certificate that signs itself. */
    public void certificate(String secret, List<String> names) {
        type("""
                [ -e tls.key ] || openssl genpkey -algorithm RSA -out tls.key
                openssl req -x509 -key tls.key -days 365 -subj /CN=server -addext 'subjectAltName=DNS:%s' -out tls.crt
                [ -e ca.crt ] || cp tls.crt ca.crt
                kubectl -n production create secret generic %s --from-file=tls.key,tls.crt,ca.crt --dry-run=client -o yaml | kubectl apply -f -
                """.formatted(String.join(",DNS:", names), secret));
    }

    /**
     * Runs {@code statefulstack secrets} for the manifests, and fetches the certificate and the CA of a Secret as files.
     *
     * @param action {@code --create} or {@code --renew}
     */
    public void secrets(String action, String yaml, String certificate) {
        statefulstack.run("secrets " + action + " " + file("needs-secrets.yaml", yaml));
        file("tls.crt", secret(certificate, "'tls\\.crt'"));
        file("ca.crt", secret(certificate, "'ca\\.crt'"));
    }

    /** Creates the Secrets of the manifests, and nothing else of them. */
    public void createSecrets(String yaml) {
        statefulstack.run("secrets --create " + file("needs-secrets.yaml", yaml));
    }

    /** Waits until a server shows the newest certificate. */
    public void awaitCertificate(String pod, int port) {
        if (GivenCluster.skips("the check of the new certificate", "it connects to a pod's address")) {
            return;
        }
        String address = type("kubectl -n production get pod " + pod + " -o jsonpath={.status.podIP}");
        eventually(
                pod + " shows the new certificate",
                () -> type("openssl s_client -connect " + address + ":" + port
                        + " </dev/null | openssl x509 | cmp - tls.crt"));
    }

    /**
     * From now on a client writes.
     *
     * @param write stores a number; an {@link AssertionError} means that it was not acknowledged
     * @param read a text with all numbers that are stored, and no other
     */
    public void keepWriting(Consumer<String> write, Supplier<String> read) {
        writes = new Writes(write, read);
        writes.longestWait();
    }

    /** From now on the application writes, and a stage fails if a server refuses its credentials. */
    void keepWriting(Application application) {
        application.prepare();
        refusals = application.refusals;
        keepWriting(application::write, application::read);
    }

    /** Whether the following stages wait for all pods, and run {@code doctor} and {@code plan --live}. They do by default. */
    void diagnose(boolean isOn) {
        isDiagnosed = isOn;
    }

    /** Sets the downtime budget of the next stage. */
    public Scenario within(Budget budget) {
        next = next.within(budget);
        return this;
    }

    /** In the next stage these containers may restart. A regular expression for {@code pod/container}. */
    public Scenario restarting(String containers) {
        next = next.restarting(containers);
        return this;
    }

    /** Waits until the next few writes have been acknowledged, and returns the stage's downtime so far, in seconds. */
    double awaitWrites() {
        return Objects.requireNonNull(writes).longestWait();
    }

    /** Sets how often the doctor looks during a stage. Each look takes the processor from the servers. */
    void diagnoseEvery(Duration pause) {
        betweenRounds = pause;
    }

    void stopWriting() {
        Objects.requireNonNull(writes).stop();
        writes = null;
    }

    /** What an operator waits for after each stage, besides ready pods: an assertion that all members have caught up. */
    public void afterEachStage(Runnable assertion) {
        caughtUp = assertion;
    }

    /** The questions of the doctor that these pods cannot answer, as a regular expression for a part of the command. */
    public void cannotAnswer(String questions) {
        unanswered = questions;
    }

    /** In the next stage the doctor may name a cause that begins so, because it is true. A regular expression. */
    public Scenario expecting(String cause) {
        rounds.expect(cause);
        return this;
    }

    /** In the next stage lost writes are only counted, because the server does not promise to keep them. */
    public Scenario mayLoseWrites() {
        next = next.losingWrites();
        return this;
    }

    /** Applies manifests, and does not wait. kubectl must have no warning. */
    public void apply(String yaml) {
        run("kubectl apply -f " + file("manifests.yaml", yaml)).success();
    }

    /** Runs {@code statefulstack apply}, which creates the Secrets that the test has not. */
    public void start(String yaml) {
        update("the first start", yaml);
    }

    public void deleteByForce(String pod) {
        // The former server may still hold the lock of the data.
        expecting("the container \\S+ keeps exiting")
                .within(Budget.FAILURE)
                .restarting(pod + "/.*")
                .stage(
                        "a pod is deleted by force",
                        () -> type("kubectl -n production delete pod " + pod + " --force --grace-period=0"));
    }

    /** Sends SIGKILL, and waits for the restart. A deleted pod would hand over, and come back with the newest revision. */
    void killContainer(String pod, String name) {
        String container = containerId(pod, name);
        signal("KILL", container);
        eventually(
                "the container restarts",
                () -> assertThat(containerId(pod, name)).isNotEqualTo(container));
    }

    /** Deletes a pod whose server is frozen, so that it gets no time to hand over. */
    void crash(String pod) {
        signal("STOP", containerId(pod, serverOf(pod)));
        kubectl("delete pod " + pod + " --grace-period=1");
    }

    /** Returns the name of the pod's first container. */
    String serverOf(String pod) {
        return kubectl("get pod " + pod + " -o 'jsonpath={.spec.containers[0].name}'");
    }

    private String containerId(String pod, String name) {
        return kubectl("get pod " + pod + " -o 'jsonpath={.status.containerStatuses[?(@.name==\"" + name
                + "\")].containerID}'");
    }

    /** To the first process, and to a JVM that is its child, as Cassandra's is. */
    private void signal(String signal, String container) {
        type("first=$(cat /run/node-?/containerd/*/k8s.io/" + container.replace("containerd://", "") + "/init.pid)\n"
                + "kill -" + signal + " $first $(pgrep -P $first -x java)");
    }

    /** Runs the action while all nodes are cordoned. */
    void withoutNewPods(Runnable meanwhile) {
        type("kubectl cordon -l kubernetes.io/hostname");
        try {
            meanwhile.run();
        } finally {
            type("kubectl uncordon -l kubernetes.io/hostname");
        }
    }

    public void drainNodeOf(String pod) {
        String node = type("kubectl -n production get pod " + pod + " -o jsonpath={.spec.nodeName}");
        // On a small machine the other nodes have no room, and the pod waits until its own is back.
        expecting("it cannot be scheduled: .* unschedulable").stage("a node is drained", () -> {
            try {
                type(Pages.block("scale", "kubectl drain").replace("NODE", node));
            } finally {
                type("kubectl uncordon " + node);
            }
        });
    }

    public void loseDisk(String pod) {
        within(Budget.FAILURE).stage("the disk of " + pod + " is lost", () -> deleteDisk(pod));
    }

    /** The commands of Day 90, as a part of a stage. */
    public void deleteDisk(String pod) {
        type(Pages.block("lost-disks", "delete pvc").replace("cassandra-1", pod));
    }

    /** Goes to other manifests with {@code statefulstack apply}. */
    public void update(String what, String yaml) {
        file("manifests.yaml", yaml);
        stage(what, applies::run);
    }

    /** The same from manifests older than 0.3.0. It skips that release, because these tests are about the data that the pods have stored. */
    void updateFromSnapshot(String what, String yaml) {
        file("manifests.yaml", yaml);
        String risks = "manifests-too-old,network-closes-by-default,automatic-failover-ends";
        stage(what, new Applies(this, "--delete-data --end-rollback --accept-risk " + risks)::run);
    }

    /** As {@link #update(String, String)}, but {@code apply} is killed at each of these lines of its progress, and started again. */
    public void updateWithKills(String what, String yaml, String... lines) {
        file("manifests.yaml", yaml);
        stage(what + ", with a kill", () -> {
            Stream.of(lines).forEach(applies::killAt);
            assertThat(applies.run()).contains("This one continues at step");
        });
    }

    /** Requests larger volumes, and kills {@code apply} while it waits for them and when it has deleted the StatefulSet. */
    public void growDisks(String yaml, String size) {
        GivenCluster.skipTest("its next stage simulates a storage driver that expands volumes");
        file("manifests.yaml", yaml);
        stage("larger disks, with a kill", () -> {
            applies.killAt("0/[0-9]+ PVCs");
            reportCapacity(size);
            applies.killAt("applying 1 object$");
            applies.run();
        });
        assertThat(type("kubectl -n production get statefulsets -o jsonpath={..resources.requests.storage}"))
                .isEqualTo(size);
    }

    /** The volumes are folders, so no driver reports a new capacity. */
    void reportCapacity(String size) {
        type("kubectl -n production get pvc -o name | xargs kubectl -n production patch --subresource=status"
                + " -p '{\"status\": {\"capacity\": {\"storage\": \"" + size + "\"}}}'");
    }

    /** {@code apply} gives up on a change whose first pod does not start, and then reverts it. */
    public void failedUpdateAndRevert(String bad, String good) {
        expecting(".*").stage("a failed update and its revert", () -> {
            Result failed = run(
                    "statefulstack apply --yes --timeout 45s " + file("bad.yaml", bad) + " 2>&1 | tee -a apply.log");
            assertThat(failed.out()).containsSubsequence("$ statefulstack doctor", "cause: ", "no progress for 45 s");
            assertThat(failed.exitCode()).isOne();
            file("manifests.yaml", good);
            assertThat(applies.run()).contains("continuing, because");
        });
    }

    /** All pods are ready, but {@code doctor --ask-servers} has this finding, and {@code apply} stops at it without a change. */
    public void refusesUpdate(String yaml, String finding) {
        eventually("the doctor says: " + finding, () -> {
            assertThat(doctor().out()).contains(finding);
            assertThat(rounds.look()).as(rounds::lastReport).isTrue();
        });
        Result refused = run(
                "statefulstack apply --yes --timeout 20s " + file("refused.yaml", yaml) + " 2>&1 | tee -a apply.log");
        assertThat(refused.out()).contains("unhealthy", finding);
        assertThat(refused.exitCode()).isOne();
        Drifts.assertNothingChanges(statefulstack.run("plan --live manifests.yaml"), finding);
    }

    /** Goes to other manifests by the steps of {@code plan --live}, word by word. */
    public void updateByHand(String what, String yaml) {
        update(what, yaml, () -> {});
    }

    /** @param first happens in the same stage, before {@code plan} runs */
    void update(String what, String yaml, Runnable first) {
        follow(what, "--live " + file("manifests.yaml", yaml), "", first);
    }

    /** Types what {@code plan} runs in pods between two tags that are not here. It proves the commands, and not the upgrade. */
    public void typeStepsBetween(String older, String newer) {
        for (String tag : List.of(older, newer)) {
            type("sed -E 's/( image: .*:).*/\\1" + tag + "/' manifests.yaml >" + tag + ".yaml");
        }
        follow("the commands from " + older + " to " + newer, older + ".yaml " + newer + ".yaml", " exec ", () -> {});
    }

    private void follow(String what, String versions, String withWords, Runnable first) {
        stage(what, () -> {
            first.run();
            steps(versions, withWords).forEach(this::type);
        });
    }

    private List<String> steps(String versions, String withWords) {
        String plan = statefulstack.run("plan --fail-on none " + versions);
        List<String> commands = END_OF_COMMAND
                .splitAsStream(new Procedure(plan).commands())
                .filter(command -> !command.isBlank() && command.contains(withWords))
                .toList();
        assertThat(commands).as(plan).isNotEmpty();
        return commands;
    }

    /** Does something to the system, waits until it has recovered, and checks it. A repeated name is recorded with a number. */
    public void stage(String what, Runnable action) {
        Expectation expected = next;
        next = Expectation.PLANNED;
        int count = stageNames.merge(what, 1, Integer::sum);
        String name = count == 1 ? what : what + " (" + count + ")";
        try {
            stages.run(name, expected, writes, () -> runAndRecover(what, action), () -> check(what));
        } finally {
            rounds.expectNothing();
        }
    }

    private void runAndRecover(String what, Runnable action) {
        if (isDiagnosed) {
            watch(action);
            Await.success(
                    "all pods are ready after: " + what,
                    RealNodes.LONG,
                    PAUSE,
                    () -> assertThat(rounds.look()).as(rounds::lastReport).isTrue());
        } else {
            action.run();
        }
        eventually("all have caught up after: " + what, caughtUp);
    }

    private void check(String what) {
        List<String> refused = List.copyOf(refusals);
        refusals.removeAll(refused);
        assertThat(refused).as("the application was refused").isEmpty();
        if (isDiagnosed) {
            eventually("the doctor has no complaint after: " + what, this::askServers);
            Drifts.assertNothingChanges(statefulstack.run("plan --live manifests.yaml"), what);
        }
    }

    /** Waits until the doctor names a cause. A regular expression. */
    public void awaitCause(String cause) {
        expecting(".*" + cause);
        String line = "  cause: .*" + cause;
        eventually("the doctor says: " + cause, () -> {
            rounds.look();
            assertThat(rounds.lastReport()).containsPattern(line);
        });
        eventually(
                "also when it asks the servers",
                () -> assertThat(run("statefulstack doctor -n production --ask-servers")
                                .out())
                        .containsPattern(line));
    }

    /** {@code doctor --ask-servers}, whatever it finds. */
    Result doctor() {
        Result result = statefulstack.call("doctor -n production --ask-servers --timeout=120");
        lastDiagnosis = result.out();
        return result;
    }

    /** Leaves the cluster's objects, the pods' logs and the last diagnosis in the scenario's folder, as input for unit tests. */
    void saveState(String name) {
        file(name + ".doctor.txt", lastDiagnosis);
        type("""
                kubectl -n production get statefulsets,pods,services,endpointslices,pvc,pdb,events -o yaml >%1$s.yaml
                for pod in $(kubectl -n production get pods -l apps.kubernetes.io/pod-index -o name); do
                  kubectl -n production logs --tail=100 "$pod" >"%1$s.${pod#pod/}.log" 2>&1 || true
                done
                """.formatted(name));
    }

    /** Returns how many acknowledged writes the stages so far have missed. */
    int lostWrites() {
        return Objects.requireNonNull(writes).lostSoFar();
    }

    int acknowledged() {
        return Objects.requireNonNull(writes).acknowledged();
    }

    /** Every member has every acknowledged write when this happens, so a survivor has no excuse for losing one. */
    void whileNobodyWrites(Runnable failure) {
        Objects.requireNonNull(writes).pausedFor(failure);
    }

    private void askServers() {
        String report = statefulstack.run("doctor -n production --ask-servers --timeout=120");
        assertThat(report).containsPattern("(?m)^asked: \\d+ commands in running pods; answers: [1-9]");
        assertThat(report.lines().filter(line -> line.startsWith("  asked: ")))
                .as(report)
                .allMatch(line -> !unanswered.isEmpty()
                        && Pattern.compile(unanswered).matcher(line).find());
    }

    private void watch(Runnable action) {
        FutureTask<String> task = new FutureTask<>(action, "");
        new Thread(task, "operator").start();
        try {
            while (true) {
                try {
                    task.get(betweenRounds.toSeconds(), TimeUnit.SECONDS);
                    return;
                } catch (TimeoutException e) {
                    rounds.look();
                }
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e.getMessage(), e);
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public void close() {
        if (writes != null) {
            writes.stop();
        }
        statefulstack.end();
        pods.end();
        super.close();
        if (!GivenCluster.isUsed()) {
            type(Disks.UNMOUNT_ALL);
        }
        assertThat(rounds.falseReports())
                .as("reports of the doctor with a false cause")
                .isEmpty();
        verdicts.assertNoFailure();
    }
}
