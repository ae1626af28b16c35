package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts strings that name members. A stack renames the headless Service, so member names become {@code Peers} calls.
 * Where {@code Peers} cannot express a string, the Service's name is replaced in it.
 */
final class MemberTexts {
    /** The limit of {@code Map.of}. */
    private static final int MAX_LISTS = 10;

    private static final String BEGIN = "(?<![A-Za-z0-9_.-])";

    /** Names of variables whose value may be a bare Service name. */
    private static final Pattern ABOUT_SERVICE =
            Pattern.compile(".*(SERVICE|SVC|HOST|PEER|SEED|DNS|DOMAIN|DISCOVERY|JOIN).*", Pattern.CASE_INSENSITIVE);

    /** Find the boundaries of a list item. */
    private static final Pattern LAST_WORD = Pattern.compile("[^\\s,;=\"']*$");

    private static final Pattern FIRST_WORD = Pattern.compile("^[^\\s,;\"']*");

    private final Workload set;
    private final Input input;
    private final Calls calls;

    /** Variables that equal the Service's name only because something else shares that name. */
    private final List<String> services;

    /** Matches a pod name. Group 1 is the ordinal, and group 2 the optional Service domain. */
    private final Pattern member;

    /** Matches the pod's own DNS name; null if no variable has the pod's name. */
    private final @Nullable Pattern self;

    MemberTexts(ImportedMember server, Input input, Calls calls) {
        this.set = server.set();
        this.input = input;
        this.calls = calls;
        List<MapNode> env = Nodes.maps(server.container(), "env");
        this.services = env.stream()
                .filter(variable -> !set.serviceName().isEmpty()
                        && Nodes.text(variable, "value").equals(set.serviceName()))
                .map(variable -> Nodes.text(variable, "name"))
                .filter(name -> name.matches("\\w+") && !isAboutService(name))
                .toList();
        String service = either(
                env,
                set.serviceName(),
                (variable, field) -> Nodes.text(variable, "value").equals(set.serviceName()));
        String namespace = set.namespace().isEmpty()
                ? "(?!svc\\b)[a-z0-9-]+"
                : either(env, set.namespace(), (variable, field) -> field.equals("metadata.namespace"));
        String host = "\\." + service + "(?:\\." + namespace + "(?:\\.svc(?:\\.[a-z0-9-]+)*)?)?";
        String end = "(?![A-Za-z0-9_-]|\\.[A-Za-z0-9$])";
        this.member = Pattern.compile(BEGIN + Pattern.quote(set.name()) + "-([0-9]{1,4})(" + host + ")?" + end);
        String names = either(env, "", (variable, field) -> field.equals("metadata.name"));
        this.self = names.equals("(?:)") || set.serviceName().isEmpty() ? null : Pattern.compile(names + host + end);
    }

    /** A pattern that matches the text, or a reference to a variable with that value. */
    private static String either(List<MapNode> env, String text, BiPredicate<MapNode, String> holds) {
        StringJoiner all = new StringJoiner("|", "(?:", ")");
        if (!text.isEmpty()) {
            all.add(Pattern.quote(text));
        }
        for (MapNode variable : env) {
            if (holds.test(variable, Nodes.text(variable, "valueFrom", "fieldRef", "fieldPath"))) {
                all.add(Pattern.quote("$(" + Nodes.text(variable, "name") + ")"));
            }
        }
        return all.toString();
    }

    // ---- calls

    void env(String name, String value) {
        PeersExpression found = found(value);
        if (found != null) {
            String prefix = found.before().isEmpty() ? "" : Calls.call("prefix", renamed(found.before()));
            calls.add("env", name, new Calls.Code(found.peers() + prefix + suffix(found)));
        } else if (isAboutService(name) && value.equals(set.serviceName())) {
            calls.add("env", name, input.names().newName(set));
        } else {
            calls.add("env", name, renamed(value));
        }
    }

