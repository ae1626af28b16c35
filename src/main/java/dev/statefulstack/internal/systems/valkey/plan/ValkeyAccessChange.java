package dev.statefulstack.internal.systems.valkey.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.systems.valkey.ValkeyPermission;
import dev.statefulstack.internal.systems.valkey.ValkeyUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports the logins that lose commands although their grants stay. */
final class ValkeyAccessChange {
    static final Rule LOSES_COMMANDS = Rule.warning(
            "login-loses-commands", "the server will answer NOPERM if the application uses them", "statefulstack");

    /** The categories without a command that a login lacks. Source: ACL CAT in Valkey 9.1. */
    private static final String HARMLESS = "\\+@(bitmap|blocking|geo|hash|stream|string|transaction|pubsub)|\\+pubsub";

    private ValkeyAccessChange() {}

    static void compare(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            Map<String, String> before = rulesByLogin(versions.before(), set.before());
            List<String> listing = new ArrayList<>();
            rulesByLogin(versions.after(), set.after()).forEach((login, now) -> {
                String old = before.get(login);
                if (old == null) {
                    return;
                }
                // A user who names a command has decided which ones the login needs.
                boolean namesMore = !commands(old).containsAll(commands(now));
                if (!old.contains(ValkeyUsers.WITHOUT_LISTING) && hidesNames(now)) {
                    listing.add(login);
                }
                Set<String> narrowed = unlimitedGroups(old);
                narrowed.retainAll(words(now));
                narrowed.removeAll(unlimitedGroups(now));
                if (!narrowed.isEmpty() && !namesMore) {
                    report(
                            set,
                            String.join(" ", narrowed) + " no longer gives " + login
                                    + " dangerous commands, such as FLUSHALL",
                            "name each command that it needs, as in Grant.permission(\"+flushdb\")",
                            verdicts);
                }
            });
            if (!listing.isEmpty()) {
                report(
                        set,
                        String.join(", ", listing)
                                + " can no longer run KEYS, SCAN, RANDOMKEY, PUBSUB CHANNELS or CLIENT TRACKING, which show the names of other logins' keys",
                        "give Grant.listKeys() to each login that needs them, as Spring's cache eviction does",
                        verdicts);
            }
        }
    }

    private static void report(StatefulSetPair set, String what, String fix, Verdicts verdicts) {
        verdicts.add(
                Effect.AT_RISK,
                LOSES_COMMANDS,
                set.pair().spot("spec", "template"),
                what,
                fix + ". Accept the rest with " + Verdicts.toAccept(LOSES_COMMANDS));
    }

    private static boolean hidesNames(String rules) {
        String hidden = ValkeyUsers.OF_LOGIN + " " + ValkeyUsers.WITHOUT_LISTING;
        int at = rules.indexOf(hidden);
        return at >= 0
                && words(rules.substring(at + hidden.length())).stream()
                        .noneMatch(rule -> rule.matches("\\+(keys|scan)"));
    }

    /** Returns the categories that no exclusion follows. */
    private static Set<String> unlimitedGroups(String rules) {
        Set<String> groups = new TreeSet<>();
        for (String selector : rules.split("\\(", -1)) {
            words(selector.substring(selector.lastIndexOf("-@dangerous") + 1)).stream()
                    .filter(rule -> ValkeyPermission.isGroup(rule) && !rule.matches(HARMLESS))
                    .forEach(groups::add);
        }
        return groups;
    }

    private static List<String> commands(String rules) {
        return words(rules.replace(ValkeyUsers.WITH_LISTING, "")).stream()
                .filter(rule -> rule.startsWith("+"))
                .toList();
    }

    private static List<String> words(String rules) {
        return List.of(rules.split("[ ()]+", -1));
    }

    private static Map<String, String> rulesByLogin(Documents all, Workload set) {
        Map<String, String> rules = new TreeMap<>();
        String folder = SecurePaths.LOGINS + "/";
        all.configMapsOf(set).stream()
                .flatMap(map -> Nodes.strings(map.root(), "data").entrySet().stream())
                .flatMap(file ->
                        file.getKey().matches("(.*\\.)?users") ? file.getValue().lines() : Stream.empty())
                .filter(line -> line.startsWith(folder) && line.contains(ValkeyUsers.OF_LOGIN))
                .map(line -> line.substring(folder.length()).split(" ", 2))
                .forEach(line -> rules.put(line[0], line[1]));
        return rules;
    }
}
