package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.plan.Grant;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a system's {@code Grant.read} and {@code Grant.write} can name, in addition to its logins.
 *
 * @param rule reports any other name
 * @param noun such as {@code database}
 * @param declaration the call that declares one, with {@code %s} for its name
 * @param mayExist whether a client may create data of this name. It is then suspect only if it resembles a declared one
 */
public record GrantTargets(
        Rule rule, String noun, Collection<String> declared, String declaration, Predicate<String> mayExist) {
    private static final Rule UNKNOWN = Rule.warning(
            "grant-name-unknown",
            "a misspelt grant shows only in the cluster, when the application is denied access",
            "statefulstack");

    /** For a system in which a login creates no data under other names. */
    public static GrantTargets of(String noun, Collection<String> declared, String declaration) {
        return new GrantTargets(UNKNOWN, noun, declared, declaration, name -> false);
    }

    /** For a system in which writing creates the data, such as the key prefix that the workers of a queue share. */
    public static GrantTargets createdByWriters(Settings settings) {
        return new GrantTargets(
                UNKNOWN,
                "login",
                List.of(),
                ".login(\"%s\")",
                name -> settings.loginSettings().stream()
                        .anyMatch(login -> login.get().grants().contains(Grant.write(name))));
    }
}
