package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.text.values.Texts;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that the API server accepts in each field. {@code fields.txt} is generated from its validation code: a type
 * starts a line, and its fields follow with their constraints.
 *
 * <pre>
 * Container
 *   imagePullPolicy  one-of:Always|IfNotPresent|Never
 *   livenessProbe    type:Probe
 *   name             required dns-label
 *   volumeMounts     type:VolumeMount unique:mountPath
 * </pre>
 */
final class FieldTable {
    /** Loaded on first use. */
    private static final class Holder {
        static final FieldTable TABLE = new FieldTable(Texts.of("rules/fields.txt"), Texts.of("rules/more-fields.txt"));
    }

    /**
     * The constraints of one field. For a list or a map, they apply to each item.
     *
     * @param type of the nested object; empty if its fields are unknown
     * @param optional whether an addition lifts the type's requirement
     * @param unique fields that must be unique within the list; {@code item} means the item itself
     * @param allowedValues the enumerated values; empty if the field is not an enumeration
     * @param format of string values
     * @param keys format of the map's keys
     */
    record Field(
            String name,
            String type,
            boolean required,
            boolean optional,
            boolean mayBeEmpty,
            List<String> unique,
            List<String> allowedValues,
            long min,
            long max,
            @Nullable Format format,
            @Nullable Format keys) {}

    /**
     * What {@code more-fields.txt} adds to a type, or to those of its objects where a field has a value.
     *
     * @param field empty if it applies to all objects of the type
     * @param fields their names may be paths
     */
    record Addition(String field, String value, Map<String, Field> fields) {}

    /** The unparsed lines of each type. A stack uses few types, and parsing all would slow down every start. */
    private final Map<String, String> lines;

    private final Map<String, Map<String, Field>> types = new ConcurrentHashMap<>();
    private final Map<String, List<Addition>> additions = new HashMap<>();

    FieldTable(String text, String more) {
        lines = linesOfTypes(text);
        for (Map.Entry<String, String> type : linesOfTypes(more).entrySet()) {
            StringTokenizer words = new StringTokenizer(type.getKey(), " =");
            String head = words.nextToken();
            Groups.add(additions, head, new Addition(next(words), next(words), parse(type.getValue())));
        }
    }

    /** Maps each unindented line to the indented lines below it. */
    private static Map<String, String> linesOfTypes(String text) {
        Map<String, String> types = new LinkedHashMap<>();
        int at = 0;
        while (at < text.length()) {
            int end = text.indexOf('\n', at);
            String head = text.substring(at, end < 0 ? text.length() : end);
            at = end < 0 ? text.length() : end + 1;
            int next = at;
            while (next < text.length() && text.charAt(next) == ' ') {
                int last = text.indexOf('\n', next);
                next = last < 0 ? text.length() : last + 1;
            }
            if (!head.startsWith("#")) {
                types.put(head, text.substring(at, next));
            }
            at = next;
        }
        return types;
    }

    private static Map<String, Field> parse(String lines) {
        Map<String, Field> fields = new LinkedHashMap<>();
        StringTokenizer all = new StringTokenizer(lines, "\n");
        while (all.hasMoreTokens()) {
            Field field = field(new StringTokenizer(all.nextToken(), " "));
            fields.put(field.name(), field);
        }
        return fields;
    }

    private static String next(StringTokenizer words) {
        return words.hasMoreTokens() ? words.nextToken() : "";
    }

    static FieldTable get() {
        return Holder.TABLE;
    }

    /** The fields of a type, or of {@code apps/v1/StatefulSet}; empty where nothing is known. */
    Map<String, Field> fields(String type) {
        Map<String, Field> fields = types.get(type);
        if (fields == null) {
            fields = parse(lines.getOrDefault(type, ""));
            types.put(type, fields);
        }
        return fields;
    }

    List<Addition> additions(String type) {
        return additions.getOrDefault(type, Collections.emptyList());
    }

    private static Field field(StringTokenizer words) {
        String name = words.nextToken();
        String type = "";
        boolean required = false;
        boolean optional = false;
        boolean mayBeEmpty = true;
        List<String> unique = List.of();
        List<String> values = List.of();
        long least = Long.MIN_VALUE;
        long most = Long.MAX_VALUE;
        Format format = null;
        Format keys = null;
        while (words.hasMoreTokens()) {
            String word = words.nextToken();
            int colon = word.indexOf(':');
            int dots = word.indexOf("..");
            if (word.equals("required")) {
                required = true;
            } else if (word.equals("optional")) {
                optional = true;
            } else if (word.equals("not-empty")) {
                mayBeEmpty = false;
            } else if (dots >= 0) {
                least = dots == 0 ? least : Long.parseLong(word.substring(0, dots));
                most = dots + 2 == word.length() ? most : Long.parseLong(word.substring(dots + 2));
            } else if (colon < 0) {
                format = format(word);
            } else {
                String rest = word.substring(colon + 1);
                switch (word.substring(0, colon)) {
                    case "type" -> type = rest;
                    case "unique" -> unique = List.of(rest.split("\\|", -1));
                    case "keys" -> keys = format(rest);
                    default -> values = List.of(rest.split("\\|"));
                }
            }
        }
        return new Field(name, type, required, optional, mayBeEmpty, unique, values, least, most, format, keys);
    }

    private static Format format(String id) {
        for (Format format : Format.values()) {
            if (format.id().equals(id)) {
                return format;
            }
        }
        throw new IllegalStateException("the tables of fields have the unknown word " + id);
    }
}
