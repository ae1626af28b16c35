apiVersion: v1
kind: ConfigMap
metadata: {name: cache-config, namespace: production}
data:
  users: |
    /etc/statefulstack/logins/a resetchannels ~a:* &a:* +@all -@admin -@dangerous +info +role +keys -function -script +script|load +script|exists
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, namespace: production}
spec:
  serviceName: cache
  selector: {matchLabels: {app: cache}}
  template:
    metadata:
      labels: {app: cache}
      annotations: {checksum: "1"}
    spec:
      containers:
      - name: valkey
        image: valkey/valkey:9.1.4
        volumeMounts: [{name: config, mountPath: /etc/valkey}]
      volumes: [{name: config, configMap: {name: cache-config}}]
