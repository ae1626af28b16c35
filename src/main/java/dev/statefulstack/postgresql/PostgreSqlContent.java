package dev.statefulstack.postgresql;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.util.List;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class PostgreSqlContent {

    private PostgreSqlContent() {}

    static void read(StackContent content) {
        content.sizes(
                "shared_buffers|effective_cache_size|(maintenance_)?work_mem|max_wal_size|max_slot_wal_keep_size");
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
                        .with("patroni", null)
                        .with("databases", null)
                        .with("passwords", null));
        for (String section : List.of("shared", "patroni")) {
            if (stack.get(section) instanceof MapNode patroni) {
                content.setsAll("", "", patroni.with("postgresql", null));
                if (patroni.get("postgresql") instanceof MapNode server) {
                    content.setsAll("", "", server.get("parameters"));
                    content.setsAll("", "", server.with("parameters", null).with("pg_hba", null));
                    Nodes.items(server, "pg_hba").forEach(line -> content.admits("pg_hba line", Nodes.text(line)));
                }
            }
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
