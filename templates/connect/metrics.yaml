lowercaseOutputName: true
includeObjectNames: ["kafka.connect:*", "kafka.connect.mirror:*", "debezium.postgres:*"]
rules:
  - pattern: 'kafka.connect<type=connect-worker-metrics, connector=([^,>]+)><>connector-(running|failed|paused|unassigned)-task-count'
    name: kafka_connect_tasks
    labels: {connector: "$1", state: "$2"}
    type: GAUGE
  - pattern: 'kafka.connect<type=connector-metrics, connector=([^,>]+)><>status: (\w+)'
    name: kafka_connect_connector_state
    value: 1
    labels: {connector: "$1", state: "$2"}
    type: GAUGE
  - pattern: 'kafka.connect<type=connect-worker-rebalance-metrics><>completed-rebalances-total'
    name: kafka_connect_rebalances_total
    type: COUNTER
  - pattern: 'kafka.connect<type=(source|sink)-task-metrics, connector=([^,>]+), task=(\d+)><>\w+-record-(write|send)-total'
    name: kafka_connect_$1_records_total
    labels: {connector: "$2", task: "$3"}
    type: COUNTER
  - pattern: 'kafka.connect<type=task-error-metrics, connector=([^,>]+), task=(\d+)><>total-(?:records?-)?(errors|skipped|failures|retries):'
    name: kafka_connect_record_$3_total
    labels: {connector: "$1", task: "$2"}
    type: COUNTER
  - pattern: 'kafka.connect.mirror<type=MirrorSourceConnector, .*topic=([^,>]+), partition=(\d+)><>replication-latency-ms-max'
    name: kafka_connect_mirror_lag_seconds
    valueFactor: 0.001
    labels: {topic: "$1", partition: "$2"}
    type: GAUGE
  - pattern: 'debezium.postgres<type=connector-metrics, context=streaming, server=([^,>]+)><>NumberOfErroneousEvents:'
    name: kafka_connect_capture_errors_total
    labels: {capture: "$1"}
    type: COUNTER
  - pattern: 'debezium.postgres<type=connector-metrics, context=streaming, server=([^,>]+)><>MilliSecondsBehindSource:'
    name: kafka_connect_capture_lag_seconds
    valueFactor: 0.001
    labels: {capture: "$1"}
    type: GAUGE
