package dev.statefulstack.internal.lint.settings;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives {@link ValueType}s from the definitions in the servers' jars. Each is then compared with the server's own parser,
 * and dropped if it refuses a sample that the server accepts.
 */
final class JarTypes {
    static final String ANY = "any";

    private static final String NONSENSE = "nonsense";

    private static final List<String> SAMPLES = List.of(
            ("nonsense|true|false|TRUE|False|yes|no|on|off|y|n|auto|none|null|unlimited|0|1|-1|+1|00|-01|010|7|100|1000|65536|16777216|1_000|0x10"
                            + "|1e3|1.0|0.5|.5|2147483648|7d|7D|1w|1h|5m|5M|5min|30s|30S|30 s|1.5s|500ms|500MS|-1ms|0s|1us|1micros|1nanos|10%|92%"
                            + "|0.5%|1b|-1b|1B|1k|64kb|64KiB|512m|512mb|512MB|512 mb|512Mi|512MiB|512mib|1g|1.5gb|1GiB|1tb|1p|64MiB/s|64MB/s")
                    .split("\\|"));

    /** A server's parser of one setting. */
    private interface Parser {
        void parse(String value) throws ReflectiveOperationException;

        /** The messages of the whole chain of exceptions; null where the value is accepted. */
        default @Nullable String refusal(String value) throws ReflectiveOperationException {
            try {
                parse(value);
                return null;
            } catch (InvocationTargetException e) {
                StringBuilder messages = new StringBuilder();
                for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
                    messages.append(cause).append('\n');
                }
                return messages.toString();
            }
        }
    }

    /** Cassandra parses by the class of a field, and slowly, so only the first field of a class gets all samples. */
    private static final Map<Class<?>, String> CASSANDRA_TYPES = new HashMap<>();

    private JarTypes() {}

    private static String verified(String type, Parser parser) throws ReflectiveOperationException {
        return verified(type, parser, SAMPLES);
    }

    private static String verified(String type, Parser parser, List<String> samples)
            throws ReflectiveOperationException {
        if (type.equals(ANY)) {
            return ANY;
        }
        ValueType ours = new ValueType(type);
        boolean acceptsAny = false;
        for (String sample : Stream.concat(
                        samples.stream(),
                        Stream.of(type.replaceAll("list:|[=~]", "").split("\\|")))
                .toList()) {
            if (!(acceptsAny && ours.accepts(sample)) && parser.refusal(sample) == null) {
                if (!ours.accepts(sample)) {
                    return ANY;
                }
                acceptsAny = true;
            }
        }
        // A parser that refuses everything confirms nothing.
        return acceptsAny ? type : ANY;
    }

    /** @param key a {@code ConfigDef.ConfigKey} */
    static String kafka(Object key) throws ReflectiveOperationException {
        Object type = field(key, "type");
        Object validator = key.getClass().getField("validator").get(key);
        String validation = validator == null ? "" : validator.getClass().getSimpleName();
        String definition = switch (type.toString()) {
            case "BOOLEAN" -> "~true|~false";
            case "SHORT" -> "integer " + range(validator, Short.MIN_VALUE, Short.MAX_VALUE);
            case "INT" -> "integer " + range(validator, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case "LONG" -> "integer " + range(validator, Long.MIN_VALUE, Long.MAX_VALUE);
            case "DOUBLE" -> validation.equals("Range") ? "number " + range(validator, "", "") : "number";
            default ->
                switch (validation) {
                    case "ValidString" -> words("", "=", field(validator, "validStrings"));
                    case "CaseInsensitiveValidString" -> words("", "~", field(validator, "validStrings"));
                    case "ValidList" -> words("list:", "=", field(field(validator, "validString"), "validStrings"));
                    default -> ANY;
                };
        };
        Class<?> definitions = key.getClass().getEnclosingClass();
        Method parse = definitions.getMethod("parseType", String.class, Object.class, type.getClass());
        Method validate =
                key.getClass().getField("validator").getType().getMethod("ensureValid", String.class, Object.class);
        return verified(definition, value -> {
            Object parsed = parse.invoke(null, "name", value, type);
            if (validator != null) {
                validate.invoke(validator, "name", parsed);
            }
        });
    }

    private static String range(@Nullable Object validator, Object least, Object most)
            throws ReflectiveOperationException {
        boolean isRange =
                validator != null && validator.getClass().getSimpleName().equals("Range");
        Object min = isRange ? field(validator, "min") : null;
        Object max = isRange ? field(validator, "max") : null;
        return (min == null ? least : min) + ".." + (max == null ? most : max);
    }

    /** @param type of the field of {@code Config} */
    static String cassandra(ClassLoader jars, String name, Class<?> type) throws ReflectiveOperationException {
        // What the server does with -Dcassandra.settings.NAME=VALUE.
        Method update = jars.loadClass("org.apache.cassandra.config.YamlConfigurationLoader")
                .getMethod("updateFromMap", Map.class, boolean.class, Object.class);
        Class<?> config = jars.loadClass("org.apache.cassandra.config.Config");
        Object target = config.getConstructor().newInstance();
        Parser parser = value -> update.invoke(null, new HashMap<>(Map.of(name, value)), false, target);
        String ofClass = CASSANDRA_TYPES.get(type);
        if (ofClass != null) {
            // Old names have converters, which may accept more.
            return verified(ofClass, parser, List.of(NONSENSE, "7", "-1", "0d", "0GiB", "0MiB/s"));
        }
        String definition = switch (type.getSimpleName()) {
            case "boolean", "Boolean" -> "~true|~false|~yes|~no|~on|~off";
            case "int", "Integer", "long", "Long" -> "yaml-integer";
            case "double", "Double", "float", "Float" -> "number";
            default -> type.isEnum() ? constants(type, parser) : ANY;
        };
        if (type.getName().matches(".*\\.(Duration|DataStorage|DataRate)Spec\\$.*")) {
            List<String> units = new ArrayList<>();
            for (String unit : "ns us µs ms s m h d B KiB MiB GiB B/s KiB/s MiB/s".split(" ", -1)) {
                if (parser.refusal("0" + unit) == null) {
                    units.add(unit);
                }
            }
            definition = units.isEmpty() ? ANY : "cassandra " + String.join(",", units);
        }
        definition = verified(definition, parser);
        if (!definition.equals(ANY)) {
            CASSANDRA_TYPES.put(type, definition);
        }
        return definition;
    }

    /** A setting has a function as its parser, so its type shows only in how it refuses a value. */
    static String elasticsearch(ClassLoader jars, Object setting) throws ReflectiveOperationException {
        Class<?> settings = jars.loadClass("org.elasticsearch.common.settings.Settings");
        Class<?> type = jars.loadClass("org.elasticsearch.common.settings.Setting");
        Object name = type.getMethod("getKey").invoke(setting);
        Method get = type.getMethod("get", settings);
        Parser parser = value -> {
            Object builder = settings.getMethod("builder").invoke(null);
            builder.getClass().getMethod("put", String.class, String.class).invoke(builder, name, value);
            get.invoke(setting, builder.getClass().getMethod("build").invoke(builder));
        };
        String refusal = parser.refusal(NONSENSE);
        if (refusal == null) {
            return ANY;
        }
        Object standard;
        try {
            standard = get.invoke(setting, settings.getField("EMPTY").get(null));
        } catch (InvocationTargetException e) {
            return ANY;
        }
        String definition = ANY;
        if (standard instanceof Boolean && refusal.contains("only [true] or [false]")) {
            definition = "=true|=false";
        } else if (refusal.contains("as a time value")) {
            definition = "elasticsearch-time";
        } else if (refusal.contains("as a size in bytes")) {
            boolean takesPercent =
                    parser.refusal("10%") == null || parser.refusal("92%") == null || parser.refusal("99%") == null;
            definition = takesPercent ? "elasticsearch-size|percent" : "elasticsearch-size";
            // Watermarks also take a ratio.
            definition += parser.refusal("1") == null || parser.refusal("0.5") == null || parser.refusal("0.92") == null
                    ? "|number 0..1"
                    : "";
        } else if (standard instanceof Enum<?> constant) {
            definition = constants(constant.getDeclaringClass(), parser);
        } else if (refusal.contains("NumberFormatException")) {
            if (standard instanceof Integer || standard instanceof Long) {
                definition = "integer";
            } else if (standard instanceof Double || standard instanceof Float) {
                definition = "number";
            }
        }
        return verified(definition, parser);
    }

    /** Only where the parser is the enum's own {@code valueOf}: others may know aliases. */
    private static String constants(Class<?> type, Parser parser) throws ReflectiveOperationException {
        String refusal = String.valueOf(parser.refusal(NONSENSE));
        if (!refusal.contains("No enum constant") && !refusal.contains("Unable to find enum value")) {
            return ANY;
        }
        List<String> names = new ArrayList<>();
        boolean inAnyCase = true;
        for (Object constant : type.getEnumConstants()) {
            String name = ((Enum<?>) constant).name();
            names.add(name);
            inAnyCase &= !String.valueOf(parser.refusal(swapCase(name))).matches("(?s).*(No enum|Unable to find).*");
        }
        return words("", inAnyCase ? "~" : "=", names);
    }

    private static String swapCase(String name) {
        char first = name.charAt(0);
        return (Character.isUpperCase(first) ? Character.toLowerCase(first) : Character.toUpperCase(first))
                + name.substring(1);
    }

    private static String words(String prefix, String mark, Object words) {
        TreeSet<String> sorted = new TreeSet<>();
        ((Collection<?>) words).forEach(word -> sorted.add(String.valueOf(word)));
        return sorted.isEmpty()
                ? ANY
                : sorted.stream()
                        .map(word -> mark + (mark.equals("~") ? word.toLowerCase(Locale.ROOT) : word))
                        .collect(Collectors.joining("|", prefix, ""));
    }

    private static Object field(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }
}
