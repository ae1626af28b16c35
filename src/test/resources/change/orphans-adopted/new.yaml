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
        image: example.com/db:1.4.2
---
apiVersion: v1
kind: Service
metadata: {name: db-headless, namespace: production}
spec:
  clusterIP: None
  selector: {app: db}
