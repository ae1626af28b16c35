apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ring
  namespace: production
  labels: {app.kubernetes.io/name: cassandra, app.kubernetes.io/instance: ring, app.kubernetes.io/managed-by: statefulstack}
spec:
  serviceName: ring-headless
  replicas: 3
  selector:
    matchLabels: {app: ring}
  template:
    metadata:
      labels: {app: ring}
    spec:
      containers:
      - name: cassandra
        image: cassandra:5.0.9
        volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
