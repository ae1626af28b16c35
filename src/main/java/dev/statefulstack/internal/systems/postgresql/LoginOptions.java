package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.postgresql.RoleAttribute;
import java.util.Map;
import java.util.TreeMap;

/** The attributes and connection limits of logins. */
public final class LoginOptions {
    public static final Option<Attribute> ATTRIBUTE = Option.of("loginAttribute");
    public static final Option<Limit> LIMIT = Option.of("connectionLimit");

    public record Attribute(String login, RoleAttribute attribute) {}

    public record Limit(String login, int connections) {}

    private LoginOptions() {}

    /** Returns the login's values for the Job, by their keyword in {@code ALTER ROLE}. */
    static Map<String, Object> of(Options options, String login) {
        Map<String, Object> values = new TreeMap<>();
        for (Attribute each : options.values(ATTRIBUTE)) {
            if (each.login.equals(login)) {
                values.put(each.attribute.name(), true);
            }
        }
        if (options.values(Publication.OPTION).stream()
                .anyMatch(each -> each.login().equals(login))) {
            values.put(RoleAttribute.REPLICATION.name(), true);
            // Row security would silently leave rows out of a snapshot.
            values.put(RoleAttribute.BYPASSRLS.name(), true);
        }
        for (Limit each : options.values(LIMIT)) {
            if (each.login.equals(login)) {
                values.put("CONNECTION LIMIT", each.connections);
            }
        }
        return values;
    }
}
