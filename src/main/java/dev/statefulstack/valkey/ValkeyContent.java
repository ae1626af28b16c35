package dev.statefulstack.valkey;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.stack.SecurePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class ValkeyContent {
    /** A selector, or a single rule. */
    private static final Pattern RULE = Pattern.compile("\\([^)]*\\)|\\S+");

    private static final Pattern DATA = Pattern.compile("(?:%R)?~([a-z0-9-]+):\\*");

    private ValkeyContent() {}

    static void read(StackContent content) {
        for (String program : List.of("valkey", "redis")) {
            content.readSettings("", program + ".conf");
            for (String line : content.lines(program + ".settings.sh")) {
                String[] variable = line.replace("'", "").split("=", 2);
                // The other variables repeat the storage, or a setting of the server.
                if (variable[0].equals("maxclients")) {
                    content.sets("Sentinel", variable[0], variable[variable.length - 1]);
                }
            }
        }
        content.sizes("maxmemory|maxclients|client-output-buffer-limit|repl-backlog-size");
        content.securityManages("port|tls-(port|(cert|key|ca-cert)-file|replication)|Sentinel maxclients");
        content.securitySets("tls-auth-clients", "no");
        content.securitySets("tls-auto-reload-interval", "15");
        for (String line : content.lines("users")) {
            List<String> words =
                    RULE.matcher(line).results().map(MatchResult::group).toList();
            String folder = line.split(" ", 2)[0];
            // The Sentinels' users and the exporter's are always the same.
            if (!folder.equals(SecurePaths.MONITORING) && !line.startsWith(folder + " " + ValkeyUsers.OF_DISCOVERY)) {
                rules(
                        folder.substring(folder.lastIndexOf('/') + 1),
                        new ArrayList<>(words.subList(1, words.size())),
                        content);
            }
        }
    }

    private static void rules(String login, List<String> rules, StackContent content) {
        String own = ValkeyUsers.prefix(login) + "*";
        List.of(("resetchannels ~" + own + " &" + own + " " + ValkeyUsers.OF_LOGIN).split(" ", -1))
                .forEach(rules::remove);
        rules.removeAll(List.of(ValkeyUsers.WITHOUT_LISTING.split(" ", -1)));
        List<String> listing = List.of(ValkeyUsers.WITH_LISTING.split(" ", -1));
        if (rules.containsAll(listing)) {
            listing.forEach(rules::remove);
            content.grants(login, "list all key names");
        }
        rules.replaceAll(rule -> rule.replace(" " + ValkeyUsers.OF_SELECTOR, ""));
        if (rules.containsAll(ValkeyUsers.channelsOfClients())) {
            rules.removeAll(ValkeyUsers.channelsOfClients());
            content.grants(login, "use all channels");
        }
        for (String rule : rules) {
            Matcher data = DATA.matcher(rule);
            boolean followsKeys =
                    (rule.startsWith("&") && rule.endsWith(":*") && rules.contains("~" + rule.substring(1)))
                            || (rule.startsWith("(resetchannels &" + own)
                                    && rule.matches(
                                            "\\S+( &\\S+)+ \\+subscribe \\+psubscribe \\+ssubscribe( allchannels)?\\)"));
            if (data.matches()) {
                content.grantsData(login, data.group(1), rule.startsWith("~"));
            } else if (!followsKeys) {
                content.grants(
                        login, "use " + (rule.equals(ValkeyPermission.ALL_KEYS) ? "all keys" : "the ACL rule " + rule));
            }
        }
    }
}
