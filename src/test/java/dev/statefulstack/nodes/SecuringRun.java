package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.plan.Certificate;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server {@code db} and an {@link Application} that writes to it, through the phases of {@code secure} and through rotations. These
 * mostly wait, so each run has its own namespace, and several can share a cluster. {@code -Dsecuring.from=TEXT} continues a failed run at
 * the stage whose name has that text.
 */
final class SecuringRun implements AutoCloseable, Application.Host {
    static final String MAIN = NamespaceAdmin.JAVA + "dev.statefulstack.Main ";

    private final RealNodes cluster;
    private final String namespace;
    private final Protocol protocol;
    private final Path folder;
    private final Application application;
    private final List<String> images;
    private String firstStage = System.getProperty("securing.from", "");
    private @Nullable Writes writes;

    /** @param system its script in {@code src/nodes/images} */
    SecuringRun(String system, String variant, Protocol protocol) throws IOException {
        GivenCluster.skipTest("it creates a namespace of its own");
        cluster = RealNodes.get();
        namespace = system + "-" + variant;
        this.protocol = protocol;
        folder = cluster.newFolder(namespace);
        images = cluster.images(system);
        application = new Application(this, protocol);
        if (firstStage.isEmpty()) {
            type(Namespace.delete().replace(Namespace.NAME, namespace));
            type(Namespace.create().replace(Namespace.NAME, namespace));
        }
        say(String.join(", ", images) + "; logs in " + folder);
    }

    /** Starts the server as it is, and takes it through all phases. */
    void secure(ServerBase<?> before, ServerBase<?> after) {
        manifests(before, environment -> environment);
        stage("the first start", () -> command("apply --yes"));
        manifests(after, Environment::secure);
        if (firstStage.isEmpty()) {
            assertThat(run(MAIN + "apply --yes manifests.yaml 2>&1").out())
                    .contains("skips a phase", "must not be applied");
        }
        for (Phase phase : Phase.values()) {
            manifests(before, environment -> environment.secure(phase));
            stage(phase.name(), () -> command("apply --yes"));
        }
        manifests(after, Environment::secure);
        stage("secure()", () -> {
            // The flag is for the users of Kafka's .scram.
            command("apply --yes --delete-data");
            Map<String, String> anonymous = application.values();
            assertThat(anonymous).containsKey("CA");
            anonymous.put("PASSWORD", "guessed");
            anonymous.remove("CERTIFICATE");
            assertThat(application.errorWith(anonymous)).isNotEmpty();
            isHealthy();
        });
    }

    void manifests(ServerBase<?> declared, UnaryOperator<Environment> security) {
        ServerBase<?> server = declared.namespace(namespace).cpu("100m");
        AnyStack orders = Application.stack(namespace, protocol, server);
        file(
                "manifests.yaml",
                Scenario.withImages(
                        security.apply(Environment.only(server, orders)).yaml(), images));
    }

    /** The rotation is killed in each stage, and continued. */
    void rotateLogin() {
        stage("the login", () -> {
            Map<String, String> old = application.values();
            for (int step = 0; step < 3; step++) {
                type(Applies.killed(
                        MAIN + "secrets --rotate db-login-orders --yes manifests.yaml", "updated the Secret db-"));
            }
            assertThat(command("secrets --rotate db-login-orders --yes")).contains("continues at step 3");
            eventually(
                    "the old login is refused",
                    () -> assertThat(application.errorWith(old)).isNotEmpty());
            assertThat(application.errorWith(application.values())).isEmpty();
        });
    }

    void rotateAdministrator(String secret, String user) {
        stage("the administrator", () -> {
            Map<String, String> values = application.values();
            values.put("USERNAME", user);
            String old = secret(secret, "password");
            String printed = command("secrets --rotate " + secret + ":password --yes");
            String fresh = secret(secret, "password");
            assertThat(printed).doesNotContain(old, fresh);
            values.put("PASSWORD", fresh);
            assertThat(application.errorWith(values)).matches(error -> !application.isRefusal(error));
            values.put("PASSWORD", old);
            assertThat(application.errorWith(values)).matches(application::isRefusal);
        });
    }

