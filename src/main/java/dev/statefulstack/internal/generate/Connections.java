package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The variables and files that an application gets from the servers that it uses. */
public final class Connections {
    private static final Rule SAME_VARIABLE = Rule.fatal(
            "servers-share-variable", "the application would connect to only one of the servers", "statefulstack");
    private static final Rule MISREAD = Rule.fatal(
            "server-name-clashes-with-framework",
            "a server's plain variables begin with its name, and the framework reads every variable as a property",
            "statefulstack");
    private static final Rule GAP = Rule.info(
            "framework-needs-configuration",
            "the framework's properties do not cover this part of the connection",
            "statefulstack");
    private static final Rule NO_CREDENTIALS = Rule.warning(
            "server-access-not-wired",
            "the stack does not know the users or the CA of a server that your own settings secure",
            "statefulstack");
    private static final Rule REFUSED = Rule.error(
            "server-refuses-application",
            "the server requires something that .uses cannot give the application",
            "statefulstack");

    public static final Rule MISSING = Rule.fatal(
            "server-not-in-environment",
            "the application's variables, and the server's user and NetworkPolicy, are generated together",
            "statefulstack");

    private final Settings settings;
    private final List<Connection> connections;

    /** With those to servers of other environments. */
    private final List<Connection> all;

    private final @Nullable Framework framework;

    public Connections(Settings settings) {
        this.settings = settings;
        Connections.Resolved result = settings.options().find(ApplicationOptions.WIRING);
        connections = result == null ? List.of() : result.connections();
        framework = settings.options().find(ApplicationOptions.FRAMEWORK);
        // Sorted, so that the order of the calls does not restart the pods.
        Map<String, Connection> remote = new TreeMap<>();
        for (RemoteServer server : settings.options().values(RemoteServer.OPTION)) {
            Connection connection = server.connection(settings);
            if (connection != null) {
                remote.put(connection.server() + " " + connection.reference(Connection.ADDRESS), connection);
            }
        }
        all = new ArrayList<>(connections);
        all.addAll(remote.values());
    }

