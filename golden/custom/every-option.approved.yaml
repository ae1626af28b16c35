apiVersion: v1
kind: ConfigMap
metadata:
  name: ledger-config-044b05dd2a
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: ledger-config
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance
data:
  etc.ledger.ledger.json: |
    {"peers": [{"id": 0, "host": "ledger-0.ledger-headless.finance.svc.cluster.local"},{"id": 1, "host": "ledger-1.ledger-headless.finance.svc.cluster.local"}]}
  opt.ledger.log.properties: |
    level=INFO
---
apiVersion: v1
kind: Service
metadata:
  name: ledger-headless
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/calls: |
      format=1
      .arg("serve")
      .arg("--primary=", Peers.member(0, "{host}:{port:peer}"))
      .arg("--discovery=", Peers.service("{host}:{port:peer}"))
      .beforeStop("/opt/ledger/bin/ledger", "drain")
      .command("/opt/ledger/bin/ledger")
      .data("/var/lib/ledger")
      .env("BOOTSTRAP_SERVERS", kafka.streams.svc.cluster.local:9092)
      .env("NODE_ADDRESS", Self.ADDRESS)
      .env("NODE_NAME", "\u0024(POD_NAME)")
      .env("NODE_NUMBER", Self.ORDINAL)
      .env("SEEDS", Peers.first(1, "{host}").prefix("tcp://").suffix("/ledger"))
      .file("/etc/ledger/ledger.json", #50a80da9)
      .file("/opt/ledger/log.properties", #88740899)
      .grace(90)
      .image("registry.example.com/ledger@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef")
      .liveness(Probe.http("admin", "/alive"))
      .liveness(...failures(6))
      .minReady(20)
      .port("admin", 8081, Role.PROBE)
      .port("grpc", 9090)
      .port("http-api", 8080)
      .port("peer", 7000, Role.PEER)
      .readOnlyRoot()
      .readiness(Probe.grpc("grpc"))
      .readiness(...every(5))
      .replicas(2)
      .scratch("/tmp", "64Mi")
      .scratch("/var/cache/Ledger")
      .startInOrder()
      .startup(Probe.tcp("http-api"))
      .startup(...failures(60))
      .storage("50Gi", "fast-ssd")
      .user(10001)
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance name=ledger-headless
spec:
  selector:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/name: ledger
  ports:
  - name: http-api
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
  - name: grpc
    protocol: TCP
    port: 9090
    targetPort: 9090
    appProtocol: kubernetes.io/h2c
  - name: peer
    protocol: TCP
    port: 7000
    targetPort: 7000
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance name=ledger
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/name: ledger
  ports:
  - name: http-api
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
  - name: grpc
    protocol: TCP
    port: 9090
    targetPort: 9090
    appProtocol: kubernetes.io/h2c
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance name=ledger domain=cluster.local container=ledger image=ledger volume=data
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/name: ledger
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: ledger
      annotations:
        statefulstack.dev/config-checksum: "044b05dd2a7428cf99cb8743ddb8eddb238bc8aee8e3d314e56ca5d0502f737c"
    spec:
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: ledger
        image: registry.example.com/ledger@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
        command:
        - /opt/ledger/bin/ledger
        args:
        - serve
        - --primary=ledger-0.ledger-headless.finance.svc.cluster.local:7000
        - --discovery=ledger-headless.finance.svc.cluster.local:7000
        ports:
        - name: http-api
          protocol: TCP
          containerPort: 8080
        - name: grpc
          protocol: TCP
          containerPort: 9090
        - name: peer
          protocol: TCP
          containerPort: 7000
        - name: admin
          protocol: TCP
          containerPort: 8081
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: NODE_NAME
          value: $(POD_NAME)
        - name: NODE_NUMBER
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
        - name: NODE_ADDRESS
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: SEEDS
          value: tcp://ledger-0.ledger-headless.finance.svc.cluster.local/ledger
        - name: BOOTSTRAP_SERVERS
          value: kafka.streams.svc.cluster.local:9092
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 1088Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/ledger
        - name: scratch-tmp
          mountPath: /tmp
        - name: scratch-var-cache-ledger
          mountPath: /var/cache/Ledger
        - name: config
          readOnly: true
          mountPath: /etc/ledger/ledger.json
          subPath: etc.ledger.ledger.json
        - name: config
          readOnly: true
          mountPath: /opt/ledger/log.properties
          subPath: opt.ledger.log.properties
        livenessProbe:
          failureThreshold: 6
          httpGet:
            port: admin
            path: /alive
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 3
          grpc:
            port: 9090
          periodSeconds: 5
          timeoutSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - /opt/ledger/bin/ledger
              - drain
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          periodSeconds: 10
          tcpSocket:
            port: http-api
          timeoutSeconds: 5
      volumes:
      - name: scratch-tmp
        emptyDir:
          sizeLimit: 64Mi
      - name: scratch-var-cache-ledger
        emptyDir:
          sizeLimit: 1Gi
      - name: config
        configMap:
          name: ledger-config-044b05dd2a
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/name: ledger
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/name: ledger
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: ledger
            app.kubernetes.io/name: ledger
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      resources:
        requests:
          storage: 50Gi
      accessModes:
      - ReadWriteOnce
      storageClassName: fast-ssd
  serviceName: ledger-headless
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/name: ledger
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 8080
    - protocol: TCP
      port: 9090
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: ledger
          app.kubernetes.io/name: ledger
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: finance
  - ports:
    - protocol: TCP
      port: 7000
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: ledger
          app.kubernetes.io/name: ledger
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/name: ledger
  policyTypes:
  - Ingress
