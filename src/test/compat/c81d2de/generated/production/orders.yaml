apiVersion: v1
kind: Service
metadata:
  name: orders-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/version: "5.0.8"
    team: shop
spec:
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  ports:
  - name: cql
    protocol: TCP
    port: 9042
    targetPort: 9042
    appProtocol: tcp
  - name: intra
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
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/version: "5.0.8"
    team: shop
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  ports:
  - name: cql
    protocol: TCP
    port: 9042
    targetPort: 9042
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/version: "5.0.8"
    team: shop
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: cassandra
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: cassandra
        app.kubernetes.io/version: "5.0.8"
        team: shop
    spec:
      terminationGracePeriodSeconds: 180
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-config
        image: cassandra:5.0.8
        command:
        - cp
        - -Rf
        - /etc/cassandra/.
        - /copy
        resources:
          limits:
            memory: 16Gi
          requests:
            cpu: "4"
            memory: 16Gi
        volumeMounts:
        - name: config
          mountPath: /copy
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: cassandra
        image: cassandra:5.0.8
        ports:
        - name: cql
          protocol: TCP
          containerPort: 9042
        - name: intra
          protocol: TCP
          containerPort: 7000
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: CASSANDRA_SEEDS
          value: orders-0.orders-headless.production.svc.cluster.local,orders-1.orders-headless.production.svc.cluster.local
        - name: CASSANDRA_CLUSTER_NAME
          value: orders
        - name: CASSANDRA_DC
          value: dc1
        - name: CASSANDRA_RACK
          value: rack1
        - name: CASSANDRA_ENDPOINT_SNITCH
          value: GossipingPropertyFileSnitch
        - name: CASSANDRA_NUM_TOKENS
          value: "16"
        - name: CASSANDRA_LISTEN_ADDRESS
          value: $(POD_IP)
        - name: MAX_HEAP_SIZE
          value: 8192M
        - name: MAX_DIRECT_MEMORY_SIZE
          value: 4096M
        resources:
          limits:
            memory: 16Gi
          requests:
            cpu: "4"
            memory: 16Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/cassandra
        - name: config
          mountPath: /etc/cassandra
        - name: logs
          mountPath: /var/log/cassandra
        - name: tmp
          mountPath: /tmp
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 30
          tcpSocket:
            port: intra
          timeoutSeconds: 10
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: cql
          timeoutSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - nodetool
              - drain
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 360
          periodSeconds: 10
          tcpSocket:
            port: intra
          timeoutSeconds: 5
      volumes:
      - name: config
        emptyDir:
          sizeLimit: 16Mi
      - name: logs
        emptyDir:
          sizeLimit: 12Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: orders
            app.kubernetes.io/name: cassandra
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: orders
            app.kubernetes.io/name: cassandra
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
          storage: 500Gi
      accessModes:
      - ReadWriteOnce
  serviceName: orders-headless
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/version: "5.0.8"
    team: shop
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: cassandra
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
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/version: "5.0.8"
    team: shop
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9042
  - ports:
    - protocol: TCP
      port: 7000
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: orders
          app.kubernetes.io/name: cassandra
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: cassandra
  policyTypes:
  - Ingress
