package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.fields.FieldTable.Field;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.tree.ScalarNode.Kind;
import dev.statefulstack.internal.text.values.CronSchedule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that the API server accepts each field's value, and the combination of fields. */
public final class FieldValues implements ManifestCheck {
    private static final Rule ILLEGAL = Rule.error(
            "value-illegal",
            "the API server rejects the object",
            "the API server's validation code, probed field by field");
    private static final Rule REPEATED = Rule.error(
            "item-duplicate",
            "the API server rejects the object",
            "the API server's validation code, probed field by field");

    private static final int MOST_SHOWN = 40;

    /** The path of a value. It is formatted only for findings. */
    private record FieldPath(@Nullable FieldPath before, String step) {
        @Override
        public String toString() {
            if (before == null) {
                return step;
            }
            return before + (step.startsWith(" ") || before.step.startsWith(" ") ? " " : ".") + step.strip();
        }
    }

    @Override
    public List<Rule> rules() {
        return List.of(ILLEGAL, REPEATED, FieldRelations.CONFLICT);
    }

    @Override
    public void check(Inventory all) {
        FieldTable table = FieldTable.get();
        for (Document document : all.documents()) {
            String type = Nodes.text(document.root(), "apiVersion") + "/" + document.kind();
            Map<String, Field> fields = table.fields(type);
            if (!fields.isEmpty()) {
                new Walker(document, table, RequiredFields.isComplete(document))
                        .object(document.root(), type, fields, null);
                // The API server generates names for LimitRanges, and pod templates for other tools have no name.
                if (!document.kind().equals("LimitRange") && !document.kind().equals("Pod")) {
                    FieldRelations.check(document, document.root(), "object", true, "");
                }
            }
        }
    }

    private record Walker(Document document, FieldTable table, boolean whole) {
        void object(MapNode map, String type, Map<String, Field> fields, @Nullable FieldPath way) {
            for (MapNode.Entry entry : map.entries()) {
                Field field = fields.get(entry.key().text());
                if (field != null) {
                    value(entry.value(), field, new FieldPath(way, field.name()));
                }
            }
            List<Map<String, Field>> additions = new ArrayList<>();
            for (FieldTable.Addition more : table.additions(type)) {
                if (more.field().isEmpty() || Nodes.text(map, more.field()).equals(more.value())) {
                    additions.add(more.fields());
                }
            }
            if (whole) {
                required(map, fields, additions, way);
            }
            for (Map<String, Field> more : additions) {
                addition(map, more, way);
            }
            FieldRelations.check(document, map, type, whole, way == null ? "" : way);
        }

        private void addition(MapNode map, Map<String, Field> fields, @Nullable FieldPath way) {
            for (Field field : fields.values()) {
                for (Node value : Nodes.all(map, field.name())) {
                    value(value, field, new FieldPath(way, field.name()));
                }
            }
            if (whole) {
                required(map, fields, List.of(), way);
            }
        }

        private void required(
                MapNode map, Map<String, Field> fields, List<Map<String, Field>> additions, @Nullable FieldPath way) {
            for (Field field : fields.values()) {
                if (field.required()
                        && isEmpty(Nodes.find(map, field.name().split("\\.")))
                        && additions.stream()
                                .noneMatch(more ->
                                        more.getOrDefault(field.name(), field).optional())) {
                    document.report(
                            RequiredFields.MISSING,
                            map,
                            way == null ? "" : way.toString(),
                            "'" + field.name() + "' is missing",
                            "set " + field.name());
                }
            }
        }

        private static boolean isEmpty(@Nullable Node value) {
            return value == null
                    || (value instanceof ScalarNode scalar && scalar.text().isEmpty())
                    || (value instanceof ScalarNode nothing && nothing.kind() == Kind.NULL)
                    || (value instanceof ListNode list && list.items().isEmpty());
        }

