package dev.statefulstack.elasticsearch;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.analysis.diff.EmbeddedJson;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.stack.SecurePaths;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.util.Locale;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class ElasticsearchContent {
    private static final String SETTING = "ES_SETTING_";

    private ElasticsearchContent() {}

    static void read(StackContent content) {
        content.namesSettings(name -> name.matches("[a-z].*\\..*")
                ? name
                : name.startsWith(SETTING)
                        ? name.substring(SETTING.length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '.')
                                .replace("..", "_")
                        : "");
        content.securityManages("env ELASTIC_PASSWORD|xpack\\.security\\.enabled"
                + "|xpack\\.security\\.(http|transport)\\.ssl\\.(enabled|key|certificate|certificate_authorities)");
        content.securitySets("xpack.security.transport.ssl.verification_mode", "certificate");
        content.lines("initial-master-nodes").forEach(nodes -> content.sets("", "cluster.initial_master_nodes", nodes));
        for (String line : content.lines(ElasticsearchUsers.ROLES)) {
            String[] words = line.split(" ", 2);
            MapNode role = EmbeddedJson.object(ElasticsearchUsers.ROLES, words[words.length - 1]);
            if (role == null) {
                content.declares(line, "");
            } else if (!words[0].equals(SecurePaths.MONITORING)) {
                String login = words[0].substring(words[0].lastIndexOf('/') + 1);
                for (MapNode.Entry list : role.entries()) {
                    Nodes.items(role, list.key().text())
                            .forEach(item -> privilege(login, list.key().text(), item, content));
                }
            }
        }
    }

    private static void privilege(String login, String list, Node item, StackContent content) {
        String json = EmbeddedJson.line(item);
        String name =
                Nodes.items(item, "names").stream().map(Nodes::text).findFirst().orElse("");
        boolean writes = json.equals(ElasticsearchUsers.indices(name, ElasticsearchUsers.OF_WRITER));
        if (writes || json.equals(ElasticsearchUsers.indices(name, ElasticsearchUsers.OF_READER))) {
            content.grantsData(login, name, writes);
        } else if (!json.equals(ElasticsearchUsers.indices(login, ElasticsearchUsers.OF_OWNER))
                && !ElasticsearchUsers.OF_CLUSTER.contains(json)) {
            content.grants(login, "use the " + list + " privilege " + json);
        }
    }
}
