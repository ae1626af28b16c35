apiVersion: v1
kind: Pod
metadata:
  name: shell
  namespace: production
spec:
  containers:
  - name: shell
    image: registry.example.com/shell:1.0
    env:
    - name: A
      value: "1"
