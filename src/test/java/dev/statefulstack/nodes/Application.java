package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.kube.Await;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A Deployment, by default {@code orders}. It uses the values that its pod had at its start, so only a restart gives it new ones. */
final class Application {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The errors that say that its credentials are wrong, or that it does not trust the server. */
    final List<String> refusals = new CopyOnWriteArrayList<>();

    private final Host run;
    private final Protocol protocol;
    private final String prefix;
    private final String deployment;
    private final List<Client> clients = new ArrayList<>();
    private String pod = "";
    private Map<String, String> values = Map.of();
    private Protocol.@Nullable Session session;
    private long lastProgress;

    Application(Host run, Protocol protocol) {
        this(run, protocol, "db");
    }

    Application(Host run, Protocol protocol, String server) {
        this(run, protocol, server, "orders");
    }

    Application(Host run, Protocol protocol, String server, String deployment) {
        this.deployment = deployment;
        prefix = server.toUpperCase(Locale.ROOT) + "_";
        this.run = run;
        this.protocol = protocol;
    }

    /** The test that runs it. */
    interface Host {
        /** Runs kubectl in the application's namespace, and returns its output. */
        String kubectl(String arguments);

        /** Writes a file where kubectl finds it, and returns its name. */
        String file(String name, String text);

        /** Starts a program in a pod. */
        Client exec(String pod, List<String> program);
    }

    static ApplicationStack stack(String namespace, Protocol protocol, ServerBase<?> server) {
        return StatefulStack.deployment("orders")
                .namespace(namespace)
                .image(protocol.image())
                .replicas(1)
                .cpu("100m")
                .memory("1Gi")
                .user(1000)
                .scratch("/tmp")
                .command("sleep", "infinity")
                .grace(3)
                // It reads its numbers back with KEYS.
                .uses(
                        server,
                        server instanceof ValkeyStack && !LastRelease.isLoaded()
                                ? new Grant[] {Grant.listKeys()}
                                : new Grant[0]);
    }

    synchronized Map<String, String> values() {
        session();
        return new HashMap<>(values);
    }

    void prepare() {
        Await.success(
                "the application connects",
                Await.LONG,
                Scenario.PAUSE,
                () -> use(each -> {
                    each.prepare().run();
                    return "";
                }));
    }

    void write(String number) {
        // The pause leaves the processor to the servers.
        LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        use(each -> {
            each.write().accept(number);
            return "";
        });
    }

    String read() {
        return use(each -> each.read().get());
    }

    private synchronized String use(Function<Protocol.Session, String> request) {
        try {
            String answer = request.apply(session());
            lastProgress = System.nanoTime();
            return answer;
        } catch (AssertionError | UncheckedIOException e) {
            if (isRefusal(String.valueOf(e.getMessage()))
                    || String.valueOf(e.getMessage()).matches("(?s).*(PKIX|certificate verify failed).*")) {
                refusals.add(e.getMessage());
            }
            // As an application with a liveness probe does.
            if (!clients.stream().allMatch(Client::isAlive) || System.nanoTime() - lastProgress > PATIENCE.toNanos()) {
                end();
            }
            throw new AssertionError(e.getMessage(), e);
        }
    }

    boolean isRefusal(String error) {
        return Pattern.compile(protocol.refusal()).matcher(error).find();
    }

    private Protocol.Session session() {
        if (session == null) {
            String newest = run.kubectl("get pods -l app.kubernetes.io/instance=" + deployment
                            + " --field-selector=status.phase=Running"
                            + " --sort-by=.metadata.creationTimestamp -o name | tail -n 1")
                    .strip();
            if (!newest.equals(pod)) {
                values = valuesOf(newest);
                pod = newest;
            }
            lastProgress = System.nanoTime();
            session = protocol.connect().apply(values, starter(clients));
        }
        return session;
    }

    private Map<String, String> valuesOf(String name) {
        Map<String, String> found = new HashMap<>();
        run.kubectl("exec " + name + " -- env")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).split("=", 2))
                .forEach(pair -> found.put(pair[0], pair[1]));
        for (String file : List.of("CA", "CERTIFICATE")) {
            if (found.containsKey(file + "_FILE")) {
                found.put(file, run.kubectl("exec " + name + " -- cat " + found.get(file + "_FILE")));
            }
        }
        return found;
    }

    /** Writes once from the same pod with other values. Returns the error, or an empty string. */
    String errorWith(Map<String, String> other) {
        List<Client> started = new ArrayList<>();
        try {
            protocol.connect().apply(other, starter(started)).write().accept("0");
            return "";
        } catch (AssertionError e) {
            assertThat(started).as(e.getMessage()).isNotEmpty().allMatch(Client::isAlive);
            return e.getMessage();
        } finally {
            started.forEach(Client::end);
        }
    }

    private Protocol.Starter starter(List<Client> started) {
        String name = pod;
        return new Protocol.Starter() {
            @Override
            public Client start(List<String> program) {
                Client client = run.exec(name, program);
                started.add(client);
                return client;
            }

            @Override
            public String file(String text) {
                String file = run.file(Integer.toHexString(text.hashCode()) + ".pem", text);
                run.kubectl("exec -i " + name + " -- sh -c 'cat >/tmp/" + file + "' <" + file);
                return "/tmp/" + file;
            }
        };
    }

    synchronized void end() {
        clients.forEach(Client::end);
        clients.clear();
        session = null;
    }
}
