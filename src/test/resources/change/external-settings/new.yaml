apiVersion: v1
kind: ConfigMap
metadata:
  name: web-connections
  namespace: production
  labels:
    app.kubernetes.io/instance: web
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: web
  annotations:
    statefulstack.dev/description: format=1 stack=web system=web namespace=production
    statefulstack.dev/external-pods: |
      label,statefulstack.dev/application,web
      pod,POD_NAME,NAME
data:
  MODE: b
