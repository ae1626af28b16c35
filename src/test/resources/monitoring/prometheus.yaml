global: {scrape_interval: 8s, evaluation_interval: 2s}
rule_files: [rules.yaml, quick.yaml, low.yaml]
scrape_config_files: [scrape.yaml]
scrape_configs:
- job_name: kube-state-metrics
  static_configs: [{targets: ["127.0.0.1:8080"]}]
- job_name: kubelet
  scrape_interval: 20s
  scheme: https
  tls_config: {insecure_skip_verify: true}
  # The nodes of src/nodes/node.sh.
  static_configs:
  - {targets: &nodes ["10.200.0.1:10250", "10.200.0.2:10250", "10.200.0.3:10250"]}
  - {targets: *nodes, labels: {__metrics_path__: /metrics/cadvisor, metrics_path: /metrics/cadvisor}}
  metric_relabel_configs: [{source_labels: [__name__], regex: kubelet_volume_stats_.*|container_memory_rss, action: keep}]