    private static boolean isAboutService(String variable) {
        return ABOUT_SERVICE.matcher(variable).matches();
    }

    void argument(String text) {
        PeersExpression found = found(text);
        if (found == null) {
            calls.add("arg", renamed(text));
        } else {
            calls.add("arg", renamed(found.before()), new Calls.Code(found.peers() + suffix(found)));
        }
    }

    private String suffix(PeersExpression found) {
        return found.after().isEmpty() ? "" : Calls.call("suffix", renamed(found.after()));
    }

    /** Kubernetes expands no variables in files, so only lists are computed there. */
    void file(String path, String text) {
        StringBuilder marked = new StringBuilder();
        StringJoiner marks = new StringJoiner(", ", "Map.of(", ")");
        String rest = text;
        int lists = 0;
        for (PeersExpression found = list(rest); found != null && lists < MAX_LISTS; found = list(rest)) {
            String mark = "members" + (lists == 0 ? "" : String.valueOf(lists + 1));
            marked.append(renamed(found.before())).append("@{").append(mark).append('}');
            marks.add('"' + mark + "\", " + found.peers());
            rest = found.after();
            lists++;
        }
        marked.append(renamed(rest));
        if (lists == 0) {
            calls.add("file", path, marked.toString());
        } else {
            calls.add("file", path, marked.toString(), new Calls.Code(marks.toString()));
        }
    }

    /** Whether the text becomes a {@code Peers} call. */
    boolean isComputed(String text) {
        return found(text) != null;
    }

    // ---- lists

    private @Nullable PeersExpression found(String text) {
        PeersExpression list = list(text);
        return list == null ? self(text) : list;
    }

    /** The first list of members, or the first address of one. */
    private @Nullable PeersExpression list(String text) {
        if (!text.contains(set.name() + "-")) {
            return null;
        }
        List<PeersExpression.Mention> all = new ArrayList<>();
        Matcher found = member.matcher(text);
        while (found.find()) {
            all.add(new PeersExpression.Mention(
                    found.start(), found.end(), Integer.parseInt(found.group(1)), found.group(2) != null));
        }
        int from = 0;
        while (from < all.size()) {
            int to = from + 1;
            while (to < all.size() && all.get(to).follows(all.get(to - 1))) {
                to++;
            }
            PeersExpression list = PeersExpression.of(text, all.subList(from, to), set);
            if (list != null) {
                return list;
            }
            from = to;
        }
        return null;
    }

    /** Skips multi-line scripts, which are easier to read with the literal name. */
    private @Nullable PeersExpression self(String text) {
        Matcher own = self == null || text.contains("\n") ? null : self.matcher(text);
        if (own == null || !own.find()) {
            return null;
        }
        Matcher word = LAST_WORD.matcher(text.substring(0, own.start()));
        int begin = word.find() ? word.start() : own.start();
        String item = PeersExpression.escaped(renamed(text.substring(begin, own.start()))) + "{host}";
        String rest = text.substring(own.end());
        Matcher end = FIRST_WORD.matcher(rest);
        int length = end.find() ? end.end() : 0;
        return new PeersExpression(
                text.substring(0, begin),
                "Peers.self(" + JavaText.literal(item + PeersExpression.escaped(rest.substring(0, length))) + ")",
                rest.substring(length));
    }

    // ---- names

    /** Replaces the old names of headless Services with the new ones. */
    String renamed(String text) {
        String renamed = input.names().renamed(text, set);
        for (String variable : services) {
            renamed = renamed.replaceAll(
                    "\\$[({]?" + variable + "\\b[)}]?" + ServiceNames.domain(set.namespace()),
                    Matcher.quoteReplacement(input.names().newName(set)));
        }
        Workload left = input.names().stillReferenced(renamed, set.namespace());
        if (left != null) {
            calls.note("the name " + left.serviceName() + " in a string: if it refers to the Service, change it to "
                    + input.names().newName(left));
        }
        return renamed;
    }
}
