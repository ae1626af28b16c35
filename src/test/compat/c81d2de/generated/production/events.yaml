apiVersion: v1
kind: Service
metadata:
  name: events-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
    team: platform
spec:
  selector:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  ports:
  - name: kafka
    protocol: TCP
    port: 9092
    targetPort: 9092
    appProtocol: tcp
  - name: internal
    protocol: TCP
    port: 9091
    targetPort: 9091
    appProtocol: tcp
  - name: controller
    protocol: TCP
    port: 9093
    targetPort: 9093
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: events
  namespace: production
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
    team: platform
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  ports:
  - name: kafka
    protocol: TCP
    port: 9092
    targetPort: 9092
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: events
  namespace: production
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
    team: platform
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: events
      app.kubernetes.io/name: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: events
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: kafka
        app.kubernetes.io/version: "4.4.0"
        team: platform
    spec:
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: kafka
        image: apache/kafka:4.4.0
        ports:
        - name: kafka
          protocol: TCP
          containerPort: 9092
        - name: internal
          protocol: TCP
          containerPort: 9091
        - name: controller
          protocol: TCP
          containerPort: 9093
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_NODE_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
        - name: CLUSTER_ID
          value: EZz4YtF3aJvxMuw8W5Hm6Q
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 0@events-0.events-headless.production.svc.cluster.local:9093,1@events-1.events-headless.production.svc.cluster.local:9093,2@events-2.events-headless.production.svc.cluster.local:9093
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_LISTENERS
          value: CLIENT://:9092,INTERNAL://:9091,CONTROLLER://:9093
        - name: KAFKA_ADVERTISED_LISTENERS
          value: CLIENT://$(POD_NAME).events-headless.production.svc.cluster.local:9092,INTERNAL://$(POD_NAME).events-headless.production.svc.cluster.local:9091
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: INTERNAL
        - name: KAFKA_LOG_DIRS
          value: /var/lib/kafka/data/kafka-log
        - name: KAFKA_DEFAULT_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_MIN_INSYNC_REPLICAS
          value: "2"
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: "2"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR
          value: "2"
        - name: KAFKA_AUTO_CREATE_TOPICS_ENABLE
          value: "false"
        - name: KAFKA_HEAP_OPTS
          value: -XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50
        - name: KAFKA_JVM_PERFORMANCE_OPTS
          value: -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: 500m
            memory: 8Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
        - name: config
          mountPath: /opt/kafka/config
        - name: logs
          mountPath: /opt/kafka/logs
        - name: tmp
          mountPath: /tmp
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: controller
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: kafka
          timeoutSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 180
          periodSeconds: 10
          tcpSocket:
            port: kafka
          timeoutSeconds: 5
      volumes:
      - name: config
        emptyDir:
          sizeLimit: 16Mi
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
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
            app.kubernetes.io/instance: events
            app.kubernetes.io/name: kafka
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: events
            app.kubernetes.io/name: kafka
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
          storage: 200Gi
      accessModes:
      - ReadWriteOnce
  serviceName: events-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 30
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: events
  namespace: production
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
    team: platform
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: events
      app.kubernetes.io/name: kafka
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: events
  namespace: production
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
    team: platform
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9092
  - ports:
    - protocol: TCP
      port: 9091
    - protocol: TCP
      port: 9093
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: events
          app.kubernetes.io/name: kafka
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: events
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
