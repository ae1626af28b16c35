package dev.statefulstack.kafka;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.manifest.Groups;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class KafkaContent {

    private static final Pattern PLAIN_USER = Pattern.compile(" user_(\\S+)=\"\\$\\{dir:");

    private KafkaContent() {}

    static void read(StackContent content) {
        content.namesSettings(
                name -> name.startsWith("KAFKA_") && !name.endsWith("_OPTS") ? KafkaConfig.key(name) : "");
        content.sizes(".*max\\.connections|queued\\.max\\.request\\.bytes|log\\.cleaner\\.dedupe\\.buffer\\.size");
        nameSecuritySettings(content);
        content.containers().forEach(container -> users(container, content));
        Map<String, List<Acl>> acls = new LinkedHashMap<>();
        for (String line : content.lines(Declarations.FILE)) {
            String[] words = line.split(" ", line.startsWith("config ") ? 4 : 6);
            switch (words[0] + "/" + words.length) {
                case "topic/3", "topic/4" ->
                    content.declares(
                            "topic " + words[1],
                            words[2]
                                    + (words[2].equals("1") ? " partition" : " partitions")
                                    + (words.length > 3 ? ", replication factor " + words[3] : ""));
                case "config/4" -> content.sets("topic " + words[1], words[2], words[3]);
                case "quota/5" -> content.sets(words[1].replaceFirst("s$", " ") + words[2], words[3], words[4]);
                case "certificate/3" ->
                    content.declares("certificate of " + words[1], words[2].replaceFirst(".*\\.", "generation "));
                case "grant/4" -> Groups.add(acls, words[1], new Acl(false, words[2], Acl.TOPIC, words[3]));
                case "acl/6" ->
                    Groups.add(acls, words[1], new Acl(words[2].equals("PREFIXED"), words[3], words[4], words[5]));
                case "exporter/2" -> content.grants(words[1], "read consumer lag");
                case "default-factor/2", "min-in-sync/3", "authorizer/1" -> {
                    // They repeat settings of the brokers.
                }
                default -> content.declares(line, "");
            }
        }
        acls.forEach((login, own) -> permissions(own).forEach(permission -> content.grants(login, permission)));
    }

    private static void nameSecuritySettings(StackContent content) {
        content.securityManages(
                "(advertised\\.)?listeners|controller\\.listener\\.names|inter\\.broker\\.listener\\.name"
                        + "|listener\\.security\\.protocol\\.map|config\\.providers(\\.dir\\.class)?"
                        + "|authorizer\\.class\\.name"
                        + "|listener\\.name\\.(secure|members|quorum)\\.(ssl\\.((key|trust)store\\..*|client\\.auth|allow\\..*)"
                        + "|sasl\\.enabled\\.mechanisms|scram-sha-512\\.sasl\\.jaas\\.config)");
        content.securityChanges(
                "controller\\.quorum\\.(voters|bootstrap\\.servers)", voters -> voters.replaceAll(":\\d+", ""));
        // The user's super users follow those of the stack.
        content.securityChanges(
                Pattern.quote(ConfigKey.SUPER_USERS.name()),
                users -> users.replaceFirst("^User:CN=[^;]+;User:" + Passwords.ADMIN + "(;|$)", ""));
        List<String> computed = KafkaSizing.defaultConnections(content.memoryLimit());
        content.securityChanges(Pattern.quote(KafkaSizing.CONNECTIONS), limit -> computed.contains(limit) ? "" : limit);
    }

    /** Reads the users of {@code .scram} and {@code .plain}, whose passwords are keys with their names. */
    private static void users(MapNode container, StackContent content) {
        List<String> arguments = Stream.of("command", "args")
                .flatMap(key -> Nodes.texts(container.get(key)).stream())
                .toList();
        for (MapNode variable : Nodes.maps(container, "env")) {
            String key = Nodes.text(variable, "valueFrom", "secretKeyRef", "key");
            if (Nodes.text(container, "name").equals("scram-users") && arguments.contains(key)) {
                content.declares("SCRAM user " + key, "");
            }
            PLAIN_USER
                    .matcher(Nodes.text(variable, "value"))
                    .results()
                    .forEach(user -> content.declares("PLAIN user " + user.group(1), ""));
        }
    }

    /** Returns the grants that a login's ACLs add up to, and then the remaining ACLs. */
    private static List<String> permissions(List<Acl> acls) {
        Set<Acl> all = new HashSet<>(acls);
        Map<Grant, String> candidates = new LinkedHashMap<>();
        candidates.put(Grant.observer(), "observe the Kafka cluster");
        List<String> retryGroups = new ArrayList<>();
        for (Acl acl : acls) {
            candidates.put(Grant.ownPrefix(acl.name()), "own the prefix " + acl.name());
            if (acl.name().endsWith("-dlt")) {
                String name = acl.name().replaceFirst("-dlt$", "");
                candidates.put(Grant.retryTopics(name), "use the retry topics of " + name);
                if (acl.type().equals(Acl.GROUP)) {
                    retryGroups.add(name);
                }
            }
        }
        List<String> permissions = new ArrayList<>();
        Set<Acl> left = new LinkedHashSet<>(acls);
        candidates.forEach((grant, words) -> {
            List<Acl> needed = Acl.ofGrant(grant, retryGroups).toList();
            if (all.containsAll(needed)) {
                permissions.add(words);
                needed.forEach(left::remove);
            }
        });
        // Reading and writing come with it.
        left.removeIf(acl -> acl.operation().equals("DESCRIBE_CONFIGS")
                && acl.type().equals(Acl.TOPIC)
                && Stream.of("READ", "WRITE")
                        .anyMatch(
                                operation -> all.contains(new Acl(acl.isPrefix(), operation, acl.type(), acl.name()))));
        left.forEach(acl -> permissions.add(words(acl)));
        return permissions;
    }

    private static String words(Acl acl) {
        String name = acl.name() + (acl.isPrefix() ? "*" : "");
        String operation = acl.operation().equals("ALL")
                ? "do anything with"
                : acl.operation().toLowerCase(Locale.ROOT).replace("_configs", " the settings of");
        return switch (acl.operation() + " " + acl.type()) {
            case "READ TOPIC", "WRITE TOPIC" -> operation + " " + (name.equals("*") ? "all topics" : name);
            case "READ GROUP" -> "join group " + name;
            case "WRITE TRANSACTIONAL_ID" -> "use transactional ID " + name;
            default -> operation + " " + acl.type().toLowerCase(Locale.ROOT) + " " + name;
        };
    }
}
