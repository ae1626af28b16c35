package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A scenario with an S3 server beside the cluster's nodes. */
final class BackupRun implements AutoCloseable {
    static final Backup STORE = store("eu1");

    private static final String S3 = Path.of("src/nodes/s3.sh").toAbsolutePath().toString();
    private static final String KEYS =
            "kubectl -n production create secret generic s3-keys --from-literal=access-key-id=test --from-literal=secret-access-key=test-secret";
    private static final String COPIED =
            "\nkubectl -n production annotate secret s3-keys statefulstack.dev/passphrase-copied=yes\n";
    static final String CA = "kubectl -n production create secret generic s3-ca --from-file=s3/ca.crt\n";
    private static final Pattern RESTORE =
            Pattern.compile("  restore: \\.\\w+\\(store\\.of\\(\"production\", \"([a-z-]+)\"\\)"
                    + "\\.(?:toTheEnd\\(\\)|at\\(\"([^\"]+)\"\\))(?:\\.history\\(\"([^\"]+)\"\\))?\\)\n");

    final Scenario scenario;
    private final List<Process> servers = new ArrayList<>();

    BackupRun(String system, String... moreImages) throws IOException {
        this(
                Namespace.NAME,
                Stream.concat(Stream.of(system), Stream.of(moreImages)).toList());
    }

    /** Takes the arguments of a {@link Scenario}. */
    BackupRun(String namespace, List<String> scripts) throws IOException {
        GivenCluster.skipTest("its S3 server runs beside the nodes");
        Stream<String> tools = scripts.contains("backup-clouds") ? Stream.of() : Stream.of("backup");
        scenario =
                new Scenario(namespace, Stream.concat(scripts.stream(), tools).toList());
        // The cluster reaches no package server.
        RealNodes.outside("bash", S3, "install");
        serve("s3", "bash", S3, "serve", scenario.folder + "/s3");
        scenario.type(CA + KEYS + COPIED);
    }

    /** Runs a server beside the nodes until the scenario ends. It must create the file {@code NAME/ready}. */
    void serve(String name, String... command) throws IOException {
        servers.add(RealNodes.get()
                .command(command)
                .redirectErrorStream(true)
                .redirectOutput(scenario.folder.resolve(name + ".log").toFile())
                .start());
        scenario.eventually(
                "the server is ready; see " + name + ".log", () -> scenario.type("test -e " + name + "/ready"));
    }

    /** Runs a CronJob as {@code apply} does, without the cost of a list. */
    void takeAs(String cronJob, String suffix) {
        scenario.type("""
                kubectl -n production create job %1$s-%2$s --from=cronjob/%1$s
                kubectl -n production wait --for=condition=Complete --timeout=5m job/%1$s-%2$s
                """.formatted(cronJob, suffix));
    }

    /** Returns a location in the server's bucket. */
    static Backup store(String path) {
        return Backup.toS3("s3://backups/" + path, "s3-keys")
                .endpoint("https://s3.storage.svc.cluster.local:8333")
                .ca("s3-ca", "ca.crt")
                .keep(2);
    }

    /** Leaves a restore test the time for one part, as in a very large stack. */
    static void testOnePart(ConfigMap scripts) {
        scripts.getData().merge("settings.sh", "test_seconds=0\n", String::concat);
    }

    /** Runs a program in the server's container. */
    String in(String pod, String command) {
        return scenario.type("kubectl -n production exec -q " + pod + " -- " + command)
                .strip();
    }

    Result backups(String options) {
        return scenario.run("statefulstack backups " + options + " manifests.yaml 2>&1 | tee -a backups.log");
    }

