package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares tags, limits, permissions and topic permissions. */
final class RabbitMqUserComparison implements UserComparison {
    @Override
    public List<Loss> inServers(Users users) {
        String program = Template.load("rabbitmq/describe-users.erl").fill("old", users.old(), "next", users.next());
        String encoded = users.server()
                .ask(List.of("rabbitmqctl", "eval", program), "", "(?m)^users [A-Za-z0-9+/]+=*\\s+described$")
                .replaceFirst("(?sm).*^users (\\S+).*", "$1");
        Node both = users.server().parse(new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
        Node old = Nodes.find(both, "old");
        Node next = Nodes.find(both, "next");

        List<Loss> losses = settings(old, users.next());
        losses.removeAll(settings(next, users.next()));
        List<String> kept = tags(next);
        List<String> lost =
                tags(old).stream().filter(tag -> !kept.contains(tag)).toList();
        if (!lost.isEmpty()) {
            losses.add(Loss.fixedBy(
                    "the tag " + String.join(" and ", lost),
                    Lists.concat(List.of("rabbitmqctl", "set_user_tags", "--", users.next()), kept, lost)));
        }
        return losses;
    }

    private static List<String> tags(@Nullable Node user) {
        return Nodes.items(user, "tags").stream().map(Nodes::text).toList();
    }

    /** Returns all that a user has except its tags, with the commands that give it to the recipient. */
    private static List<Loss> settings(@Nullable Node user, String recipient) {
        List<Loss> all = new ArrayList<>();
        for (MapNode each : Nodes.maps(user, "permissions")) {
            all.add(Loss.fixedBy(
                    "permissions in the virtual host " + Nodes.text(each, "vhost"),
                    command("set_permissions", recipient, each, "configure")));
        }
        for (MapNode each : Nodes.maps(user, "topics")) {
            all.add(Loss.fixedBy(
                    "topic permissions on " + Nodes.text(each, "exchange") + " in the virtual host "
                            + Nodes.text(each, "vhost"),
                    command("set_topic_permissions", recipient, each, "exchange")));
        }
        Nodes.strings(user, "limits")
                .forEach((name, value) -> all.add(Loss.fixedBy(
                        "the limit " + name,
                        List.of("rabbitmqctl", "set_user_limits", recipient, "{\"" + name + "\":" + value + "}"))));
        return all;
    }

    private static List<String> command(String verb, String user, MapNode permission, String firstField) {
        return Lists.concat(
                List.of("rabbitmqctl", verb, "--vhost=" + Nodes.text(permission, "vhost"), "--", user),
                Stream.of(firstField, "write", "read")
                        .map(field -> Nodes.text(permission, field))
                        .toList());
    }
}
