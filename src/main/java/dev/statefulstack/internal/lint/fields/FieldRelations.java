package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks constraints between fields, such as mutually exclusive ones. {@code relations.txt} lists them and their syntax. */
final class FieldRelations {
    static final Rule CONFLICT = Rule.error(
            "fields-conflict",
            "the API server rejects the object",
            "kubernetes/kubernetes pkg/apis/*/validation/validation.go");

    /** Loaded on first use. */
    private static final class Holder {
        static final Map<String, List<Relation>> BY_TYPE = read();
    }

    /** One line of {@code relations.txt}. */
    private record Relation(String kind, List<Term> left, List<Term> right) {}

    /**
     * A field, or one of its values.
     *
     * @param value empty for any
     * @param otherwise the default value
     */
    private record Term(String name, List<String> path, String value, String otherwise) {
        static Term parse(String text) {
            int equals = text.indexOf('=');
            int bracket = text.indexOf('(');
            String name = equals > 0 ? text.substring(0, equals) : bracket > 0 ? text.substring(0, bracket) : text;
            return new Term(
                    name,
                    List.of(name.split("\\.")),
                    equals > 0 ? text.substring(equals + 1) : "",
                    bracket > 0 ? text.substring(bracket + 1, text.length() - 1) : "");
        }

        /** Returns the field's value, or null if it is absent or differs from {@link #value}. */
        @Nullable
        Node in(MapNode map) {
            return in(map, 0);
        }

        private @Nullable Node in(Node at, int step) {
            if (at instanceof ListNode list) {
                for (Node item : list.items()) {
                    Node found = in(item, step);
                    if (found != null) {
                        return found;
                    }
                }
                return null;
            }
            if (step < path.size()) {
                Node next = Nodes.find(at, path.get(step));
                return next == null ? null : in(next, step + 1);
            }
            boolean there = at instanceof MapNode || !Nodes.text(at).isEmpty();
            return there && (value.isEmpty() || isValue(Nodes.text(at))) ? at : null;
        }

        /** KEY is a wildcard. */
        boolean isLike(String text) {
            int key = name.indexOf("KEY");
            return key < 0
                    ? name.equals(text)
                    : text.startsWith(name.substring(0, key)) && text.endsWith(name.substring(key + 3));
        }

        /** {@code 0%} equals {@code 0}. */
        private boolean isValue(String text) {
            return value.equals(text) || (value.equals("0") && text.equals("0%"));
        }

        long number(MapNode map, long absent) {
            Node found = in(map);
            String text = found == null ? otherwise : Nodes.text(found);
            return text.isEmpty() || (found instanceof ScalarNode scalar && scalar.kind() != ScalarNode.Kind.INTEGER)
                    ? absent
                    : FieldValues.number(text);
        }

        @Override
        public String toString() {
            return value.isEmpty() ? name : name + ": " + value;
        }
    }

    private FieldRelations() {}

    static void check(Document document, MapNode map, String type, boolean whole, Object way) {
        for (Relation relation : Holder.BY_TYPE.getOrDefault(type, List.of())) {
            Problem problem = whole || holdsForPatches(relation) ? problem(relation, map) : null;
            if (problem != null) {
                Node at = place(relation, map);
                document.report(CONFLICT, at, way.toString(), problem.what(), problem.fix());
            }
        }
        if (type.equals("ResourceRequirements")) {
            resources(document, map, way);
        } else if (type.equals("PodSpec") && Nodes.text(map, "hostNetwork").equals("true")) {
            hostPorts(document, map, way);
        }
    }

    /** A patch omits fields that the object already has. */
    private static boolean holdsForPatches(Relation relation) {
        return switch (relation.kind()) {
            case "among" -> false;
            case "needs", "needs-field" -> relation.left().getFirst().name().equals("any");
            default -> true;
        };
    }

    private static Node place(Relation relation, MapNode map) {
        for (Term term : relation.left()) {
            Node found = term.in(map);
            if (found != null) {
                return found;
            }
        }
        return map;
    }

    private record Problem(String what, String fix) {}

    private static @Nullable Problem problem(Relation relation, MapNode map) {
        Term first = relation.left().getFirst();
        List<Term> right = relation.right();
        Node there = first.in(map);
        switch (relation.kind()) {
            case "one-of" -> {
                List<Term> found = there(right, map);
                if (found.size() != 1) {
                    return found.isEmpty()
                            ? new Problem("none of " + joined(right) + " is set", "add one of them")
                            : new Problem(joined(found) + " are both set", "keep one of them");
                }
            }
            case "without" -> {
                if (there != null && right.getFirst().in(map) != null) {
                    return new Problem(first + " and " + right.getFirst() + " are both set", "keep one of them");
                }
            }
            case "needs", "needs-field" -> {
                boolean emptyIsEnough = relation.kind().equals("needs-field");
                if ((there != null || first.name().equals("any")) && lacks(right, map, emptyIsEnough)) {
                    return first.name().equals("any")
                            ? new Problem("none of " + joined(right) + " is set", "add one of them")
                            : new Problem(
                                    first + " is set without " + joined(right, " or "),
                                    "add " + right.getFirst() + ", or remove " + first.name());
                }
            }
            case "only" -> {
                if (there != null && right.isEmpty()) {
                    return new Problem(first.name() + " is not allowed here", "remove it");
                }
                String text = there == null ? "" : Nodes.text(there);
                if (there != null && !isLikeAny(right, text)) {
                    return new Problem(first.name() + " is '" + text + "'", "use " + joined(right, " or "));
                }
            }
            case "among" -> {
                Set<String> names = new TreeSet<>();
                for (Term term : right) {
                    for (Node node : Nodes.all(map, term.name())) {
                        names.add(Nodes.text(node));
                    }
                }
                for (Node one : Nodes.all(map, first.name())) {
                    if (!names.contains(Nodes.text(one))) {
                        return new Problem(
                                first.name() + " is '" + Nodes.text(one) + "', which is not defined",
                                names.isEmpty()
                                        ? "add it to " + right.getFirst().name()
                                        : "use " + String.join(" or ", names));
                    }
                }
            }
            case "at-least", "above" -> {
                boolean above = relation.kind().equals("above");
                long left = first.number(map, Long.MAX_VALUE);
                long other = right.getFirst().number(map, Long.MIN_VALUE);
                if (above ? left <= other : left < other) {
                    return new Problem(
                            first.name() + " is " + left + ", and "
                                    + right.getFirst().name() + " is " + other,
                            "raise " + first.name() + (above ? " above " : " to at least ") + other
                                    + ", or lower the other");
                }
            }
            default -> {
                if (there instanceof MapNode one && right.getFirst().in(map) instanceof MapNode other) {
                    for (MapNode.Entry entry : one.entries()) {
                        String key = entry.key().text();
                        if (other.get(key) != null) {
                            return new Problem(
                                    first + " and " + right.getFirst() + " both have " + key, "remove one of them");
                        }
                    }
                }
            }
        }
        return null;
    }

