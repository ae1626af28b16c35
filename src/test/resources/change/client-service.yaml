apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: production
spec:
  selector:
    app: db
  ports:
  - name: db
    port: 5000
    targetPort: 5000
