apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
  namespace: production
  creationTimestamp: '2026-12-26T13:50:14Z'
  generation: 1
  labels: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: zookeeper, app.kubernetes.io/version: 3.9.7}
  uid: 57d2114e-6acb-4542-acb6-2567c5044683
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/name: zookeeper}
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: zookeeper}
    spec:
      containers:
      - name: zookeeper
        image: zookeeper:3.9.7
        volumeMounts:
        - {mountPath: /data, name: data}
        env: []
      volumes: []
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 3, currentRevision: zookeeper-84cdd54959, observedGeneration: 1, readyReplicas: 1, replicas: 3,
  updateRevision: zookeeper-84cdd54959, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: zookeeper-0
  namespace: production
  creationTimestamp: '2026-12-26T13:50:14Z'
  generation: 1
  labels: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: zookeeper, apps.kubernetes.io/pod-index: '0',
    controller-revision-hash: zookeeper-84cdd54959, statefulset.kubernetes.io/pod-name: zookeeper-0, topology.kubernetes.io/zone: zone-0}
  uid: c245b66a-242f-4998-bc1b-3f0db41ce91a
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: zookeeper, uid: 57d2114e-6acb-4542-acb6-2567c5044683}
spec:
  nodeName: node-0
  containers:
  - name: zookeeper
    image: zookeeper:3.9.7
    volumeMounts:
    - {mountPath: /data, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-zookeeper-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T13:50:32Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:50:14Z'}
  containerStatuses:
  - name: zookeeper
    ready: true
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:50:16Z'}
    lastState: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: zookeeper-1
  namespace: production
  creationTimestamp: '2026-12-26T13:50:14Z'
  generation: 1
  labels: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: zookeeper, apps.kubernetes.io/pod-index: '1',
    controller-revision-hash: zookeeper-84cdd54959, statefulset.kubernetes.io/pod-name: zookeeper-1, topology.kubernetes.io/zone: zone-2}
  uid: 7220d1e6-b4ff-4f14-a36d-aa794dec0909
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: zookeeper, uid: 57d2114e-6acb-4542-acb6-2567c5044683}
spec:
  nodeName: node-2
  containers:
  - name: zookeeper
    image: zookeeper:3.9.7
    volumeMounts:
    - {mountPath: /data, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-zookeeper-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T13:51:17Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:50:14Z'}
  containerStatuses:
  - name: zookeeper
    ready: false
    started: false
    restartCount: 1
    state:
      terminated: {exitCode: 10, finishedAt: '2026-12-26T13:51:24Z', message: '4798 [QuorumPeer[myid=2](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled)]
          ERROR org.apache.zookeeper.util.ServiceUtils - Exiting JVM with code 10', reason: Error, startedAt: '2026-12-26T13:51:18Z'}
    lastState:
      terminated: {exitCode: 10, finishedAt: '2026-12-26T13:51:16Z', message: '58585 [QuorumPeer[myid=2](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled)]
          ERROR org.apache.zookeeper.util.ServiceUtils - Exiting JVM with code 10', reason: Error, startedAt: '2026-12-26T13:50:16Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: zookeeper-2
  namespace: production
  creationTimestamp: '2026-12-26T13:50:14Z'
  generation: 1
  labels: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: zookeeper, apps.kubernetes.io/pod-index: '2',
    controller-revision-hash: zookeeper-84cdd54959, statefulset.kubernetes.io/pod-name: zookeeper-2, topology.kubernetes.io/zone: zone-1}
  uid: 086bcfd2-9b55-4247-9f49-883fa7e64332
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: zookeeper, uid: 57d2114e-6acb-4542-acb6-2567c5044683}
spec:
  nodeName: node-1
  containers:
  - name: zookeeper
    image: zookeeper:3.9.7
    volumeMounts:
    - {mountPath: /data, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-zookeeper-2}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T13:51:16Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:50:14Z'}
  containerStatuses:
  - name: zookeeper
    ready: false
    started: false
    restartCount: 1
    state:
      waiting: {message: back-off 10s restarting failed container=zookeeper pod=zookeeper-2_production(086bcfd2-9b55-4247-9f49-883fa7e64332), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 10, finishedAt: '2026-12-26T13:51:23Z', message: '4706 [QuorumPeer[myid=3](plain=[0:0:0:0:0:0:0:0]:2181)(secure=disabled)]
          ERROR org.apache.zookeeper.util.ServiceUtils - Exiting JVM with code 10', reason: Error, startedAt: '2026-12-26T13:51:17Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-zookeeper-0, namespace: production, creationTimestamp: '2026-12-26T13:50:08Z', uid: 94d8c087-f872-44ea-89ed-ea59a21a17c9}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-zookeeper-1, namespace: production, creationTimestamp: '2026-12-26T13:50:09Z', uid: 7ef0c28d-db0b-4865-aaec-76345513f8e0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-zookeeper-2, namespace: production, creationTimestamp: '2026-12-26T13:50:10Z', uid: 89d91ed5-c164-450b-a69c-2ad8a73274a3}
status: {phase: Bound}
