package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Validates one client's calls of {@code uses}. */
public final class UseValidator {
    private static final Rule NO_SERVER = Rule.fatal(
            "uses-needs-server",
            "only a built-in server, or a custom system with a client port, can be wired",
            "statefulstack");
    private static final Rule GRANT = Rule.fatal(
            "grant-on-custom-system",
            "statefulstack creates no logins in a custom system, so nothing would enforce the grant",
            "statefulstack");
    private static final Rule ALIAS = Rule.fatal(
            "server-alias-illegal",
            "the name becomes the prefix of the variables, and the name of volumes",
            "statefulstack");

    /** Leaves room for the suffix of a volume's name. */
    private static final int LONGEST_ALIAS = Names.LABEL - "-certificate".length();

    private final String client;

    /** By the server's namespace and name. */
    private final Map<String, String> aliases = new HashMap<>();

    public UseValidator(String client) {
        this.client = client;
    }

    /** Returns the error for a call whose argument is {@linkplain Use#isServer no server}. */
    public static Finding noServer(String client, Setting<Use> call) {
        String name = call.get().name();
        return call.finding(
                NO_SERVER,
                client,
                name + " is an application or a worker, and no server",
                "pass its address with .env(\"" + Connection.variable(name, Connection.ADDRESS)
                        + "\", stack.clientView()), and call" + " .clientsFrom(...) on " + name);
    }

    /** Returns what is wrong with a call, given the environment's stack of that server. */
    public List<Finding> check(Setting<Use> call, StackBase<?> server) {
        List<Finding> found = new ArrayList<>();
        if (!(server instanceof ServerBase)) {
            checkCustom(call, server, found);
        }
        String alias = call.get().alias();
        if (alias == null) {
            return found;
        }
        if (!isAlias(alias)) {
            found.add(call.finding(
                    ALIAS,
                    client,
                    "'" + alias + "' is not a valid name for a server",
                    "use up to " + LONGEST_ALIAS + " lower-case letters, digits and dashes, beginning with a letter:"
                            + " \"orders-db\" gives ORDERS_DB_ADDRESS"));
            return found;
        }
        String first = aliases.putIfAbsent(server.namespace() + "/" + server.name(), alias);
        if (first != null && !first.equals(alias)) {
            found.add(call.finding(
                    ALIAS,
                    client,
                    "an earlier call uses " + server.name() + " under the name " + first,
                    "use one name, or call .withoutUses(server) before this call"));
        }
        return found;
    }

    /** Returns the name under which the client uses the server. One call with a name is enough. */
    public static String nameOf(StackBase<?> server, List<Use> calls) {
        for (Use use : calls) {
            String alias = use.alias();
            if (alias != null && isAlias(alias)) {
                return alias;
            }
        }
        return server.name();
    }

    private static boolean isAlias(String name) {
        return Names.isServiceName(name) && name.length() <= LONGEST_ALIAS;
    }

    private void checkCustom(Setting<Use> call, StackBase<?> server, List<Finding> found) {
        if (Port.withRole(StackValues.options(server).values(ProcessOptions.PORT), Port.Role.CLIENT)
                .isEmpty()) {
            found.add(call.finding(
                    NO_SERVER,
                    client,
                    server.name() + " has no client port",
                    "call .port(name, number) on the stack " + server.name() + " that you pass to the environment"));
        }
        if (!call.get().grants().isEmpty()) {
            found.add(call.finding(
                    GRANT,
                    client,
                    "the custom system " + server.name() + " has no logins, and cannot enforce "
                            + call.get().grants().getFirst(),
                    "remove the grant. Configure users in the system itself, and pass their credentials with"
                            + " .envFromSecret(name, secret, key)"));
        }
    }
}
