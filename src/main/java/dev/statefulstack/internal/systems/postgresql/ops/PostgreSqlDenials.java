package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.plan.Grant;

/** Reads "permission denied" in the server's log. It never reads the statement, which can contain data. */
final class PostgreSqlDenials {
    static final DenialCheck CHECK = DenialCheck.inLog(
            "\\[\\d+] ([\\w.-]+)@([\\w.-]+) (?:ERROR|FATAL): +permission denied (?:for|to create) (database|table|view|sequence|schema|extension) \"?([^\"\\r\\n]{1,63})",
            line -> denial(line.group(1), line.group(2), line.group(3), line.group(4)));

    private PostgreSqlDenials() {}

    private static Denial denial(String user, String database, String kind, String name) {
        if (kind.equals("extension")) {
            return new Denial(
                    user,
                    "create the extension " + name + " in " + database,
                    "call .extension(\"" + database + "\", \"" + name + "\") on the stack");
        }
        String request = "use the " + kind + " " + name + (kind.equals("database") ? "" : " in " + database);
        Denial denial = Denial.needing(user, request, Grant.read(database), Grant.write(database));
        if (database.matches("postgres|template[01]")) {
            return new Denial(user, request, "connect to the database " + denial.login());
        }
        if (denial.login().equals(database)) {
            return new Denial(
                    user,
                    request,
                    "another role owns it; as the administrator, grant it to the role \"" + database + ":owner\"");
        }
        return kind.equals("schema")
                ? new Denial(
                        user,
                        request,
                        "only the owner creates objects; call .login(\"" + database + "\") on the application")
                : denial;
    }
}
