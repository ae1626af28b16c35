# For promtool: the store is unreachable from minute 10 to 40. WAL is dropped in minute 30, and a backup closes the gap in minute 45.
# LoadedNodesTest#postgresql checks that the exporter has these series.
rule_files: [tested.yaml]
tests:
- interval: 1m
  input_series:
  - {series: 'pg_stat_archiver_failed_count{namespace="production",service="db-metrics"}', values: 0x9 0+3x30 90x80}
  - {series: 'pg_archive_waiting_seconds{namespace="production",service="db-metrics"}', values: 0x9 0+60x30 0x80}
  - {series: 'pg_archive_open_gaps{namespace="production",service="db-metrics"}', values: 0x29 1x14 0x76}
  # The test's time starts at 0, so the exporter's value for "never" must be an hour earlier.
  - {series: 'pg_archive_last_gap_timestamp_seconds{namespace="production",service="db-metrics"}', values: -3600x29 1800x91}
  promql_expr_test:
  - {eval_time: 16m, expr: &firing 'count by (alertname) (ALERTS{alertstate="firing",alertname=~".*Archive.*"})', exp_samples: []}
  - {eval_time: 17m, expr: *firing, exp_samples: [&behind {labels: '{alertname="PostgreSQLArchiveBehind"}', value: 1}]}
  - {eval_time: 29m, expr: *firing, exp_samples: [*behind, &fails {labels: '{alertname="PostgreSQLArchiveFails"}', value: 1}]}
  - {eval_time: 31m, expr: *firing, exp_samples: [*behind, *fails, &gap {labels: '{alertname="PostgreSQLArchiveGap"}', value: 1}]}
  # A gap that closes between two scrapes must not go unnoticed, so the alert stays for an hour.
  - {eval_time: 89m, expr: *firing, exp_samples: [*gap]}
  - {eval_time: 90m, expr: *firing, exp_samples: []}
