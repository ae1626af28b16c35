apiVersion: v1
kind: Service
metadata:
  name: consul-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: consul
  annotations:
    statefulstack.dev/calls: |
      format=1
      .arg("-bootstrap-expect=3")
      .arg("-retry-join=", Peers.service("{host}"))
      .command("consul", "agent", "-server", "-client=0.0.0.0", "-data-dir=/consul/data")
      .data("/consul/data")
      .image("hashicorp/consul:1.22.1")
      .majority()
      .port("dns", 8600)
      .port("dns-udp", 8600, Role.CLIENT, Protocol.UDP)
      .port("gossip", 8301, Role.PEER)
      .port("gossip-udp", 8301, Role.PEER, Protocol.UDP)
      .port("http", 8500)
      .port("server", 8300, Role.PEER)
      .storage("10Gi")
      .user(100)
    statefulstack.dev/description: format=1 stack=consul system=consul namespace=production name=consul-headless
spec:
  selector:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/name: consul
  ports:
  - name: http
    protocol: TCP
    port: 8500
    targetPort: 8500
    appProtocol: http
  - name: dns
    protocol: TCP
    port: 8600
    targetPort: 8600
    appProtocol: tcp
  - name: dns-udp
    protocol: UDP
    port: 8600
    targetPort: 8600
    appProtocol: udp
  - name: server
    protocol: TCP
    port: 8300
    targetPort: 8300
    appProtocol: tcp
  - name: gossip
    protocol: TCP
    port: 8301
    targetPort: 8301
    appProtocol: tcp
  - name: gossip-udp
    protocol: UDP
    port: 8301
    targetPort: 8301
    appProtocol: udp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: consul
  namespace: production
  labels:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: consul
  annotations:
    statefulstack.dev/description: format=1 stack=consul system=consul namespace=production name=consul
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/name: consul
  ports:
  - name: http
    protocol: TCP
    port: 8500
    targetPort: 8500
    appProtocol: http
  - name: dns
    protocol: TCP
    port: 8600
    targetPort: 8600
    appProtocol: tcp
  - name: dns-udp
    protocol: UDP
    port: 8600
    targetPort: 8600
    appProtocol: udp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: consul
  namespace: production
  labels:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: consul
    app.kubernetes.io/version: "1.22.1"
  annotations:
    statefulstack.dev/description: format=1 stack=consul system=consul namespace=production name=consul domain=cluster.local container=consul image=consul volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: consul
      app.kubernetes.io/name: consul
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: consul
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: consul
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: consul
        image: hashicorp/consul:1.22.1
        command:
        - consul
        - agent
        - -server
        - -client=0.0.0.0
        - -data-dir=/consul/data
        args:
        - -bootstrap-expect=3
        - -retry-join=consul-headless.production.svc.cluster.local
        ports:
        - name: http
          protocol: TCP
          containerPort: 8500
        - name: dns
          protocol: TCP
          containerPort: 8600
        - name: dns-udp
          protocol: UDP
          containerPort: 8600
        - name: server
          protocol: TCP
          containerPort: 8300
        - name: gossip
          protocol: TCP
          containerPort: 8301
        - name: gossip-udp
          protocol: UDP
          containerPort: 8301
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
        volumeMounts:
        - name: data
          mountPath: /consul/data
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: http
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
                  app.kubernetes.io/instance: consul
                  app.kubernetes.io/name: consul
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: consul
                  app.kubernetes.io/name: consul
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 100
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 100
        runAsNonRoot: true
        runAsUser: 100
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: consul
            app.kubernetes.io/name: consul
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
  serviceName: consul-headless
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
  name: consul
  namespace: production
  labels:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: consul
  annotations:
    statefulstack.dev/description: format=1 stack=consul system=consul namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: consul
      app.kubernetes.io/name: consul
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: consul
  namespace: production
  labels:
    app.kubernetes.io/instance: consul
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: consul
  annotations:
    statefulstack.dev/description: format=1 stack=consul system=consul namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 8500
    - protocol: TCP
      port: 8600
    - protocol: UDP
      port: 8600
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: consul
          app.kubernetes.io/name: consul
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 8300
    - protocol: TCP
      port: 8301
    - protocol: UDP
      port: 8301
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: consul
          app.kubernetes.io/name: consul
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: consul
      app.kubernetes.io/name: consul
  policyTypes:
  - Ingress
