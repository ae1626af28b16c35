apiVersion: v1
kind: ConfigMap
metadata: {name: cache-config, namespace: production}
data:
  etc.valkey.valkey.conf: |
    maxmemory 600mb
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
  namespace: production
  labels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: statefulstack}
spec:
  replicas: 3
  serviceName: cache-headless
  selector: {matchLabels: {app: cache}}
  template:
    metadata:
      labels: {app: cache}
      annotations: {statefulstack.dev/config-checksum: a}
    spec:
      containers:
      - name: cache
        image: valkey/valkey:9.1.4
        volumeMounts: [{name: config, mountPath: /etc/valkey/valkey.conf, subPath: etc.valkey.valkey.conf}]
      volumes: [{name: config, configMap: {name: cache-config}}]
