package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the extensions and the preloaded libraries. Only the contents of the default image are known. */
public final class ExtensionValidator extends ChecksBase {
    private static final String SOURCE = "timescale/timescaledb-docker-ha Dockerfile";
    static final Rule UNKNOWN =
            Rule.warning("postgres-extension-unknown", "the Job that creates the extension would fail", SOURCE);
    static final Rule UNKNOWN_LIBRARY =
            Rule.warning("postgres-library-unknown", "PostgreSQL does not start without a preloaded library", SOURCE);
    static final Rule NO_DATABASE = Rule.warning(
            "postgres-extension-without-database",
            "the Job skips an extension until its database exists",
            "statefulstack");

    /** PostgreSQL's own, and then those of the packages that the image adds. */
    private static final String EXTENSIONS = """
            amcheck autoinc bloom btree_gin btree_gist citext cube dblink dict_int dict_xsyn earthdistance file_fdw
            fuzzystrmatch hstore insert_username intagg intarray isn lo ltree moddatetime pageinspect pg_buffercache
            pg_freespacemap pg_prewarm pg_stat_statements pg_surgery pg_trgm pg_visibility pg_walinspect pgcrypto
            pgrowlocks pgstattuple plpgsql postgres_fdw refint seg sslinfo tablefunc tcn tsm_system_rows tsm_system_time
            unaccent uuid-ossp xml2 plperl plperlu bool_plperl bool_plperlu hstore_plperl hstore_plperlu jsonb_plperl
            jsonb_plperlu plpython3u hstore_plpython3u jsonb_plpython3u ltree_plpython3u
            address_standardizer address_standardizer_data_us h3 h3_postgis hll hypopg logerrors orafce pg_auth_mon
            pg_cron pg_qualstats pg_repack pg_stat_kcache pg_uuidv7 pgaudit pglogical pglogical_origin pgpcre pgq pgrouting pgtap
            pldbgapi postgis postgis_raster postgis_sfcgal postgis_tiger_geocoder postgis_topology roaringbitmap rum semver timescaledb
            unit vchord vector vectorscale
            """;

    /** The libraries that work by being loaded, and have no extension. */
    private static final String MODULES =
            "auth_delay auto_explain basebackup_to_shell passwordcheck pg_overexplain pgextwlist sepgsql";

    /** The libraries that do not have the name of an extension. */
    private static final String LIBRARIES =
            MODULES + " basic_archive pgoutput plpython3 plugin_debugger postgis-3 test_decoding wal2json";

    private final @Nullable ImageReference image;

    public ExtensionValidator(Settings settings, Report report) {
        super(settings, report);
        image = settings.imageReference();
    }

    public void run() {
        String cron = PostgreSqlConfig.custom(settings.options()).get(Extension.CRON_DATABASE);
        for (Setting<Extension> call : settings.options().given(PostgreSqlOptions.EXTENSION)) {
            Extension extension = call.get();
            if (!PostgreSqlValidator.isName(extension.database())
                    || !PostgreSqlValidator.isName(extension.name())
                    || extension.database().equals("template0")) {
                add(
                        PostgreSqlValidator.ILLEGAL,
                        call,
                        "this is no name of a database and an extension",
                        "write names such as \"orders\", \"vector\"");
                continue;
            }
            inImage(UNKNOWN, call, extension.name(), "");
            database(call);
            if (extension.name().equals(Extension.CRON)) {
                cron = cron == null ? extension.database() : cron;
                if (!cron.equals(extension.database())) {
                    add(
                            PostgreSqlValidator.ILLEGAL,
                            call,
                            "pg_cron can be in only one database, and is in " + cron,
                            "remove the call, and schedule the jobs with cron.schedule_in_database");
                }
            }
        }
        for (Setting<KeyValue> line : settings.options().given(PostgreSqlOptions.CONFIG)) {
            // A value in single quotes has its own finding.
            if (line.get().key().equals(Extension.PRELOAD)
                    && !line.get().value().startsWith("'")) {
                Extension.librariesIn(line.get().value()).stream()
                        .filter(library -> !library.contains("/"))
                        .forEach(library -> inImage(UNKNOWN_LIBRARY, line, library, LIBRARIES));
            }
        }
    }

    private void inImage(Rule rule, Setting<?> call, String name, String others) {
        Version version = image == null ? null : image.version();
        if (image == null || version == null || !image.lastSegment().equals("timescaledb-ha")) {
            return;
        }
        String ofTag = (version.major() < 17 ? " adminpack old_snapshot" : " pg_textsearch")
                + (version.major() < 18 ? " pg_stat_monitor vectors" : " pg_logicalinspect")
                + (image.bareTag().contains("-oss") ? "" : " timescaledb_toolkit");
        List<String> known = List.of((EXTENSIONS + others + ofTag).split("\\s+", -1));
        if (known.contains(name)) {
            return;
        }
        if (List.of(MODULES.split(" ", -1)).contains(name)) {
            add(
                    rule,
                    call,
                    "'" + name + "' is a library, not an extension",
                    "load it with .config(\"" + Extension.PRELOAD + "\", \"" + name + "\")");
            return;
        }
        // Projects such as pgvector have a prefix that their extensions lack.
        String bare = name.toLowerCase(Locale.ROOT).replaceFirst("^pg_?", "");
        String meant = known.contains(bare) ? bare : Nearest.to(name, known);
        add(
                rule,
                call,
                "the image of PostgreSQL " + version.major() + " has no '" + name + "'",
                meant.isEmpty()
                        ? "remove it, or set .image to a custom image that has it, as the PostgreSQL page shows"
                        : "did you mean " + meant + "?");
    }

    private void database(Setting<Extension> call) {
        Set<String> databases = PostgreSqlLogins.declaredDatabases(settings);
        databases.addAll(List.of("postgres", "template1"));
        String wanted = call.get().database();
        if (!databases.contains(wanted)) {
            String meant = Nearest.to(wanted, databases);
            add(
                    NO_DATABASE,
                    call,
                    "the stack declares no database '" + wanted + "'",
                    meant.isEmpty()
                            ? "name the database of a .login, of an application that .uses the stack, or of .database"
                            : "did you mean " + meant + "?");
        }
    }
}
