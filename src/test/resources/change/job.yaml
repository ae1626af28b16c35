apiVersion: batch/v1
kind: Job
metadata:
  name: import
  namespace: production
spec:
  suspend: true
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: import
        image: registry.example.com/import:1.0
