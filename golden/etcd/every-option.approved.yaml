apiVersion: v1
kind: Service
metadata:
  name: store-headless
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: store
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform name=store-headless
spec:
  selector:
    app.kubernetes.io/instance: store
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
  - name: etcd-metrics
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
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform name=store
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: store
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
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    app.kubernetes.io/version: v3.6.17
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform name=store domain=cluster.local container=store image=etcd volume=data
spec:
  replicas: 5
  selector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: etcd
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: store
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /usr/local/bin/etcd
        args:
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-peer-urls=http://0.0.0.0:2380
        - --listen-client-urls=http://0.0.0.0:2379
        - --initial-advertise-peer-urls=http://$(POD_NAME).store-headless.platform.svc.cluster.local:2380
        - --advertise-client-urls=http://$(POD_NAME).store-headless.platform.svc.cluster.local:2379
        - --initial-cluster=store-0=http://store-0.store-headless.platform.svc.cluster.local:2380,store-1=http://store-1.store-headless.platform.svc.cluster.local:2380,store-2=http://store-2.store-headless.platform.svc.cluster.local:2380,store-3=http://store-3.store-headless.platform.svc.cluster.local:2380,store-4=http://store-4.store-headless.platform.svc.cluster.local:2380
        - --initial-cluster-state=existing
        - --initial-cluster-token=platform-store
        - --listen-metrics-urls=http://0.0.0.0:8080
        - --quota-backend-bytes=17179869184
        - --auto-compaction-mode=periodic
        - --auto-compaction-retention=30m
        - --feature-gates=CompactHashCheck=true
        - --snapshot-count=1024
        - --snapshot-catchup-entries=1024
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
        - name: GOMEMLIMIT
          value: 768MiB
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
          failureThreshold: 8640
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
                  app.kubernetes.io/instance: store
                  app.kubernetes.io/name: etcd
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: store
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
            app.kubernetes.io/instance: store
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
          storage: 50Gi
      accessModes:
      - ReadWriteOnce
      storageClassName: fast-ssd
  serviceName: store-headless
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
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2379
  - ports:
    - protocol: TCP
      port: 8080
  - ports:
    - protocol: TCP
      port: 2380
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: store
          app.kubernetes.io/name: etcd
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  policyTypes:
  - Ingress
