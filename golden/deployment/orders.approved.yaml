apiVersion: v1
kind: Service
metadata:
  name: orders-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/calls: |
      format=1
      .drain(15)
      .image("registry.example.com/orders:2.3.1")
      .kubernetesVersion("1.30")
      .port("grpc", 50051)
      .user(1000)
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production name=orders-headless
spec:
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: orders
  ports:
  - name: grpc
    protocol: TCP
    port: 50051
    targetPort: 50051
    appProtocol: kubernetes.io/h2c
  clusterIP: None
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production name=orders
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: orders
  ports:
  - name: grpc
    protocol: TCP
    port: 50051
    targetPort: 50051
    appProtocol: kubernetes.io/h2c
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
    app.kubernetes.io/version: "2.3.1"
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production domain=cluster.local container=orders image=orders
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: orders
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: orders
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: orders
        image: registry.example.com/orders:2.3.1
        ports:
        - name: grpc
          protocol: TCP
          containerPort: 50051
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            memory: 512Mi
        readinessProbe:
          failureThreshold: 3
          grpc:
            port: 50051
          periodSeconds: 5
          timeoutSeconds: 5
        lifecycle:
          preStop:
            sleep:
              seconds: 15
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          failureThreshold: 30
          grpc:
            port: 50051
          periodSeconds: 5
          timeoutSeconds: 5
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/name: orders
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/name: orders
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: orders
            app.kubernetes.io/name: orders
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
  minReadySeconds: 30
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: orders
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 50051
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: orders
          app.kubernetes.io/name: orders
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: orders
  policyTypes:
  - Ingress
