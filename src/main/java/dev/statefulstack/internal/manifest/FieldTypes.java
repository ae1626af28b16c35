package dev.statefulstack.internal.manifest;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.model.resources.ModelSchema;
import dev.statefulstack.internal.model.resources.ModelSchema.Shape;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.tree.ScalarNode.Kind;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks that every field exists in the API schema and has the right type. */
public final class FieldTypes {
    static final Rule UNKNOWN = Rule.warning(
            "unknown-field",
            "kubectl rejects the field, and other clients drop it silently",
            "Kubernetes API reference; kubectl apply --validate=strict");
    static final Rule TYPE = Rule.error("wrong-type", "the API server rejects the object", "Kubernetes API reference");
    static final Rule AMBIGUOUS = Rule.error(
            "yaml-ambiguous-scalar",
            "without quotes, Kubernetes does not read this as a string, and other YAML parsers may read another value",
            "sigs.k8s.io/yaml goyaml.v2/resolve.go");

    /** {@code ${replicas:=3}}. Source: fluxcd/kustomize-controller docs/spec kustomizations.md. */
    private static final Pattern DEFAULT = Pattern.compile("\\$\\{\\w+:?[-=]([^{}]*)}");

    /**
     * A value that is invalid in its field, or that YAML parsers read differently.
     *
     * @param path of the value, in the syntax of {@link FindingPaths}
     * @param name of the enclosing item or key, such as a variable; empty if there is none
     * @param meant the evidently intended value of the right type; null if there is none
     */
    public record Mismatch(
            Rule rule,
            Node value,
            String path,
            String name,
            String what,
            String fix,
            @Nullable Node meant) {
        /** Whether the API server rejects the whole object because of it. */
        public boolean isRejected() {
            return rule.severity() == Severity.ERROR;
        }

        /** Whether the value is a placeholder that is substituted before the manifest is applied. */
        public boolean isVariable() {
            return value instanceof ScalarNode scalar && Placeholders.areIn(scalar.text());
        }

        /** {@code replicas}, or {@code value of GREETING}. */
        public String field() {
            // User-defined keys follow a space, and may contain dots.
            int key = path.indexOf(' ');
            String last = path.substring((key < 0 ? path.lastIndexOf('.') : key) + 1);
            return name.isEmpty() || last.endsWith(name) ? last : last + " of " + name;
        }
    }

    private final List<Mismatch> found = new ArrayList<>();

    /** The name of the innermost item or key around the current value. */
    private String around = "";

    private final Document document;

    private FieldTypes(Document document) {
        this.document = document;
    }

    public static List<Rule> rules() {
        return List.of(UNKNOWN, TYPE, AMBIGUOUS);
    }

    /** Reports each mismatch to the report of its document. */
    public static void check(List<Document> documents) {
        for (Document document : documents) {
            for (Mismatch misfit : in(document)) {
                document.report(misfit.rule(), misfit.value(), misfit.path(), misfit.what(), misfit.fix());
            }
        }
    }

    /** None for a kind whose fields are not known here. */
    static List<Mismatch> in(Document document) {
        ModelSchema schema = ModelSchema.of(Nodes.text(document.root(), "apiVersion"), document.kind());
        if (schema == null) {
            return List.of();
        }
        FieldTypes types = new FieldTypes(document);
        types.object("", document.root(), schema, true);
        return types.found;
    }

    /** Returns the values for which the API server rejects the document. */
    public static List<Mismatch> rejected(Document document) {
        return in(document).stream().filter(Mismatch::isRejected).toList();
    }

    /**
     * Returns the document with these values converted to their intended types, where that is possible. Otherwise {@link Nodes} would treat them as absent, and checks would assume the server's default.
     */
    public static Document withIntendedTypes(Document document, List<Mismatch> misfits) {
        if (misfits.isEmpty()) {
            return document;
        }
        IdentityHashMap<Node, Node> meant = new IdentityHashMap<>();
        for (Mismatch misfit : misfits) {
            if (misfit.meant() != null) {
                meant.put(misfit.value(), misfit.meant());
            }
        }
        return new Document(
                (MapNode) document.root().withScalars(scalar -> meant.getOrDefault(scalar, scalar)),
                document.origin(),
                document.namespace(),
                document.kustomized());
    }

