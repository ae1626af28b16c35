SET statement_timeout = 0;
SELECT 'sessions',
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
    - coalesce(current_setting('reserved_connections', true)::int, 0)
    - count(*) FILTER (WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()),
  count(*) FILTER (WHERE wait_event = 'SyncRep' AND NOT EXISTS (SELECT FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum'))),
  count(*) FILTER (WHERE backend_type = 'client backend' AND pid <> pg_backend_pid())
FROM pg_stat_activity
