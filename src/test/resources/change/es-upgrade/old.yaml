apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: masters
  labels:
    app: masters
  namespace: production
spec:
  serviceName: masters-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: masters
  template:
    metadata:
      labels:
        app: masters
    spec:
      containers:
      - name: elasticsearch
        image: docker.elastic.co/elasticsearch/elasticsearch:9.2.2
        env:
        - name: cluster.name
          value: search
        - name: node.roles
          value: "master"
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
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
  labels:
    app: search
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
        image: docker.elastic.co/elasticsearch/elasticsearch:9.2.2
        env:
        - name: cluster.name
          value: search
        - name: node.roles
          value: "data,ingest"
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
