package dev.statefulstack.internal.lint.settings;

import dev.statefulstack.internal.text.values.GoDuration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * How servers spell numbers, sizes and durations. Where versions differ, a notation accepts what any of them does. The
 * sources are Patroni's utils.py, Cuttlefish's parsers, RabbitMQ's rabbit.schema, and probes of the other servers' parsers
 * (see src/settings/make.sh).
 */
enum Notation {
    INTEGER("[+-]?\\d+", "", "an integer"),
    YAML_INTEGER("[+-]?(\\d[\\d_:]*|0[xbo][\\p{XDigit}_]+)", "", "an integer"),
    OCTAL("[+-]?[0-7]+", "", "an octal number"),
    NUMBER(
            "(?i)[+-]?((\\d[\\d_]*\\.?\\d*|\\.\\d+)(e[+-]?\\d+)?[df]?|\\.?(nan|inf|infinity)|0x\\S+p\\S+)",
            "",
            "a number"),
    PERCENT("[+-]?[\\d.]+ *%", "", "a percentage"),
    POSTGRESQL_INTEGER("[+-]?(0[xX]\\p{XDigit}+|DECIMAL) *(UNIT)?", "", "an integer"),
    POSTGRESQL_REAL("[+-]?DECIMAL *(UNIT)?", "", "a number"),
    REDIS_SIZE("(?i)\\d*(UNIT)?|\\d+[kmg]", "b,kb,mb,gb", "a size"),
    /** Each setting has its own units. */
    CASSANDRA("\\d+(UNIT)", "", "an integer"),
    ELASTICSEARCH_SIZE("(?i)-1|0|[+-]?DECIMAL *(UNIT|[kmgtp])", "b,kb,mb,gb,tb,pb", "a size"),
    ELASTICSEARCH_TIME(
            "-0*1|0+|[+-]?\\d+ *(m|(?i:nanos|micros|ms|[shd]))", "nanos,micros,ms,s,m,h,d", "a whole duration"),
    CUTTLEFISH_SIZE("[+-]?DECIMAL(UNIT|[kmg]b)?", "KB,MB,GB", "a size"),
    CUTTLEFISH_DURATION("0|([\\d.]+(UNIT|f))++", "ms,s,m,h,d,w", "a duration"),
    /** {@link GoDuration} has the form. */
    GO_DURATION("", "ms,s,m,h", "a duration"),
    RABBITMQ_SIZE("(?i)DECIMAL([kmgtp]i?b?)?", "KiB,MiB,GiB,TiB", "a size");

    private static final String DECIMAL = "(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+)?";

    private final String form;
    private final String units;
    private final String description;

    Notation(String form, String units, String description) {
        this.form = form;
        this.units = units;
        this.description = description;
    }

    /** @param name as the lists of types spell it, such as {@code redis-size} */
    static Notation named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    boolean isPostgreSql() {
        return this == POSTGRESQL_INTEGER || this == POSTGRESQL_REAL;
    }

    /**
     * The units of a setting, from the smallest to the largest.
     *
     * @param listed what the list of types has: PostgreSQL's base unit, Cassandra's units, or nothing
     */
    List<String> units(String listed) {
        String all = listed.isEmpty() ? units : listed;
        if (isPostgreSql() && !listed.isEmpty()) {
            all = listed.endsWith("B") ? "B,kB,MB,GB,TB" : "us,ms,s,min,h,d";
        }
        return all.isEmpty() ? List.of() : List.of(all.split(",", -1));
    }

    boolean matches(String value, List<String> units) {
        if (this == GO_DURATION) {
            return GoDuration.parse(value) != null;
        }
        return Pattern.matches(form.replace("DECIMAL", DECIMAL).replace("UNIT", String.join("|", units)), value);
    }

    String description() {
        return description;
    }
}
