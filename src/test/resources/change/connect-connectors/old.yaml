apiVersion: v1
kind: ConfigMap
metadata:
  name: connect-reconcile
  namespace: production
  labels: {app.kubernetes.io/managed-by: statefulstack}
data:
  connectors.json: '{"connectors": {"a": {"connector.class": "Sink"}, "b": {"connector.class": "Source"}}}'
