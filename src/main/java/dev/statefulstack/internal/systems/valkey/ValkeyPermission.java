package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.text.values.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** ACL rules that add keys, channels or commands, also in selectors. A server does not start with a rule that it rejects. */
public final class ValkeyPermission extends PermissionBase {
    static final String ALL_KEYS = "allkeys";
    static final String ALL_CHANNELS = "allchannels";

    /** Whoever publishes here can make the Sentinels send the administrator's password to any address. */
    public static final String SENTINEL_CHANNEL = "__sentinel__:hello";

    /** These show that password, change users, or copy or replace all data. */
    public static final String ADMINISTRATIVE =
            "@(admin|dangerous)|acl(\\|(setuser|load))?|config(\\|[gs]et)?|module(\\|load.*)?|debug|replicaof|slaveof|p?sync";

    private final List<String> rules = new ArrayList<>();
    private final List<List<String>> selectors = new ArrayList<>();

    public ValkeyPermission(String text) {
        super("write ACL rules without quotes or backslashes: ~keys, %R~keys, %W~keys, &channels, +command, +@category,"
                + " or a selector in parentheses, as in \"~celery* +client|list\"");
        List<String> commands = Texts.of("rules/valkey-commands.txt")
                .lines()
                .skip(1)
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .toList();
        boolean isInSelector = false;
        for (String word : words(text)) {
            boolean opens = !isInSelector && word.startsWith("(");
            if (opens) {
                selectors.add(new ArrayList<>());
                isInSelector = true;
            }
            boolean closes = isInSelector && word.endsWith(")");
            String rule = word.substring(opens ? 1 : 0, word.length() - (closes ? 1 : 0));
            if (!rule.isEmpty()) {
                (isInSelector ? selectors.getLast() : rules).add(checked(rule, commands));
            }
            isInSelector &= !closes;
        }
        if (isInSelector || selectors.contains(List.of())) {
            refuse("a selector is empty, or has no closing parenthesis");
        }
        // Outside a selector, ValkeyUsers takes the Sentinels' channel out of allchannels.
        rules.stream().filter(ValkeyPermission::maySpeakToSentinels).forEach(this::escalates);
        selectors.stream()
                .filter(selector -> selector.stream().anyMatch(rule -> rule.matches("\\+(publish|@pubsub|@fast|@all)")))
                .flatMap(List::stream)
                .filter(rule -> rule.equals(ALL_CHANNELS) || maySpeakToSentinels(rule))
                .forEach(this::escalates);
    }

    /** Returns whether the rule adds many commands, of which the user means only the harmless ones. */
    public static boolean isGroup(String rule) {
        return rule.matches("\\+(@(?!admin|dangerous).*|client|script|pubsub)");
    }

    /** Returns the rules outside selectors. */
    List<String> rules() {
        return rules;
    }

    List<List<String>> selectors() {
        return selectors;
    }

    /** Returns the rule in one spelling. */
    private String checked(String rule, List<String> commands) {
        String lower = rule.toLowerCase(Locale.ROOT);
        if (lower.matches("~\\*|" + ALL_KEYS)) {
            return ALL_KEYS;
        }
        if (lower.matches("&\\*|" + ALL_CHANNELS)) {
            return ALL_CHANNELS;
        }
        if (rule.startsWith("+")) {
            String command = lower.substring(1);
            if (!commands.contains(command)) {
                String meant = Nearest.to(command, commands);
                refuse("'" + command + "' is no command or category that all supported servers have"
                        + (meant.isEmpty() ? "" : "; did you mean +" + meant + "?"));
            } else if (command.matches(ADMINISTRATIVE)) {
                escalates(lower);
            }
            return lower;
        }
        if (rule.matches("[<>#!].*")) {
            refuse("it sets a password, which belongs in the login's Secret");
        } else if (!lower.matches("(&|(%(r|w|rw))?~)[^'\"\\\\()]+")) {
            refuse("'" + rule + "' is no rule that adds keys, channels or commands");
        }
        checkIsOne(rule);
        return rule;
    }

    /** Judges a channel pattern by its text before the first wildcard. */
    private static boolean maySpeakToSentinels(String rule) {
        return ("&" + SENTINEL_CHANNEL).startsWith(rule.replaceFirst("[*?\\[].*", ""));
    }

    @Override
    public String listFix() {
        return "separate the rules with spaces alone, as in \"~celery* ~rq:*\"";
    }
}
