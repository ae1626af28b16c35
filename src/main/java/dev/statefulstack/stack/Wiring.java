package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.UseValidator;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.SyncWave;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Resolves the calls of {@code uses} among the stacks of one environment: servers get logins and clients, and applications connections. */
final class Wiring {
    private static final Rule SHARED_LOGIN =
            Rule.fatal("login-of-two-applications", "both applications would own the same data", "statefulstack");

    /** A built-in server or a custom system, with what its applications add. */
    private static final class Server {
        final StackBase<?> declared;
        final ServerCopies copies;
        final List<Setting<Login>> logins = new ArrayList<>();
        final Set<Client> clients = new LinkedHashSet<>();
        final Map<String, StackBase<?>> applications = new HashMap<>();
        final Map<String, Settings> users = new TreeMap<>();
        StackBase<?> wired;

        /** The declared options, with what workers demand. */
        Options options;

        /** Null if the server's options have errors, which it reports itself. */
        @Nullable
        ClientView view;

        /** The sync wave of its last StatefulSet, and of the Job that creates the logins. */
        int wave;

        Server(StackBase<?> declared) {
            this.declared = declared;
            this.copies = new ServerCopies(declared);
            this.wired = declared;
            this.options = declared.options();
        }
    }

    private final Map<String, Server> servers = new HashMap<>();
    private final Map<String, List<StackBase<?>>> byName = new HashMap<>();

    private Wiring(List<AnyStack> stacks) {
        for (AnyStack stack : stacks) {
            if (stack instanceof StackBase<?> server && Use.isServer(server.getClass())) {
                servers.putIfAbsent(id(server), new Server(server));
                byName.computeIfAbsent(server.name(), first -> new ArrayList<>())
                        .add(server);
            }
        }
    }

    /** Returns the stacks in the same order. Applications that are already resolved stay as they are. */
    static List<AnyStack> resolve(List<AnyStack> stacks) {
        for (AnyStack stack : stacks) {
            if (isUnresolved(stack)) {
                return new Wiring(stacks).wire(stacks);
            }
        }
        return stacks;
    }

    static boolean isUnresolved(AnyStack stack) {
        return stack instanceof StackBase<?> ours
                && ours.options().setting(ApplicationOptions.USES) != null
                && ours.options().setting(ApplicationOptions.WIRING) == null;
    }

    private List<AnyStack> wire(List<AnyStack> stacks) {
        IdentityHashMap<AnyStack, List<Finding>> findings = new IdentityHashMap<>();
        for (AnyStack stack : stacks) {
            if (isUnresolved(stack)) {
                findings.put(stack, declare((StackBase<?>) stack));
            }
        }
        servers.values().forEach(Wiring::complete);
        SecretCollisions.Namesakes namesakes = new SecretCollisions.Namesakes();
        servers.values().forEach(server -> namesakes.addServer(server.wired));
        List<AnyStack> all = new ArrayList<>(stacks.size());
        for (AnyStack stack : stacks) {
            List<Finding> found = findings.get(stack);
            Server server = servers.get(id(stack));
            if (found != null) {
                StackBase<?> application = inWaveOfServers((StackBase<?>) stack);
                Map<String, Connection> connections = connections(application);
                found.addAll(namesakes.addClient(application, connections));
                Connections.Resolved result = new Connections.Resolved(
                        List.copyOf(connections.values()), purposes(application, connections), found);
                all.add(application.copy(application.options().orElse(ApplicationOptions.WIRING, result)));
            } else {
                all.add(server != null && server.declared.equals(stack) ? server.wired : stack);
            }
        }
        return all;
    }

    /** Argo CD starts a wave when the earlier ones are healthy, so an application that waits for a later server would block it. */
    private StackBase<?> inWaveOfServers(StackBase<?> application) {
        int own = waveOf(application);
        int wave = own;
        for (Use use : application.options().values(ApplicationOptions.USES)) {
            Server server = find(application, use);
            wave = server == null ? wave : Math.max(wave, server.wave);
        }
        return wave == own ? application : application.annotation(SyncWave.ANNOTATION, Integer.toString(wave));
    }

    private static int waveOf(StackBase<?> stack) {
        int wave = 0;
        for (KeyValue annotation : stack.options().values(CommonOptions.ANNOTATION)) {
            if (annotation.key().equals(SyncWave.ANNOTATION)) {
                wave = SyncWave.of(Collections.singletonMap(annotation.key(), annotation.value()));
            }
        }
        return wave;
    }

