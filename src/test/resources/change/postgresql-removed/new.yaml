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