    void rotateAdministratorCertificate() {
        stage("the administrator", () -> {
            String old = secret("db-admin", Certificate.COMBINED_PEM);
            command("secrets --rotate db-admin --yes");
            awaitWrites();
            Map<String, String> values = application.values();
            values.put("CERTIFICATE", old);
            assertThat(application.errorWith(values)).isNotEmpty();
            values.put("CERTIFICATE", secret("db-admin", Certificate.COMBINED_PEM));
            assertThat(application.errorWith(values)).isEmpty();
        });
    }

    /** @param name of a password that only the members use */
    void rotateShared(String name) {
        stage("the members' secret", () -> {
            String[] parts = name.split(":", 2);
            String old = secret(parts[0], parts[1]);
            command("secrets --rotate " + name + " --yes");
            assertThat(secret(parts[0], parts[1])).isNotEqualTo(old);
        });
    }

    /** @param connect the port, and further options of {@code openssl s_client} */
    void rotateCertificateAndCa(String connect) {
        stage("the certificate", () -> {
            String old = secret("db-tls", "tls.crt");
            command("secrets --rotate db-tls --yes");
            assertThat(secret("db-tls", "tls.crt")).isNotEqualTo(old);
            allServeTheCertificate(connect);
        });
        stage("the CA", () -> {
            Map<String, String> old = application.values();
            command("secrets --rotate db-ca --yes");
            allServeTheCertificate(connect);
            assertThat(secret("db-tls", "ca.crt")).doesNotContain(old.get("CA").strip());
            assertThat(application.errorWith(old)).isNotEmpty();
        });
    }

    /** Leaves the Secret's certificate ten days, and applies the unchanged manifests. */
    void renewExpiringCertificate(String connect) {
        stage("an expiring certificate", () -> {
            file("ca.pem", secret("db-ca", "tls.key") + secret("db-ca", "tls.crt"));
            file("tls.pem", secret("db-tls", "tls.key") + secret("db-tls", "tls.crt"));
            String expiring = type("openssl x509 -x509toreq -copy_extensions copy -key tls.pem -in tls.pem"
                    + " | openssl x509 -req -copy_extensions copy -CA ca.pem -days 10 | base64 -w0");
            kubectl("patch secret db-tls -p '{\"data\": {\"tls.crt\": \"" + expiring + "\"}}'");
            assertThat(command("apply --yes")).contains("renewed  " + namespace + "/db-tls");
            type("openssl x509 -checkend " + Duration.ofDays(300).toSeconds() + " -in "
                    + file("tls.crt", secret("db-tls", "tls.crt")));
            // For etcd, apply does not wait until the kubelet has updated the files.
            eventually("all servers have it", () -> allServeTheCertificate(connect));
        });
    }

    /** {@code apply} gives up on an image that does not exist, and the Deployment's old pod stays throughout. */
    void revertABadApplication() {
        stage("a bad application and its revert", () -> {
            String pods = "get pods -l app.kubernetes.io/instance=orders -o name";
            String before = kubectl(pods);
            type("sed 's|image: " + protocol.image() + "|&-missing|' manifests.yaml >bad.yaml");
            Result failed = run(MAIN + "apply --yes --timeout 45s bad.yaml 2>&1 | tee -a apply.log");
            assertThat(failed.out()).containsPattern("warning: Deployment .*/orders: .*ImagePull");
            assertThat(failed.exitCode()).isOne();
            command("apply --yes");
            eventually(
                    "only the old pod is left", () -> assertThat(kubectl(pods)).isEqualTo(before));
        });
    }

    private void allServeTheCertificate(String connect) {
        for (String address : addresses()) {
            assertThat(run("openssl s_client -connect " + address + ":" + connect + " </dev/null")
                            .out())
                    .contains(secret("db-tls", "tls.crt").strip());
        }
    }

    void rotateMembersCa(int port) {
        stage("the members' CA", () -> {
            String old = file("old.pem", secret("db-members", "tls.key") + secret("db-members", "tls.crt"));
            command("secrets --rotate db-members --yes");
            String fresh = file("new.pem", secret("db-members", "tls.key") + secret("db-members", "tls.crt"));
            for (String address : addresses()) {
                // In TLS 1.3, a client learns only after the handshake that its certificate was refused.
                String connect = "openssl s_client -tls1_2 -connect " + address + ":" + port + " </dev/null -cert ";
                assertThat(run(connect + fresh).err()).doesNotContain("alert", "errno", "handshake");
                assertThat(run(connect + old).exitCode()).isNotZero();
            }
        });
    }

