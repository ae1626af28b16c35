package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.systems.kafka.ExternalClient;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the mirrors whose source is in another environment. */
public final class RemoteMirrorValidator {
    private static final Rule UNREACHABLE = Rule.fatal(
            "connect-mirror-source-unreachable",
            "workers in another Kubernetes cluster connect to the source's listener EXTERNAL",
            "statefulstack");
    private static final Rule NO_LOGIN = Rule.fatal(
            "connect-mirror-login-missing",
            "each environment is generated and applied by itself, so the source declares who may read all its topics",
            "statefulstack");
    private static final Rule DIFFERS = Rule.fatal(
            "connect-mirror-source-differs",
            "the mirror's address, protocol and Secrets come from the environment that the call passes",
            "statefulstack");

    private static final String EXTERNAL = ".external(ExternalAccess.loadBalancers(\"broker-{id}.kafka.example.com\"))";

    /** A Kafka stack in a project. */
    private record Site(String environment, String namespace, String name) {
        static Site of(String environment, Settings kafka) {
            return new Site(environment, RemoteSource.namespaceOf(kafka), kafka.name());
        }
    }

    private RemoteMirrorValidator() {}

    /** Returns whether all sources can be used. */
    static boolean run(Settings workers, Report report) {
        boolean areUsable = true;
        for (RemoteSource source : RemoteMirror.sources(workers)) {
            Finding error = errorIn(source);
            if (error != null) {
                report.add(error);
                areUsable = false;
            }
            if (source.stack != null && source.call != null) {
                StackValues.lostCalls(source.stack, workers.name(), source.call, source.mirror.use())
                        .ifPresent(report::add);
            }
        }
        return areUsable;
    }

    private static @Nullable Finding errorIn(RemoteSource source) {
        String environment = source.mirror.environment();
        KafkaStack stack = source.stack;
        if (environment.isEmpty() || environment.equals(environmentOf(source.workers))) {
            return finding(
                    UNREACHABLE,
                    source,
                    environment.isEmpty()
                            ? "the source's environment has no name, which the connector and the copied Secrets need"
                            : "the workers are in the environment " + environment + " themselves",
                    "give each Kubernetes cluster its own Environment.of(name, ...). Within one environment, call"
                            + " .mirrors(source)");
        }
        if (source.mirror.isOfPart()) {
            return finding(
                    UNREACHABLE,
                    source,
                    "the argument is only a part of the environment " + environment + ", and lacks its settings",
                    "pass the whole environment: Environment.join(\"" + environment + "\", ...)");
        }
        if (stack == null) {
            String namespace = source.mirror.use().namespace();
            return finding(
                    Connections.MISSING,
                    source,
                    "the environment " + environment + " has no KafkaStack "
                            + (namespace == null ? "" : namespace + "/")
                            + source.mirror.use().name(),
                    "pass the source's environment, and the Kafka stack that it has");
        }
        if (source.view == null) {
            String first = stack.findings().stream()
                    .filter(each -> each.severity() == Severity.ERROR)
                    .findFirst()
                    .map(each -> ": " + each.what())
                    .orElse("");
            return finding(UNREACHABLE, source, source + " has errors" + first, "fix those first");
        }
        ExternalClient client = source.client;
        if (client == null) {
            return finding(
                    UNREACHABLE,
                    source,
                    source + " has no external access",
                    "call " + EXTERNAL + " on the stack " + source);
        }
        Finding address = errorInAddress(source, client);
        return address == null ? errorInLogin(source, client) : address;
    }

    private static @Nullable Finding errorInAddress(RemoteSource source, ExternalClient client) {
        if (!client.isReachable()) {
            return finding(
                    UNREACHABLE,
                    source,
                    "another Kubernetes cluster cannot reach " + source + " at " + client.address(),
                    "use a host name that both clusters resolve, as in " + EXTERNAL);
        }
        for (ServerUse.Wired<ConnectOptions.Plain> target : ConnectOptions.kafka(source.workers)) {
            ExternalClient own = ExternalClient.of(target.server(), "");
            if (own != null && own.address().equals(client.address())) {
                return finding(
                        ConnectValidator.LOOP,
                        source,
                        source + " and the workers' own Kafka both have the address " + client.address(),
                        "give each environment's Kafka its own host names in .external(...)");
            }
        }
        return null;
    }

