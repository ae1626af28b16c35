// Five brokers and three controllers, scraped by Prometheus. Build the agent's image yourself: it needs the jar of
// io.prometheus.jmx:jmx_prometheus_javaagent and the command cp, so "FROM busybox:1.37" and one "COPY" are enough.
//   mvn -q compile exec:java -Dexec.args="run examples/kafka-metrics.jsh"

emit(
    StatefulStack.kafka("kafka")
        .namespace("production")
        .replicas(5)
        .dedicatedControllers(3)
        .tls("kafka-tls")
        .metrics(
            KafkaMetrics.agent("registry.example.com/base/jmx-exporter:1.0.1", "/jmx_prometheus_javaagent.jar")
                .scrapedFrom("monitoring")
                .serviceMonitor("release", "kube-prometheus-stack"))
);

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
