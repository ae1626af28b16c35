package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.generate.options.Option;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** The ACLs of a login that mirrors topics. It must see topics and groups that nobody has declared, so no grant covers them. */
public record MirrorAccess(String login, boolean isTarget) {
    public static final Option<MirrorAccess> OPTION = Option.<MirrorAccess>of("mirrors")
            .recordedAs(call ->
                    List.of(CallText.of(call.get().isTarget ? "mirrorTargetOf" : "mirrorSourceOf", call.get().login)));

    /** The topic that no mirror may copy: the target's Job would take the source's users and ACLs for its own. */
    public static final String LEDGER = KafkaState.LEDGER;

    /** Whether one of the regular expressions in a list of MirrorMaker matches a whole name. An invalid list matches none. */
    public static boolean matches(String list, String name) {
        try {
            return name.matches(list.strip().replaceAll("\\s*,\\s*", "|"));
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    /** Returns its lines in the {@link Declarations}. */
    List<String> lines() {
        List<String> permissions = isTarget
                ? List.of(
                        "READ TOPIC",
                        "DESCRIBE_CONFIGS TOPIC",
                        "WRITE TOPIC",
                        "CREATE TOPIC",
                        "ALTER TOPIC",
                        "ALTER_CONFIGS TOPIC",
                        "READ GROUP")
                : List.of("READ TOPIC", "DESCRIBE_CONFIGS TOPIC", "DESCRIBE GROUP");
        return permissions.stream()
                .map(each -> "acl " + login + " LITERAL " + each + " *")
                .toList();
    }
}
