apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backup
  namespace: production
spec:
  storageClassName: standard
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
