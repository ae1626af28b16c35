import java.sql.SQLException;
import java.util.*;
import java.util.regex.Pattern;

/** Checks that a capture's tables stream, and notices the changes for which PostgreSQL or Debezium sends no event. */
record Tables(Database database) {
    /** A table and its partitions. */
    private static final String PARTS = "(SELECT t.id::oid UNION SELECT relid::oid FROM pg_partition_tree(t.id))";

    /** A rewrite keeps the order of the rows, so old ones are among the first. */
    private static final String SAMPLE = "(SELECT xmin, cmin FROM ONLY %s LIMIT 10000) r";

    /** Throws unless each table exists and streams. */
    void check() throws Difference, SQLException {
        for (String table : database.tables("anonymous")) {
            throw Difference.failure(
                    "the table " + table + " has no usable replica identity, so publishing it would make UPDATE and DELETE fail",
                    "give it a primary key or REPLICA IDENTITY FULL, without a generated column",
                    15);
        }
        for (String table : database.tables("unlogged")) {
            throw Difference.failure(table + " is not a logged table", "remove it from .captures(...)", 0);
        }
        checkKinds("%");
        for (String table : database.tables("missing")) {
            throw Difference.error("the table " + table + " does not exist", "run its migration; the CronJob then starts its capture", 180);
        }
    }

    /** Only two kinds are known to stream: a logged heap table without children, and a partitioned table that consists of such. */
    void checkKinds(String state) throws Difference, SQLException {
        String hypertables = database.column("SELECT 1 WHERE to_regclass('_timescaledb_catalog.hypertable') IS NOT NULL").isEmpty()
                ? "false"
                : "t.name IN (SELECT schema_name || '.' || table_name FROM _timescaledb_catalog.hypertable)";
        List<String> refused = database.column("""
                WITH declared AS MATERIALIZED (SELECT * FROM {schema}.tables())
                SELECT name || ' ' || reason FROM (SELECT t.name, CASE
                  WHEN %s THEN 'is a hypertable, whose rows are in chunks'
                  WHEN c.relkind = 'r' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid) THEN 'has inheritance children'
                  WHEN c.relispartition AND EXISTS (SELECT FROM pg_partition_ancestors(t.id) WHERE relid <> t.id AND relid IN (SELECT id FROM declared))
                    THEN 'is a partition of another captured table, whose topic gets its changes'
                  WHEN EXISTS (SELECT FROM %s parts (id) JOIN pg_class part ON part.oid = parts.id LEFT JOIN pg_am ON pg_am.oid = part.relam
                    WHERE part.relkind <> 'p' AND NOT (part.relkind = 'r' AND part.relpersistence = 'p' AND amname = 'heap'))
                    THEN 'has rows outside logged heap tables, such as in a foreign or unlogged partition'
                  END reason FROM declared t JOIN pg_class c ON c.oid = t.id WHERE t.state LIKE ?) kinds
                WHERE reason IS NOT NULL ORDER BY 1""".formatted(hypertables, PARTS), state);
        if (!refused.isEmpty()) {
            throw Difference.failure("changes would be missing, because the table " + String.join(", and the table ", refused),
                    "remove it from .captures(...), or name the plain tables that have its rows", 0);
        }
    }

    /** A misspelt column would stay in the events, or be missing there. */
    void checkColumns() throws SQLException {
        for (String key : List.of("column.include.list", "column.exclude.list")) {
            String list = database.connector().setting(key);
            List<String> columns = list.isBlank() || list.contains("${") ? List.of() : database.column(
                    "SELECT name || '.' || attname FROM {schema}.tables() JOIN pg_attribute ON attrelid = id WHERE attnum > 0 AND NOT attisdropped");
            for (String item : columns.isEmpty() ? new String[0] : list.strip().split("\\s*(?<!\\\\),\\s*")) {
                if (!item.contains(database.name()) && columns.stream().noneMatch(Pattern.compile(item, Pattern.CASE_INSENSITIVE).asMatchPredicate())) {
                    database.connector().add(Difference.warning("'" + item + "' in its " + key + " matches no column", "write schema.table.column", 0));
                }
            }
        }
    }

