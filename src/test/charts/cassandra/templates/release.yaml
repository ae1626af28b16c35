apiVersion: v1
kind: Service
metadata:
  name: cassandra-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: cassandra-1.0.0
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - name: tcp-intra
      port: 7000
      targetPort: intra
    - name: tcp-cql
      port: 9042
      targetPort: cql
  selector:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
---
apiVersion: v1
kind: Service
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: cassandra-1.0.0
spec:
  type: ClusterIP
  ports:
    - name: tcp-cql
      port: 9042
      targetPort: cql
  selector:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: cassandra-1.0.0
spec:
  replicas: 3
  podManagementPolicy: OrderedReady
  serviceName: cassandra-headless
  selector:
    matchLabels:
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cassandra
        app.kubernetes.io/name: cassandra
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: cassandra-1.0.0
    spec:
      securityContext:
        fsGroup: 1001
      containers:
        - name: cassandra
          image: cassandra:5.0.7
          securityContext:
            runAsUser: 1001
            runAsGroup: 1001
          command:
            - bash
            - -ec
            - |
              mkdir -p /bitnami/cassandra/data
              cp -R /etc/cassandra /tmp/conf
              export CASSANDRA_CONF=/tmp/conf
              export JVM_EXTRA_OPTS=-Dcassandra.storagedir=/bitnami/cassandra/data
              printf 'authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer\n' >> $CASSANDRA_CONF/cassandra.yaml
              exec docker-entrypoint.sh cassandra -f
          ports:
            - name: intra
              containerPort: 7000
            - name: cql
              containerPort: 9042
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: CASSANDRA_CLUSTER_NAME
              value: cassandra
            - name: CASSANDRA_SEEDS
              value: cassandra-0.cassandra-headless.production.svc.cluster.local
            - name: CASSANDRA_NUM_TOKENS
              value: "256"
            - name: CASSANDRA_DC
              value: dc1
            - name: CASSANDRA_RACK
              value: rack1
            - name: CASSANDRA_ENDPOINT_SNITCH
              value: SimpleSnitch
            - name: CASSANDRA_LISTEN_ADDRESS
              value: '$(POD_IP)'
            - name: MAX_HEAP_SIZE
              value: 512M
            - name: HEAP_NEWSIZE
              value: 100M
          resources:
            limits:
              memory: 2Gi
          readinessProbe:
            tcpSocket:
              port: cql
          volumeMounts:
            - name: data
              mountPath: /bitnami/cassandra
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 8Gi
