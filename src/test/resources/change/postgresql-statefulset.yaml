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
