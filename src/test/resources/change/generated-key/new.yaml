apiVersion: generators.external-secrets.io/v1alpha1
kind: Password
metadata: {name: users, namespace: production}
spec:
  secretKeys: [mailer, orders]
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
