package dev.statefulstack.internal.systems.cassandra.ops;

import static dev.statefulstack.internal.systems.cassandra.CassandraPermission.identifier;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.systems.cassandra.CassandraLogins;
import dev.statefulstack.internal.systems.cassandra.CassandraPermission;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares roles, permissions, the superuser status, and the datacenters and CIDR groups that a user is restricted to. */
final class CassandraUserComparison implements UserComparison {
    /** Cassandra grants these to whoever creates a table. */
    private static final List<String> OF_CREATOR = List.of("ALTER", "DROP", "SELECT", "MODIFY", "AUTHORIZE");

    /** From 5.0 on, it also grants these. */
    private static final List<String> OF_MASKS = List.of("UNMASK", "SELECT_MASKED");

    @Override
    public List<Loss> inServers(Users users) {
        List<String> lines = read(users);
        List<Node> rows = lines.stream()
                .filter(line -> line.startsWith("{\""))
                .map(users.server()::parse)
                .toList();
        String next = identifier(users.next());
        Set<String> held = values(rows, users.next(), "member_of");
        if (held.isEmpty()) {
            throw users.server().unreadable("it lists no role of " + users.next());
        }
        List<Loss> losses = new ArrayList<>();
        for (String role : values(rows, users.old(), "member_of")) {
            if (!held.contains(role)) {
                losses.add(loss("the role " + role, "GRANT " + identifier(role) + " TO " + next));
            }
        }
        List<String> options = options(rows, users.old());
        options.removeAll(options(rows, users.next()));
        if (!options.isEmpty()) {
            losses.add(
                    loss(String.join(", ", options), "ALTER ROLE " + next + " WITH " + String.join(" AND ", options)));
        }
        List<CassandraPermission> old = permissions(lines, List.of(users.old()), users);
        held.add(users.next());
        List<CassandraPermission> kept = permissions(lines, held, users);
        for (CassandraPermission each : old) {
            if (kept.stream().noneMatch(other -> other.covers(each)) && !isByProduct(each, old, rows, users)) {
                String what = each.permission() + " ON " + each.resource();
                losses.add(loss(what, "GRANT " + what + " TO " + next));
            }
        }
        return losses;
    }

    /** Returns whether the user has it only for creating one of its own tables, and reads and writes the same without it. */
    private static boolean isByProduct(
            CassandraPermission one, List<CassandraPermission> all, List<Node> rows, Users users) {
        boolean isCreator = one.isTableIn(CassandraLogins.keyspace(users.login()))
                && OF_CREATOR.stream()
                        .allMatch(each ->
                                all.contains(new CassandraPermission(one.role(), each, one.kind(), one.name())));
        boolean isMasked = rows.stream()
                .anyMatch(row ->
                        one.name().equals(Nodes.text(row, "keyspace_name") + "." + Nodes.text(row, "table_name")));
        return isCreator
                && (one.permission().equals("AUTHORIZE") || (OF_MASKS.contains(one.permission()) && !isMasked));
    }

    private static List<String> read(Users users) {
        String ofBoth = Stream.of(users.old(), users.next())
                .flatMap(user -> keys(user).stream())
                .map(CassandraPermission::literal)
                .collect(Collectors.joining(", ", " WHERE role IN (", ");"));
        List<String> lines = new ArrayList<>(cql(
                users.server(),
                "SELECT JSON role, is_superuser, member_of FROM system_auth.roles" + ofBoth
                        + " SELECT JSON role, dcs FROM system_auth.network_permissions" + ofBoth
                        + " LIST ALL PERMISSIONS;"));
        if (lines.stream().noneMatch(line -> line.startsWith("{\"release_version\": \"4."))) {
            lines.addAll(
                    cql(
                            users.server(),
                            "SELECT JSON role, cidr_groups FROM system_auth.cidr_permissions" + ofBoth
                                    + " CONSISTENCY ONE; SELECT JSON keyspace_name, table_name FROM system_schema.column_masks;"));
        }
        return lines;
    }

    /** The version ends each answer. cqlsh doubles backslashes. */
    private static List<String> cql(Member member, String statements) {
        String script = "CONSISTENCY LOCAL_QUORUM; " + statements
                + " CONSISTENCY ONE; SELECT JSON release_version FROM system.local;";
        return member.ask(List.of("cqlsh", "--encoding=utf-8", "-e", script), "", "\"release_version\": \".*}")
                .lines()
                .map(line -> line.strip().replace("\\\\", "\\"))
                .toList();
    }

    private static List<CassandraPermission> permissions(List<String> lines, Collection<String> roles, Users users) {
        List<CassandraPermission> all = new ArrayList<>();
        for (String line : lines) {
            if (line.contains("<") && roles.stream().anyMatch(role -> line.startsWith(role + " | "))) {
                CassandraPermission permission = CassandraPermission.parse(line);
                if (permission == null) {
                    throw users.server().unreadable("this line has an unknown form: " + line);
                }
                all.add(permission);
            }
        }
        return all;
    }

    /** Returns the options of {@code ALTER ROLE} in which a user differs from a new role. */
    private static List<String> options(List<Node> rows, String user) {
        List<String> options = new ArrayList<>();
        if (rowsOf(rows, user).anyMatch(row -> Nodes.text(row, "is_superuser").equals("true"))) {
            options.add("SUPERUSER = true");
        }
        options.addAll(restriction("ACCESS TO DATACENTERS", values(rows, user, "dcs")));
        options.addAll(restriction("ACCESS FROM CIDRS", values(rows, user, "cidr_groups")));
        return options;
    }

    private static List<String> restriction(String option, Set<String> names) {
        return names.isEmpty()
                ? List.of()
                : List.of(names.stream()
                        .map(CassandraPermission::literal)
                        .collect(Collectors.joining(", ", option + " {", "}")));
    }

    private static Set<String> values(List<Node> rows, String user, String column) {
        return rowsOf(rows, user)
                .flatMap(row -> Nodes.items(row, column).stream())
                .map(Nodes::text)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<Node> rowsOf(List<Node> rows, String user) {
        return rows.stream().filter(row -> keys(user).contains(Nodes.text(row, "role")));
    }

    /** The table network_permissions has the second form. */
    private static List<String> keys(String user) {
        return List.of(user, "roles/" + user);
    }

    private static Loss loss(String what, String statement) {
        return Loss.fixedBy(what, List.of("cqlsh", "-e", statement));
    }
}
