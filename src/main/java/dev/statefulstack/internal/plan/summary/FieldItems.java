package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.checks.ConfigChange;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.Values;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the fields in which two versions of one object differ, with their values. */
final class FieldItems {
    /** The keys that only lead to a field. */
    private static final List<String> PARENTS =
            List.of("spec", "template", "jobTemplate", "metadata", "containers", "initContainers");

    /** Their entries are compared one by one, also if one version has none. */
    private static final List<String> COLLECTIONS = List.of(
            "metadata",
            "labels",
            "annotations",
            "nodeSelector",
            "env",
            "volumes",
            "volumeMounts",
            "initContainers",
            "limits",
            "requests",
            "data");

    /** Labels and annotations that repeat another change. */
    private static final List<String> BOOKKEEPING = List.of(
            Labels.VERSION,
            Labels.CONFIG_CHECKSUM,
            Labels.DESCRIPTION,
            Labels.CALLS,
            Labels.BASE_NAME,
            Labels.SECURE,
            Labels.CONTENT,
            Labels.EXTERNAL_PODS,
            Labels.SECRET_COPIES,
            Labels.FLUX_SUBSTITUTE);

    private static final Pattern FLAG = Pattern.compile("(-Xm[xsn]|(?:-[^=\\s]+|[\\w.]+)(?==))=?(.*)");

    /** The value of a variable that holds flags, or several settings. */
    private static final Pattern OPTIONS = Pattern.compile("-[-a-zA-Z].*|[\\w.]+=\\S* [\\w.]+=.*");

    private final Pair pair;
    private final Redactor redactor;
    private final String mainContainer;
    private final List<SummaryItem> items = new ArrayList<>();

    private FieldItems(Pair pair, Redactor redactor) {
        this.pair = pair;
        this.redactor = redactor;
        mainContainer = Workload.in(List.of(pair.document())).stream()
                .map(workload -> "[" + Nodes.text(workload.mainContainer(), "name") + "]")
                .findFirst()
                .orElse("");
    }

    static List<SummaryItem> of(Pair pair, Redactor redactor) {
        FieldItems fields = new FieldItems(pair, redactor);
        Comparison.of(Objects.requireNonNull(pair.before()), pair.document()).found().stream()
                .flatMap(FieldItems::entries)
                .filter(difference -> !fields.isNamedElsewhere(difference))
                .forEach(fields::add);
        return fields.items;
    }

    static boolean isImage(SummaryItem field) {
        return field.subject().matches("(container \\S+ )?image");
    }

    private static Stream<Difference> entries(Difference whole) {
        String key = whole.segment(whole.path().size() - 1);
        boolean isNew = whole.before() == null;
        Map<String, Node> parts = new LinkedHashMap<>();
        if (COLLECTIONS.contains(key) && (isNew || whole.after() == null)) {
            Node node = isNew ? whole.after() : whole.before();
            if (node instanceof MapNode map) {
                map.entries().forEach(entry -> parts.put(entry.key().text(), entry.value()));
            } else if (node instanceof ListNode list) {
                Optional.ofNullable(Comparison.byName(key, list))
                        .ifPresent(named -> named.forEach((name, item) -> parts.put("[" + name + "]", item)));
            }
        }
        return parts.isEmpty()
                ? Stream.of(whole)
                : parts.entrySet().stream()
                        .flatMap(part -> entries(new Difference(
                                Stream.concat(whole.path().stream(), Stream.of(part.getKey()))
                                        .toList(),
                                isNew ? null : part.getValue(),
                                isNew ? part.getValue() : null,
                                whole.placeBefore(),
                                whole.placeAfter(),
                                false,
                                whole.redactor())));
    }

