apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: production
  labels: {app.kubernetes.io/instance: kafka}
spec:
  replicas: 3
  serviceName: kafka
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.4.0
        env:
        - {name: KAFKA_PROCESS_ROLES, value: broker}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-reconcile
  namespace: production
  labels: {app.kubernetes.io/instance: kafka}
data:
  declared: |
    quota clients batch producer_byte_rate 1048576
