# Prometheus and the exporters of Debian, kube-state-metrics of its Go module, and the JMX agent of Maven Central.
debian programs sid prometheus promtool prometheus-{blackbox,elasticsearch,postgres,redis}-exporter
bash "$checkout/src/kube/programs.sh" build state-metrics
install -D "$(bash "$checkout/src/kube/programs.sh" path state-metrics)" state/usr/bin/kube-state-metrics
image test/prometheus:1 '"Env":["PATH='$path'"]' programs state
for name in quay.io/prometheus/blackbox-exporter quay.io/prometheuscommunity/{elasticsearch,postgres}-exporter oliver006/redis_exporter; do
  package=prometheus-$(basename "${name/_/-}")
  image "$name:v$(version_of "$package")" '"Entrypoint":["/usr/bin/'"$package"'"]' programs
done

# Maven Central has no newer agent. It lies where manifests look for that of Strimzi's image.
once "$cache/jmx-agent-1.0.1" mvn -q --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
  -Dartifact=io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1 -DoutputDirectory=.
golden=$checkout/golden/monitoring/kafka.approved.yaml
reads "$golden"
install -D -m 644 "$cache"/jmx-agent-1.0.1/*.jar "agent$(grep -o '/opt/prometheus-jmx-exporter/.*jar' "$golden")"
image quay.io/strimzi/kafka:agent-1.0.1 '"Env":["PATH='$path'"]' base agent