    private boolean isNamedElsewhere(Difference difference) {
        return difference.startsWith("metadata", "name")
                || ConfigChange.isOfName(pair, difference)
                || (ObjectItems.isPolicyOfJobs(pair.document()) && difference.startsWith("spec", "podSelector"))
                || (pair.document().isGenerated() && !Collections.disjoint(difference.path(), BOOKKEEPING))
                || (difference.startsWith("data") && FileItems.holdsFiles(pair.document()))
                || (pair.kind().equals("NetworkPolicy") && difference.segment(1).matches("ingress|egress"))
                || (difference.path(0).matches(".*configMap(KeyRef)?\\.name")
                        && ConfigNames.withoutHash(Nodes.text(difference.before()))
                                .equals(ConfigNames.withoutHash(Nodes.text(difference.after()))));
    }

    private void add(Difference difference) {
        int start = 0;
        String container = "";
        while (start < difference.path().size() - 1
                && (PARENTS.contains(difference.segment(start))
                        || difference.segment(start).startsWith("["))) {
            String step = difference.segment(start++);
            if (step.startsWith("[") && !step.equals(mainContainer)) {
                container = "container " + name(step) + " ";
            }
        }
        String field = difference.segment(start);
        String key = name(difference.segment(start + 1));
        if (difference.order()) {
            items.add(SummaryItem.of(Kind.HELPER, container + field, "reorders " + container + field));
        } else if (field.matches("data|binaryData|stringData")
                && (pair.kind().equals("Secret") || !field.equals("data"))) {
            items.add(thing("key " + key, difference, node -> ""));
        } else if (field.startsWith("[")) {
            items.add(thing("container " + name(field), difference, node -> Nodes.text(node, "image")));
        } else if (field.equals("env") && !key.isEmpty()) {
            addVariable(container, key, difference);
        } else if (field.matches("command|args")) {
            addWords(container + field, difference, Nodes::texts);
        } else if (field.matches("labels|annotations|nodeSelector")) {
            String scope = field.equals("annotations") && difference.path().contains("template") ? "pod " : "";
            items.add(value(scope + field.replaceFirst("s$", "") + " " + key, difference));
        } else if (field.matches("volumes|volumeMounts") && difference.path().size() == start + 2) {
            items.add(thing(
                    container + (field.equals("volumes") ? "volume " : "mount ") + key,
                    difference,
                    node -> field.equals("volumes") && node instanceof MapNode map
                            ? Values.brief(map.with("name", null))
                            : ""));
        } else if (field.equals("ports") && difference.path().size() == start + 2) {
            items.add(thing(container + "port " + key, difference, node -> Nodes.text(node, "name")));
        } else {
            String path = difference.path(start).replaceFirst("^groups\\[\\d+]\\.rules(\\[\\d+])?", "alerts");
            items.add(value(container + path, difference));
        }
    }

    private static String name(String step) {
        return step.startsWith("[") && step.endsWith("]") ? step.substring(1, step.length() - 1) : step;
    }

    private void addVariable(String container, String name, Difference difference) {
        String subject = container + "env " + name;
        int reference = difference.path().indexOf("secretKeyRef");
        if (reference >= 0 && difference.segment(reference + 1).matches("name|key")) {
            subject += difference.segment(reference + 1).equals("name") ? " from Secret" : " from key";
        }
        if (Stream.of(difference.before(), difference.after())
                .allMatch(
                        node -> node == null || OPTIONS.matcher(variable(node)).matches())) {
            addWords(subject, difference, node -> List.of(variable(node).split(" +", -1)));
        } else {
            items.add(SummaryItem.value(
                    Kind.SETTING,
                    subject,
                    shown(difference.before(), difference, FieldItems::variable),
                    shown(difference.after(), difference, FieldItems::variable)));
        }
    }

