package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The Job that maintains the logins and their virtual hosts, and compares the definitions. Like {@code rabbitmqctl}, it connects with the Erlang cookie. */
public final class RabbitMqLogins {
    private static final String PROGRAM = "reconcile.escript";
    public static final String STATE = "logins.config";

    /** The Job needs one running node. With a fixed number, scaling does not run it again. */
    private static final int NODES = 3;

    private RabbitMqLogins() {}

    /** Returns the name of the virtual host that a login owns. */
    public static String virtualHost(String login) {
        return login;
    }

    public static DesiredState desiredState(Settings settings, StackModel model) {
        StringBuilder state = new StringBuilder();
        settings.security().logins().forEach(login -> state.append(term(login)));
        Map<String, String> files = new TreeMap<>();
        files.put(STATE, state.toString());
        files.put(
                PROGRAM,
                Template.load("rabbitmq/" + PROGRAM)
                        .fill(
                                "state",
                                DesiredState.path(STATE),
                                "secrets",
                                SecurePaths.LOGINS,
                                "definitions",
                                RabbitMqOptions.DEFINITIONS_FILE));
        if (RabbitMqSecurityMode.of(settings.security()).hasDistributionTls()) {
            files.put(Distribution.TLS_FILE, Distribution.tlsOptions());
        }
        Group nodes = model.groups().getFirst();
        List<String> command = new ArrayList<>(List.of("escript", DesiredState.path(PROGRAM)));
        nodes.identity().members(settings.dns()).stream()
                .limit(NODES)
                .forEach(member -> command.add("rabbit@" + member.host()));
        AdminClient client = client(settings, nodes, DesiredState.path(Distribution.TLS_FILE));
        List<Storage.Files> definitions = nodes.storage().files().stream()
                .filter(file -> file.mountPath().equals(RabbitMqOptions.DEFINITIONS_FILE))
                .toList();
        Storage storage = client.storage().with(new Storage(List.of(), List.of(), definitions));
        return new DesiredState(new AdminClient(client.container(), storage, client.reaches()), files, command);
    }

    /**
     * Returns an Erlang term such as <code>{"mailer", [{"mailer", own}, {"orders", read}]}.</code> A permission turns {@code read} into a
     * pair with its three alternatives, and tags are a term of their own.
     */
    private static String term(Login login) {
        Map<String, String> access = new TreeMap<>();
        for (Grant grant : login.namedGrants()) {
            access.merge(virtualHost(grant.name()), grant.writes() ? "write" : "read", (one, other) -> "read_write");
        }
        List<RabbitMqPermission> permissions =
                login.permissions().stream().map(RabbitMqPermission::new).toList();
        permissions.stream()
                .filter(each -> !each.virtualHost().isEmpty())
                .collect(Collectors.groupingBy(RabbitMqPermission::virtualHost))
                .forEach((host, onHost) ->
                        access.put(host, "{" + access.getOrDefault(host, "none") + ", " + alternatives(onHost) + "}"));
        access.put(virtualHost(login.name()), "own");
        StringJoiner term = new StringJoiner(", ", "{\"" + login.name() + "\", [", "]}.\n");
        access.forEach((host, kind) -> term.add("{" + string(host) + ", " + kind + "}"));
        List<String> tags = permissions.stream()
                .flatMap(each -> each.tags().stream())
                .distinct()
                .sorted()
                .toList();
        return term + (tags.isEmpty() ? "" : "{tags, " + string(login.name()) + ", " + tags + "}.\n");
    }

    private static List<String> alternatives(List<RabbitMqPermission> permissions) {
        return RabbitMqPermission.OPERATIONS.stream()
                .map(operation -> string(permissions.stream()
                        .map(each -> each.alternative(operation))
                        .collect(Collectors.joining())))
                .toList();
    }

    private static String string(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    public static AdminClient client(Settings settings, Group nodes, String tlsOptions) {
        Security security = settings.security();
        Env.SecretKey cookie = settings.options().get(RabbitMqOptions.COOKIE);
        List<Storage.Files> files = new ArrayList<>(List.of(new Storage.Files(
                "cookie", RabbitMq.COOKIE, Storage.Files.Source.PRIVATE_SECRET, cookie.secret(), cookie.key())));
        List<Env> env = new ArrayList<>();
        if (RabbitMqSecurityMode.of(security).hasDistributionTls()) {
            files.add(security.membersFiles());
        }
        String flags = Distribution.flags(settings, tlsOptions);
        if (!flags.isEmpty()) {
            env.add(Env.of("ERL_AFLAGS", flags));
        }
        Container container = new Container(
                DesiredState.JOB,
                settings.image(),
                Container.Command.OF_IMAGE,
                env,
                new Resources("50m", null, "256Mi"),
                new Container.Security(nodes.container().security().user(), true));
        List<Port> ports = nodes.ports().stream()
                .filter(port -> List.of(RabbitMqOptions.EPMD, RabbitMqOptions.DISTRIBUTION)
                        .contains(port.name()))
                .toList();
        return new AdminClient(container, new Storage(List.of(), List.of(), files), ports);
    }
}
