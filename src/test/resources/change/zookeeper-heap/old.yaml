apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
  namespace: production
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: statefulstack}
spec:
  replicas: 3
  serviceName: zk-headless
  selector: {matchLabels: {app: zk}}
  template:
    metadata:
      labels: {app: zk}
    spec:
      containers:
      - name: zk
        image: zookeeper:3.9.7
        env: [{name: ZK_SERVER_HEAP, value: "2000"}]