    // ---- the walk

    private void object(String path, MapNode map, ModelSchema schema, boolean top) {
        Map<String, ModelSchema> fields = schema.fields();
        for (MapNode.Entry entry : map.entries()) {
            String name = entry.key().text();
            ModelSchema field = fields.get(name);
            if (field == null) {
                String near = Nearest.to(name, new TreeSet<>(fields.keySet()));
                String fix = near.isEmpty()
                        ? "remove it, or move it to the right parent field"
                        : "did you mean " + near + "?";
                add(
                        UNKNOWN,
                        entry.key(),
                        path,
                        "there is no field '" + ascii(name) + "' here",
                        fix,
                        "another field",
                        null);
            } else if (!top || !name.equals("status")) {
                value(path.isEmpty() ? name : path + "." + name, entry.value(), field);
            }
        }
    }

    /** Escapes what no field's name has, so that a pasted non-breaking space shows. */
    private static String ascii(String name) {
        return name.chars()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : String.format(Locale.ROOT, "\\u%04X", c))
                .collect(Collectors.joining());
    }

    private void value(String path, Node value, ModelSchema schema) {
        Shape shape = schema.shape();
        if (shape == Shape.ANY || value.isNull()) {
            return;
        }
        boolean fits = switch (shape) {
            case OBJECT, MAP -> value instanceof MapNode;
            case LIST -> value instanceof ListNode;
            default -> value instanceof ScalarNode;
        };
        if (!fits) {
            wrong(path, value, shape);
        } else if (shape == Shape.OBJECT) {
            object(path, (MapNode) value, schema, false);
        } else if (shape == Shape.MAP) {
            map(path, (MapNode) value, schema.content());
        } else if (shape == Shape.LIST) {
            ModelSchema content = schema.content();
            String outer = around;
            for (Node item : ((ListNode) value).items()) {
                String name = Nodes.text(item, "name");
                around = name.isEmpty() ? outer : name;
                value(path, item, content);
            }
            around = outer;
        } else {
            scalar(path, (ScalarNode) value, shape);
        }
    }

    private void map(String path, MapNode map, ModelSchema content) {
        String outer = around;
        for (MapNode.Entry entry : map.entries()) {
            ScalarNode key = entry.key();
            if (!key.spelling().equals(key.text())) {
                add(
                        AMBIGUOUS.as(Severity.WARNING),
                        key,
                        path,
                        "the key " + key.spelling() + " is read as '" + key.text() + "'",
                        "write \"" + key.spelling() + "\"",
                        "a string",
                        null);
            }
            around = key.text();
            value(path + " " + key.text(), entry.value(), content);
        }
        around = outer;
    }

    private void scalar(String path, ScalarNode scalar, Shape shape) {
        Kind kind = scalar.kind();
        boolean text = kind == Kind.STRING;
        boolean number = kind == Kind.INTEGER || kind == Kind.FLOAT;
        boolean fits = switch (shape) {
            case TEXT -> text;
            case INTEGER -> kind == Kind.INTEGER;
            case NUMBER -> number;
            case BOOLEAN -> kind == Kind.BOOLEAN;
            case INTEGER_OR_TEXT -> text || kind == Kind.INTEGER;
            default -> text || number;
        };
        if (!fits && shape == Shape.TEXT) {
            add(
                    AMBIGUOUS,
                    scalar,
                    path,
                    scalar.spelling() + " is read as " + described(scalar) + ", but a string is expected here",
                    "write \"" + scalar.spelling() + "\"",
                    "a string",
                    new ScalarNode(Kind.STRING, scalar.spelling(), scalar.position()));
        } else if (!fits) {
            wrong(path, scalar, shape);
        } else if (!scalar.spelling().equals(scalar.text()) && !isCommon(scalar, path)) {
            add(
                    AMBIGUOUS.as(Severity.WARNING),
                    scalar,
                    path,
                    scalar.spelling() + " is read as " + scalar.text() + " here, and as another value by other parsers",
                    "write " + scalar.text(),
                    name(shape),
                    scalar);
        }
    }

    /** File modes are conventionally octal, and all parsers agree on {@code True}. */
    private static boolean isCommon(ScalarNode scalar, String path) {
        String spelling = scalar.spelling();
        boolean mode = path.endsWith("ode") && spelling.startsWith("0");
        return mode || spelling.equalsIgnoreCase(scalar.text()) || spelling.equals("+" + scalar.text());
    }

    private void wrong(String path, Node value, Shape shape) {
        String wanted = name(shape);
        add(
                TYPE,
                value,
                path,
                described(value) + " was found, but " + wanted + " is expected here",
                fix(value, shape),
                wanted,
                value instanceof ScalarNode scalar ? meant(scalar.text().strip(), scalar, shape) : null);
    }

    private void add(Rule rule, Node value, String path, String what, String fix, String wanted, @Nullable Node meant) {
        if (value instanceof ScalarNode scalar
                && !document.redactor().secretsOf(scalar).isEmpty()) {
            String advice =
                    scalar.kind() == Kind.STRING || meant == null ? "write " + wanted : "put the value in quotes";
            found.add(new Mismatch(rule, value, path, around, "the value is not " + wanted, advice, meant));
        } else {
            found.add(new Mismatch(rule, value, path, around, what, fix, meant));
        }
    }

    /** Converts a quoted number or boolean, or the default value of a placeholder. */
    private static @Nullable Node meant(String text, ScalarNode scalar, Shape shape) {
        Matcher variable = DEFAULT.matcher(text);
        if (variable.matches()) {
            return meant(variable.group(1), scalar, shape);
        }
        boolean isNumber = shape == Shape.INTEGER || shape == Shape.NUMBER;
        if (isNumber && text.matches("-?(0|[1-9][0-9]{0,17})")) {
            return new ScalarNode(Kind.INTEGER, text, scalar.position());
        }
        return shape == Shape.BOOLEAN && text.matches("true|false")
                ? new ScalarNode(Kind.BOOLEAN, text, scalar.position())
                : null;
    }

    private static String fix(Node value, Shape shape) {
        String wanted = name(shape);
        if (!(value instanceof ScalarNode scalar) || scalar.kind() != Kind.STRING) {
            return "write " + wanted;
        }
        String variable = Placeholders.first(scalar.text());
        if (!variable.isEmpty()) {
            boolean isTemplate = variable.startsWith("{{");
            return variable
                    + " is an unresolved placeholder: render the manifests first, and pass the result. "
                    + (isTemplate
                            ? "For a chart: helm template NAME CHART"
                            : "With Flux: kustomize build FOLDER | flux envsubst; otherwise: envsubst < FILE");
        }
        return switch (shape) {
            case OBJECT, MAP -> "write " + wanted;
            case LIST -> "write " + wanted + ", with one '- item' per line";
            default -> "write " + wanted + ", without quotes";
        };
    }

    private static String name(Shape shape) {
        return switch (shape) {
            case OBJECT, MAP -> "a map";
            case LIST -> "a list";
            case INTEGER -> "an integer";
            case NUMBER -> "a number";
            case BOOLEAN -> "true or false";
            case INTEGER_OR_TEXT -> "an integer or a string";
            case QUANTITY -> "a quantity";
            default -> "a string";
        };
    }

    private static String described(Node value) {
        if (value instanceof ScalarNode scalar) {
            return switch (scalar.kind()) {
                case STRING -> "the string '" + shortened(scalar.text()) + "'";
                case BOOLEAN -> "the boolean " + scalar.text();
                case NULL -> "null";
                default -> "the number " + scalar.text();
            };
        }
        return value instanceof MapNode ? "a map" : "a list";
    }

    private static String shortened(String text) {
        String line = text.strip().replace('\n', ' ');
        return line.length() <= 40 ? line : line.substring(0, 40) + "...";
    }
}
