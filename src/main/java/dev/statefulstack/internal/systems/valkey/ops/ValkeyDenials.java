package dev.statefulstack.internal.systems.valkey.ops;

import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.systems.valkey.ValkeyPermission;
import dev.statefulstack.internal.systems.valkey.ValkeyUsers;
import dev.statefulstack.plan.Grant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code ACL LOG}. It skips failed authentications, whose user name can be a misplaced password. */
public final class ValkeyDenials {
    private static final Pattern ENTRY = Pattern.compile(
            "\"reason\",\"(command|key|channel)\",\"context\",\"\\w+\",\"object\",\"(.*?)\",\"username\",\"([^\"]*)\",\"age-seconds\",\"?(\\d{1,18})");

    private ValkeyDenials() {}

    /** CSV escapes the line breaks and quotes of a key. A server keeps 128 entries by default. */
    public static DenialCheck check(List<String> cli) {
        return new DenialCheck(
                Stream.concat(cli.stream(), Stream.of("-e", "--csv", "acl", "log", "128"))
                        .toList(),
                ENTRY,
                entry -> Long.parseLong(entry.group(4)) > Denial.RECENT_SECONDS
                        ? null
                        : denial(entry.group(3), entry.group(1), entry.group(2)));
    }

    private static Denial denial(String user, String kind, String object) {
        if (kind.equals("command")) {
            String request = "run " + object.replace('|', ' ').toUpperCase(Locale.ROOT);
            if (ValkeyUsers.LISTING.contains(object)) {
                return Denial.needing(user, request, Grant.listKeys());
            }
            return object.matches(ValkeyPermission.ADMINISTRATIVE)
                    ? new Denial(
                            user,
                            request,
                            "turn that off in the client. With " + Grant.permission("+" + object)
                                    + ", it could become the administrator")
                    : Denial.needing(user, request, Grant.permission("+" + object));
        }
        if (object.equals(ValkeyPermission.SENTINEL_CHANNEL)) {
            return new Denial(user, "use the Sentinels' channel", "use another channel");
        }
        String prefix = object.substring(0, Math.max(0, object.indexOf(':')));
        if (!Denial.isPlainWord(prefix) || !prefix.matches("\\w.*")) {
            return Denial.needing(user, "use a " + kind + " outside its prefixes", Grant.allKeys());
        }
        // PSUBSCRIBE needs an ACL with the very same pattern. Nothing else is denied below the login's own prefix.
        return kind.equals("channel") && (object.matches(".*[*?\\[].*") || (user + ".").startsWith(prefix + "."))
                ? Denial.needing(user, "subscribe to a pattern below " + prefix + ":", Grant.allKeys())
                : Denial.needing(user, "use the " + kind + "s " + prefix + ":*", Grant.write(prefix), Grant.allKeys());
    }
}
