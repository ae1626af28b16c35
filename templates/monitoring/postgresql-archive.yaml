pg_archive:
  master: true
  query: >-
    SELECT count(*) FILTER (WHERE name LIKE '%.ready') AS waiting_files,
      coalesce(extract(epoch FROM now() - min(modification) FILTER (WHERE name LIKE '%.ready')), 0)::float8 AS waiting_seconds,
      count(*) FILTER (WHERE name = 'gap.open') AS open_gaps,
      coalesce(extract(epoch FROM max(modification) FILTER (WHERE name LIKE 'gap%')), 0)::float8 AS last_gap_timestamp_seconds
    FROM pg_ls_archive_statusdir() HAVING NOT pg_is_in_recovery()
  metrics:
    - waiting_files: {usage: GAUGE, description: WAL files that are not archived yet}
    - waiting_seconds: {usage: GAUGE, description: Age of the oldest of them}
    - open_gaps: {usage: GAUGE, description: Gaps in the archive that no backup has closed}
    - last_gap_timestamp_seconds: {usage: GAUGE, description: When the last gap began or was found}
