apiVersion: v1
kind: ConfigMap
metadata:
  name: zookeeper-config-1eae73814d
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: zookeeper-config
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
data:
  conf.zoo.cfg: |
    dataDir=/data
    dataLogDir=/data/log
    tickTime=2000
    initLimit=10
    syncLimit=5
    quorumListenOnAllIPs=true
    standaloneEnabled=false
    autopurge.purgeInterval=24
    4lw.commands.whitelist=srvr,ruok,mntr
    server.1=zookeeper-1.zookeeper-headless.production.svc.cluster.local:2888:3888;2181
    server.2=zookeeper-2.zookeeper-headless.production.svc.cluster.local:2888:3888;2181
    server.3=zookeeper-3.zookeeper-headless.production.svc.cluster.local:2888:3888;2181
---
apiVersion: v1
kind: Service
metadata:
  name: zookeeper-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/calls: |
      format=1
      .data("/data")
      .env("ZOO_MY_ID", Self.ORDINAL)
      .file("/conf/zoo.cfg", #5d808473)
      .firstOrdinal(1)
      .image("zookeeper:3.9.4")
      .liveness(Probe.exec("sh", "-c", "echo ruok | nc localhost 2181 | grep -q imok"))
      .liveness(...failures(6))
      .majority()
      .memory("2Gi")
      .port("client", 2181)
      .port("leader-election", 3888, Role.PEER)
      .port("server", 2888, Role.PEER)
      .readiness(Probe.exec("sh", "-c", "echo srvr | nc localhost 2181 | grep -q Mode:"))
      .storage("10Gi")
      .user(1000)
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper-headless
spec:
  selector:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/name: zookeeper
  ports:
  - name: client
    protocol: TCP
    port: 2181
    targetPort: 2181
    appProtocol: tcp
  - name: server
    protocol: TCP
    port: 2888
    targetPort: 2888
    appProtocol: tcp
  - name: leader-election
    protocol: TCP
    port: 3888
    targetPort: 3888
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/name: zookeeper
  ports:
  - name: client
    protocol: TCP
    port: 2181
    targetPort: 2181
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/version: "3.9.4"
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper domain=cluster.local container=zookeeper image=zookeeper volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: zookeeper
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: zookeeper
      annotations:
        statefulstack.dev/config-checksum: "1eae73814d9036778eed46a4d5a04e0f5025c1ecdac9a02024f33f7511f4d1d4"
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: zookeeper
        image: zookeeper:3.9.4
        ports:
        - name: client
          protocol: TCP
          containerPort: 2181
        - name: server
          protocol: TCP
          containerPort: 2888
        - name: leader-election
          protocol: TCP
          containerPort: 3888
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: ZOO_MY_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: config
          readOnly: true
          mountPath: /conf/zoo.cfg
          subPath: conf.zoo.cfg
        livenessProbe:
          exec:
            command:
            - sh
            - -c
            - echo ruok | nc localhost 2181 | grep -q imok
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - "echo srvr | nc localhost 2181 | grep -q Mode:"
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: config
        configMap:
          name: zookeeper-config-1eae73814d
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: zookeeper
                  app.kubernetes.io/name: zookeeper
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: zookeeper
                  app.kubernetes.io/name: zookeeper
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
            app.kubernetes.io/instance: zookeeper
            app.kubernetes.io/name: zookeeper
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
          storage: 10Gi
      accessModes:
      - ReadWriteOnce
  serviceName: zookeeper-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  ordinals:
    start: 1
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2181
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 2888
    - protocol: TCP
      port: 3888
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper
  policyTypes:
  - Ingress