    /** Compares each table's files with those of the last run, and records a gap until a person confirms it. */
    void watch() throws SQLException {
        // Rows that are older than this were in the files that are read next.
        String horizon = database.column("SELECT pg_snapshot_xmin(pg_current_snapshot())").get(0);
        for (List<String> row : database.rows("""
                SELECT * FROM (SELECT p.name, p.files, p.horizon, (
                  SELECT coalesce(string_agg(part.oid || '=' || pg_relation_filenode(part.oid), ' ' ORDER BY part.oid), '')
                  FROM %s parts (id) JOIN pg_class part ON part.oid = parts.id WHERE part.relkind = 'r') present, t.id::oid
                FROM {schema}.published p JOIN {schema}.tables() t USING (name) WHERE t.state = 'published') tables
                WHERE files IS DISTINCT FROM present""".formatted(PARTS))) {
            String gap = row.get(1) == null ? "" : gap(row.get(4), files(row.get(1)), files(row.get(3)), row.get(2));
            database.rows("UPDATE {schema}.published SET files = ?, horizon = ?::xid8, has_gap = has_gap OR ? <> '', gap = coalesce(nullif(?, ''), gap) WHERE name = ?",
                    row.get(3), horizon, gap, gap, row.get(0));
        }
        database.rows("UPDATE {schema}.published SET horizon = ?::xid8", horizon);
    }

    private static Map<String, String> files(String list) {
        Map<String, String> files = new HashMap<>();
        list.lines().flatMap(line -> Arrays.stream(line.split(" "))).forEach(each -> files.put(each.split("=")[0], each));
        return files;
    }

    /** Returns the kind of gap; empty for none. */
    private String gap(String table, Map<String, String> before, Map<String, String> now, String horizon) throws SQLException {
        // With an explicit value, the user has chosen to publish or to ignore TRUNCATE.
        boolean reportsRemoval = database.connector().setting("skipped.operations").isBlank();
        String gap = reportsRemoval && !now.keySet().containsAll(before.keySet()) ? "detached" : "";
        for (String part : now.keySet()) {
            if (!before.containsKey(part) && hadRows(part, table)) {
                return "attached";
            }
            // VACUUM FULL and CLUSTER write a new file too, but their rows keep their transaction IDs.
            if (reportsRemoval && before.containsKey(part) && !before.get(part).equals(now.get(part))
                    && database.column("SELECT 1 FROM " + sample(part) + " WHERE age(r.xmin) > age(?::xid8::xid) LIMIT 1", horizon).isEmpty()) {
                gap = "truncated";
            }
        }
        return gap;
    }

    /** Whether a new partition has rows from before it was attached. No other transaction sees a table before its own has committed. */
    private boolean hadRows(String part, String table) throws SQLException {
        return !database.column("SELECT 1 FROM " + sample(part) + """
                , pg_inherits i, pg_attribute created
                WHERE i.inhrelid IN (SELECT relid FROM pg_partition_ancestors(created.attrelid)) AND i.inhrelid <> ?::oid
                  AND created.attrelid = ?::oid AND created.attname = 'ctid'
                  AND (r.xmin = i.xmin AND r.cmin::text::bigint < i.cmin::text::bigint OR age(r.xmin) > age(i.xmin) AND NOT created.xmin = i.xmin)
                LIMIT 1""", table, part).isEmpty();
    }

    private String sample(String part) throws SQLException {
        return SAMPLE.formatted(database.column("SELECT ?::oid::regclass", part).get(0));
    }

    /** Adds a difference for each gap that nobody has confirmed. */
    void reportGaps() throws SQLException {
        for (List<String> row : database.rows("SELECT name, coalesce(gap, '') FROM {schema}.published WHERE has_gap ORDER BY 1")) {
            String confirm = "UPDATE {schema}.published SET has_gap = false WHERE name = '" + row.get(0) + "'";
            String check = "check its consumers, and confirm with: " + database.command(confirm);
            String routine = "if that is routine, set the connector's skipped.operations to t. Then " + check;
            String table = "the table " + row.get(0);
            database.connector().add(switch (row.get(1)) {
                case "truncated" -> Difference.error(table + " was truncated or rewritten, and its topic has no event for that", routine, 0);
                case "detached" -> Difference.error(table + " has lost a partition, and its topic has no event for those rows", routine, 0);
                case "attached" -> Difference.error(table + " has got a partition with rows, which are missing in its topic",
                        "copy its rows again: " + database.command("SELECT {schema}.snapshot('" + row.get(0) + "'); " + confirm), 0);
                default -> Difference.error(table + " was replaced. Its rows are copied again, but the changes in between are missing", check, 0);
            });
        }
    }
}
