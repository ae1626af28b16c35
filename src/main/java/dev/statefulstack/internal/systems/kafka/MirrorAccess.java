package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** The ACLs of a login that mirrors topics. It must see topics and groups that nobody has declared, so no grant covers them. */
public record MirrorAccess(String login, boolean isTarget) {
    public static final Option<MirrorAccess> OPTION = Option.<MirrorAccess>of("mirrors")
            .recordedAs(call ->
                    List.of(CallText.of(call.get().isTarget ? "mirrorTargetOf" : "mirrorSourceOf", call.get().login)));

    /** The login of a mirror in another environment, which gets the ACLs of a source. */
    public static final Option<Login> LOGIN = CommonOptions.LOGIN.called("mirrorLogin");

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

    /** Returns the arguments of {@code mirrorLogin}. */
    public static List<String> mirrorLogins(Settings kafka) {
        return kafka.loginSettings().stream()
                .filter(call -> call.isCallOf(LOGIN))
                .map(call -> call.get().name())
                .toList();
    }

    /** Returns those of the workers in the stack's environment, and of its {@link #mirrorLogins}. */
    static List<MirrorAccess> in(Settings kafka) {
        List<MirrorAccess> all = new ArrayList<>(kafka.options().values(OPTION));
        mirrorLogins(kafka).forEach(login -> all.add(new MirrorAccess(login, false)));
        return all;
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
