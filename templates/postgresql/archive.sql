SELECT 'archive', count(*), coalesce(extract(epoch FROM now() - min(modification))::bigint, 0)
FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready' AND NOT pg_is_in_recovery();
SELECT 'gap', name = 'gap.open', to_char(modification AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
FROM pg_ls_archive_statusdir() WHERE name LIKE 'gap%' ORDER BY modification
