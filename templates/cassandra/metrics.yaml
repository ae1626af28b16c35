# What Prometheus gets of the server. The agent reads this file again when it changes; nothing restarts.
lowercaseOutputName: true

# Each table has about a hundred MBeans, so only those of the whole node are asked for.
includeObjectNames:
- org.apache.cassandra.metrics:type=AutoRepair,*
- org.apache.cassandra.metrics:type=Client,name=connectedNativeClients
- org.apache.cassandra.metrics:type=ClientRequest,scope=*Read,*
- org.apache.cassandra.metrics:type=ClientRequest,scope=*Write,*
- org.apache.cassandra.metrics:type=ClientRequest,scope=RangeSlice,*
- org.apache.cassandra.metrics:type=Compaction,name=PendingTasks
- org.apache.cassandra.metrics:type=DroppedMessage,name=Dropped,scope=*_REQ
- org.apache.cassandra.metrics:type=Storage,*
- org.apache.cassandra.metrics:type=ThreadPools,name=PendingTasks,*
- org.apache.cassandra.net:type=FailureDetector

rules:
- pattern: <type=ClientRequest, scope=(\w+), name=Latency><>Count
  name: cassandra_clientrequest_total
  type: COUNTER
  labels:
    request: $1
- pattern: <type=ClientRequest, scope=(\w+), name=Latency><>(50|99)thPercentile
  name: cassandra_clientrequest_latency_seconds
  type: GAUGE
  valueFactor: 0.000001
  labels:
    request: $1
    quantile: 0.$2
- pattern: <type=ClientRequest, scope=(\w+), name=(Timeouts|Unavailables|Failures)><>Count
  name: cassandra_clientrequest_errors_total
  type: COUNTER
  labels:
    request: $1
    error: $2
- pattern: <type=DroppedMessage, scope=(\w+), name=Dropped><>Count
  name: cassandra_droppedmessage_dropped_total
  type: COUNTER
  labels:
    verb: $1
- pattern: <type=Storage, name=(Exceptions|RepairExceptions|TotalHints)><>Count
  name: cassandra_storage_$1_total
  type: COUNTER
- pattern: <type=Storage, name=Load><>Count
  name: cassandra_storage_load_bytes
  type: GAUGE
- pattern: <type=ThreadPools, path=\w+, scope=([^,]+), name=PendingTasks><>Value
  name: cassandra_threadpools_pendingtasks
  type: GAUGE
  labels:
    pool: $1
- pattern: <type=AutoRepair, name=(\w+), repairType=(\w+)><>Value
  name: cassandra_autorepair_$1
  type: GAUGE
  labels:
    repair: $2
- pattern: <type=(Client|Compaction), name=(\w+)><>Value
  name: cassandra_$1_$2
  type: GAUGE
- pattern: <type=FailureDetector><>(\w+EndpointCount)
  name: cassandra_failuredetector_$1
  type: GAUGE
