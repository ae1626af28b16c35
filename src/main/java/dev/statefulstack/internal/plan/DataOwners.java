package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the manifests record about the owners of a server's data.
 *
 * @param logins the grants of each login
 * @param calls the server's recorded calls
 */
public record DataOwners(String stack, SortedMap<String, List<Grant>> logins, List<String> calls) {
    private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /**
     * Whoever owns some data.
     *
     * @param noun such as {@code login}
     */
    public record DataOwner(String noun, String name) {
        public static DataOwner login(String name) {
            return new DataOwner("login", name);
        }

        @Override
        public String toString() {
            return noun + " " + name;
        }
    }

    /** Returns the logins whose names match. */
    public Stream<DataOwner> loginsNamed(Predicate<String> matches) {
        return logins.keySet().stream().filter(matches).map(DataOwner::login);
    }

    /** Returns the owners for a system in which a login owns exactly the data of its name. */
    public Stream<DataOwner> byName(Grant grant) {
        GrantKind kind = OptionValues.kind(grant);
        return loginsNamed(
                login -> kind == GrantKind.ALL_KEYS || kind == GrantKind.LIST_KEYS || login.equals(grant.name()));
    }

    /** Returns the string arguments of each call of a method that has some. */
    public Stream<List<String>> arguments(String method) {
        return calls.stream()
                .filter(call -> call.startsWith("." + method + "("))
                .map(DataOwners::strings)
                .filter(strings -> !strings.isEmpty());
    }

    /** Returns the string literals in a recorded call. */
    public static List<String> strings(String call) {
        Matcher strings = STRING.matcher(call);
        return strings.results()
                .map(match -> match.group(1).replaceAll("\\\\([\"\\\\])", "$1"))
                .toList();
    }
}
