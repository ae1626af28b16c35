package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Options;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An extension in one database. */
public record Extension(String database, String name) {
    public static final String PRELOAD = "shared_preload_libraries";
    public static final String CRON = "pg_cron";
    public static final String CRON_DATABASE = "cron.database_name";

    /** Returns the stack's extensions, sorted. */
    static List<Extension> of(Options options) {
        return options.values(PostgreSqlOptions.EXTENSION).stream()
                .distinct()
                .sorted(Comparator.comparing(Extension::database).thenComparing(Extension::name))
                .toList();
    }

    /** Returns the libraries that the server must load at its start, in order. */
    public List<String> libraries() {
        return librariesOf(name);
    }

    /** Returns the {@link #libraries} of the extension with this name. */
    public static List<String> librariesOf(String name) {
        return switch (name) {
            case "pg_stat_kcache" -> List.of("pg_stat_statements", name);
            case "pldbgapi" -> List.of("plugin_debugger");
            case CRON,
                    "logerrors",
                    "pg_auth_mon",
                    "pg_qualstats",
                    "pg_stat_monitor",
                    "pg_stat_statements",
                    "pg_textsearch",
                    "pgaudit",
                    "pglogical",
                    "timescaledb",
                    "vchord",
                    "vectors" -> List.of(name);
            default -> List.of();
        };
    }

    /** Returns the value of {@link #PRELOAD}: that of {@code config}, followed by the libraries that it lacks. */
    public static String preloaded(Options options) {
        // With an empty item, PostgreSQL would load no library at all.
        String custom = Arrays.stream(PostgreSqlConfig.custom(options)
                        .getOrDefault(PRELOAD, "")
                        .split(",", -1))
                .filter(item -> !item.isBlank())
                .collect(Collectors.joining(","));
        List<String> listed = librariesIn(custom);
        // By name, so that the same extension in another database restarts no pod.
        List<String> missing = of(options).stream()
                .sorted(Comparator.comparing(Extension::name))
                .flatMap(extension -> extension.libraries().stream())
                .filter(library -> !listed.contains(library))
                .distinct()
                .toList();
        return missing.isEmpty() ? custom : (listed.isEmpty() ? "" : custom + ",") + String.join(",", missing);
    }

    /** Splits a value of {@link #PRELOAD}. */
    public static List<String> librariesIn(String value) {
        return Arrays.stream(value.split(",", -1))
                .map(item -> item.strip().replace("\"", "").replaceAll("^\\$libdir/|\\.so$", ""))
                .filter(library -> !library.isEmpty())
                .toList();
    }

    /** Adds the parameters that the extension needs besides its libraries. */
    void addTo(Map<String, String> parameters) {
        if (name.equals(CRON)) {
            parameters.put(CRON_DATABASE, database);
            // Otherwise each job would need a password for localhost.
            parameters.put("cron.use_background_workers", "on");
        }
    }
}
