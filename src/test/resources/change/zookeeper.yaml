apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
  namespace: production
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: statefulstack}
spec:
  serviceName: zk-headless
  replicas: 3
  selector:
    matchLabels: {app: zk}
  template:
    metadata:
      labels: {app: zk}
    spec:
      containers:
      - name: zookeeper
        image: zookeeper:3.9.4
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 20Gi}}
