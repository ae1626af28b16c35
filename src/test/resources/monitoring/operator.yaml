# The operator writes the configuration and the rules. The pod of pod.yaml runs them, in place of the operator's images.
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: Secret
metadata: {name: state, namespace: monitoring}
stringData:
  scrape.yaml: '[{job_name: kube-state-metrics, static_configs: [{targets: ["127.0.0.1:8080"]}]}]'
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main, namespace: monitoring}
spec:
  replicas: 0
  # That of Debian. The operator leaves out what it does not know.
  version: v3.5.3
  scrapeInterval: 20s
  evaluationInterval: 10s
  serviceMonitorNamespaceSelector: {}
  serviceMonitorSelector: {matchLabels: {release: kube-prometheus-stack}}
  ruleNamespaceSelector: {}
  ruleSelector: {matchLabels: {release: kube-prometheus-stack}}
  additionalScrapeConfigs: {name: state, key: scrape.yaml}
