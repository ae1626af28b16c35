import java.sql.SQLException;
import java.util.*;
import java.util.regex.Pattern;

/** Checks that a capture's tables stream, and notices the changes for which PostgreSQL or Debezium sends no event. */
record Tables(Database database) {
    /** A table and its partitions. */
    private static final String PARTS = "(SELECT t.id::oid UNION SELECT relid::oid FROM pg_partition_tree(t.id))";

    /** A rewrite keeps the order of the rows, so old ones are among the first. */
    private static final String SAMPLE = "(SELECT xmin, cmin FROM ONLY %s LIMIT 10000) r";

    /** With an explicit value, the user has chosen to get this placeholder for unchanged long values. */
    private static final String PLACEHOLDER = "unavailable.value.placeholder";

    private static final String LOCK_NOT_AVAILABLE = "55P03";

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

    private boolean wantsLongValues() {
        return database.connector().setting(PLACEHOLDER).isBlank();
    }

    /** Sets REPLICA IDENTITY FULL where events need it for long values, and takes it back elsewhere. Each table is a transaction. */
    void setIdentities() throws SQLException {
        String wanted = "SELECT id FROM {schema}.toasted() WHERE " + wantsLongValues();
        try {
            for (String part : database.column(
                    "SELECT id::oid FROM (" + wanted + " AND kind = 'd' AND {schema}.obstacle(id) IS NULL) parts ORDER BY 1")) {
                database.column("SELECT {schema}.set_full_identity(?::oid)", part);
            }
            for (String part : database.column("SELECT id::oid FROM {schema}.full_identities WHERE id NOT IN (" + wanted + ")")) {
                database.column("SELECT {schema}.reset_identity(?::oid)", part);
            }
        } catch (SQLException e) {
            // A busy table must not hold up the capture. reportPlaceholders names it, and the next run tries again.
            if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    /** Adds a difference for each table whose UPDATE events can lack a long value. */
    void reportPlaceholders() throws SQLException {
        String accept = "set the connector's " + PLACEHOLDER + " to a string that its consumers recognize";
        for (List<String> row : database.rows("""
                SELECT DISTINCT name, coalesce({schema}.obstacle(id), CASE WHEN kind = 'i' THEN 'has an index as its replica identity' END)
                FROM {schema}.toasted() WHERE kind <> 'f' AND %s ORDER BY 1""".formatted(wantsLongValues()))) {
            String what = "UPDATE events of the table " + row.get(0) + " lack unchanged long values, because ";
            database.connector().add(row.get(1) == null
                    ? Difference.error(what + "other transactions keep the Job from setting REPLICA IDENTITY FULL",
                            "end the long transactions on captured tables; the CronJob tries again", 30)
                    : Difference.warning(what + "it " + row.get(1), "change the table, or " + accept, 0));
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
        // A major upgrade writes the catalog again, and changes this ID.
        String cluster = database.column("SELECT system_identifier FROM pg_control_system()").get(0) + ":";
        for (List<String> row : database.rows("""
                SELECT * FROM (SELECT p.name, p.files, p.horizon, ? || (
                  SELECT coalesce(string_agg(concat_ws('=', ' ' || part.oid, pg_relation_filenode(part.oid),
                    (SELECT max(xmin::text) FROM pg_inherits WHERE inhrelid = part.oid AND inhrelid <> t.id)), '' ORDER BY part.oid), '')
                  FROM %s parts (id) JOIN pg_class part ON part.oid = parts.id WHERE part.relkind = 'r') present, t.id::oid
                FROM {schema}.published p JOIN {schema}.tables() t USING (name) WHERE t.state = 'published') tables
                WHERE files IS DISTINCT FROM present""".formatted(PARTS), cluster)) {
            boolean isComparable = row.get(1) != null && row.get(1).startsWith(cluster);
            String gaps = isComparable ? String.join(" ", gaps(row.get(4), files(row.get(1)), files(row.get(3)), row.get(2))) : "";
            database.rows("""
                    UPDATE {schema}.published SET files = ?, horizon = ?::xid8, has_gap = has_gap OR ? <> '',
                      gap = concat_ws(' ', CASE WHEN has_gap THEN coalesce(gap, 'replaced') END, ?) WHERE name = ?""",
                    row.get(3), horizon, gaps, gaps, row.get(0));
        }
        database.rows("UPDATE {schema}.published SET horizon = ?::xid8", horizon);
    }

    /** The file of a table or partition, and the transaction that has attached it. */
    private record Part(String file, String attached) {}

    private static Map<String, Part> files(String list) {
        Map<String, Part> parts = new HashMap<>();
        Arrays.stream(list.split(" ")).skip(1).map(each -> (each + "=").split("=", -1)).forEach(each -> parts.put(each[0], new Part(each[1], each[2])));
        return parts;
    }

    private Set<String> gaps(String table, Map<String, Part> before, Map<String, Part> now, String horizon) throws SQLException {
        Set<String> gaps = new TreeSet<>();
        if (!now.keySet().containsAll(before.keySet())) {
            gaps.add("detached");
        }
        for (String part : now.keySet()) {
            Part former = before.get(part);
            if ((former == null || !former.attached().equals(now.get(part).attached())) && hadRows(part, table)) {
                gaps.add("attached");
            }
            // VACUUM FULL and CLUSTER write a new file too, but their rows keep their transaction IDs.
            if (former != null && !former.file().equals(now.get(part).file())
                    && database.column("SELECT 1 FROM " + sample(part) + " WHERE age(r.xmin) > age(?::xid8::xid) LIMIT 1", horizon).isEmpty()) {
                gaps.add("truncated");
            }
        }
        // With an explicit value, the user has chosen to publish or to ignore TRUNCATE.
        if (!database.connector().setting("skipped.operations").isBlank()) {
            gaps.retainAll(Set.of("attached"));
        }
        return gaps;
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
        for (List<String> row : database.rows("SELECT name, coalesce(gap, 'replaced') FROM {schema}.published WHERE has_gap ORDER BY 1")) {
            Set<String> gaps = new TreeSet<>(List.of(row.get(1).strip().split(" +")));
            String confirm = "UPDATE {schema}.published SET has_gap = false WHERE name = '" + row.get(0) + "'";
            String fix = gaps.contains("attached")
                    ? "check its consumers, and copy its rows again: " + database.command("SELECT {schema}.snapshot('" + row.get(0) + "'); " + confirm)
                    : "check its consumers, and confirm with: " + database.command(confirm);
            for (String gap : gaps) {
                database.connector().add(Difference.error("the table " + row.get(0) + switch (gap) {
                    case "truncated" -> " was truncated or rewritten, and its topic has no event for that";
                    case "detached" -> " has lost a partition, and its topic has no event for those rows";
                    case "attached" -> " has got a partition with rows, which are missing in its topic";
                    default -> " was replaced. Its rows are copied again, but the changes in between are missing";
                }, gap.matches("truncated|detached") ? "if that is routine, set the connector's skipped.operations to t. Then " + fix : fix, 0));
            }
        }
    }
}
