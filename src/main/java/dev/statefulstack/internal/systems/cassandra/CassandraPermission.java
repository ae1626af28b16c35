package dev.statefulstack.internal.systems.cassandra;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code LIST ALL PERMISSIONS}.
 *
 * @param kind of the resource, such as {@code table} or {@code all functions in}
 * @param name of the resource, without quotes; empty for a kind such as {@code all keyspaces}
 */
public record CassandraPermission(String role, String permission, String kind, String name) {
    private static final Pattern ROW = Pattern.compile("(.+?) \\| +\\1 \\| +<(all (?:tables|functions) in"
            + "|all (?:keyspaces|functions|roles|mbeans)|keyspace|table|function|role|mbean) ?(.*)> \\| +([A-Z_]+)");

    /** Returns null for any other line. */
    public static @Nullable CassandraPermission parse(String line) {
        Matcher row = ROW.matcher(line);
        return row.matches() ? new CassandraPermission(row.group(1), row.group(4), row.group(2), row.group(3)) : null;
    }

    /** Returns whether it is the same permission, on the same resource or on one that contains it. */
    public boolean covers(CassandraPermission other) {
        boolean isInside = switch (kind) {
            case "all keyspaces" -> other.kind.matches("keyspace|all tables in|table");
            case "keyspace", "all tables in" -> other.isTableIn(name);
            default -> false;
        };
        return permission.equals(other.permission) && (isInside || resource().equals(other.resource()));
    }

    public boolean isTableIn(String keyspace) {
        return kind.equals("table") && name.startsWith(keyspace + ".");
    }

    /** Returns the resource in CQL. */
    public String resource() {
        int dot = name.indexOf('.');
        int arguments = name.lastIndexOf('(');
        return kind.toUpperCase(Locale.ROOT)
                + switch (kind) {
                    case "all tables in", "all functions in" -> " KEYSPACE " + identifier(name);
                    case "keyspace", "role" -> " " + identifier(name);
                    case "table" ->
                        " " + identifier(name.substring(0, dot)) + "." + identifier(name.substring(dot + 1));
                    case "function" ->
                        " " + identifier(name.substring(0, dot)) + "." + identifier(name.substring(dot + 1, arguments))
                                + name.substring(arguments);
                    case "mbean" -> " " + literal(name);
                    default -> "";
                };
    }

    public static String identifier(String text) {
        return "\"" + text.replace("\"", "\"\"") + "\"";
    }

    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
