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