    private static @Nullable Finding errorInLogin(RemoteSource source, ExternalClient client) {
        String login = RemoteSource.loginOf(source.workers);
        String argument = "(\"" + login + "\")";
        if (client.needsOwnCertificate()) {
            return finding(
                    NO_LOGIN,
                    source,
                    source + " has .clientCertificates(), and no login gets such a certificate",
                    "use .secure() on the source instead, or pass your own key store to .mirrors(name, settings)");
        }
        if (!client.authenticates()) {
            return null;
        }
        String certificate =
                client.takesCertificateLogins() && !client.acceptsLogin() ? ".certificateLogin" + argument : "";
        if (!MirrorAccess.mirrorLogins(source.server()).contains(login)) {
            return finding(
                    NO_LOGIN,
                    source,
                    source + " has no login for this mirror",
                    "call .mirrorLogin" + argument + certificate + " on the stack " + source
                            + ", and apply that environment first");
        }
        return client.acceptsLogin()
                ? null
                : finding(
                        NO_LOGIN,
                        source,
                        "the listener EXTERNAL of " + source + " does not accept the login " + login,
                        certificate.isEmpty()
                                ? "call .secure() on the source. For a certificate login, also call .externalCertificateLogins()"
                                : "call " + certificate + " on the stack " + source);
    }

    /**
     * Finds what only the whole project shows. Two environments cannot be built from each other, so a loop always passes an earlier copy
     * of one, which lacks the opposite mirror.
     *
     * @param generated the source in the project's environment of that name
     */
    static List<Finding> compare(RemoteSource passed, RemoteSource generated, Map<String, List<AnyStack>> project) {
        Finding error = errorIn(generated);
        if (error != null || !isSame(passed, generated)) {
            return List.of(finding(
                    DIFFERS,
                    passed,
                    "the project generates the environment " + passed.mirror.environment()
                            + " from another copy, in which "
                            + (error == null ? "the source has another address, protocol or Secret" : error.what()),
                    "pass the environment that you generate, with all its options, such as .secure()"));
        }
        Site target = Site.of(
                environmentOf(passed.workers),
                ConnectOptions.kafka(passed.workers).getFirst().server());
        return feeds(target, Site.of(passed.mirror.environment(), generated.server()), project)
                ? List.of(finding(
                        ConnectValidator.LOOP,
                        passed,
                        "other mirrors copy " + target.name() + " in " + target.environment() + " back into " + passed,
                        "mirror in one direction only: remove one of the calls of .mirrors"))
                : List.of();
    }

    private static boolean isSame(RemoteSource passed, RemoteSource generated) {
        Connection one = Objects.requireNonNull(passed.connection());
        Connection other = Objects.requireNonNull(generated.connection());
        return one.variables().equals(other.variables()) && passed.copies().equals(generated.copies());
    }

    /** Returns whether mirrors lead from the one Kafka to the other. */
    private static boolean feeds(Site from, Site to, Map<String, List<AnyStack>> project) {
        Set<Site> seen = new HashSet<>();
        Deque<Site> open = new ArrayDeque<>(List.of(to));
        while (!open.isEmpty()) {
            Site next = open.removeFirst();
            if (seen.add(next)) {
                open.addAll(sourcesOf(next, project));
            }
        }
        return seen.contains(from);
    }

    private static List<Site> sourcesOf(Site target, Map<String, List<AnyStack>> project) {
        List<Site> sources = new ArrayList<>();
        for (AnyStack stack : project.getOrDefault(target.environment(), List.of())) {
            if (stack instanceof KafkaConnectStack connect) {
                Settings workers = new Settings(StackValues.options(connect));
                if (ConnectOptions.kafka(workers).stream()
                        .anyMatch(own ->
                                Site.of(target.environment(), own.server()).equals(target))) {
                    Mirror.sources(workers)
                            .forEach(source -> sources.add(Site.of(
                                    Objects.requireNonNullElse(source.environment(), target.environment()),
                                    source.server())));
                }
            }
        }
        return sources;
    }

    private static String environmentOf(Settings workers) {
        return Objects.requireNonNullElse(workers.options().find(CommonOptions.ENVIRONMENT), "");
    }

    private static Finding finding(Rule rule, RemoteSource source, String what, String fix) {
        return source.workers.finding(rule, source.call, what, fix);
    }
}
