SELECT format('the transaction %L is prepared: commit it, or roll it back', gid) FROM pg_prepared_xacts
UNION ALL SELECT format('the logical replication slot %s exists: let its consumer catch up, and run SELECT pg_drop_replication_slot(%1$L) there', slot_name)
  FROM pg_replication_slots WHERE slot_type = 'logical'
UNION ALL SELECT format('the tablespace %I exists: move its tables to pg_default, and drop it', spcname)
  FROM pg_tablespace WHERE spcname !~ '^pg_'
UNION ALL SELECT format('the database %I allows no connections: allow them, or drop it', datname)
  FROM pg_database WHERE datname <> 'template0' AND (NOT datallowconn OR datconnlimit = -2)
