package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The locale with which the Job creates a database.
 *
 * @param provider {@link #LIBC} or {@link #ICU}
 */
public record DatabaseLocale(String database, String provider, String name) {
    public static final Option<DatabaseLocale> OPTION = Option.of("locale");
    public static final String LIBC = "libc";
    public static final String ICU = "icu";

    /** Returns null if an argument is null, which a finding reports. */
    public static @Nullable DatabaseLocale of(@Nullable String database, String provider, @Nullable String name) {
        return database == null || name == null ? null : new DatabaseLocale(database, provider, name);
    }

    static Map<String, DatabaseLocale> byDatabase(Options options) {
        Map<String, DatabaseLocale> locales = new TreeMap<>();
        options.values(OPTION).forEach(locale -> locales.put(locale.database, locale));
        return locales;
    }
}