    private static String variable(Node node) {
        if (!(node instanceof MapNode map)) {
            return Values.brief(node);
        }
        for (String kind : List.of("secret", "configMap")) {
            if (map.get(kind + "KeyRef") instanceof MapNode reference) {
                return (kind.equals("secret") ? "Secret " : "ConfigMap ") + Nodes.text(reference, "name") + "/"
                        + Nodes.text(reference, "key");
            }
        }
        Node inner = map.get(map.get("value") == null ? "valueFrom" : "value");
        return inner != null ? variable(inner) : Values.brief(map.with("name", null));
    }

    /** Compares a command line or the JVM's options: flags by their names, and the other words together. */
    private void addWords(String subject, Difference difference, Function<Node, List<String>> words) {
        Map<String, List<String>> old = flags(difference.before(), difference, words);
        Map<String, List<String>> now = flags(difference.after(), difference, words);
        for (String flag : Groups.union(now.keySet(), old.keySet())) {
            List<String> before = old.getOrDefault(flag, List.of());
            List<String> after = now.getOrDefault(flag, List.of());
            if (before.equals(after)) {
                continue;
            }
            if (flag.equals("\n")) {
                items.add(SummaryItem.thing(
                        Kind.PROGRAM,
                        "the script in " + subject,
                        before.isEmpty() ? null : "",
                        after.isEmpty() ? null : ""));
            } else {
                items.add(SummaryItem.value(
                        flag.isEmpty() ? Kind.FIELD : Kind.SETTING,
                        flag.isEmpty() ? subject : flag,
                        before.isEmpty() ? null : String.join(" ", before),
                        after.isEmpty() ? null : String.join(" ", after)));
            }
        }
        if (old.equals(now)) {
            items.add(SummaryItem.of(Kind.FIELD, subject, "changes " + subject));
        }
    }

    /** Returns the values by flag. Scripts have a line feed as their key, and other words an empty string. */
    private Map<String, List<String>> flags(
            @Nullable Node node, Difference difference, Function<Node, List<String>> words) {
        Map<String, List<String>> flags = new LinkedHashMap<>();
        for (String word : node == null
                ? List.<String>of()
                : words.apply(difference.redactor().node(node))) {
            Matcher flag = FLAG.matcher(word);
            if (flag.matches()) {
                Groups.add(flags, flag.group(1), redactor.message(flag.group(2)));
            } else if (word.matches("-XX:[+-]\\w+")) {
                Groups.add(flags, "-XX:" + word.substring(5), word.charAt(4) == '+' ? "on" : "off");
            } else {
                Groups.add(flags, word.contains("\n") ? "\n" : "", redactor.message(word));
            }
        }
        return flags;
    }

    private SummaryItem thing(String subject, Difference difference, Function<Node, String> detail) {
        return SummaryItem.thing(
                Kind.FIELD,
                subject,
                shown(difference.before(), difference, detail),
                shown(difference.after(), difference, detail));
    }

    /** Of two lists, it shows only the items that differ. */
    private SummaryItem value(String subject, Difference difference) {
        if (difference.before() instanceof ListNode old && difference.after() instanceof ListNode now) {
            String gone = shown(onlyIn(old, now), difference, Values::brief);
            String fresh = shown(onlyIn(now, old), difference, Values::brief);
            if (gone != null || fresh != null) {
                return SummaryItem.thing(Kind.FIELD, subject, gone, fresh);
            }
        }
        return SummaryItem.value(
                Kind.FIELD,
                subject,
                shown(difference.before(), difference, Values::brief),
                shown(difference.after(), difference, Values::brief));
    }

    private static @Nullable Node onlyIn(ListNode list, ListNode other) {
        Set<String> others = other.items().stream().map(EmbeddedJson::line).collect(Collectors.toSet());
        List<Node> own = list.items().stream()
                .filter(item -> !others.contains(EmbeddedJson.line(item)))
                .toList();
        return own.isEmpty() ? null : new ListNode(own);
    }

    private @Nullable String shown(@Nullable Node node, Difference difference, Function<Node, String> text) {
        return node == null
                ? null
                : redactor.message(text.apply(difference.redactor().node(node)));
    }
}
