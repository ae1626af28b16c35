apiVersion: v1
kind: Service
metadata:
  name: grpc-service-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: grpc-service
  annotations:
    statefulstack.dev/calls: |
      format=1
      .image("registry.example.com/grpc-service:1.0")
      .port("grpc", 50051)
    statefulstack.dev/description: format=1 stack=grpc-service system=grpc-service namespace=production name=grpc-service-headless
spec:
  selector:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/name: grpc-service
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
  name: grpc-service
  namespace: production
  labels:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: grpc-service
  annotations:
    statefulstack.dev/description: format=1 stack=grpc-service system=grpc-service namespace=production name=grpc-service
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/name: grpc-service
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
  name: grpc-service
  namespace: production
  labels:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: grpc-service
    app.kubernetes.io/version: "1.0"
  annotations:
    statefulstack.dev/description: format=1 stack=grpc-service system=grpc-service namespace=production domain=cluster.local container=grpc-service image=grpc-service
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: grpc-service
      app.kubernetes.io/name: grpc-service
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: grpc-service
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: grpc-service
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: grpc-service
        image: registry.example.com/grpc-service:1.0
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
            exec:
              command:
              - sleep
              - "40"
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
                  app.kubernetes.io/instance: grpc-service
                  app.kubernetes.io/name: grpc-service
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: grpc-service
                  app.kubernetes.io/name: grpc-service
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: grpc-service
            app.kubernetes.io/name: grpc-service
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
  name: grpc-service
  namespace: production
  labels:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: grpc-service
  annotations:
    statefulstack.dev/description: format=1 stack=grpc-service system=grpc-service namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: grpc-service
      app.kubernetes.io/name: grpc-service
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: grpc-service
  namespace: production
  labels:
    app.kubernetes.io/instance: grpc-service
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: grpc-service
  annotations:
    statefulstack.dev/description: format=1 stack=grpc-service system=grpc-service namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 50051
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: grpc-service
          app.kubernetes.io/name: grpc-service
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: grpc-service
      app.kubernetes.io/name: grpc-service
  policyTypes:
  - Ingress
