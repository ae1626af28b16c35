apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: production
  labels:
    app.kubernetes.io/managed-by: statefulstack
  annotations:
    statefulstack.dev/description: format=1 stack=db system=db namespace=production name=db
spec:
  serviceName: db-headless
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: db
        image: registry.example.com/db:1.4.2
        args:
        - --leader=db-0
