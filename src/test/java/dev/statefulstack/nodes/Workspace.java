package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A namespace of the test cluster, and a folder for its files and logs. Tests write their commands and files for the namespace
 * {@code production}, as the manual does, and this class puts in its own.
 */
public abstract class Workspace implements AutoCloseable, Application.Host {
    private static final Pattern IMAGE = Pattern.compile("(?m)(?<= image: )\\S+:\\S+$");

    final RealNodes cluster = RealNodes.get();
    final String namespace;
    final Path folder;
    private final String system;
    private final List<String> images = new ArrayList<>();
    private final List<Client> clients = new CopyOnWriteArrayList<>();
    private String prelude = "";

    /** @param scripts those in {@code src/nodes/images}; the first names the system */
    Workspace(String namespace, List<String> scripts) throws IOException {
        this.namespace = namespace;
        system = scripts.getFirst();
        folder = cluster.newFolder(system);
        images.addAll(cluster.images(scripts.toArray(String[]::new)));
        // For the probe of NetworkPolicies.
        cluster.images("busybox");
        say((images.isEmpty() ? "unchanged image tags" : String.join(", ", images)) + "; logs in " + folder);
    }

    /** Returns what is known about the servers, for the message of a failed command. */
    abstract String diagnosis();

    String inNamespace(String text) {
        return text.replace(Namespace.NAME, namespace);
    }

    /** Runs commands in the scenario's own folder. */
    public Result run(String commands) {
        return run(commands, RealNodes.LONG);
    }

    Result run(String commands, Duration limit) {
        return cluster.run("cd '" + folder + "'\n" + prelude + inNamespace(commands), limit);
    }

    /** Runs commands that have to succeed, and returns what they print. */
    public String type(String commands) {
        return type(commands, RealNodes.LONG);
    }

    String type(String commands, Duration limit) {
        Result result = run(commands, limit);
        assertThat(result.exitCode())
                .as("%s%n%s%s%s", commands, result.out(), result.err(), diagnosis())
                .isZero();
        return result.out();
    }

    /** Writes a file into that folder. An image that could not be made gets the tag of the version that could. */
    @Override
    public String file(String name, String text) {
        String made = withImages(inNamespace(text), images);
        try {
            Files.writeString(folder.resolve(name), made);
            return name;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name that an image gets in {@link #file}. */
    String built(String image) {
        return made(image, images);
    }

    static String withImages(String yaml, List<String> images) {
        return IMAGE.matcher(yaml).replaceAll(image -> made(image.group(), images));
    }

    /** The same image, else one of its series, else one of its repository. */
    private static String made(String image, List<String> images) {
        return Stream.of(image, image.replaceFirst("[^.:]*$", ""), image.replaceFirst("[^:]*$", ""))
                .flatMap(prefix -> images.stream().filter(each -> each.startsWith(prefix)))
                .findFirst()
                .orElse(image);
    }

    public String secret(String name, String key) {
        return type("kubectl -n production get secret " + name + " -o jsonpath={.data." + key + "} | base64 -d");
    }

    /** The client of {@code src/nodes/servers/clients}, with its protocol and options. {@link Refusals#withTestClients} declares its pod. */
    public Client client(String... arguments) throws IOException {
        List<String> program = new ArrayList<>(List.of("client"));
        program.addAll(List.of(arguments));
        return client(cluster.clientImage(), program);
    }

    /** A client that runs each command with bash, in a pod of this image. */
    public Client shell(String image) throws IOException {
        return client(image, List.of("bash", "-c", Client.SHELL));
    }

    /** A client that is this program, in a pod of this image. */
    Client client(String image, List<String> program) throws IOException {
        String name = "client-" + image.replaceAll(".*/|:.*|[^a-z0-9]", "");
        type("kubectl apply -f "
                + file(
                        name + ".yaml",
                        Client.POD
                                .replace("NAME", name)
                                .replace("NODE", cluster.clientNode())
                                .replace("IMAGE", image))
                + "\nkubectl -n production rollout status daemonset/" + name);
        return exec("daemonset/" + name, program);
    }

    @Override
    public Client exec(String pod, List<String> program) {
        ProcessBuilder exec = cluster.command("kubectl", "-n", namespace, "exec", "-i", pod, "--");
        exec.command().addAll(program);
        exec.redirectError(folder.resolve("client-" + clients.size() + ".log").toFile());
        try {
            Client client = new Client(exec.start());
            clients.add(client);
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String kubectl(String arguments) {
        return type("kubectl -n " + Namespace.NAME + " " + arguments);
    }

    /** From now on the operator has it in {@code PASSWORD}, and types it where a command asks. */
    public void knowsPassword(String password) {
        prelude = "PASSWORD=" + password + "; exec <<<$PASSWORD\n";
    }

    /** Runs statefulstack as the cluster's administrator meanwhile, for pages in which it creates the namespace. */
    void asClusterAdmin(Runnable action) {
        String before = prelude;
        prelude += NamespaceAdmin.AS_CLUSTER_ADMIN;
        try {
            action.run();
        } finally {
            prelude = before;
        }
    }

    /** Waits until an assertion holds. */
    public void eventually(String what, Runnable assertion) {
        Await.success(what, Await.LONG, Scenario.PAUSE, () -> {
            assertion.run();
            return "";
        });
    }

    void say(String line) {
        System.out.println((namespace.equals(Namespace.NAME) ? system : namespace) + " on real nodes: " + line);
    }

    /** Ends the clients, keeps the pods' logs, and deletes the namespace. */
    @Override
    public void close() {
        clients.forEach(Client::end);
        // The kubelets delete them with the pods.
        run(cluster.saveLogs());
        type(Namespace.delete());
    }
}
