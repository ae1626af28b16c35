apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: production
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  healthCheckNodePort: 32000
  selector:
    app: db
  ports:
  - name: db
    port: 5000
    nodePort: 30500
