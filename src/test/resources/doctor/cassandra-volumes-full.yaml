apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cassandra
  namespace: production
  creationTimestamp: '2026-12-26T13:36:13Z'
  generation: 1
  labels: {app.kubernetes.io/instance: cassandra, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: cassandra, app.kubernetes.io/version: 5.0.9}
  uid: 44b06f8b-d0ab-41cf-a087-227f34aef6e4
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/instance: cassandra, app.kubernetes.io/name: cassandra}
  podManagementPolicy: OrderedReady
  template:
    metadata:
      labels: {app.kubernetes.io/instance: cassandra, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: cassandra}
    spec:
      containers:
      - name: cassandra
        image: cassandra:5.0.9
        volumeMounts:
        - {mountPath: /var/lib/cassandra, name: data}
        env:
        - {name: CASSANDRA_DC, value: dc1}
        - {name: CASSANDRA_RACK, value: rack1}
      volumes: []
status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: cassandra-85cb9c999d, observedGeneration: 1, readyReplicas: 3, replicas: 3,
  updateRevision: cassandra-85cb9c999d, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: cassandra-0
  namespace: production
  creationTimestamp: '2026-12-26T13:36:13Z'
  generation: 1
  labels: {app.kubernetes.io/instance: cassandra, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: cassandra, apps.kubernetes.io/pod-index: '0',
    controller-revision-hash: cassandra-85cb9c999d, statefulset.kubernetes.io/pod-name: cassandra-0, topology.kubernetes.io/zone: zone-0}
  uid: 2b56286f-5091-4ff8-8d8f-c5d6b2034788
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: cassandra, uid: 44b06f8b-d0ab-41cf-a087-227f34aef6e4}
spec:
  nodeName: node-0
  containers:
  - name: cassandra
    image: cassandra:5.0.9
    volumeMounts:
    - {mountPath: /var/lib/cassandra, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-cassandra-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T13:36:24Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:36:13Z'}
  containerStatuses:
  - name: cassandra
    ready: true
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:36:14Z'}
    lastState: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: cassandra-1
  namespace: production
  creationTimestamp: '2026-12-26T13:36:29Z'
  generation: 1
  labels: {app.kubernetes.io/instance: cassandra, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: cassandra, apps.kubernetes.io/pod-index: '1',
    controller-revision-hash: cassandra-85cb9c999d, statefulset.kubernetes.io/pod-name: cassandra-1, topology.kubernetes.io/zone: zone-1}
  uid: 5a5894cb-86d1-4f02-b202-93c04a5c5a3c
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: cassandra, uid: 44b06f8b-d0ab-41cf-a087-227f34aef6e4}
spec:
  nodeName: node-1
  containers:
  - name: cassandra
    image: cassandra:5.0.9
    volumeMounts:
    - {mountPath: /var/lib/cassandra, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-cassandra-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T13:37:30Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:36:29Z'}
  containerStatuses:
  - name: cassandra
    ready: true
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:36:31Z'}
    lastState: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: cassandra-2
  namespace: production
  creationTimestamp: '2026-12-26T13:36:45Z'
  generation: 1
  labels: {app.kubernetes.io/instance: cassandra, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: cassandra, apps.kubernetes.io/pod-index: '2',
    controller-revision-hash: cassandra-85cb9c999d, statefulset.kubernetes.io/pod-name: cassandra-2, topology.kubernetes.io/zone: zone-2}
  uid: 55092018-cf8f-487f-a52c-d9be5d7890a9
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: cassandra, uid: 44b06f8b-d0ab-41cf-a087-227f34aef6e4}
spec:
  nodeName: node-2
  containers:
  - name: cassandra
    image: cassandra:5.0.9
    volumeMounts:
    - {mountPath: /var/lib/cassandra, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-cassandra-2}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T13:37:57Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:36:45Z'}
  containerStatuses:
  - name: cassandra
    ready: true
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:36:46Z'}
    lastState: {}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-cassandra-0, namespace: production, creationTimestamp: '2026-12-26T13:36:11Z', uid: f723af81-5d76-4299-8ade-af15128e5575}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-cassandra-1, namespace: production, creationTimestamp: '2026-12-26T13:36:11Z', uid: 351d7a92-cdf8-49c3-96b7-eb2e0a3d9d82}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-cassandra-2, namespace: production, creationTimestamp: '2026-12-26T13:36:12Z', uid: bb44f922-fc6e-4d1d-82ff-240dc76780fa}
status: {phase: Bound}
