apiVersion: v1
kind: Service
metadata:
  name: my-app-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: my-app
  annotations:
    statefulstack.dev/calls: |
      format=1
      .image("registry.example.com/my-app:1.0")
      .port("app", 8080)
    statefulstack.dev/description: format=1 stack=my-app system=my-app namespace=production name=my-app-headless
spec:
  selector:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/name: my-app
  ports:
  - name: app
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: my-app
  namespace: production
  labels:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: my-app
  annotations:
    statefulstack.dev/description: format=1 stack=my-app system=my-app namespace=production name=my-app
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/name: my-app
  ports:
  - name: app
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: my-app
  namespace: production
  labels:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: my-app
    app.kubernetes.io/version: "1.0"
  annotations:
    statefulstack.dev/description: format=1 stack=my-app system=my-app namespace=production name=my-app domain=cluster.local container=my-app image=my-app
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: my-app
      app.kubernetes.io/name: my-app
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: my-app
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: my-app
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: my-app
        image: registry.example.com/my-app:1.0
        ports:
        - name: app
          protocol: TCP
          containerPort: 8080
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: app
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: my-app
                  app.kubernetes.io/name: my-app
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: my-app
                  app.kubernetes.io/name: my-app
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: my-app
            app.kubernetes.io/name: my-app
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  serviceName: my-app-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: my-app
  namespace: production
  labels:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: my-app
  annotations:
    statefulstack.dev/description: format=1 stack=my-app system=my-app namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: my-app
      app.kubernetes.io/name: my-app
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: my-app
  namespace: production
  labels:
    app.kubernetes.io/instance: my-app
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: my-app
  annotations:
    statefulstack.dev/description: format=1 stack=my-app system=my-app namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 8080
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: my-app
          app.kubernetes.io/name: my-app
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: my-app
      app.kubernetes.io/name: my-app
  policyTypes:
  - Ingress
