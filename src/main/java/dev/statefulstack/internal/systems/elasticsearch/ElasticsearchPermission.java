package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lists of a role's JSON. They are parsed and written again, so that the text cannot change the rest of the login's role. */
public final class ElasticsearchPermission extends PermissionBase {
    private static final List<String> LISTS =
            List.of("cluster", "indices", "applications", "run_as", "remote_indices", "remote_cluster");
    private static final List<String> OF_INDICES =
            List.of("names", "privileges", "field_security", "query", "allow_restricted_indices");

    /** The actions that change users, or what they may do. */
    private static final List<String> ADMINISTRATIVE = Stream.of(
                    "user/put", "user/change_password", "role/put", "role/bulk_put", "role_mapping/put")
            .map(action -> "cluster:admin/xpack/security/" + action)
            .toList();

    private final Map<String, List<String>> lists = new TreeMap<>();

    public ElasticsearchPermission(String text) {
        super(
                "write a role's JSON, as in {\"cluster\": [\"manage_ilm\"], \"indices\": [{\"names\": [\"logs-*\"], \"privileges\": [\"read\"]}]}");
        MapNode role = checkLength(text) ? EmbeddedJson.object("permission", text) : null;
        if (role == null || role.entries().isEmpty()) {
            refuse("it is not a JSON object with privileges");
            return;
        }
        EmbeddedJson.loss(text, role).ifPresent(this::refuse);
        checkKeys(role, LISTS);
        for (MapNode.Entry entry : role.entries()) {
            String key = entry.key().text();
            lists.put(key, items(role, key).stream().map(EmbeddedJson::line).toList());
        }
        for (Node privilege : Nodes.items(role, "cluster")) {
            checkPrivilege(privilege);
            if (managesSecurity(Nodes.text(privilege))) {
                escalates("the cluster privilege " + Nodes.text(privilege));
            }
        }
        Nodes.items(role, "indices").forEach(this::checkIndices);
        if (role.get("run_as") != null) {
            escalates("run_as");
        }
    }

    /** The server takes an action's name as a prefix, with the wildcards * and ?. Source: elastic/elasticsearch ClusterPrivilegeResolver. */
    private static boolean managesSecurity(String privilege) {
        if (!privilege.startsWith("cluster:")) {
            return privilege.matches("all|manage_security");
        }
        return ADMINISTRATIVE.stream().anyMatch(action -> begins(action, privilege));
    }

    /** Matching each part as early as possible takes no backtracking. */
    private static boolean begins(String action, String pattern) {
        int at = 0;
        String[] parts = pattern.split("\\*", -1);
        for (int i = 0; i < parts.length; i++) {
            Matcher part = Pattern.compile(Pattern.quote(parts[i]).replace("?", "\\E.\\Q"))
                    .matcher(action)
                    .region(at, action.length());
            if (!(i == 0 ? part.lookingAt() : part.find())) {
                return false;
            }
            at = part.end();
        }
        return true;
    }

    /** Returns the items of each list, as JSON in one line. */
    Map<String, List<String>> lists() {
        return lists;
    }

    private void checkIndices(Node indices) {
        if (indices instanceof MapNode map) {
            checkKeys(map, OF_INDICES);
        }
        if (Nodes.find(indices, "names") == null) {
            refuse("an item of 'indices' has no 'names'");
        }
        Nodes.texts(Nodes.find(indices, "names")).forEach(this::checkIsOne);
        items(indices, "privileges").forEach(this::checkPrivilege);
        if (Nodes.text(indices, "allow_restricted_indices").equals("true")) {
            escalates("allow_restricted_indices");
        }
    }

    /** The names differ between versions, so the Job reports one that the server does not know. */
    private void checkPrivilege(Node privilege) {
        if (!Nodes.text(privilege).matches("[a-z_]+|(cluster|indices):\\S+")) {
            refuse(EmbeddedJson.line(privilege) + " is not the name of a privilege or an action");
        }
    }

    private void checkKeys(MapNode object, List<String> known) {
        for (MapNode.Entry entry : object.entries()) {
            if (!known.contains(entry.key().text())) {
                refuse("the key '" + entry.key().text() + "' is none of " + String.join(", ", known));
            }
        }
    }

    private List<Node> items(Node object, String key) {
        List<Node> items = Nodes.items(object, key);
        if (items.isEmpty()) {
            refuse("'" + key + "' must be a list with at least one item");
        }
        return items;
    }

    @Override
    public String listFix() {
        return "make each name an item of the list, as in \"names\": [\"a\", \"b\"]";
    }
}
