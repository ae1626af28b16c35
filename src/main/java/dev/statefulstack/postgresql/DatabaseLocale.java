package dev.statefulstack.postgresql;

import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Options;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The locale with which the Job creates a database.
 *
 * @param provider {@link #LIBC} or {@link #ICU}
 */
record DatabaseLocale(String database, String provider, String name) {
    static final Option<DatabaseLocale> OPTION = Option.of("locale");
    static final String LIBC = "libc";
    static final String ICU = "icu";

    /** Returns null if an argument is null, which a finding reports. */
    static @Nullable DatabaseLocale of(@Nullable String database, String provider, @Nullable String name) {
        return database == null || name == null ? null : new DatabaseLocale(database, provider, name);
    }

    static Map<String, DatabaseLocale> byDatabase(Options options) {
        Map<String, DatabaseLocale> locales = new TreeMap<>();
        options.values(OPTION).forEach(locale -> locales.put(locale.database, locale));
        return locales;
    }
}