        private void value(Node value, Field field, FieldPath way) {
            switch (value) {
                case ScalarNode scalar -> scalar(scalar, field, way);
                case ListNode list -> {
                    for (int i = 0; i < list.items().size(); i++) {
                        Node item = list.items().get(i);
                        if (!field.allowedValues().isEmpty() && item instanceof ScalarNode && isEmpty(item)) {
                            illegal(item, way, "an item is empty", "give it a value, or remove it");
                        }
                        String name = Nodes.text(item, "name");
                        value(
                                item,
                                field,
                                item instanceof MapNode
                                        ? new FieldPath(way, " " + (name.isEmpty() ? "" + i : name))
                                        : way);
                    }
                    for (String unique : field.unique()) {
                        different(list.items(), unique, way);
                    }
                }
                case MapNode map
                when !field.type().isEmpty() -> object(map, field.type(), table.fields(field.type()), way);
                case MapNode map -> {
                    for (MapNode.Entry entry : map.entries()) {
                        String key = entry.key().text();
                        if (field.keys() != null && !field.keys().accepts(key)) {
                            illegal(
                                    entry.key(),
                                    way,
                                    "the key '" + key + "' is not allowed here",
                                    "use " + field.keys().description());
                        }
                        if (entry.value() instanceof ScalarNode scalar) {
                            scalar(scalar, field, new FieldPath(way, key));
                        }
                    }
                }
            }
        }

        private void scalar(ScalarNode value, Field field, FieldPath way) {
            String text = value.text();
            if (value.kind() == Kind.INTEGER) {
                long number = number(text);
                if (number < field.min() || number > field.max()) {
                    illegal(
                            value,
                            way,
                            field.name() + " is " + text,
                            number < field.min()
                                    ? "use " + field.min() + " or more"
                                    : "use " + field.max() + " or less");
                }
            } else if (value.kind() != Kind.STRING) {
                return; // Another rule reports a wrong type.
            } else if (text.isEmpty()) {
                if (!field.mayBeEmpty()) {
                    illegal(value, way, field.name() + " is empty", "remove it, or set a value");
                }
            } else if (!field.allowedValues().isEmpty()) {
                if (!field.allowedValues().contains(text)) {
                    String near = Nearest.to(text, field.allowedValues());
                    illegal(
                            value,
                            way,
                            field.name() + " is '" + shortened(text) + "'; allowed: " + joined(field.allowedValues()),
                            near.isEmpty() ? "use one of the allowed values" : "write " + near);
                }
            } else if (field.format() != null && !field.format().accepts(text)) {
                CronSchedule.Mistake mistake = field.format() == Format.SCHEDULE ? CronSchedule.mistakeIn(text) : null;
                illegal(
                        value,
                        way,
                        field.name() + " is '" + shortened(text) + "'" + (mistake == null ? "" : ": " + mistake.what()),
                        mistake == null ? "use " + field.format().description() : mistake.fix());
            }
        }

        private void different(List<Node> items, String unique, FieldPath way) {
            Set<String> seen = new HashSet<>();
            for (Node item : items) {
                Node value = unique.equals("item") ? item : Nodes.find(item, unique);
                String text = Nodes.text(value);
                if (value != null && !text.isEmpty() && !seen.add(text)) {
                    document.report(
                            REPEATED,
                            value,
                            way.toString(),
                            unique.equals("item")
                                    ? "'" + text + "' appears twice"
                                    : unique + " '" + text + "' is used twice",
                            "change or remove one of them");
                }
            }
        }

        private void illegal(Node value, FieldPath way, String what, String fix) {
            document.report(ILLEGAL, value, way.toString(), what, fix);
        }
    }

    /** Parses an integer, and clamps it to the range of a long. */
    static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException tooLarge) {
            return text.startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    private static String joined(List<String> words) {
        int last = words.size() - 1;
        return last == 0
                ? words.getFirst() + " only"
                : String.join(", ", words.subList(0, last)) + " or " + words.get(last);
    }

    private static String shortened(String text) {
        return text.length() <= MOST_SHOWN ? text : text.substring(0, MOST_SHOWN) + "...";
    }
}
