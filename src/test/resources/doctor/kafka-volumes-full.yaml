apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: production
  creationTimestamp: '2026-12-26T15:06:01Z'
  generation: 1
  labels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: kafka, app.kubernetes.io/version: 4.4.0}
  uid: 3cc641f1-86cd-4baa-b412-0fd68b3d54b3
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/name: kafka}
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: kafka}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.4.0
        args: [/etc/kafka/docker/run]
        volumeMounts:
        - {mountPath: /var/lib/kafka/data, name: data}
        env:
        - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
        - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/kafka-log}
      volumes: []
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 3, currentRevision: kafka-8f68c8699, observedGeneration: 1, readyReplicas: 2, replicas: 3,
  updateRevision: kafka-8f68c8699, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: kafka-0
  namespace: production
  creationTimestamp: '2026-12-26T15:06:01Z'
  generation: 1
  labels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: kafka, apps.kubernetes.io/pod-index: '0',
    controller-revision-hash: kafka-8f68c8699, statefulset.kubernetes.io/pod-name: kafka-0, topology.kubernetes.io/zone: zone-0}
  uid: 69e5d4a7-acc8-46b2-bffe-8f996828b53b
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: kafka, uid: 3cc641f1-86cd-4baa-b412-0fd68b3d54b3}
spec:
  nodeName: node-0
  containers:
  - name: kafka
    image: apache/kafka:4.4.0
    volumeMounts:
    - {mountPath: /var/lib/kafka/data, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-kafka-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:07:42Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:06:01Z'}
  containerStatuses:
  - name: kafka
    ready: true
    started: true
    restartCount: 2
    state:
      running: {startedAt: '2026-12-26T15:07:31Z'}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-26T15:07:19Z', message: '[2026-12-26 15:07:19,311] ERROR Shutdown broker because all log dirs in /var/lib/kafka/data/kafka-log
          have failed (org.apache.kafka.storage.internals.log.LogManager)', reason: Error, startedAt: '2026-12-26T15:06:43Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: kafka-1
  namespace: production
  creationTimestamp: '2026-12-26T15:06:01Z'
  generation: 1
  labels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: kafka, apps.kubernetes.io/pod-index: '1',
    controller-revision-hash: kafka-8f68c8699, statefulset.kubernetes.io/pod-name: kafka-1, topology.kubernetes.io/zone: zone-1}
  uid: b96a8c61-bfe6-40e0-bd87-a84eba0a7ee1
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: kafka, uid: 3cc641f1-86cd-4baa-b412-0fd68b3d54b3}
spec:
  nodeName: node-1
  containers:
  - name: kafka
    image: apache/kafka:4.4.0
    volumeMounts:
    - {mountPath: /var/lib/kafka/data, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-kafka-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T15:07:32Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:06:01Z'}
  containerStatuses:
  - name: kafka
    ready: false
    started: false
    restartCount: 2
    state:
      running: {startedAt: '2026-12-26T15:07:42Z'}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-26T15:07:32Z', message: '[2026-12-26 15:07:31,678] ERROR Shutdown broker because all log dirs in /var/lib/kafka/data/kafka-log
          have failed (org.apache.kafka.storage.internals.log.LogManager)', reason: Error, startedAt: '2026-12-26T15:06:56Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: kafka-2
  namespace: production
  creationTimestamp: '2026-12-26T15:06:01Z'
  generation: 1
  labels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: kafka, apps.kubernetes.io/pod-index: '2',
    controller-revision-hash: kafka-8f68c8699, statefulset.kubernetes.io/pod-name: kafka-2, topology.kubernetes.io/zone: zone-2}
  uid: 0a0e3abc-f120-49e9-999a-16a01c86a7ff
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: kafka, uid: 3cc641f1-86cd-4baa-b412-0fd68b3d54b3}
spec:
  nodeName: node-2
  containers:
  - name: kafka
    image: apache/kafka:4.4.0
    volumeMounts:
    - {mountPath: /var/lib/kafka/data, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-kafka-2}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:07:22Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:06:01Z'}
  containerStatuses:
  - name: kafka
    ready: true
    started: true
    restartCount: 1
    state:
      running: {startedAt: '2026-12-26T15:07:07Z'}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-26T15:07:06Z', message: '[2026-12-26 15:07:05,789] ERROR Shutdown broker because all log dirs in /var/lib/kafka/data/kafka-log
          have failed (org.apache.kafka.storage.internals.log.LogManager)', reason: Error, startedAt: '2026-12-26T15:06:02Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-kafka-0, namespace: production, creationTimestamp: '2026-12-26T15:05:56Z', uid: 18b83f22-2ee8-477a-847e-fc141c2472bc}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-kafka-1, namespace: production, creationTimestamp: '2026-12-26T15:05:56Z', uid: 0686164d-ef93-4349-a086-6229ff598123}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-kafka-2, namespace: production, creationTimestamp: '2026-12-26T15:05:56Z', uid: d505e8d3-71a5-4ea4-afde-2074797cc96a}
status: {phase: Bound}
