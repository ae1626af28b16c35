package dev.statefulstack.internal.cli.script;

/** The shortest scripts emit servers without authentication or backups. Tests about something else ignore the infos about that. */
public final class OpenServers {
    private OpenServers() {}

    public static String withoutInfo(String err) {
        return err.replaceAll("(?m)^info  (server-without-authentication|stack-without-backup) .*\\R(  .*\\R)+", "");
    }
}
