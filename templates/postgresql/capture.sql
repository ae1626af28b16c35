-- Prepares one capture. Its schema, publication and slot have the same name.
-- Debezium creates the slot, because only then does its snapshot end exactly where the slot begins.
BEGIN;
SELECT NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = :'name' AND nspowner = 'postgres'::regrole) AS is_new \gset
\if :is_new
  CREATE SCHEMA :"name";
  COMMENT ON SCHEMA :"name" IS :'mark';
  -- Debezium updates this row, so that the slot of a quiet database advances.
  CREATE TABLE :"name".heartbeat (id int PRIMARY KEY, at timestamptz);
  INSERT INTO :"name".heartbeat VALUES (1, now());
  CREATE TABLE :"name".signals (id text PRIMARY KEY, type text NOT NULL, data text);
  -- A table leaves the publication when a migration replaces it. This list notices that.
  CREATE TABLE :"name".published (name text PRIMARY KEY, has_gap boolean NOT NULL DEFAULT false);
  -- The owner's pg_dump must keep working.
  GRANT USAGE ON SCHEMA :"name" TO PUBLIC;
  GRANT SELECT ON ALL TABLES IN SCHEMA :"name" TO PUBLIC;
\endif
-- Connect's Job keeps its notes here. ALTER TABLE would wait for every pg_dump, so it runs only once.
SELECT to_regproc(format('%I.snapshot', :'name')) IS NULL AS lacks_notes \gset
\if :lacks_notes
  ALTER TABLE :"name".published ADD gap text, ADD files text, ADD horizon xid8, ADD awaits_snapshot boolean NOT NULL DEFAULT false, ADD notified text;
\endif
SELECT format('CREATE PUBLICATION %I WITH (publish_via_partition_root)', :'name')
WHERE :'name' NOT IN (SELECT pubname FROM pg_publication) \gexec

-- Migrations wait for this Job, so it cannot wait for their tables. Connect's Job does, with these functions.
SELECT format($$
  CREATE OR REPLACE FUNCTION %1$I.tables() RETURNS TABLE (name text, id regclass, state text)
  LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $body$
    SELECT declared, c.oid, CASE
      WHEN c.oid IS NULL THEN 'missing'
      WHEN relkind NOT IN ('r', 'p') OR relpersistence <> 'p' THEN 'unlogged'
      WHEN EXISTS (
        SELECT FROM pg_class part LEFT JOIN pg_index ON indexrelid = pg_get_replica_identity_index(part.oid)
        WHERE part.oid = ANY (c.oid || ARRAY(SELECT relid::oid FROM pg_partition_tree(c.oid))) AND part.relkind = 'r'
          AND (part.relreplident <> 'f' AND indexrelid IS NULL OR EXISTS (
            SELECT FROM pg_attribute WHERE attrelid = part.oid AND attgenerated <> '' AND (indkey IS NULL OR attnum = ANY (indkey))))
      ) THEN 'anonymous'
      WHEN c.oid IN (SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = %1$L) THEN 'published'
      ELSE 'unpublished' END
    FROM unnest(%2$L::text[]) declared
      LEFT JOIN pg_namespace n ON nspname = split_part(declared, '.', 1)
      LEFT JOIN pg_class c ON relnamespace = n.oid AND relname = split_part(declared, '.', 2)
  $body$
$$, :'name', :'tables'), format($$
  -- Requests a copy of a table's rows. Without a slot, the first snapshot is still to come.
  CREATE OR REPLACE FUNCTION %1$I.snapshot(wanted text) RETURNS void
  LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $body$
  BEGIN
    UPDATE %1$I.published SET awaits_snapshot = EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = %1$L) WHERE name = wanted;
    IF NOT FOUND THEN
      RAISE 'the capture has no table %%', wanted USING HINT = 'Write schema.table, as in .captures(...).';
    END IF;
    INSERT INTO %1$I.signals
    SELECT gen_random_uuid(), 'execute-snapshot', json_build_object('data-collections', ARRAY[wanted], 'type',
      CASE WHEN EXISTS (
        SELECT FROM pg_index JOIN pg_class c ON c.oid = indrelid JOIN pg_namespace n ON n.oid = relnamespace
        WHERE indisprimary AND nspname = split_part(wanted, '.', 1) AND relname = split_part(wanted, '.', 2)
      ) THEN 'incremental' ELSE 'blocking' END)
    FROM %1$I.published WHERE name = wanted AND awaits_snapshot;
  END
  $body$
