apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
  namespace: production
spec:
  serviceName: search-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: search
  template:
    metadata:
      labels:
        app: search
    spec:
      containers:
      - name: elasticsearch
        image: docker.elastic.co/elasticsearch/elasticsearch:9.2.4
        env:
        - name: cluster.name
          value: search
        volumeMounts:
        - name: data
          mountPath: /usr/share/elasticsearch/data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
