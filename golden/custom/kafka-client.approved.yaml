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
      .env("KAFKA_BOOTSTRAP_SERVERS", events.production.svc.cluster.local:9092)
      .env("KAFKA_PASSWORD", new Env.SecretKey("events-users", "orders"))
      .env("KAFKA_SASL_MECHANISM", "SCRAM-SHA-512")
      .env("KAFKA_SECURITY_PROTOCOL", "SASL_SSL")
      .env("KAFKA_USER", "orders")
      .image("registry.example.com/orders:1.4.2")
      .port("http", 8080)
      .secretFile("/etc/kafka/ca.crt", new Env.SecretKey("events-tls", "ca.crt"))
      .user(1000)
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production name=orders-headless
spec:
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: orders
  ports:
  - name: http
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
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
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production name=orders
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: orders
  ports:
  - name: http
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  namespace: production
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
    app.kubernetes.io/version: "1.4.2"
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=production name=orders domain=cluster.local container=orders image=orders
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
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: orders
        image: registry.example.com/orders:1.4.2
        ports:
        - name: http
          protocol: TCP
          containerPort: 8080
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_BOOTSTRAP_SERVERS
          value: events.production.svc.cluster.local:9092
        - name: KAFKA_SECURITY_PROTOCOL
          value: SASL_SSL
        - name: KAFKA_SASL_MECHANISM
          value: SCRAM-SHA-512
        - name: KAFKA_USER
          value: orders
        - name: KAFKA_PASSWORD
          valueFrom:
            secretKeyRef:
              name: events-users
              key: orders
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: secret-etc-kafka-ca-crt
          readOnly: true
          mountPath: /etc/kafka/ca.crt
          subPath: ca.crt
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
      volumes:
      - name: secret-etc-kafka-ca-crt
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: events-tls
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
  serviceName: orders-headless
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
      port: 8080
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