    /** Adds the application to its servers, and returns what is wrong. */
    private List<Finding> declare(StackBase<?> application) {
        List<Finding> findings = new ArrayList<>();
        String login = loginOf(application);
        UseValidator validator = new UseValidator(application.name());
        for (Setting<Use> call : application.options().given(ApplicationOptions.USES)) {
            Server server = find(application, call.get());
            if (server == null) {
                findings.add(missing(application, call));
                continue;
            }
            server.copies.check(application.name(), call).ifPresent(findings::add);
            findings.addAll(validator.check(call, server.declared));
            if (!(server.declared instanceof ServerBase)) {
                server.clients.add(StackBase.client(application));
                continue;
            }
            StackBase<?> first = server.applications.putIfAbsent(login, application);
            if (first != null && !id(first).equals(id(application)) && !namesLogin(first) && !namesLogin(application)) {
                findings.add(call.finding(
                        SHARED_LOGIN,
                        application.name(),
                        "the application " + id(first) + " uses this server under the same name",
                        application instanceof WorkerBase
                                ? "rename one of them"
                                : "call .login(name) on one of them: with another name to keep their data apart, or with \""
                                        + login + "\" to share it"));
            }
            server.logins.add(new Setting<>(
                    CommonOptions.LOGIN_OF_APPLICATION,
                    new Login(login, call.get().grants()),
                    call.arguments(),
                    call.origin(),
                    true));
            ServerUse purpose = call.get().purpose();
            if (purpose != null) {
                purpose.demands(new Settings(application.options()))
                        .forEach(demand -> server.options = demand.addTo(server.options, call));
            }
            server.clients.add(StackBase.client(application));
            server.users.put(id(application), new Settings(application.options()));
        }
        return findings;
    }

    private Finding missing(StackBase<?> application, Setting<Use> call) {
        Use use = call.get();
        if (!Use.isServer(use.system())) {
            return UseValidator.noServer(application.name(), call);
        }
        ServerUse purpose = use.purpose();
        String fix = "add the server to the same Environment, or to another provider or script of that environment";
        for (StackBase<?> other : byName.getOrDefault(use.name(), List.of())) {
            fix = "pass the stack that the environment has: " + other + " in the namespace " + other.namespace();
        }
        return call.finding(
                Connections.MISSING,
                application.name(),
                "the environment has no " + use.system().getSimpleName() + " " + id(application, use),
                purpose == null ? fix : fix + purpose.fixIfElsewhere());
    }

    private static void complete(Server server) {
        if (server.clients.isEmpty()) {
            return;
        }
        Options options = server.options;
        List<Setting<Client>> clients = server.clients.stream()
                .sorted(Comparator.comparing(Client::toString))
                .map(client -> new Setting<>(
                        CommonOptions.CLIENTS_OF_USES,
                        client,
                        List.of(client.namespace()),
                        options.creationSite(),
                        false))
                .toList();
        server.wired = server.declared.copy(options.addAll(CommonOptions.LOGIN, server.logins)
                .addAll(CommonOptions.CLIENTS_OF_USES, clients)
                .orElse(ApplicationOptions.USED_BY, List.copyOf(server.users.values())));
        try {
            StackModel model = Pipeline.untilModel(server.wired).model();
            server.view = server.wired.clientView(model);
            server.wave = waveOf(server.wired)
                    + model.groups().stream().mapToInt(Group::wave).max().orElse(0);
        } catch (InvalidStackException e) {
            server.view = null;
        }
    }

    /** Sorted by server, so that the order of the calls does not restart the pods. */
    private Map<String, Connection> connections(StackBase<?> application) {
        Map<String, List<Use>> calls = new TreeMap<>();
        for (Use use : application.options().values(ApplicationOptions.USES)) {
            if (find(application, use) != null) {
                calls.computeIfAbsent(id(application, use), first -> new ArrayList<>())
                        .add(use);
            }
        }
        Map<String, Connection> connections = new TreeMap<>();
        calls.forEach((id, all) -> {
            Server server = servers.get(id);
            if (server != null && server.view != null) {
                List<Grant> grants = new ArrayList<>();
                all.forEach(use -> grants.addAll(use.grants()));
                Connection common = Connection.of(
                        UseValidator.nameOf(server.wired, all), new Login(loginOf(application), grants), server.view);
                connections.put(
                        id,
                        server.wired instanceof ServerBase<?> builtIn
                                ? builtIn.connection(
                                        new Settings(builtIn.seenByClients().options()), common)
                                : common.withHostAndPort());
            }
        });
        return connections;
    }

    private List<ServerUse.Wired<ServerUse>> purposes(StackBase<?> worker, Map<String, Connection> connections) {
        List<ServerUse.Wired<ServerUse>> all = new ArrayList<>();
        for (Setting<Use> call : worker.options().given(ApplicationOptions.USES)) {
            ServerUse purpose = call.get().purpose();
            Server server = find(worker, call.get());
            Connection connection = connections.get(id(worker, call.get()));
            if (purpose != null && server != null && connection != null) {
                all.add(new ServerUse.Wired<>(call, purpose, connection, new Settings(server.wired.options())));
            }
        }
        return all;
    }

    private @Nullable Server find(StackBase<?> application, Use use) {
        Server server = servers.get(id(application, use));
        return server != null && server.declared.getClass() == use.system() ? server : null;
    }

    private static boolean namesLogin(StackBase<?> application) {
        return application.options().find(ApplicationOptions.LOGIN) != null;
    }

    private static String loginOf(StackBase<?> application) {
        String login = application.options().find(ApplicationOptions.LOGIN);
        return login == null ? application.name() : login;
    }

    private static String id(AnyStack stack) {
        return stack.namespace() + "/" + stack.name();
    }

    private static String id(StackBase<?> application, Use use) {
        return (use.namespace() == null ? application.namespace() : use.namespace()) + "/" + use.name();
    }
}
