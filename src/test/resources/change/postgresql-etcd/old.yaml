apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: production
spec:
  serviceName: db-headless
  replicas: 1
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: db
        image: example.com/patroni:18.4
        command: [python3, /etc/patroni/member.py]
        env:
        - {name: PATRONI_SCOPE, value: db-patroni}
        - {name: PATRONI_ETCD3_HOST, value: "etcd.production.svc.cluster.local:2379"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  namespace: production
spec:
  serviceName: etcd-headless
  replicas: 1
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.6.4
