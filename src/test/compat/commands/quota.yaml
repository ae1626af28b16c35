apiVersion: v1
kind: ResourceQuota
metadata: {name: team, namespace: shop}
spec:
  hard: {requests.memory: 1Gi, limits.cpu: "8"}
