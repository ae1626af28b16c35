apiVersion: v1
kind: Service
metadata:
  name: etcd-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/calls: |
      format=1
      .arg("--name=\u0024(POD_NAME)")
      .arg("--data-dir=/var/lib/etcd/data")
      .arg("--listen-peer-urls=", Peers.self("http://0.0.0.0:{port:etcd-server}"))
      .arg("--listen-client-urls=", Peers.self("http://0.0.0.0:{port:etcd-client}"))
      .arg("--initial-advertise-peer-urls=", Peers.self("http://{host}:{port:etcd-server}"))
      .arg("--advertise-client-urls=", Peers.self("http://{host}:{port:etcd-client}"))
      .arg("--initial-cluster=", Peers.all("{name}=http://{host}:{port:etcd-server}"))
      .arg("--initial-cluster-state=new")
      .arg("--initial-cluster-token=***")
      .arg("--listen-metrics-urls=", Peers.self("http://0.0.0.0:{port:etcd-metrics}"))
      .command("/usr/local/bin/etcd")
      .data("/var/lib/etcd")
      .image("quay.io/coreos/etcd:v3.6.4")
      .liveness(Probe.http("etcd-metrics", "/livez"))
      .liveness(...failures(6))
      .majority()
      .port("etcd-client", 2379)
      .port("etcd-metrics", 8080, Role.PROBE)
      .port("etcd-server", 2380, Role.PEER)
      .readOnlyRoot()
      .readiness(Probe.http("etcd-metrics", "/readyz"))
      .startup(Probe.http("etcd-metrics", "/readyz"))
      .startup(...failures(90))
      .storage("10Gi")
      .user(1000)
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd-headless
spec:
  selector:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
  - name: etcd-server
    protocol: TCP
    port: 2380
    targetPort: 2380
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    app.kubernetes.io/version: v3.6.4
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd domain=cluster.local container=etcd image=etcd volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: etcd
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.6.4
        command:
        - /usr/local/bin/etcd
        args:
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-peer-urls=http://0.0.0.0:2380
        - --listen-client-urls=http://0.0.0.0:2379
        - --initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.production.svc.cluster.local:2380
        - --advertise-client-urls=http://$(POD_NAME).etcd-headless.production.svc.cluster.local:2379
        - --initial-cluster=etcd-0=http://etcd-0.etcd-headless.production.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.production.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.production.svc.cluster.local:2380
        - --initial-cluster-state=new
        - --initial-cluster-token=production-etcd
        - --listen-metrics-urls=http://0.0.0.0:8080
        ports:
        - name: etcd-client
          protocol: TCP
          containerPort: 2379
        - name: etcd-server
          protocol: TCP
          containerPort: 2380
        - name: etcd-metrics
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
        volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
        livenessProbe:
          failureThreshold: 6
          httpGet:
            port: etcd-metrics
            path: /livez
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 3
          httpGet:
            port: etcd-metrics
            path: /readyz
          periodSeconds: 10
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 90
          httpGet:
            port: etcd-metrics
            path: /readyz
          periodSeconds: 10
          timeoutSeconds: 5
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: etcd
                  app.kubernetes.io/name: etcd
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: etcd
                  app.kubernetes.io/name: etcd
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
            app.kubernetes.io/instance: etcd
            app.kubernetes.io/name: etcd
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
  serviceName: etcd-headless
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
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 2380
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  policyTypes:
  - Ingress
