apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: production}
spec:
  podSelector: {}
  ingress:
  - from:
    - ipBlock: {cidr: "2001:db8::/48"}
