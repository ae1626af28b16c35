apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: production
  labels: {app.kubernetes.io/instance: db}
spec:
  serviceName: db-headless
  replicas: 1
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
      annotations: {statefulstack.dev/config-checksum: old}
    spec:
      containers:
      - name: db
        image: example.com/patroni:17.9
        command: [python3, /etc/patroni/member.py]
        env:
        - {name: PATRONI_SCOPE, value: db-patroni}
        volumeMounts:
        - {name: data, mountPath: /home/postgres/pgdata}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-config
  namespace: production
  labels: {app.kubernetes.io/instance: db}
data:
  etc.patroni.stack.json: '{"patroni": {"postgresql": {"parameters": {"shared_preload_libraries": "timescaledb"}}}}'
