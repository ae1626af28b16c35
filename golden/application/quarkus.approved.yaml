apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
  namespace: shop
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
    app.kubernetes.io/version: "2.0.0"
  annotations:
    statefulstack.dev/calls: |
      format=1
      .image("registry.example.com/app:2.0.0")
      .quarkus()
      .secure()
      .uses(cache)
      .uses(db)
      .uses(etcd)
      .uses(kafka)
      .uses(rabbit)
      .uses(ring)
      .uses(search)
      .uses(zk)
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=shop domain=cluster.local container=orders image=app
    statefulstack.dev/secure: "true"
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
        image: registry.example.com/app:2.0.0
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CACHE_ADDRESS
          value: cache-sentinel.shop.svc.cluster.local:26379
        - name: CACHE_PROTOCOL
          value: rediss
        - name: CACHE_USERNAME
          valueFrom:
            secretKeyRef:
              name: cache-login-orders
              key: username
        - name: CACHE_PASSWORD
          valueFrom:
            secretKeyRef:
              name: cache-login-orders
              key: password
        - name: CACHE_CA_FILE
          value: /etc/statefulstack/servers/cache/ca/ca.crt
        - name: CACHE_HOST
          value: cache-sentinel.shop.svc.cluster.local
        - name: CACHE_PORT
          value: "26379"
        - name: CACHE_KEY_PREFIX
          value: "orders:"
        - name: CACHE_SENTINEL_MASTER
          value: cache
        - name: QUARKUS_REDIS_HOSTS
          value: rediss://$(CACHE_USERNAME):$(CACHE_PASSWORD)@cache-sentinel.shop.svc.cluster.local:26379
        - name: QUARKUS_REDIS_CLIENT_TYPE
          value: sentinel
        - name: QUARKUS_REDIS_MASTER_NAME
          value: cache
        - name: QUARKUS_REDIS_AUTO_FAILOVER
          value: "true"
        - name: QUARKUS_REDIS_TLS_CONFIGURATION_NAME
          value: redis
        - name: QUARKUS_TLS_REDIS_TRUST_STORE_PEM_CERTS
          value: /etc/statefulstack/servers/cache/ca/ca.crt
        - name: QUARKUS_TLS_REDIS_HOSTNAME_VERIFICATION_ALGORITHM
          value: HTTPS
        - name: DB_ADDRESS
          value: db.shop.svc.cluster.local:5432
        - name: DB_PROTOCOL
          value: postgresql
        - name: DB_USERNAME
          valueFrom:
            secretKeyRef:
              name: db-login-orders
              key: username
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: db-login-orders
              key: password
        - name: DB_CA_FILE
          value: /etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_HOST
          value: db.shop.svc.cluster.local
        - name: DB_PORT
          value: "5432"
        - name: DB_DATABASE
          value: orders
        - name: DB_URL
          value: postgresql://db.shop.svc.cluster.local:5432/orders?target_session_attrs=read-write&connect_timeout=5&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_JDBC_URL
          value: jdbc:postgresql://db.shop.svc.cluster.local:5432/orders?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: DB_URL_WITH_CREDENTIALS
          value: postgresql://$(DB_USERNAME):$(DB_PASSWORD)@db.shop.svc.cluster.local:5432/orders?target_session_attrs=read-write&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: QUARKUS_DATASOURCE_JDBC_URL
          value: jdbc:postgresql://db.shop.svc.cluster.local:5432/orders?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt
        - name: QUARKUS_DATASOURCE_USERNAME
          value: $(DB_USERNAME)
        - name: QUARKUS_DATASOURCE_PASSWORD
          value: $(DB_PASSWORD)
        - name: ETCD_ADDRESS
          value: etcd.shop.svc.cluster.local:2379
        - name: ETCD_PROTOCOL
          value: https
        - name: ETCD_USERNAME
          valueFrom:
            secretKeyRef:
              name: etcd-login-orders
              key: username
        - name: ETCD_PASSWORD
          valueFrom:
            secretKeyRef:
              name: etcd-login-orders
              key: password
        - name: ETCD_CA_FILE
          value: /etc/statefulstack/servers/etcd/ca/ca.crt
        - name: ETCD_URL
          value: https://etcd.shop.svc.cluster.local:2379
        - name: ETCD_KEY_PREFIX
          value: /orders/
        - name: KAFKA_ADDRESS
          value: kafka.shop.svc.cluster.local:9096
        - name: KAFKA_PROTOCOL
          value: SASL_SSL
        - name: KAFKA_USERNAME
          valueFrom:
            secretKeyRef:
              name: kafka-login-orders
              key: username
        - name: KAFKA_PASSWORD
          valueFrom:
            secretKeyRef:
              name: kafka-login-orders
              key: password
        - name: KAFKA_CA_FILE
          value: /etc/statefulstack/servers/kafka/ca/ca.crt
        - name: KAFKA_GROUP_ID
          value: orders
        - name: KAFKA_SASL_MECHANISM
          value: SCRAM-SHA-512
        - name: KAFKA_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required username="$(KAFKA_USERNAME)" password="$(KAFKA_PASSWORD)";
        - name: KAFKA_BOOTSTRAP_SERVERS
          value: kafka.shop.svc.cluster.local:9096
        - name: KAFKA_SECURITY_PROTOCOL
          value: SASL_SSL
        - name: KAFKA_SSL_TRUSTSTORE_TYPE
          value: PEM
        - name: KAFKA_SSL_TRUSTSTORE_LOCATION
          value: /etc/statefulstack/servers/kafka/ca/ca.crt
        - name: RABBIT_ADDRESS
          value: rabbit.shop.svc.cluster.local:5671
        - name: RABBIT_PROTOCOL
          value: amqps
        - name: RABBIT_USERNAME
          valueFrom:
            secretKeyRef:
              name: rabbit-login-orders
              key: username
        - name: RABBIT_PASSWORD
          valueFrom:
            secretKeyRef:
              name: rabbit-login-orders
              key: password
        - name: RABBIT_CA_FILE
          value: /etc/statefulstack/servers/rabbit/ca/ca.crt
        - name: RABBIT_HOST
          value: rabbit.shop.svc.cluster.local
        - name: RABBIT_PORT
          value: "5671"
        - name: RABBIT_VHOST
          value: orders
        - name: RABBITMQ_HOST
          value: rabbit.shop.svc.cluster.local
        - name: RABBITMQ_PORT
          value: "5671"
        - name: RABBITMQ_VIRTUAL_HOST
          value: orders
        - name: RABBITMQ_USERNAME
          value: $(RABBIT_USERNAME)
        - name: RABBITMQ_PASSWORD
          value: $(RABBIT_PASSWORD)
        - name: RABBITMQ_SSL
          value: "true"
        - name: MP_MESSAGING_CONNECTOR_SMALLRYE_RABBITMQ_TLS_CONFIGURATION_NAME
          value: rabbitmq
        - name: QUARKUS_TLS_RABBITMQ_TRUST_STORE_PEM_CERTS
          value: /etc/statefulstack/servers/rabbit/ca/ca.crt
        - name: QUARKUS_TLS_RABBITMQ_HOSTNAME_VERIFICATION_ALGORITHM
          value: HTTPS
        - name: RING_ADDRESS
          value: ring.shop.svc.cluster.local:9042
        - name: RING_USERNAME
          valueFrom:
            secretKeyRef:
              name: ring-login-orders
              key: username
        - name: RING_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ring-login-orders
              key: password
        - name: RING_CA_FILE
          value: /etc/statefulstack/servers/ring/ca/ca.crt
        - name: RING_HOST
          value: ring.shop.svc.cluster.local
        - name: RING_PORT
          value: "9042"
        - name: RING_KEYSPACE
          value: orders
        - name: RING_LOCAL_DATACENTER
          value: dc1
        - name: RING_CONSISTENCY
          value: LOCAL_QUORUM
        - name: QUARKUS_CASSANDRA_CONTACT_POINTS
          value: ring.shop.svc.cluster.local:9042
        - name: QUARKUS_CASSANDRA_LOCAL_DATACENTER
          value: dc1
        - name: QUARKUS_CASSANDRA_KEYSPACE
          value: orders
        - name: QUARKUS_CASSANDRA_AUTH_USERNAME
          value: $(RING_USERNAME)
        - name: QUARKUS_CASSANDRA_AUTH_PASSWORD
          value: $(RING_PASSWORD)
        - name: QUARKUS_CASSANDRA_REQUEST_CONSISTENCY_LEVEL
          value: LOCAL_QUORUM
        - name: SEARCH_ADDRESS
          value: search.shop.svc.cluster.local:9200
        - name: SEARCH_PROTOCOL
          value: https
        - name: SEARCH_USERNAME
          valueFrom:
            secretKeyRef:
              name: search-login-orders
              key: username
        - name: SEARCH_PASSWORD
          valueFrom:
            secretKeyRef:
              name: search-login-orders
              key: password
        - name: SEARCH_CA_FILE
          value: /etc/statefulstack/servers/search/ca/ca.crt
        - name: SEARCH_URL
          value: https://search.shop.svc.cluster.local:9200
        - name: SEARCH_INDEX_PREFIX
          value: orders-
        - name: QUARKUS_ELASTICSEARCH_HOSTS
          value: search.shop.svc.cluster.local:9200
        - name: QUARKUS_ELASTICSEARCH_PROTOCOL
          value: https
        - name: QUARKUS_ELASTICSEARCH_USERNAME
          value: $(SEARCH_USERNAME)
        - name: QUARKUS_ELASTICSEARCH_PASSWORD
          value: $(SEARCH_PASSWORD)
        - name: ZK_ADDRESS
          value: zk.shop.svc.cluster.local:2181
        - name: ZK_CERTIFICATE_FILE
          value: /etc/statefulstack/servers/zk/certificate/tls-combined.pem
        - name: ZK_CA_FILE
          value: /etc/statefulstack/servers/zk/ca/ca.crt
        - name: ZK_ZNODE
          value: /orders
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            memory: 512Mi
        volumeMounts:
        - name: cache-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/cache/ca
        - name: db-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/db/ca
        - name: etcd-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/etcd/ca
        - name: kafka-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/kafka/ca
        - name: rabbit-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/rabbit/ca
        - name: ring-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/ring/ca
        - name: search-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/search/ca
        - name: zk-certificate
          readOnly: true
          mountPath: /etc/statefulstack/servers/zk/certificate
        - name: zk-ca
          readOnly: true
          mountPath: /etc/statefulstack/servers/zk/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: cache-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: cache-tls
      - name: db-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: db-tls
      - name: etcd-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: etcd-tls
      - name: kafka-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: kafka-tls
      - name: rabbit-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: rabbit-tls
      - name: ring-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: ring-tls
      - name: search-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: search-tls
      - name: zk-certificate
        secret:
          items:
          - key: tls-combined.pem
            path: tls-combined.pem
          secretName: zk-login-orders
      - name: zk-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: zk-tls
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
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
  minReadySeconds: 0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
  namespace: shop
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=shop
    statefulstack.dev/secure: "true"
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
  namespace: shop
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: orders
  annotations:
    statefulstack.dev/description: format=1 stack=orders system=orders namespace=shop
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: orders
  policyTypes:
  - Ingress
