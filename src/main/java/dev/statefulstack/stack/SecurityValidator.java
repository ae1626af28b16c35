package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.NetworkAccess;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Clients;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OwnedTopic;
import dev.statefulstack.plan.Port;
import java.util.List;

/** Validates {@code secure()}, {@code insecure()} and the logins. */
final class SecurityValidator extends ChecksBase {
    static final Rule LOGIN = Rule.fatal(
            "login-illegal",
            "the server must be able to create the user and its permissions, and Kubernetes its Secret",
            "statefulstack");
    private static final Rule NO_POLICY = Rule.warning(
            "secure-without-network-policy",
            "every pod can reach the ports for metrics and for members, and try passwords",
            "statefulstack");
    private static final Rule ONLY_POLICY = Rule.info(
            "secure-only-closes-policy",
            "statefulstack cannot configure TLS or authentication in an image that it does not know",
            "statefulstack");
    private static final Rule INCOMPLETE = Rule.info(
            "secure-incomplete",
            "during a phase, the servers and the NetworkPolicy still admit the clients that they admitted before",
            "statefulstack");
    private static final Rule NO_AUTHENTICATION = Rule.error(
            "login-without-authentication",
            "every client that reaches the server can read, change and delete all data, whatever it was granted",
            "statefulstack");

    private static final Rule OPEN = Rule.info(
            "server-without-authentication",
            "any pod that can reach the server can read, change and delete all data",
            "statefulstack");
    private static final Rule PORTS_STAY_OPEN = Rule.info(
            "port-open-despite-clients",
            "a NetworkPolicy cannot tell the external clients from pods",
            "Kubernetes documentation: Network Policies");

    private static final Rule PUBLISHED = Rule.error(
            "external-without-authentication",
            "anyone who reaches the address can read, change and delete all data",
            "statefulstack");

    private final Options options;

    private SecurityValidator(Settings settings, Report report) {
        super(settings, report);
        this.options = settings.options();
    }

    static void check(StackBase<?> stack, Settings settings, Report report) {
        SecurityValidator validator = new SecurityValidator(settings, report);
        Setting<SecureState> secure = settings.options().setting(CommonOptions.SECURE);
        if (secure != null && settings.security().state() == SecureState.SECURE) {
            validator.secure(stack, secure);
        } else if ((stack instanceof ServerBase || stack instanceof WorkerBase)
                && settings.security().state().isPhase()) {
            validator.add(
                    INCOMPLETE,
                    secure,
                    "the stack is not secure yet",
                    "when this phase is applied, continue with "
                            + settings.security().state().next().call());
        }
        if (stack instanceof ServerBase<?> server) {
            for (Setting<Login> login : settings.options().given(CommonOptions.LOGIN)) {
                validator.login(server, login);
            }
            new GrantValidator(server, settings, report).run();
        }
    }

    /** Reports what is open to everybody, given the model with its monitoring. */
    static void check(StackBase<?> stack, Settings settings, StackModel model, Report report) {
        if (stack instanceof ServerBase<?> server && settings.security().state() == SecureState.NONE) {
            SecurityValidator validator = new SecurityValidator(settings, report);
            validator.authentication(server);
            validator.openPorts(model);
        }
    }

    private void authentication(ServerBase<?> server) {
        if (!server.authenticates(settings) && settings.insecureSetting() == null) {
            add(
                    OPEN,
                    null,
                    "clients need no authentication",
                    "call .secure() on the stack or its environment, or .insecure() if this is intended");
        }
    }

    private void openPorts(StackModel model) {
        if (model.protection().clients().scope() != Clients.Scope.DECLARED
                || !model.protection().networkPolicies()) {
            return;
        }
        model.parts().services().stream()
                .filter(service -> service.kind() == ServiceModel.Kind.EXTERNAL)
                .flatMap(service -> service.ports().stream())
                .map(Port::number)
                .distinct()
                .forEach(port -> add(
                        PORTS_STAY_OPEN,
                        options.setting(CommonOptions.CLIENTS),
                        "all pods can still reach the external port " + port + ", which serves the same data",
                        "require authentication on it, for example with .secure()"));
    }

    /** Returns whether clients need no authentication on some port, as they do during the phases of {@code secure}. */
    static boolean lacksAuthentication(StackBase<?> stack, Settings settings) {
        return settings.security().state() != SecureState.SECURE
                && (stack instanceof ServerBase<?> server
                        ? !server.authenticates(settings.withoutSecure())
                        : stack instanceof WorkerBase);
    }