    /** Returns the list. */
    String succeeds(String options) {
        long begin = System.nanoTime();
        Result result = backups(options);
        assertThat(result.exitCode()).as(result.out()).isZero();
        scenario.say("backups " + options + ": "
                + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
        return result.out();
    }

    /** Takes a backup and tests it. Returns its time. */
    String backUp() {
        String list = succeeds("--now --test");
        String time = newest(list);
        assertThat(list).containsPattern(time + " .* passed ");
        return time;
    }

    static String newest(String list) {
        List<String> times = times(list);
        assertThat(times).as(list).isNotEmpty();
        return times.getLast();
    }

    /** Returns the source of the call that a list recommends. */
    static BackupSource printedCall(String list) {
        Matcher call = RESTORE.matcher(list);
        assertThat(call.find()).as(list).isTrue();
        BackupSource source = STORE.of("production", call.group(1));
        source = call.group(2) == null ? source.toTheEnd() : source.at(call.group(2));
        return call.group(3) == null ? source : source.history(call.group(3));
    }

    /** Lists the backups, and returns the source of the recommended call. */
    BackupSource printedCall() {
        return printedCall(succeeds(""));
    }

    /** Returns what {@code apply} has said before the last restore, from its time on. */
    String preview() {
        String log = scenario.type("cat apply.log");
        assertThat(log).contains("is restored up to ").doesNotContain("unknown up to which time");
        return log.replaceFirst("(?s).*is restored up to (.*?)\n *[0-9]+:[0-9]+ .*", "$1");
    }

    /** Checks that {@code apply} has announced this time as that of the bucket's newest data. */
    void restoredAllUpTo(String time) {
        assertThat(preview().replace("warning: the stack already has PVCs", ""))
                .startsWith(time)
                .contains("the bucket has no later data")
                .doesNotContain("warning");
    }

    /** Takes back the confirmation that the passphrase has a copy. */
    void forgetCopy() {
        scenario.kubectl("annotate secret s3-keys statefulstack.dev/passphrase-copied-");
    }

    /** Deletes the namespace with its volumes and passwords. Only the store's Secrets come back. */
    void loseNamespace() {
        scenario.type(
                "kubectl -n production get secret s3-keys -o jsonpath={.data.passphrase} | base64 -d >passphrase");
        scenario.run(RealNodes.get().saveLogs());
        scenario.type(Namespace.delete());
        scenario.type(Namespace.create() + CA + KEYS + " --from-file=passphrase" + COPIED);
    }

    /** Applies manifests without a restore, as a GitOps tool would, and checks that no server starts. */
    void waitsForRestore(String yaml) {
        scenario.createSecrets(yaml);
        scenario.apply(yaml);
        awaitRefusal();
    }

    /** The same with {@code apply}, which must stop by itself. */
    void applyIsRefused(String yaml) {
        scenario.file("manifests.yaml", yaml);
        Result result = scenario.run("statefulstack apply --yes manifests.yaml 2>&1 | tee -a apply.log");
        assertThat(result.out()).contains("waits for a restore: this stack would start empty");
        assertThat(result.exitCode()).isOne();
        awaitRefusal();
    }

    void awaitRefusal() {
        scenario.eventually(
                "doctor says why the stack waits",
                () -> assertThat(scenario.ask("doctor -n production").out())
                        .contains("this stack would start empty", ".startsEmpty()"));
        assertThat(scenario.kubectl("get pods -l apps.kubernetes.io/pod-index --no-headers")
                        .lines())
                .noneMatch(pod -> pod.matches(".* (\\d)/\\1 .*") && !pod.contains("sentinel"));
        // The pods keep failing until the next stage has replaced them.
        scenario.expecting("the container \\S+ keeps exiting.*(would start empty|older than)")
                .restarting(".*/(backup-check|cassandra)");
    }

    /** Returns the names of the objects below a path of the namespace, sorted. */
    List<String> objects(String path) {
        return scenario.type("bash " + S3 + " list eu1/production/" + path)
                .lines()
                .sorted()
                .toList();
    }

    void damage(List<String> objects) {
        assertThat(objects).isNotEmpty();
        scenario.type("bash " + S3 + " damage " + String.join(" ", objects));
    }

    /** Runs the action while no pod reaches the store. */
    void withoutStore(Runnable action) {
        droppingPackets("", action);
    }

    /** Runs the action while the store works, but receives only at this rate. */
    void withSlowStore(int megabytesPerSecond, Runnable action) {
        droppingPackets("-m hashlimit --hashlimit-name store --hashlimit-above " + megabytesPerSecond + "mb/s", action);
    }

    private void droppingPackets(String match, Runnable action) {
        String rule = "INPUT -p tcp --dport 8333 " + match + " -j DROP";
        scenario.type("packet-filter -I " + rule);
        try {
            action.run();
        } finally {
            scenario.type("packet-filter -D " + rule);
        }
    }

    /** After the damage, the restore test fails, doctor says why, and no backup expires. */
    void failsItsTest(Runnable damage, String cause) {
        String before = succeeds("--now");
        damage.run();
        Result result = backups("--test");
        assertThat(result.out())
                .containsPattern("failed its restore test: .*" + cause)
                .containsPattern(newest(before) + " .* failed ");
        assertThat(result.exitCode()).isOne();
        assertThat(times(result.out())).isEqualTo(times(before));
        assertThat(scenario.doctor().out())
                .containsPattern("restore test of production/.*: the last run has failed\n  cause: .*" + cause);
    }

    void failsItsTest(String path, String cause) {
        failsItsTest(() -> damage(objects(path)), cause);
    }

    static List<String> times(String list) {
        return list.lines()
                .filter(line -> line.matches("  [0-9]{4}-.*"))
                .map(line -> line.substring(2, 22))
                .toList();
    }

    @Override
    public void close() {
        try {
            scenario.close();
        } finally {
            servers.forEach(RealNodes::end);
        }
    }
}
