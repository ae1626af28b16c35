Configuration:
  Appenders:
    Console:
      name: STDOUT
      PatternLayout:
        pattern: "[%d] %p %X{connector.context}%m (%c)%n"
  Loggers:
    Root:
      level: INFO
      AppenderRef:
        ref: STDOUT
    Logger:
      # It logs every probe.
      - name: org.apache.kafka.connect.runtime.rest.RestServer
        level: WARN
      # These log all settings whenever the Job reads a connector's offsets.
      - name: org.apache.kafka.connect.runtime.SourceConnectorConfig
        level: WARN
      - name: org.apache.kafka.connect.runtime.SourceConnectorConfig$EnrichedSourceConnectorConfig
        level: WARN
      - name: org.apache.kafka.connect.runtime.ConnectorConfig$EnrichedConnectorConfig
        level: WARN
