# For promtool: one pod is always missing, and a new one comes every ten minutes. After two hours no more comes.
rule_files: [tested.yaml]
tests:
- interval: 1m
  input_series:
  - {series: 'up{namespace="production",service="etcd-headless"}', values: 1x200}
  - {series: 'kube_statefulset_replicas{namespace="production",statefulset="etcd"}', values: 3x200}
  - {series: 'kube_statefulset_status_replicas_ready{namespace="production",statefulset="etcd"}', values: 2x200}
  - {series: 'kube_poddisruptionbudget_status_expected_pods{namespace="production",poddisruptionbudget="etcd"}', values: 3x200}
  - {series: 'kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="production",poddisruptionbudget="etcd"}', values: 0x200}
  - series: 'kube_pod_created{namespace="production",pod="etcd-1"}'
    values: 0x9 600x9 1200x9 1800x9 2400x9 3000x9 3600x9 4200x9 4800x9 5400x9 6000x9 6600x9 7200x80
  promql_expr_test:
  - {eval_time: 139m, expr: 'count_over_time(ALERTS{alertstate="firing"}[3h])', exp_samples: []}
  - eval_time: 140m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples: [{labels: '{alertname="EtcdMembersMissing"}', value: 1}]
  - eval_time: 195m
    expr: count(ALERTS{alertstate="firing",alertname="EtcdDrainsBlocked"})
    exp_samples: [{labels: '{}', value: 1}]
