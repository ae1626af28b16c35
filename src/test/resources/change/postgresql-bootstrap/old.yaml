apiVersion: v1
kind: ConfigMap
metadata:
  name: db-config
  namespace: production
data:
  patroni.yml: 'bootstrap: {dcs: {ttl: 30}}'
