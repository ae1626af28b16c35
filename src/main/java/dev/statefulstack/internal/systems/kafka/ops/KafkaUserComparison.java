package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares ACLs, quotas and {@code super.users}. */
final class KafkaUserComparison implements UserComparison {
    private static final Pattern RESOURCE = Pattern.compile(
            "Current ACLs for resource `ResourcePattern\\(resourceType=(\\w+), name=(.*), patternType=(\\w+)\\)`:");
    private static final Pattern ENTRY =
            Pattern.compile("\\(principal=.*, host=(.*), operation=(\\w+), permissionType=(ALLOW|DENY)\\)");
    private static final Pattern QUOTAS = Pattern.compile(
            "Quota configs for user-principal '[^']*'(, client-id '(.*)'|, the default client-id)? are (.+)");

    @Override
    public List<Loss> inConfiguration(Users users) {
        boolean isLost = users.members().stream()
                .map(member -> KafkaOps.server(member.set()).setting(ConfigKey.SUPER_USERS))
                .map(value -> List.of(value.strip().split("\\s*;\\s*", -1)))
                .anyMatch(names -> names.contains("User:" + users.old()) && !names.contains("User:" + users.next()));
        return isLost
                ? List.of(Loss.fixedInStack(
                        "its entry in super.users",
                        "append ;User:" + users.next() + " to .config(\"super.users\", ...), and apply"))
                : List.of();
    }

    @Override
    public List<Loss> inServers(Users users) {
        Member broker = users.server();
        boolean hasAcls =
                !KafkaOps.server(broker.set()).setting(ConfigKey.AUTHORIZER).isEmpty();
        String quotas = "kafka-configs.sh --describe --entity-type users";
        String script = (hasAcls ? "kafka-acls.sh --list && " : "") + quotas + " && " + quotas
                + " --entity-type clients && echo listed";
        List<String> lines = broker.ask(List.of("bash", "-c", script), "", "(?m)^listed$")
                .lines()
                .map(String::strip)
                .toList();
        List<Loss> losses = settings(lines, users.old(), users);
        List<Loss> kept = settings(lines, users.next(), users);
        // Every login has ACLs for its own prefix.
        if (hasAcls && kept.isEmpty()) {
            throw broker.unreadable("it lists no ACL of " + users.next());
        }
        losses.removeAll(kept);
        losses.sort(Comparator.comparing(Loss::what));
        return losses;
    }

    /** Returns all that a user has, with the commands that give it to the new user. */
    private static List<Loss> settings(List<String> lines, String user, Users users) {
        List<Loss> all = new ArrayList<>();
        String resource = "";
        for (String line : lines) {
            if (line.startsWith("Current ACLs")) {
                resource = line;
            } else if (line.contains("principal=User:" + user + ",")) {
                all.add(acl(match(RESOURCE, resource, users), match(ENTRY, line, users), users.next()));
            } else if (line.contains("user-principal '" + user + "'") && !line.startsWith("SCRAM")) {
                all.addAll(quotas(match(QUOTAS, line, users), users.next()));
            }
        }
        return all;
    }

    private static MatchResult match(Pattern pattern, String line, Users users) {
        Matcher matcher = pattern.matcher(line);
        if (!matcher.matches()) {
            throw users.server().unreadable("this line has an unknown form: " + line);
        }
        return matcher;
    }

    private static Loss acl(MatchResult resource, MatchResult entry, String recipient) {
        String type = flag(resource.group(1));
        String name = resource.group(2);
        String pattern = flag(resource.group(3));
        String effect = "--" + flag(entry.group(3));
        List<String> command =
                new ArrayList<>(List.of("kafka-acls.sh", "--add", effect + "-principal=User:" + recipient));
        if (!entry.group(1).equals("*")) {
            command.add(effect + "-host=" + entry.group(1));
        }
        command.add("--operation=" + flag(entry.group(2)).replace("-", ""));
        command.add(
                switch (type) {
                    case "cluster" -> "--cluster";
                    case "user" -> "--user-principal=" + name;
                    default -> "--" + type + "=" + name;
                });
        command.add("--resource-pattern-type=" + pattern);
        return Loss.fixedBy(
                "the ACL " + entry.group(3) + " " + entry.group(2) + " on the " + type + " " + name
                        + (pattern.equals("prefixed") ? "*" : ""),
                command);
    }

    private static List<Loss> quotas(MatchResult line, String recipient) {
        String scope = line.group(1) == null ? "" : " for" + line.group(1).substring(1);
        List<String> command = new ArrayList<>(
                List.of("kafka-configs.sh", "--alter", "--entity-type", "users", "--entity-name", recipient));
        if (!scope.isEmpty()) {
            command.addAll(List.of("--entity-type", "clients"));
            command.addAll(
                    line.group(2) == null ? List.of("--entity-default") : List.of("--entity-name", line.group(2)));
        }
        return Stream.of(line.group(3).split(", ", -1))
                .map(quota -> Loss.fixedBy(
                        "the quota " + quota + scope, Lists.concat(command, List.of("--add-config", quota))))
                .toList();
    }

    private static String flag(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
