package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.secrets.PublicCertificates;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.values.EnvFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code port-forward}: forwards local ports to one member, and says how to connect with a verified certificate. */
public final class PortForward {
    private static final Pattern LISTENS = Pattern.compile("Forwarding from \\S+:(\\d+) -> (\\d+)");

    /** kubectl's exit code when it has lost the pod. Any other one means that a signal has ended it. */
    private static final int LOST = 1;

    private static final String LOCALHOST = "localhost";

    private final Cluster cluster;
    private final Foreground kubectl;
    private final LiveStack stack;
    private final @Nullable Account account;
    private final PrintStream out;

    /** By the port in the pod. They stay the same when it reconnects. */
    private final Map<Integer, String> localPorts = new HashMap<>();

    private UnaryOperator<String> certifiedName = UnaryOperator.identity();

    /** False if a client that verifies the certificate needs the name of the member. */
    private boolean acceptsLocalhost = true;

    /**
     * Fails at once for a system whose clients cannot work through a forwarded port.
     *
     * @param account null for the administrator
     */
    public PortForward(
            Cluster cluster, Foreground kubectl, LiveStack stack, @Nullable Account account, PrintStream out) {
        this.cluster = cluster;
        this.kubectl = kubectl;
        this.stack = stack;
        this.account = account;
        this.out = out;
        StackOps system = Destination.system(stack);
        Workload set = Destination.servingSet(stack);
        Forwarding forwarding = system.forwarding(set, set.firstPod(), account);
        long serving = stack.members().stream()
                .filter(member -> system.servesClients(member.set()))
                .count();
        String refusal = forwarding.advertised() != null && serving > 1
                ? "a client connects to every one of its " + serving + " brokers, at the address that each advertises"
                : forwarding.refusal();
        if (!refusal.isEmpty()) {
            ClientShell client = account == null || account.hasCertificate()
                    ? system.shell(set, set.firstPod())
                    : system.shellAs(set, set.firstPod(), account).client();
            throw new UnusableInputException(stack + " cannot be reached through one forwarded port: " + refusal
                    + "\n  fix: run the client in the cluster: "
                    + KubectlText.statefulstack(stack.namespace(), "shell", stack.name())
                    + (account == null || account.hasCertificate() ? "" : " --login " + account.login()) + " -- "
                    + KubectlText.line(client.example()));
        }
    }

    /**
     * Forwards until it is interrupted, and returns kubectl's exit code. kubectl exits when the pod ends, and also when a server
     * resets one connection, so it is started again.
     *
     * @param port the local port for the first endpoint; 0 for the one that the server advertises, or else a free one
     * @param destination finds the member, at the start and after each loss
     */
    public int run(int port, Supplier<LiveStack.Member> destination) {
        return forward(port, destination, this::announce);
    }

    /** The same, and writes an application's variables for the forwarded port. */
    public int run(int port, Supplier<LiveStack.Member> destination, EnvFile file) {
        return forward(port, destination, (member, forwarding, ca) -> {
            Forwarding.Endpoint first = forwarding.endpoints().getFirst();
            Forwarding.Advertised advertised = forwarding.advertised();
            String host = advertised != null
                    ? advertised.host()
                    : acceptsLocalhost
                            ? LOCALHOST
                            : certifiedName.apply(Server.of(member.set()).host(member.name()));
            boolean needsEntry =
                    advertised == null && !acceptsLocalhost && first.host().isEmpty();
            String path = file.write(host, Objects.requireNonNull(localPorts.get(first.port())), ca);
            announce(member, forwarding, ca);
            out.print(Printable.text(
                    line("env", path) + line("hosts", needsEntry ? Forwarding.LOOPBACK + " " + host : "")));
            out.flush();
        });
    }

