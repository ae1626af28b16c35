package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.OwnedTopic;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Validates the grants of a server's logins. */
final class GrantValidator extends ChecksBase {
    private static final Rule ADMINISTERS = Rule.warning(
            "grant-makes-administrator",
            "whoever has this login can take over the server, and the data of all other logins",
            "statefulstack");

    private static final Rule SEPARATOR = Rule.warning(
            "grant-separator-in-name",
            "the server takes a comma or semicolon literally, so the login lacks the permissions that the list seems to give",
            "statefulstack");

    /** What Kafka allows in a topic name, which is the most that any system does. It needs no quoting in a line of a file. */
    private static final Pattern DATA = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,248}");

    private static final List<GrantKind> NAMING = List.of(GrantKind.READ, GrantKind.WRITE, GrantKind.RETRY_TOPICS);

    private final ServerBase<?> server;

    GrantValidator(ServerBase<?> server, Settings settings, Report report) {
        super(settings, report);
        this.server = server;
    }

    void run() {
        for (Setting<Login> login : settings.options().given(CommonOptions.LOGIN)) {
            login.get().grants().stream()
                    .filter(grant -> OptionValues.kind(grant) != GrantKind.PERMISSION)
                    .forEach(grant -> checkGrant(login, grant));
            login.get().permissions().forEach(text -> checkPermission(login, text));
        }
    }

    private void checkGrant(Setting<Login> login, Grant grant) {
        GrantKind kind = OptionValues.kind(grant);
        if (kind != GrantKind.READ && kind != GrantKind.WRITE && !server.hasGrant(kind)) {
            refuseKind(login, grant);
        } else if (kind.hasName() && !DATA.matcher(grant.name()).matches()) {
            add(
                    SecurityValidator.LOGIN,
                    login,
                    grant + " does not name any data",
                    "name one topic or login with letters, digits, dots, dashes and underscores, without wildcards"
                            + (server.hasGrant(GrantKind.READ_PREFIX)
                                    ? ". For many names, use a prefix, as in Grant.readPrefix(\"orders.\")"
                                    : "")
                            + widerGrants());
        }
    }

    private void checkPermission(Setting<Login> login, String text) {
        PermissionBase permission = server.permission(text);
        if (permission == null) {
            refuseKind(login, Grant.permission(text));
        } else if (!permission.problem().isEmpty()) {
            add(SecurityValidator.LOGIN, login, "the permission is invalid: " + permission.problem(), permission.fix());
        } else if (!permission.escalation().isEmpty()) {
            add(
                    ADMINISTERS,
                    login,
                    "with " + permission.escalation() + ", " + login.get().name() + " can become the administrator",
                    "narrow the permission, or call .allow(\"grant-makes-administrator\", reason)");
        }
        if (permission != null
                && permission.problem().isEmpty()
                && !permission.withSeparator().isEmpty()) {
            add(SEPARATOR, login, "'" + permission.withSeparator() + "' is one name or pattern", permission.listFix());
        }
    }

    private void refuseKind(Setting<Login> login, Grant grant) {
        add(
                SecurityValidator.LOGIN,
                login,
                grant + " has a meaning only in " + OptionValues.kind(grant).systems(),
                grant.isOfGroup() || grant.isOfTransactions() || grant instanceof OwnedTopic
                        ? "remove the grant"
                        : "call Grant." + (grant.writes() ? "write" : "read")
                                + "(name) for each login whose data it needs, which covers all of that data"
                                + widerGrants());
    }

    private String widerGrants() {
        return (server.hasGrant(GrantKind.ALL_KEYS) ? ". Grant.allKeys() allows all keys and channels" : "")
                + (server.hasGrant(GrantKind.OBSERVER) ? ". Grant.observer() describes the whole cluster" : "")
                + (server.permission("") == null ? "" : ". Grant.permission(...) takes the server's own form");
    }

    /** Reports grants that name nothing. It runs after the system's checks, so that a name which they refuse gets no second finding. */
    static void checkNames(StackBase<?> stack, Settings settings, Report report) {
        if (stack instanceof ServerBase<?> server) {
            new GrantValidator(server, settings, report).checkNames();
        }
    }

    private void checkNames() {
        Set<String> logins = new TreeSet<>();
        settings.loginSettings().forEach(login -> logins.add(login.get().name()));
        GrantTargets targets = server.grantTargets(settings, logins);
        Set<String> known = new TreeSet<>(logins);
        known.addAll(targets.declared());
        List<Finding> errors = InvalidStackException.errors(report.findings());
        for (Setting<Login> login : settings.loginSettings()) {
            for (Grant grant : login.get().grants()) {
                // A worker checks the grants that it derives from its own arguments.
                if (NAMING.contains(OptionValues.kind(grant))
                        && !known.contains(grant.name())
                        && login.arguments().contains(grant)
                        && errors.stream().noneMatch(error -> error.where().endsWith(login.toString()))) {
                    reportUnknown(login, grant, targets, logins);
                }
            }
        }
    }

    private void reportUnknown(Setting<Login> login, Grant grant, GrantTargets targets, Set<String> logins) {
        String name = grant.name();
        String meant = Nearest.to(name, targets.declared());
        // A name such as orders.v2 resembles the login that owns it.
        if (meant.isEmpty() && !(targets.mayExist().test(name) && logins.contains(name.split("\\.", -1)[0]))) {
            meant = Nearest.to(name, logins);
        }
        boolean mayExist = targets.mayExist().test(name) || settings.release() != null || settings.restore() != null;
        if (!mayExist || !meant.isEmpty()) {
            add(
                    targets.rule(),
                    login,
                    grant + " names no declared " + targets.noun(),
                    (meant.isEmpty() ? "" : "did you mean \"" + meant + "\"? If not, ") + "declare it with "
                            + targets.declaration().replace("%s", name) + ", or call .allow(\""
                            + targets.rule().id() + "\", reason) on the server if you create the data yourself");
        }
    }
}
