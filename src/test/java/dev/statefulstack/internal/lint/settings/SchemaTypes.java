package dev.statefulstack.internal.lint.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives {@link ValueType}s from the datatypes in RabbitMQ's Cuttlefish schemas. */
final class SchemaTypes {
    private static final Pattern MAPPING = Pattern.compile("(?s)\\{mapping,\"([^\"]+)\"(.*?)]}\\.");

    /** A list of alternatives, or a single one. */
    private static final String TERM = "\\w+|\\{\\w+,(?:\\w+|\\[[^\\]\\[]*])}";

    private static final Pattern DATATYPE =
            Pattern.compile("\\{datatype,(?:(" + TERM + ")|\\[((?:(?:" + TERM + "),?)+)])}");

    /** A number with constraints, which are not checked. */
    private static final Pattern CONSTRAINED = Pattern.compile("\\{(integer|float|bytesize),\\[[^\\]\\[]*]}");

    private static final Pattern ALIAS = Pattern.compile("\\{alias,\"([^\"]+)\"");

    private SchemaTypes() {}

    /** By the names that the schema maps. */
    static Map<String, String> in(String schema) {
        Map<String, String> types = new TreeMap<>();
        Matcher mapping =
                MAPPING.matcher(schema.replaceAll("(?m)(^|\\s)%.*", "").replaceAll("\\s+", ""));
        while (mapping.find()) {
            String type = type(mapping.group(2));
            types.merge(mapping.group(1), type, SchemaTypes::agreed);
            ALIAS.matcher(mapping.group(2))
                    .results()
                    .forEach(alias -> types.merge(alias.group(1), type, SchemaTypes::agreed));
        }
        return types;
    }

    /** Of a name that is mapped twice. */
    static String agreed(String one, String other) {
        return one.equals(other) ? one : JarTypes.ANY;
    }

    private static String type(String properties) {
        if (properties.contains("\"is_supported_information_unit\"")) {
            return "rabbitmq-size";
        }
        Matcher datatype = DATATYPE.matcher(CONSTRAINED.matcher(properties).replaceAll("$1"));
        // Cuttlefish ignores properties in a nested list, which the Shovel plugin has.
        if (properties.contains(",[[") || !datatype.find()) {
            return JarTypes.ANY;
        }
        List<String> alternatives = new ArrayList<>();
        Matcher term = Pattern.compile(TERM).matcher(datatype.group(datatype.group(1) == null ? 2 : 1));
        while (term.find()) {
            alternatives.add(alternative(term.group()));
        }
        return alternatives.contains(JarTypes.ANY) ? JarTypes.ANY : String.join("|", alternatives);
    }

    private static String alternative(String term) {
        if (term.matches("\\{(enum,\\[[\\w,'.-]+]|atom,\\w+)}")) {
            return "="
                    + term.substring("{enum,".length())
                            .replaceAll("[\\[\\]}']", "")
                            .replace(",", "|=");
        }
        return switch (term) {
            case "boolean" -> "=true|=false";
            case "flag" -> "=on|=off";
            case "integer", "byte", "port" -> "integer";
            case "{integer,positive}" -> "integer 1..";
            case "{integer,non_negative}" -> "integer 0..";
            case "float" -> "number";
            case "bytesize" -> "cuttlefish-size";
            default -> term.startsWith("{duration,") ? "cuttlefish-duration" : JarTypes.ANY;
        };
    }
}