    /** Forwards until this process exits. When the port is open, returns the values of the placeholders for the URL and the CA. */
    Map<String, String> inBackground(LiveStack.Member member) {
        CompletableFuture<Map<String, String>> opened = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        forward(0, () -> member, (same, forwarding, ca) -> {
                            Forwarding.Endpoint first = forwarding.endpoints().getFirst();
                            Map<String, String> values = new TreeMap<>();
                            values.put(Forwarding.Endpoint.URL, filled(first.url(), first, ca));
                            values.put(Forwarding.CA, ca);
                            opened.complete(values);
                        });
                        opened.completeExceptionally(
                                StoppedException.failed("kubectl cannot forward a port to " + member.name()));
                    } catch (RuntimeException e) {
                        opened.completeExceptionally(e);
                    }
                },
                "port-forward");
        thread.setDaemon(true);
        thread.start();
        try {
            return opened.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Is told when all ports to another member are open. */
    private interface ForwardListener {
        void opened(LiveStack.Member member, Forwarding forwarding, String ca);
    }

    private int forward(int port, Supplier<LiveStack.Member> destination, ForwardListener listener) {
        LiveStack.Member member = destination.get();
        Forwarding first = forwarding(member);
        Forwarding.Advertised advertised = first.advertised();
        int local = advertised == null ? port : advertisedPort(advertised, port);
        String ca = first.caSecret().isEmpty() ? "" : saveCa(first.caSecret());
        if (local != 0) {
            localPorts.put(first.endpoints().getFirst().port(), Integer.toString(local));
        }
        String announced = "";
        while (true) {
            LiveStack.Member current = member;
            boolean isNews = !current.name().equals(announced);
            Forwarding forwarding = forwarding(current);
            Set<Integer> open = new HashSet<>();
            int exitCode = kubectl.follow(arguments(current, forwarding), line -> {
                Matcher listens = LISTENS.matcher(line);
                if (listens.matches() && open.add(Integer.valueOf(listens.group(2)))) {
                    localPorts.put(Integer.valueOf(listens.group(2)), listens.group(1));
                    if (isNews && open.size() == forwarding.endpoints().size()) {
                        listener.opened(current, forwarding, ca);
                    }
                }
            });
            if (exitCode != LOST || open.isEmpty()) {
                return exitCode;
            }
            announced = current.name();
            member = destination.get();
        }
    }

    /** Returns the only local port that can work. If another server had it, the clients would talk to that one. */
    private int advertisedPort(Forwarding.Advertised advertised, int wanted) {
        String why = stack + " sends its clients to " + advertised.host() + ":" + advertised.port();
        if (wanted != 0 && wanted != advertised.port()) {
            throw new UnusableInputException("--port: " + wanted + " cannot work, because " + why
                    + "\n  fix: leave out --port, or use --port " + advertised.port());
        }
        try (ServerSocket socket = new ServerSocket(advertised.port(), 1, InetAddress.ofLiteral(Forwarding.LOOPBACK))) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw StoppedException.failed("cannot listen on " + Forwarding.LOOPBACK + ":" + advertised.port() + ": "
                    + e.getMessage() + "\n  why: " + why + ", so no other port works"
                    + "\n  fix: stop the program that has this port, such as a local broker or another port-forward");
        }
    }

    private Forwarding forwarding(LiveStack.Member member) {
        return Destination.system(stack).forwarding(member.set(), member.name(), account);
    }

    /** With both IP families, kubectl would succeed while another program has the port on the address of the URLs. */
    private List<String> arguments(LiveStack.Member member, Forwarding forwarding) {
        List<String> words =
                new ArrayList<>(List.of("port-forward", "--address=" + Forwarding.LOOPBACK, "pod/" + member.name()));
        forwarding.endpoints().forEach(each -> words.add(localPorts.getOrDefault(each.port(), "") + ":" + each.port()));
        return Kube.in(stack.namespace(), words);
    }

    /** Returns the path of a file that exists until this process exits. */
    private String saveCa(String secret) {
        PublicCertificates read = PublicCertificates.read(cluster.kube(), stack.namespace(), List.of(secret));
        String pem = read.of(secret).map(PublicCertificates.Parts::cas).orElse("");
        read.of(secret).ifPresent(parts -> {
            certifiedName = parts::covering;
            acceptsLocalhost = parts.hasName(LOCALHOST);
        });
        if (pem.isBlank()) {
            throw StoppedException.failed(
                    read.problem().isEmpty()
                            ? "the Secret " + secret + " has no ca.crt, so no client could verify the server"
                                    + "\n  fix: add the certificate of its CA under that key"
                            : "kubectl cannot read the CA in the Secret " + secret + ": " + read.problem());
        }
        try {
            Path file = Files.createTempFile(stack.name() + "-ca-", ".crt");
            file.toFile().deleteOnExit();
            // The path becomes a part of URLs.
            return Files.writeString(file, pem).toString().replace('\\', '/');
        } catch (IOException e) {
            throw StoppedException.failed("the CA cannot be written to a temporary file: " + e.getMessage());
        }
    }

    private void announce(LiveStack.Member member, Forwarding forwarding, String ca) {
        StringBuilder text = new StringBuilder("Forwarding to " + member.name() + ". Press Ctrl-C to stop.\n");
        for (Forwarding.Endpoint endpoint : forwarding.endpoints()) {
            String port = Objects.requireNonNull(localPorts.get(endpoint.port()));
            String url = filled(endpoint.url(), endpoint, ca);
            List<String> client = endpoint.client().stream()
                    .map(word -> word.replace(Forwarding.PORT, port)
                            .replace(Forwarding.CA, ca)
                            .replace(Forwarding.Endpoint.URL, url))
                    .toList();
            text.append(line("url", url))
                    .append(line("jdbc", filled(endpoint.jdbcUrl(), endpoint, ca)))
                    .append(line("hosts", endpoint.host().isEmpty() ? "" : Forwarding.LOOPBACK + " " + endpoint.host()))
                    .append(line("client", KubectlText.line(client)));
        }
        Forwarding.Advertised advertised = forwarding.advertised();
        if (advertised != null) {
            advertised.settings().forEach(setting -> text.append(line("config", setting.replace(Forwarding.CA, ca))));
        }
        text.append(line("ca", ca));
        List<Forwarding.SecretValue> credentials = forwarding.credentials().contains(Forwarding.ADMIN_OF_JOBS)
                ? Accounts.adminOfJobs(cluster.kube(), stack)
                : forwarding.credentials();
        for (Forwarding.SecretValue value : credentials) {
            String get = KubectlText.call(
                    member.set().document(),
                    "get",
                    "secret",
                    value.secret(),
                    "-o",
                    "jsonpath={.data." + value.key().replace(".", "\\.") + "}");
            text.append(line(value.what(), get + " | base64 -d"));
        }
        String host = Server.of(member.set()).host(member.name());
        out.print(Printable.text(text.toString().replace(host, certifiedName.apply(host))));
        out.flush();
    }

    /** Returns a URL with the local port and the path of the CA. */
    private String filled(String url, Forwarding.Endpoint endpoint, String ca) {
        return url.replace(Forwarding.PORT, Objects.requireNonNull(localPorts.get(endpoint.port())))
                .replace(Forwarding.CA, EnvFiles.inUrl(ca));
    }

    private static String line(String label, String value) {
        return value.isEmpty() ? "" : String.format(Locale.ROOT, "%-10s%s\n", label + ":", value);
    }
}
