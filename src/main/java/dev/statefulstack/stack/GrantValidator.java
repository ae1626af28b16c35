package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.stack.GrantKind;
import dev.statefulstack.internal.model.stack.Login;
import dev.statefulstack.internal.model.stack.PermissionBase;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Validates the grants of a server's logins. */
final class GrantValidator extends ChecksBase {
    private static final Rule GRANT_CASE = Rule.warning(
            "grant-case-differs",
            "login names are lower-case, so the grant may not cover that login's data",
            "statefulstack");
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
        if (server.grantsNameLogins()) {
            checkCase();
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
                grant.isOfGroup() || grant.isOfTransactions()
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

    private void checkCase() {
        Set<String> logins = new TreeSet<>();
        settings.options()
                .given(CommonOptions.LOGIN)
                .forEach(login -> logins.add(login.get().name()));
        for (Setting<Login> login : settings.options().given(CommonOptions.LOGIN)) {
            for (Grant grant : login.get().grants()) {
                String lower = grant.name().toLowerCase(Locale.ROOT);
                if (!logins.contains(grant.name()) && logins.contains(lower)) {
                    add(
                            GRANT_CASE,
                            login,
                            grant + " differs from the login '" + lower + "' only in case",
                            "write \"" + lower + "\"");
                }
            }
        }
    }
}
