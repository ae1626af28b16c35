package dev.statefulstack.postgresql;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.util.List;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class PostgreSqlContent {
    private static final String HBA_LINE = "pg_hba line";

    /** The lines that {@link PostgreSqlConfig} may write before the user's, in their order. */
    private static final List<String> FIRST_LINES = List.of(
            "local all,replication all trust",
            "host(ssl)? replication,postgres standby all scram-sha-256( clientcert=verify-ca)?",
            "host all,replication standby all reject",
            "hostssl postgres monitoring all scram-sha-256",
            "hostnossl all,replication all all reject",
            "host(ssl)? postgres " + Pooler.USER + " all scram-sha-256");

    private static final String LAST_LINE = "host(ssl)? all all all scram-sha-256";

    private PostgreSqlContent() {}

    static void read(StackContent content) {
        content.sizes(
                "shared_buffers|effective_cache_size|(maintenance_)?work_mem|max_wal_size|max_slot_wal_keep_size");
        content.securityManages("certificate|ssl|ssl_(ca|cert|key)_file|use_unix_socket_repl");
        content.securityManages("pooler (client|server)_tls_((ca|cert|key)_file|sslmode)");
        content.defaultsTo("max_connections", "100");
        content.defaultsTo("wal_level", "replica");
        content.readSettings("pooler", "pgbouncer.ini");
        readServer(content.json("stack.json"), content);
        readState(content.json("state.json"), content);
        for (String line : content.lines("captures")) {
            String[] words = line.split(" ", 4);
            content.declares("publication " + words[0], words[words.length - 1]);
        }
    }

    private static void readServer(MapNode stack, StackContent content) {
        for (MapNode.Entry database : Nodes.entries(stack, "databases")) {
            content.declares(
                    "database " + database.key().text(), "owner " + String.join(" ", Nodes.texts(database.value())));
        }
        content.setsAll(
                "",
                "",
                stack.with("shared", null)
                        // It repeats the first ordinal.
                        .with("founder", null)
                        .with("patroni", null)
                        .with("databases", null)
                        .with("passwords", null));
        for (String section : List.of("shared", "patroni")) {
            if (stack.get(section) instanceof MapNode patroni) {
                content.setsAll("", "", patroni.with("postgresql", null));
                if (patroni.get("postgresql") instanceof MapNode server) {
                    content.setsAll("", "", server.get("parameters"));
                    content.setsAll("", "", server.with("parameters", null).with("pg_hba", null));
                    readHba(Nodes.texts(server.get("pg_hba")), content);
                }
            }
        }
    }

    /** Tells the generated lines by their position, because a line of the user can have the same text. */
    private static void readHba(List<String> lines, StackContent content) {
        lines.forEach(line -> content.admits(HBA_LINE, line));
        int start = 0;
        for (String generated : FIRST_LINES) {
            if (start < lines.size() && lines.get(start).matches(generated)) {
                start++;
            }
        }
        int end = lines.size();
        if (end > start && lines.get(end - 1).matches(LAST_LINE)) {
            end--;
        }
        List<String> own = lines.subList(start, end);
        if (!lines.isEmpty()) {
            content.securityChanges(HBA_LINE, line -> lines.contains(line) && !own.contains(line) ? "" : line);
        }
    }

    private static void readState(MapNode state, StackContent content) {
        for (MapNode login : Nodes.maps(state, "logins")) {
            String folder = Nodes.text(login, "secret");
            String name = folder.substring(folder.lastIndexOf('/') + 1);
            for (Node grant : Nodes.items(login, "grants")) {
                List<String> words = Nodes.texts(grant);
                if (words.size() == 2) {
                    content.grantsData(name, words.get(0), !words.get(1).equals("read"));
                }
            }
            for (MapNode.Entry attribute : Nodes.entries(login, "attributes")) {
                if (Nodes.text(attribute.value()).equals("true")) {
                    content.grants(name, "use " + attribute.key().text());
                } else {
                    content.setsAll("login " + name, attribute.key().text(), attribute.value());
                }
            }
        }
        for (MapNode.Entry locale : Nodes.entries(state, "locales")) {
            content.sets(
                    "database " + locale.key().text(),
                    "locale",
                    Nodes.text(locale.value(), "provider") + " " + Nodes.text(locale.value(), "name"));
        }
        Nodes.maps(state, "extensions")
                .forEach(each -> content.declares(
                        "extension " + Nodes.text(each, "name") + " in " + Nodes.text(each, "in"), ""));
    }
}
