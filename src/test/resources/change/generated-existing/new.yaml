apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: production}
spec:
  serviceName: db-headless
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: db
        image: registry.example.com/db:1.4.2
        volumeMounts:
        - {name: users, mountPath: /users}
      volumes:
      - name: users
        secret: {secretName: users}
---
apiVersion: generators.external-secrets.io/v1alpha1
kind: Password
metadata: {name: users, namespace: production}
spec:
  secretKeys: [orders]
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: users, namespace: production}
spec:
  refreshPolicy: CreatedOnce
  target: {name: users, immutable: true, creationPolicy: Orphan}
  dataFrom:
  - sourceRef:
      generatorRef: {apiVersion: generators.external-secrets.io/v1alpha1, kind: Password, name: users}
