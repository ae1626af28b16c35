apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: production
  labels: {app.kubernetes.io/instance: db, app.kubernetes.io/managed-by: statefulstack}
  annotations: {statefulstack.dev/environment: production}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - {name: db, image: "registry.example.com/db:1.4.2"}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
