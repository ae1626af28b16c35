apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
  namespace: production
  annotations:
    statefulstack.dev/description: format=1 stack=db system=etcd namespace=production
spec:
  podSelector: {}
  ingress:
  - ports: [{port: 2379}]
