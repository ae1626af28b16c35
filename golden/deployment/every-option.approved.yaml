apiVersion: v1
kind: ConfigMap
metadata:
  name: quotes-config-e49594998f
  namespace: shop
  labels:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: quotes
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: quotes-config
    statefulstack.dev/description: format=1 stack=quotes system=quotes namespace=shop
data:
  etc.quotes.quotes.conf: |
    max_connection_age = 5m
---
apiVersion: v1
kind: Service
metadata:
  name: quotes-headless
  namespace: shop
  labels:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: quotes
  annotations:
    statefulstack.dev/calls: |
      format=1
      .arg("--config=/etc/quotes/quotes.conf")
      .command("/quotes")
      .drain(45)
      .env("SELF", Peers.service("{host}:{port:grpc}").prefix("dns:///"))
      .file("/etc/quotes/quotes.conf", #6e02717c)
      .grace(120)
      .image("registry.example.com/quotes:4")
      .kubernetesVersion("1.31")
      .liveness(Probe.tcp("grpc"))
      .liveness(...failures(12))
      .port("admin", 9000, Role.PROBE)
      .port("grpc", 50051)
      .port("http", 8080)
      .readOnlyRoot()
      .readiness(Probe.http("admin", "/ready"))
      .readiness(...every(5))
      .replicas(6)
      .scratch("/tmp", "32Mi")
      .user(2000)
    statefulstack.dev/description: format=1 stack=quotes system=quotes namespace=shop name=quotes-headless
spec:
  selector:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/name: quotes
  ports:
  - name: grpc
    protocol: TCP
    port: 50051
    targetPort: 50051
    appProtocol: kubernetes.io/h2c
  - name: http
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
  clusterIP: None
---
apiVersion: v1
kind: Service
metadata:
  name: quotes
  namespace: shop
  labels:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: quotes
  annotations:
    statefulstack.dev/description: format=1 stack=quotes system=quotes namespace=shop name=quotes
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/name: quotes
  ports:
  - name: grpc
    protocol: TCP
    port: 50051
    targetPort: 50051
    appProtocol: kubernetes.io/h2c
  - name: http
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quotes
  namespace: shop
  labels:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: quotes
    app.kubernetes.io/version: "4"
  annotations:
    statefulstack.dev/description: format=1 stack=quotes system=quotes namespace=shop domain=cluster.local container=quotes image=quotes
spec:
  replicas: 6
  selector:
    matchLabels:
      app.kubernetes.io/instance: quotes
      app.kubernetes.io/name: quotes
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: quotes
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: quotes
      annotations:
        statefulstack.dev/config-checksum: e49594998faf83ceaa122fa3d8ec8bff5dd5cd2801c7f374944653c69d934ef4
    spec:
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: quotes
        image: registry.example.com/quotes:4
        command:
        - /quotes
        args:
        - --config=/etc/quotes/quotes.conf
        ports:
        - name: grpc
          protocol: TCP
          containerPort: 50051
        - name: http
          protocol: TCP
          containerPort: 8080
        - name: admin
          protocol: TCP
          containerPort: 9000
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: SELF
          value: dns:///quotes-headless.shop.svc.cluster.local:50051
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            ephemeral-storage: 32Mi
            memory: 512Mi
        volumeMounts:
        - name: scratch-tmp
          mountPath: /tmp
        - name: config
          readOnly: true
          mountPath: /etc/quotes/quotes.conf
          subPath: etc.quotes.quotes.conf
        livenessProbe:
          failureThreshold: 12
          periodSeconds: 10
          tcpSocket:
            port: grpc
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 3
          httpGet:
            port: admin
            path: /ready
          periodSeconds: 5
          timeoutSeconds: 5
        lifecycle:
          preStop:
            sleep:
              seconds: 45
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            port: admin
            path: /ready
          periodSeconds: 5
          timeoutSeconds: 5
      volumes:
      - name: scratch-tmp
        emptyDir:
          sizeLimit: 32Mi
      - name: config
        configMap:
          name: quotes-config-e49594998f
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: quotes
                  app.kubernetes.io/name: quotes
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: quotes
                  app.kubernetes.io/name: quotes
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 2000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 2000
        runAsNonRoot: true
        runAsUser: 2000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: quotes
            app.kubernetes.io/name: quotes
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
  name: quotes
  namespace: shop
  labels:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: quotes
  annotations:
    statefulstack.dev/description: format=1 stack=quotes system=quotes namespace=shop
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: quotes
      app.kubernetes.io/name: quotes
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quotes
  namespace: shop
  labels:
    app.kubernetes.io/instance: quotes
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: quotes
  annotations:
    statefulstack.dev/description: format=1 stack=quotes system=quotes namespace=shop clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 50051
    - protocol: TCP
      port: 8080
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: quotes
          app.kubernetes.io/name: quotes
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: quotes
      app.kubernetes.io/name: quotes
  policyTypes:
  - Ingress