    /** Reports the Services that an edit has published, if the server has no authentication. */
    static void checkEdited(StackBase<?> stack, Settings settings, StackModel model, List<Document> documents) {
        if (!lacksAuthentication(stack, settings)) {
            return;
        }
        List<String> external = model.parts().services().stream()
                .filter(service -> service.kind() == ServiceModel.Kind.EXTERNAL)
                .map(ServiceModel::name)
                .toList();
        for (Document each : documents) {
            if (each.kind().equals("Service")
                    && !external.contains(each.name())
                    && (Nodes.text(each.root(), "spec", "type").matches("LoadBalancer|NodePort")
                            || !Nodes.items(each.root(), "spec", "externalIPs").isEmpty())) {
                each.report(
                        PUBLISHED,
                        "spec",
                        "the Service publishes a server without authentication",
                        "call .secure() on the stack or its environment, or remove the edit");
            }
        }
    }

    private void secure(StackBase<?> stack, Setting<SecureState> secure) {
        refuseInSecureStack(options.setting(CommonOptions.INSECURE), "contradicts it");
        if (!settings.hasNetworkPolicies()) {
            add(
                    NO_POLICY,
                    options.setting(CommonOptions.NETWORK_POLICY),
                    "the secure stack has no NetworkPolicy",
                    "remove .withoutNetworkPolicy() or .bare(), and declare the clients with .clientsFrom(...)");
        } else if (stack instanceof ApplicationBase
                ? isUnreachable()
                : !(stack instanceof ServerBase || stack instanceof WorkerBase)) {
            add(
                    ONLY_POLICY,
                    secure,
                    "on this stack, .secure() only limits the NetworkPolicy to the declared clients",
                    "declare them with .clientsFrom(...), and configure TLS and authentication in the image");
        }
    }

    private boolean isUnreachable() {
        return options.setting(CommonOptions.CLIENTS) == null
                && !NetworkAccess.of(options).areAnywhere()
                && !Port.withRole(options.values(ProcessOptions.PORT), Port.Role.CLIENT)
                        .isEmpty();
    }

    private void login(ServerBase<?> server, Setting<Login> setting) {
        String name = setting.get().name();
        if (!Names.isServiceName(name) || name.length() > Login.LONGEST_NAME) {
            add(
                    LOGIN,
                    setting,
                    "'" + name + "' is not a valid login name",
                    "use up to " + Login.LONGEST_NAME
                            + " lower-case letters, digits and dashes, beginning with a letter"
                            + " and ending with a letter or digit");
        } else if (name.equals("admin")
                || name.equals(Security.MONITORING_USER)
                || server.reservedLogins().contains(name)) {
            add(
                    LOGIN,
                    setting,
                    "the name '" + name + "' is reserved",
                    (setting.isCallOf(CommonOptions.LOGIN_OF_APPLICATION)
                                    ? "call .login(name) on the application with"
                                    : "use")
                            + " another name, such as \"" + name + "-app\"");
        } else if (!settings.security().state().isPhase()
                && options.find(CommonOptions.IN_FIRST_PHASE) == null
                && settings.insecureSetting() == null
                && !settings.isDevelopment()) {
            checkEnforced(server, setting);
        }
    }

    /** The arguments have only the user's own grants. A plain {@code uses} asks for no limit, and a worker derives its grants. */
    private void checkEnforced(ServerBase<?> server, Setting<Login> setting) {
        String fix = "call .secure() on the stack " + settings.name()
                + " or its environment, or .insecure() on the stack if all its clients may do everything";
        Object grant = setting.arguments().stream()
                // An owned topic is created also where nothing limits its clients.
                .filter(argument -> argument instanceof Grant && !(argument instanceof OwnedTopic))
                .findFirst()
                .orElse(null);
        if (grant != null && !server.enforcesGrants(settings)) {
            add(
                    NO_AUTHENTICATION,
                    setting,
                    "nothing enforces " + grant + " of " + setting.get().name(),
                    fix);
        } else if (!server.authenticates(settings) && !setting.isCallOf(CommonOptions.LOGIN_OF_APPLICATION)) {
            add(
                    NO_AUTHENTICATION,
                    setting,
                    "the login '" + setting.get().name() + "' is not created, because the stack has no authentication",
                    fix);
        }
    }
}
