apiVersion: v1
kind: Pod
metadata: {name: db-0, namespace: production, labels: {app: db}}
spec:
  containers:
  - {name: db, image: "example.com/db:1.4.2"}
---
apiVersion: v1
kind: Service
metadata: {name: db-headless, namespace: production}
spec:
  clusterIP: None
  selector: {app: db}