    /** Returns what a worker uses its servers for, even before the environment resolves them. */
    public <P> List<P> purposes(Class<P> type) {
        return settings.options().values(ApplicationOptions.USES).stream()
                .map(Use::purpose)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Returns the same with their servers, except those that are missing or have errors. */
    public <P> List<ServerUse.Wired<P>> wired(Class<P> type) {
        Connections.Resolved result = settings.options().find(ApplicationOptions.WIRING);
        return result == null
                ? List.of()
                : result.purposes().stream()
                        .filter(each -> type.isInstance(each.purpose()))
                        .map(each -> new ServerUse.Wired<>(
                                each.call(), type.cast(each.purpose()), each.connection(), each.server()))
                        .toList();
    }

    public List<Env> env() {
        List<Env> env = new ArrayList<>();
        all.forEach(connection -> env.addAll(env(connection)));
        return env;
    }

    /** The user's own variable replaces a framework's, but not a plain one, to which others may refer. */
    private List<Env> env(Connection connection) {
        List<Env> env = new ArrayList<>();
        connection.variables().forEach((suffix, source) -> env.add(new Env(connection.variable(suffix), source)));
        Framework used = framework;
        if (used != null) {
            Set<String> taken = ownProperties(used);
            env.forEach(variable -> taken.add(used.canonical(variable.name())));
            connection.properties().getOrDefault(used, Collections.emptyMap()).forEach((property, value) -> {
                if (!taken.contains(used.canonical(used.variable(property)))) {
                    env.add(Env.of(used.variable(property), value));
                }
            });
        }
        return env;
    }

    /**
     * Returns the framework's property that a variable sets; empty without a framework. A variable's name has lost the dashes of the
     * property, so only the properties of connections get theirs back.
     */
    public Optional<String> property(String variable) {
        return Optional.ofNullable(framework)
                .map(used -> all.stream()
                        .flatMap(each -> each.properties().getOrDefault(used, Collections.emptyMap()).keySet().stream())
                        .filter(property ->
                                used.canonical(used.variable(property)).equals(used.canonical(variable)))
                        .findFirst()
                        .orElse(variable.replace('_', '.').toLowerCase(Locale.ROOT)));
    }

    private Set<String> ownProperties(Framework used) {
        Set<String> own = new HashSet<>();
        settings.envSettings()
                .forEach(variable -> own.add(used.canonical(variable.get().name())));
        return own;
    }

    public List<Storage.Files> files() {
        List<Storage.Files> files = new ArrayList<>();
        all.forEach(connection -> files.addAll(connection.files()));
        return files;
    }

    public void check(Report report) {
        Connections.Resolved result = settings.options().find(ApplicationOptions.WIRING);
        if (result == null) {
            for (Setting<Use> call : settings.options().given(ApplicationOptions.USES)) {
                report.add(settings.finding(
                        MISSING,
                        call,
                        "the application is generated without its server",
                        "generate them together: Environment.only(" + call.get().name() + ", ...).yaml(), or emit("
                                + call.get().name() + ", ...)"));
            }
            return;
        }
        result.findings().forEach(report::add);
        Map<String, Connection> owners = new HashMap<>();
        all.forEach(connection -> reportSharedVariable(connection, owners, report));
        for (Connection connection : connections) {
            reportCustomAccess(connection, report);
            for (Connection.Gap gap : connection.gaps()) {
                if (gap.framework() == null) {
                    report.add(settings.finding(
                            REFUSED, settings.options().setting(ApplicationOptions.USES), gap.what(), gap.fix()));
                }
            }
            if (framework != null) {
                checkFramework(framework, connection, report);
            }
        }
    }

    private void reportCustomAccess(Connection connection, Report report) {
        ClientNeeds needs = connection.view().needs();
        Map<String, ClientNeeds.User> users = needs.users();
        boolean lacksUser =
                users != null && !users.containsKey(connection.login().name());
        if (lacksUser || (needs.encrypted() && needs.ca() == null)) {
            report.add(
                    settings.finding(
                            NO_CREDENTIALS,
                            settings.options().setting(ApplicationOptions.USES),
                            "the application gets no " + (lacksUser ? "credentials" : "CA certificate") + " for "
                                    + connection.server(),
                            "use .secure() on a new server, or pass your own Secret with .envFromSecret(...) and .secretFile(...)"));
        }
    }

    private void checkFramework(Framework used, Connection connection, Report report) {
        Setting<Framework> call = settings.options().setting(ApplicationOptions.FRAMEWORK);
        connection.variables().keySet().stream()
                .map(connection::variable)
                .filter(used::misreads)
                .findFirst()
                .ifPresent(variable -> report.add(settings.finding(
                        MISREAD,
                        call,
                        "the framework would misread " + variable + " of the server " + connection.server(),
                        "rename the server, or use it under another name: .uses(\"other-name\", server)")));
        if (!connection.properties().containsKey(used)) {
            report.add(settings.finding(
                    GAP,
                    call,
                    "the application gets only the plain variables of " + connection.server(),
                    "read " + connection.variable(Connection.ADDRESS) + " and the others with that prefix"));
        }
        for (Connection.Gap gap : connection.gaps()) {
            if (gap.framework() == used
                    && !ownProperties(used).contains(used.canonical(used.variable(gap.property())))) {
                report.add(settings.finding(GAP, call, gap.what(), gap.fix()));
            }
        }
    }

    private void reportSharedVariable(Connection connection, Map<String, Connection> owners, Report report) {
        for (Env variable : env(connection)) {
            Connection first = owners.putIfAbsent(variable.name(), connection);
            if (first != null) {
                boolean isPlain = variable.name().startsWith(connection.variable(""))
                        && variable.name().startsWith(first.variable(""));
                report.add(settings.finding(
                        SAME_VARIABLE,
                        isPlain
                                ? settings.options().setting(ApplicationOptions.USES)
                                : settings.options().setting(ApplicationOptions.FRAMEWORK),
                        "both " + first.view() + " and " + connection.view() + " would set " + variable.name(),
                        isPlain
                                ? "rename one of the servers, or use it under another name: .uses(\"other-name\", server)"
                                : "remove this call, and configure the application with the plain variables "
                                        + first.variable("*") + " and " + connection.variable("*")));
                return;
            }
        }
    }

    /** What the environment found for one application. */
    public record Resolved(
            List<Connection> connections, List<ServerUse.Wired<ServerUse>> purposes, List<Finding> findings) {}
}
