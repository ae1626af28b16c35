apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: shop}
spec:
  serviceName: bus
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      containers:
      - name: server
        image: bitnamilegacy/kafka:4.0.0
        ports: [{containerPort: 9092}, {containerPort: 9093}]
        env:
        - {name: KAFKA_CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
        - name: KAFKA_CFG_NODE_ID
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
        - {name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: QUORUM}
        - name: KAFKA_CFG_CONTROLLER_QUORUM_VOTERS
          value: 0@bus-0.bus.shop.svc.cluster.local:9093,1@bus-1.bus.shop.svc.cluster.local:9093,2@bus-2.bus.shop.svc.cluster.local:9093
        - {name: KAFKA_CFG_LISTENERS, value: "PEERS://:9092,QUORUM://:9093"}
        - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "PEERS://:9092"}
        - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "PEERS:PLAINTEXT,QUORUM:PLAINTEXT"}
        - {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: PEERS}
        - {name: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        readinessProbe: {tcpSocket: {port: 9092}}
        volumeMounts: [{name: data, mountPath: /bitnami/kafka}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
