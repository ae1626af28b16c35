# Prometheus and kube-state-metrics. FOLDER has their files.
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: prometheus, namespace: monitoring}]
---
apiVersion: v1
kind: Pod
metadata: {name: prometheus, namespace: monitoring}
spec:
  nodeName: node-0
  serviceAccountName: prometheus
  terminationGracePeriodSeconds: 1
  containers:
  - name: prometheus
    image: test/prometheus:1
    workingDir: /files
    command: [prometheus, --config.file=prometheus.yaml, --storage.tsdb.path=/tmp/data]
    readinessProbe: {httpGet: {port: 9090, path: /-/ready}, periodSeconds: 2}
    volumeMounts: [{name: files, mountPath: /files}]
  - name: state
    image: test/prometheus:1
    command: [kube-state-metrics, "--resources=statefulsets,deployments,pods,poddisruptionbudgets,cronjobs"]
  volumes: [{name: files, hostPath: {path: FOLDER}}]
