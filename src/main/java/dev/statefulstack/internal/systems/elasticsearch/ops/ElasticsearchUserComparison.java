package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the roles, and the details that templates in a role's query can read. */
final class ElasticsearchUserComparison implements UserComparison {
    private static final String API = "/_security/user/";

    @Override
    public List<Loss> inServers(Users users) {
        Member member = users.server();
        String definition = definition(member, users.old());
        Node old = member.parse(definition);
        Node next = member.parse(definition(member, users.next()));
        List<String> lost = new ArrayList<>(roles(old));
        lost.removeAll(roles(next));
        for (String field : List.of("full_name", "email", "metadata")) {
            if (!value(Nodes.find(old, field)).equals(value(Nodes.find(next, field)))) {
                lost.add("its " + field);
            }
        }
        // Without a password in the request, the user keeps its own.
        return lost.isEmpty()
                ? List.of()
                : List.of(Loss.fixedBy(
                        String.join(", ", lost), List.of("es", API + users.next(), "-X", "PUT", "-d", definition)));
    }

    /** Returns a user's JSON without its name. */
    private static String definition(Member member, String user) {
        String start = "{\"" + user + "\":{\"username\":\"" + user + "\",";
        String answer = member.ask(List.of("es", API + user), "", "(?s)^" + Pattern.quote(start) + ".*}}$")
                .strip();
        return "{" + answer.substring(start.length(), answer.length() - 1);
    }

    private static List<String> roles(Node user) {
        return Nodes.items(user, "roles").stream()
                .map(role -> "the role " + Nodes.text(role))
                .toList();
    }

    /** Returns what is equal for equal JSON, in any order of keys. */
    private static Object value(@Nullable Node node) {
        if (node instanceof MapNode map) {
            return map.entries().stream()
                    .collect(Collectors.toMap(entry -> entry.key().text(), entry -> value(entry.value())));
        }
        return node instanceof ListNode list
                ? list.items().stream().map(ElasticsearchUserComparison::value).toList()
                : Nodes.text(node);
    }
}