    private static boolean isLikeAny(List<Term> terms, String text) {
        for (Term term : terms) {
            if (term.isLike(text)) {
                return true;
            }
        }
        return false;
    }

    private static boolean lacks(List<Term> terms, MapNode map, boolean emptyIsEnough) {
        for (Term term : terms) {
            Node found = term.value().isEmpty() ? Nodes.find(map, term.path().toArray(new String[0])) : term.in(map);
            boolean nothing = found == null
                    || (!emptyIsEnough
                            && found instanceof ScalarNode text
                            && text.text().isEmpty())
                    || (found instanceof ScalarNode scalar && scalar.kind() == ScalarNode.Kind.NULL)
                    || (found instanceof ListNode list && list.items().isEmpty());
            if (!nothing) {
                return false;
            }
        }
        return true;
    }

    private static List<Term> there(List<Term> terms, MapNode map) {
        List<Term> found = new ArrayList<>();
        for (Term term : terms) {
            if (term.in(map) != null) {
                found.add(term);
            }
        }
        return found;
    }

    private static String joined(List<Term> terms) {
        return joined(terms, " and ");
    }

    private static String joined(List<Term> terms, String last) {
        StringBuilder joined = new StringBuilder();
        for (int i = 0; i < terms.size(); i++) {
            joined.append(i == 0 ? "" : i == terms.size() - 1 ? last : ", ").append(terms.get(i));
        }
        return joined.toString();
    }

    /** Extended resources cannot be overcommitted, so the request must equal the limit. */
    private static void resources(Document document, MapNode map, Object way) {
        for (String list : List.of("limits", "requests")) {
            if (!(map.get(list) instanceof MapNode amounts)) {
                continue;
            }
            for (MapNode.Entry entry : amounts.entries()) {
                String name = entry.key().text();
                boolean device = name.indexOf('/') >= 0 && !name.contains("kubernetes.io/");
                if (name.indexOf('/') < 0 && !Format.isStandardResource(name)) {
                    document.report(
                            CONFLICT,
                            entry.key(),
                            way.toString(),
                            "'" + name + "' is not a standard resource name",
                            "use " + Format.RESOURCE.description());
                } else if (device
                        && list.equals("requests")
                        && !isSame(Nodes.text(entry.value()), Nodes.text(map, "limits", name))) {
                    document.report(
                            CONFLICT,
                            entry.value(),
                            way.toString(),
                            "the limit of " + name + " differs from the request " + Nodes.text(entry.value()),
                            "set the limit and the request to the same quantity");
                }
            }
        }
    }

    private static boolean isSame(String request, String limit) {
        // Another rule reports an invalid quantity.
        return Quantities.parse(request) == null || Quantities.isEqual(request, limit);
    }

    private static void hostPorts(Document document, MapNode pod, Object way) {
        for (MapNode container : Nodes.maps(pod, "containers")) {
            for (MapNode port : Nodes.maps(container, "ports")) {
                String host = Nodes.text(port, "hostPort");
                if (!host.isEmpty() && !host.equals("0") && !host.equals(Nodes.text(port, "containerPort"))) {
                    document.report(
                            CONFLICT,
                            port,
                            way.toString(),
                            "hostPort is " + host + " and containerPort " + Nodes.text(port, "containerPort")
                                    + ", but the pod uses hostNetwork",
                            "remove hostPort");
                }
            }
        }
    }

    private static Map<String, List<Relation>> read() {
        Map<String, List<Relation>> byType = new HashMap<>();
        StringTokenizer lines = new StringTokenizer(Texts.of("rules/relations.txt"), "\n");
        while (lines.hasMoreTokens()) {
            String line = lines.nextToken();
            if (!line.startsWith("#")) {
                StringTokenizer words = new StringTokenizer(line, " ");
                String type = words.nextToken();
                String first = words.nextToken();
                boolean ofAll = first.equals("one-of");
                String kind = ofAll ? first : words.nextToken();
                List<Term> right = new ArrayList<>();
                while (words.hasMoreTokens()) {
                    right.add(Term.parse(words.nextToken()));
                }
                Relation relation = new Relation(kind, ofAll ? right : List.of(Term.parse(first)), right);
                Groups.add(byType, type, relation);
            }
        }
        return byType;
    }
}
