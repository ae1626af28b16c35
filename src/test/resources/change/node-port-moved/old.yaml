apiVersion: v1
kind: Service
metadata: {name: db, namespace: production}
spec:
  type: NodePort
  selector: {app: db}
  ports:
  - {port: 5432, nodePort: 30501}
