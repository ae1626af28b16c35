package dev.statefulstack.internal.systems.valkey.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the effects of {@code ACL SETUSER}. They exist only in one member's memory, and the rotation's first restart would erase them. So
 * each member's user is compared with its declaration.
 */
final class ValkeyUserComparison implements UserComparison {
    /** A selector, or a word. */
    private static final Pattern RULE = Pattern.compile("\\(.*?\\)(?= |$)|\\S+");

    /** A word that a grant can have. None takes anything away. */
    private static final Pattern ADDITION = Pattern.compile("\\(?[~%&+][^'\"\\\\]+");

    private static final List<String> OF_AUTHENTICATION = List.of("on", "off", "nopass");

    @Override
    public List<Loss> inConfiguration(Users users) {
        List<Loss> losses = new ArrayList<>();
        for (Member member : users.members()) {
            boolean isSentinel = Valkey.component(member.set()).equals("sentinel");
            String script = Template.load("valkey/compare-user.sh").fill();
            String answer = member.ask(
                    Lists.concat(
                            List.of("sh", "-c", script, "sh", SecurePaths.LOGINS + "/" + users.login(), users.old()),
                            Valkey.cli(Server.of(member.set())),
                            isSentinel ? List.of("-p", "26379") : List.of()),
                    "",
                    "(?sm)^declared .*^listed$");
            List<String> declared = rules(answer, "declared ");
            List<String> actual = rules(answer, "actual ");
            // A deleted user has nothing to lose.
            if (!actual.isEmpty() && !actual.equals(declared)) {
                losses.add(loss(member, isSentinel, actual, declared));
            }
        }
        return losses;
    }

    private static Loss loss(Member member, boolean isSentinel, List<String> actual, List<String> declared) {
        String added = actual.stream()
                .filter(rule -> !declared.contains(rule))
                // The server lists the defaults of a selector too.
                .map(rule -> rule.replaceAll("(?<=[( ])(resetchannels|alldbs|-@all) ", ""))
                .collect(Collectors.joining(" "));
        String what = "the rules " + (added.isEmpty() ? String.join(" ", actual) : added) + " from ACL SETUSER in "
                + member.name();
        if (isSentinel || !Stream.of(added.split(" ", -1)).allMatch(ADDITION.asMatchPredicate())) {
            return Loss.fixedInStack(
                    what,
                    "no grant can declare them, and any restart undoes them: "
                            + KubectlText.statefulstack(
                                    member.set().namespace(),
                                    "restart",
                                    member.set().document().stack()));
        }
        return Loss.fixedInStack(what, "add Grant.permission(\"" + added + "\") to the login, and apply");
    }

    private static List<String> rules(String answer, String label) {
        return answer.lines()
                .filter(line -> line.startsWith(label))
                .flatMap(line -> RULE.matcher(line.substring(label.length())).results())
                .map(MatchResult::group)
                .filter(rule -> !OF_AUTHENTICATION.contains(rule))
                .toList();
    }
}
