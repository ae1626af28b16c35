package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports parameters of a library that must be preloaded, and is not. Other prefixes pass: they belong to an application, or to a
 * library that PostgreSQL loads on first use.
 */
public final class PreloadValidator extends ChecksBase {
    static final Rule NOT_LOADED = Rule.warning(
            "postgres-library-not-loaded",
            "PostgreSQL accepts any parameter with a dot in its name, and ignores it until its library is loaded",
            "PostgreSQL documentation: Customized Options");

    /** The libraries that {@code .extension} does not preload, and that must be loaded when the server starts. */
    private static final List<String> PER_SERVER =
            List.of("auth_delay", "pg_failover_slots", "pg_partman_bgw", "pg_prewarm", "sepgsql");

    /** The libraries that also work if each session loads them. */
    private static final List<String> PER_SESSION =
            List.of("auto_explain", "basebackup_to_shell", "passwordcheck", "pg_hint_plan", "pgextwlist");

    /** A value that disables a feature is true without the library too. */
    private static final String DISABLED = "(?i)off|false|no|none|-1";

    private final Map<String, String> parameters;

    public PreloadValidator(Settings settings, Report report) {
        super(settings, report);
        parameters = PostgreSqlConfig.custom(settings.options());
    }

    public void run() {
        Set<String> checked = new HashSet<>();
        for (Setting<KeyValue> line : settings.options().given(PostgreSqlOptions.CONFIG)) {
            String key = line.get().key();
            String library = libraryOf(key);
            if (needsPreload(library)
                    && !line.get().value().matches(DISABLED)
                    && checked.add(library)
                    && !isLoaded(library)) {
                add(
                        NOT_LOADED,
                        line,
                        key + " has no effect, because the library " + library + " is not loaded",
                        fix(library));
            }
        }
    }

    /** Returns the library that the parameter's prefix names; empty if it has no prefix. */
    private static String libraryOf(String parameter) {
        String prefix = parameter.substring(0, Math.max(0, parameter.indexOf('.')));
        return switch (prefix) {
            case "cron" -> Extension.CRON;
            case "extwlist" -> "pgextwlist";
            default -> prefix;
        };
    }

    private static boolean needsPreload(String library) {
        return isOfExtension(library) || PER_SERVER.contains(library) || PER_SESSION.contains(library);
    }

    private static boolean isOfExtension(String library) {
        return Extension.librariesOf(library).contains(library);
    }

    private boolean isLoaded(String library) {
        List<String> loaded = new ArrayList<>(Extension.librariesIn(Extension.preloaded(settings.options())));
        if (PER_SESSION.contains(library)) {
            loaded.addAll(listedIn("session_preload_libraries"));
            loaded.addAll(listedIn("local_preload_libraries"));
        }
        return loaded.stream().anyMatch(path -> ("/" + path).endsWith("/" + library));
    }

    private List<String> listedIn(String parameter) {
        return Extension.librariesIn(parameters.getOrDefault(parameter, ""));
    }

    /** Returns the call that loads the library. It repeats the listed libraries, because a second call replaces the first. */
    private String fix(String library) {
        if (isOfExtension(library)) {
            return "call .extension(database, \"" + library + "\"), or remove the parameter";
        }
        List<String> all = new ArrayList<>(listedIn(Extension.PRELOAD));
        all.add(library);
        return "call .config(\"" + Extension.PRELOAD + "\", \"" + String.join(",", all)
                + "\"), or remove the parameter";
    }
}
