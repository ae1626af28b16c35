package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;

/**
 * A control plane of Kubernetes without containers: the real etcd, API server, controllers and CoreDNS, all built from
 * {@code src/kube/cluster}. Nodes, containers and disks are played: claims get volumes that can grow. A pod whose claims
 * are bound gets an address and is ready at once, or when its annotation {@code statefulstack.dev/ready-after} says.
 *
 * <p>There is one for all tests of a JVM. It ends with the JVM, however that ends.
 */
public final class ControlPlane {
    /**
     * Fixed node ports must be among the 128 from here, as 31099 to 31102 of the golden files are. The API server assigns the others
     * at random. Source: kubernetes/kubernetes pkg/registry/core/service/portallocator/allocator.go, calculateRangeOffset.
     */
    static final int FIRST_NODE_PORT = 31000;

    /** What a command of {@link #run} wrote, and its exit code. */
    public record Result(int exitCode, String out, String err) {
        /** What it wrote; it has to have succeeded without a word on its standard error, where kubectl warns. */
        public String success() {
            assertThat(err).isEmpty();
            assertThat(exitCode).isZero();
            return out;
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    /** {@code kubectl rollout status} waits for ever for a pod that gets no volume. */
    private static final Duration LIMIT = Duration.ofMinutes(25);

    private static @Nullable ControlPlane running;

    private final Path folder;
    private final String program;
    private final int dnsPort = freePort();

    /** Starts it if it does not run yet. */
    public static synchronized ControlPlane get() {
        if (running == null) {
            try {
                running = new ControlPlane(Path.of("target", "cluster").toAbsolutePath());
                running.start();
            } catch (IOException | NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
        return running;
    }

    private ControlPlane(Path folder) throws IOException {
        this.folder = folder;
        program = bash(Path.of("").toAbsolutePath(), "rm -rf target/cluster; bash src/kube/programs.sh path cluster")
                .success()
                .strip();
        Files.createDirectories(folder.resolve("bin"));
    }

    private void start() throws IOException, NoSuchAlgorithmException {
        int port = freePort();
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(2048);
        byte[] key = keys.generateKeyPair().getPrivate().getEncoded();
        write("accounts.key", """
                -----BEGIN PRIVATE KEY-----
                %s
                -----END PRIVATE KEY-----
                """.formatted(Base64.getMimeEncoder().encodeToString(key)));
        write("tokens.csv", "admin,admin,admin,system:masters\nviewer,viewer,viewer\n");
        write("kubeconfig", """
                apiVersion: v1
                kind: Config
                clusters:
                  - name: tests
                    cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true, disable-compression: true}
                users: [{name: admin, user: {token: admin}}]
                contexts: [{name: tests, context: {cluster: tests, user: admin}}]
                current-context: tests
                """.formatted(port));
        // The usual domain, and the one of the golden files.
        write("Corefile", """
                .:%d {
                  bind 127.0.0.1
                  errors
                  kubernetes cluster.local k8s.example.com {
                    kubeconfig kubeconfig tests
                    ttl 0
                  }
                }
                """.formatted(dnsPort));
        for (String client : List.of("kubectl", "helm")) {
            program(
                    client,
                    run("bash src/kube/programs.sh path " + client).success().strip());
        }

        // Sockets in the folder instead of ports.
        server(
                "etcd",
                "--data-dir=etcd-data",
                "--listen-client-urls=unix://etcd.socket",
                "--advertise-client-urls=unix://etcd.socket",
                "--listen-peer-urls=unix://etcd-peer.socket",
                "--initial-advertise-peer-urls=unix://etcd-peer.socket",
                "--initial-cluster=default=unix://etcd-peer.socket",
                "--unsafe-no-fsync",
                "--log-level=warn");
        Process apiServer = server(
                "apiserver",
                "--etcd-servers=unix://etcd.socket",
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                "--cert-dir=certificates",
                "--token-auth-file=tokens.csv",
                "--authorization-mode=RBAC",
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-cluster-ip-range=10.96.0.0/12,fd00:96::/112",
                "--service-node-port-range=" + FIRST_NODE_PORT + "-" + (FIRST_NODE_PORT + 4095),
                "--enable-priority-and-fairness=false",
                "--endpoint-reconciler-type=none");
        Await.until(
                "the API server is ready",
                Await.LONG,
                () -> {
                    assertThat(apiServer.isAlive()).as(log("apiserver")).isTrue();
                    return run("kubectl get --raw=/readyz").exitCode() == 0;
                },
                () -> log("apiserver"));
        server(
                "controllers",
                "--kubeconfig=kubeconfig",
                "--secure-port=0",
                "--leader-elect=false",
                "--service-account-private-key-file=accounts.key",
                // They would miss the heartbeats of nodes that are played.
                "--controllers=*,-node-lifecycle-controller,-taint-eviction-controller,-pod-garbage-collector-controller",
                // It makes this folder, which by default lies among the machine's programs.
                "--flex-volume-plugin-dir=plugins",
                "--kube-api-qps=2000",
                "--kube-api-burst=4000",
                "--concurrent-statefulset-syncs=20",
                "--concurrent-service-endpoint-syncs=20");
        server("nodes");
        server("dns", "-conf", "Corefile");
        apply(Files.readString(Path.of("src/test/resources/kube/cluster.yaml"))).success();
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    private void program(String name, String command) throws IOException {
        write("bin/" + name, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        assertThat(folder.resolve("bin").resolve(name).toFile().setExecutable(true))
                .isTrue();
    }

    /** It ends when its standard input does, and that ends with this process. */
    private Process server(String name, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program, name));
        command.addAll(Arrays.asList(arguments));
        return builder(folder, command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start();
    }

    private ProcessBuilder builder(Path where, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(where.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("KUBECONFIG", folder.resolve("kubeconfig").toString());
        environment.put("KUBECACHEDIR", folder.resolve("cache").toString());
        environment.put("KUBERC", "off");
        // The processor is short, and memory is not: Go collects less garbage, and no second thread looks for work.
        environment.put("GOGC", "400");
        environment.put("GOMAXPROCS", "1");
        environment.merge("PATH", folder.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
        return builder;
    }

    private String log(String server) {
        try {
            List<String> lines = Files.readAllLines(folder.resolve(server + ".log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where CoreDNS answers, on the loopback address. */
    public int dnsPort() {
        return dnsPort;
    }

    /** Runs what a user would type, in this folder, with {@code kubectl} and {@code statefulstack}; the first command that fails ends it. */
    public Result run(String commands) {
        return bash(Path.of("").toAbsolutePath(), Processes.COMMAND + commands);
    }

    private Result bash(Path where, String commands) {
        try {
            Processes.Result result =
                    Processes.run(builder(where, List.of("bash", "-e", "-o", "pipefail", "-c", commands)), LIMIT);
            return new Result(result.exitCode(), result.out(), result.err());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Applies manifests as users do. */
    public Result apply(String yaml) {
        try {
            Path file = Files.createTempFile(folder, "apply", ".yaml");
            Files.writeString(file, yaml);
            return run("kubectl apply --validate=strict -f " + file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All objects of some kinds in all namespaces. */
    public List<Field> list(String kinds) {
        String json = run("kubectl get --all-namespaces --output=json " + kinds).success();
        return new Field(JSON.readValue(json, Map.class)).get("items").items();
    }
}
