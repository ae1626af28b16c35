package dev.statefulstack.connect;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class ConnectContent {

    private ConnectContent() {}

    static void read(StackContent content) {
        content.readSettings("", "worker.properties");
        content.sizes("connector \\S+ (max.queue.size.in.bytes|snapshot.fetch.size|incremental.snapshot.chunk.size)");
        for (MapNode.Entry connector : Nodes.entries(content.json("connectors.json"), "connectors")) {
            String thing = "connector " + connector.key().text();
            Node settings = connector.value();
            content.declares(
                    thing,
                    Stream.of(
                                    Nodes.text(settings, Connector.CLASS).replaceFirst(".*\\.", ""),
                                    Nodes.text(settings, "table.include.list").replace("[.]", "."),
                                    Nodes.text(settings, "topics"))
                            .filter(part -> !part.isEmpty())
                            .collect(Collectors.joining(" for ")));
            if (settings instanceof MapNode map) {
                content.setsAll(thing, "", map.with("name", null).with(Connector.KIND, null));
            }
        }
    }
}
