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
    certificate billing _certificate.billing.1
    topic audit.log 3
    topic invoices 3 3
    topic orders 12
    config orders retention.ms -1
    topic prices 3
