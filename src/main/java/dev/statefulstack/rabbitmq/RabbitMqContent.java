package dev.statefulstack.rabbitmq;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class RabbitMqContent {
    private static final String STRING = "\"((?:[^\"\\\\]|\\\\.)*+)\"";
    private static final Pattern TERM = Pattern.compile("\\{(tags, )?" + STRING + ", \\[(.*)]}\\.");
    private static final Pattern ACCESS =
            Pattern.compile("\\{" + STRING + ", \\{?(\\w+)(?:, \\[" + STRING + ", " + STRING + ", " + STRING + "])?");
    private static final Pattern WORD = Pattern.compile("\\w+");

    /** The fields that tell definitions of one kind apart. */
    private static final List<String> IDENTITY =
            List.of("vhost", "component", "name", "user", "exchange", "source", "destination", "routing_key");

    private RabbitMqContent() {}

    static void read(StackContent content) {
        content.readSettings("", "90-stack.conf");
        content.sizes("total_memory_available_override_value|connection_max|disk_free_limit.absolute");
        content.securityManages("listeners\\.(tcp|ssl\\.default)|management\\.(ssl|tcp)\\.port");
        content.securityChanges(
                "(ssl_options|management\\.ssl)\\.(cacert|cert|key)file",
                file -> file.matches("/etc/rabbitmq/tls/(ca\\.crt|tls\\.crt|tls\\.key)") ? "" : file);
        content.securitySets("anonymous_login_user", "none");
        List<String> computed = RabbitMqSizing.defaultConnections(content.memoryLimit());
        content.securityChanges(RabbitMqSizing.CONNECTIONS, limit -> computed.contains(limit) ? "" : limit);
        content.lines("rabbitmq.enabled_plugins")
                .forEach(line -> WORD.matcher(line)
                        .results()
                        .forEach(plugin -> content.sets("plugin", plugin.group(), "enabled")));
        content.lines("logins.config").forEach(line -> login(line, content));
        MapNode definitions = content.json("1-definitions.json");
        for (MapNode.Entry list : definitions.entries()) {
            String kind = list.key().text().replaceFirst("ies$", "y").replaceFirst("s$", "");
            Nodes.maps(definitions, list.key().text()).forEach(each -> definition(kind, each, content));
        }
    }

    private static void definition(String kind, MapNode definition, StackContent content) {
        String thing = kind + " "
                + IDENTITY.stream()
                        .map(key -> Nodes.text(definition, key))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("/"));
        content.declares(thing, "");
        definition.entries().stream()
                .filter(entry -> !IDENTITY.contains(entry.key().text()))
                .forEach(entry -> content.setsAll(thing, entry.key().text(), entry.value()));
    }

    /** Reads a term of {@link RabbitMqLogins}. */
    private static void login(String line, StackContent content) {
        Matcher term = TERM.matcher(line);
        if (!term.matches()) {
            content.declares(line, "");
        } else if (term.group(1) != null) {
            WORD.matcher(term.group(3))
                    .results()
                    .forEach(tag -> content.grants(term.group(2), "use the tag " + tag.group()));
        } else {
            ACCESS.matcher(term.group(3)).results().forEach(access -> access(term.group(2), access, content));
        }
    }

    private static void access(String login, MatchResult access, StackContent content) {
        String host = access.group(1);
        for (String verb : access.group(2).split("_", -1)) {
            if (!verb.equals("none") && !host.equals(RabbitMqLogins.virtualHost(login))) {
                content.grants(login, verb + " " + host);
            }
        }
        for (int i = 0; i < RabbitMqPermission.OPERATIONS.size(); i++) {
            String alternatives = access.group(3 + i);
            if (alternatives != null && !alternatives.isEmpty()) {
                String regex = alternatives
                        .replaceFirst("^\\|\\(\\?:(.*)\\)$", "$1")
                        .replace(")|(?:", "|")
                        .replaceAll("\\\\(.)", "$1");
                content.grants(login, RabbitMqPermission.OPERATIONS.get(i) + " " + regex + " in " + host);
            }
        }
    }
}