$$, :'name'), format($$
  CREATE OR REPLACE FUNCTION %1$I.publish() RETURNS void
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' AS $body$
  DECLARE
    added record;
  BEGIN
    DELETE FROM %1$I.published WHERE name NOT IN (SELECT name FROM %1$I.tables());
    FOR added IN SELECT * FROM %1$I.tables() WHERE state = 'unpublished' LOOP
      -- The rows of a transaction that is open now would be neither in the snapshot nor in the stream.
      EXECUTE 'LOCK TABLE ' || added.id || ' IN SHARE MODE';
      INSERT INTO %1$I.published VALUES (added.name) ON CONFLICT (name) DO UPDATE SET has_gap = true, gap = 'replaced', files = NULL;
      PERFORM %1$I.snapshot(added.name);
    END LOOP;
    EXECUTE concat('ALTER PUBLICATION %1$I SET TABLE %1$I.heartbeat, %1$I.signals',
      (SELECT string_agg(', ONLY ' || id, '') FROM %1$I.tables() WHERE state IN ('published', 'unpublished')));
  END
  $body$
$$, :'name') \gexec

-- An UPDATE logs a long value that it does not change only under REPLICA IDENTITY FULL. These tables have got that from the capture.
CREATE TABLE IF NOT EXISTS :"name".full_identities (id regclass PRIMARY KEY);
GRANT SELECT ON :"name".full_identities TO PUBLIC;
SELECT format($$
  -- Returns why the full identity would make UPDATE and DELETE fail. Source: pub_contains_invalid_column in publicationcmds.c.
  CREATE OR REPLACE FUNCTION %1$I.obstacle(part regclass) RETURNS text
  LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $body$
    SELECT CASE
      WHEN EXISTS (SELECT FROM pg_attribute WHERE attrelid = part AND attgenerated <> '') THEN 'has a generated column'
      WHEN EXISTS (
        SELECT FROM pg_publication_rel
        WHERE prattrs IS NOT NULL AND prrelid = ANY (part::oid || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(part)))
      ) THEN 'is in a publication with a column list' END
  $body$
$$, :'name'), format($$
  -- The captured tables and partitions that can have long values.
  CREATE OR REPLACE FUNCTION %1$I.toasted() RETURNS TABLE (name text, id regclass, kind "char")
  LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $body$
    SELECT t.name, part.oid, part.relreplident FROM %1$I.tables() t
      JOIN pg_class part ON part.oid = ANY (t.id::oid || ARRAY(SELECT relid::oid FROM pg_partition_tree(t.id)))
    WHERE t.state IN ('published', 'unpublished') AND part.relkind = 'r' AND part.reltoastrelid <> 0
  $body$
$$, :'name'), format($$
  -- While it waits for its lock, so do all queries of the table.
  CREATE OR REPLACE FUNCTION %1$I.set_full_identity(part regclass) RETURNS void
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s' AS $body$
  BEGIN
    IF part IN (SELECT id FROM %1$I.toasted() WHERE kind = 'd') THEN
      EXECUTE 'LOCK TABLE ONLY ' || part;
      IF %1$I.obstacle(part) IS NULL THEN
        INSERT INTO %1$I.full_identities VALUES (part) ON CONFLICT DO NOTHING;
        EXECUTE 'ALTER TABLE ONLY ' || part || ' REPLICA IDENTITY FULL';
      END IF;
    END IF;
  END
  $body$
$$, :'name'), format($$
  -- A table that has lost its primary key since needs the full identity.
  CREATE OR REPLACE FUNCTION %1$I.reset_identity(part regclass) RETURNS void
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s' AS $body$
  BEGIN
    DELETE FROM %1$I.full_identities WHERE id = part;
    IF FOUND AND EXISTS (
      SELECT FROM pg_class c JOIN pg_index ON indrelid = c.oid WHERE c.oid = part AND relreplident = 'f' AND indisprimary AND indimmediate
    ) THEN
      EXECUTE 'ALTER TABLE ONLY ' || part || ' REPLICA IDENTITY DEFAULT';
    END IF;
  END
  $body$
$$, :'name'), format($$
  -- Runs in a migration's own transaction, so that the application's writes never fail because of the capture.
  CREATE OR REPLACE FUNCTION %1$I.keep_tables_writable() RETURNS event_trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
  BEGIN
    PERFORM %1$I.reset_identity(id) FROM unnest(ARRAY(SELECT id FROM %1$I.full_identities WHERE %1$I.obstacle(id) IS NOT NULL)) id;
  END
  $body$
$$, :'name') \gexec
SELECT format($$
  CREATE EVENT TRIGGER %1$I ON ddl_command_end WHEN TAG IN ('ALTER TABLE', 'CREATE PUBLICATION', 'ALTER PUBLICATION')
  EXECUTE FUNCTION %1$I.keep_tables_writable()
$$, :'name'), format('ALTER EVENT TRIGGER %I ENABLE ALWAYS', :'name')
WHERE :'name' NOT IN (SELECT evtname FROM pg_event_trigger) \gexec

REVOKE ALL ON FUNCTION :"name".publish, :"name".set_full_identity, :"name".reset_identity FROM PUBLIC;
GRANT EXECUTE ON FUNCTION :"name".publish, :"name".set_full_identity, :"name".reset_identity TO :"role";
GRANT INSERT, UPDATE, DELETE ON :"name".heartbeat, :"name".signals TO :"role";
GRANT UPDATE ON :"name".published TO :"role";
COMMIT;