    private List<String> addresses() {
        return kubectl("get pods db-0 db-1 db-2 --no-headers -o custom-columns=:.status.podIP")
                .lines()
                .toList();
    }

    private String secret(String name, String key) {
        return kubectl("get secret " + name + " -o 'jsonpath={.data." + key.replace(".", "\\.") + "}' | base64 -d");
    }

    /** The last check. It also frees the cluster; a failed run stays for inspection. */
    void finish() {
        isHealthy();
        assertThat(kubectl("get secrets -o yaml")).doesNotContain("spare-", "statefulstack.dev/rotation");
        delete();
    }

    void delete() {
        close();
        type(Namespace.delete().replace(Namespace.NAME, namespace));
    }

    private void isHealthy() {
        assertThat(command("plan --live")).contains("nothing changes");
        eventually(
                "the doctor has no complaint", () -> type(MAIN + "doctor --ask-servers --timeout=120 -n " + namespace));
    }

    void stage(String what, Runnable action) {
        if (!what.contains(firstStage)) {
            return;
        }
        if (writes == null && !firstStage.isEmpty()) {
            startWriting();
        }
        firstStage = "";
        long begin = System.nanoTime();
        if (writes == null) {
            action.run();
            startWriting();
        } else {
            writes.begin();
            action.run();
        }
        double wait = writes.longestWait();
        assertThat(writes.lost()).as("%s: acknowledged and lost", what).isEmpty();
        assertThat(application.refusals)
                .as("%s: the application was refused", what)
                .isEmpty();
        say("%s: %d s; longest wait %.1f s; lost 0 of %d"
                .formatted(what, Duration.ofNanos(System.nanoTime() - begin).toSeconds(), wait, writes.acknowledged()));
    }

    /** A new client with the pod's current files connects, writes the number, and reads it. */
    void writeOnce(int number) {
        Application fresh = new Application(this, protocol);
        try {
            fresh.prepare();
            eventually("a write is acknowledged", () -> fresh.write(Integer.toString(number)));
            assertThat(fresh.read()).contains(Integer.toString(number));
        } finally {
            fresh.end();
        }
    }

    /** For a part of a stage in which the application has no pod. */
    void whileNobodyWrites(Runnable action) {
        Objects.requireNonNull(writes).pausedFor(action);
    }

    /** Returns when the next few writes have been acknowledged. */
    void awaitWrites() {
        Objects.requireNonNull(writes).longestWait();
    }

    /** Waits until writes go on, and forgets the expected refusals until then. */
    void forgetRefusals(Predicate<String> isExpected) {
        awaitWrites();
        application.refusals.removeIf(isExpected);
    }

    private void startWriting() {
        application.prepare();
        // A continued run must not repeat the numbers of the one before.
        int first = Pattern.compile("\\d+")
                .matcher(application.read())
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .max()
                .orElse(0);
        writes = new Writes(application::write, application::read, first + 1);
    }

    void eventually(String what, Runnable assertion) {
        Await.success(what, Await.LONG, Scenario.PAUSE, () -> {
            assertion.run();
            return "";
        });
    }

    String command(String arguments) {
        return type(MAIN + arguments + " manifests.yaml 2>&1 | tee -a apply.log");
    }

    @Override
    public String kubectl(String arguments) {
        return type("kubectl -n " + namespace + " " + arguments);
    }

    Result run(String commands) {
        return cluster.run("cd '" + folder + "'\n" + commands, Duration.ofHours(1));
    }

    String type(String commands) {
        Result result = run(commands);
        assertThat(result.exitCode())
                .as("%s%n%s%s", commands.replace(MAIN, ""), result.out(), result.err())
                .isZero();
        return result.out();
    }

    @Override
    public String file(String name, String text) {
        try {
            Files.writeString(folder.resolve(name), text);
            return name;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Client exec(String pod, List<String> program) {
        ProcessBuilder exec = cluster.command("kubectl", "-n", namespace, "exec", "-i", pod, "--");
        exec.command().addAll(program);
        try {
            return new Client(exec.redirectError(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("client.log").toFile()))
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void say(String line) {
        System.out.println(namespace + " on real nodes: " + line);
    }

    @Override
    public void close() {
        if (writes != null) {
            writes.stop();
        }
        application.end();
    }
}
