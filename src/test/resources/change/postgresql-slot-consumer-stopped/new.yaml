apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: production
spec:
  serviceName: db-headless
  replicas: 3
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
      annotations: {statefulstack.dev/config-checksum: new}
    spec:
      volumes:
      - {name: config, configMap: {name: db-config}}
      containers:
      - name: db
        image: example.com/patroni:18.4
        command: [python3, /etc/patroni/member.py]
        volumeMounts:
        - {name: config, mountPath: /etc/patroni/slots.py, subPath: etc.patroni.slots.py}
        env:
        - {name: PATRONI_SCOPE, value: db-patroni}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-config
  namespace: production
data:
  etc.patroni.slots.py: ""
  etc.patroni.stack.json: '{"shared": {"postgresql": {"parameters": {"wal_level": "logical"}}}}'
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-reconcile
  namespace: production
  labels: {app.kubernetes.io/managed-by: statefulstack}
data:
  captures: 'capture_connect_orders orders connect:owner public.outbox'
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: connect
  namespace: production
spec:
  serviceName: connect-headless
  replicas: 0
  selector:
    matchLabels: {app: connect}
  template:
    metadata:
      labels: {app: connect}
    spec:
      containers:
      - name: connect
        image: example.com/worker:1.0.0
        env:
        - {name: CONNECTOR, value: '{"slot.name": "capture_connect_orders", "database.hostname": "db.production.svc"}'}
