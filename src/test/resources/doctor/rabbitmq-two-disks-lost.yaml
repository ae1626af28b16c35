apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rabbitmq
  namespace: production
  creationTimestamp: '2026-12-26T13:28:18Z'
  generation: 1
  labels: {app.kubernetes.io/instance: rabbitmq, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: rabbitmq, app.kubernetes.io/version: 4.3.8-management}
  uid: 572cc539-1981-4aeb-9a35-ed077d44d0bb
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/instance: rabbitmq, app.kubernetes.io/name: rabbitmq}
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app.kubernetes.io/instance: rabbitmq, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: rabbitmq}
    spec:
      containers:
      - name: rabbitmq
        image: rabbitmq:4.3.6-management
        volumeMounts:
        - {mountPath: /var/lib/rabbitmq/mnesia, name: data}
        env:
        - {name: RABBITMQ_NODENAME, value: rabbit@$(POD_NAME).rabbitmq-headless.production.svc.cluster.local}
      volumes: []
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 3, currentRevision: rabbitmq-55f595997, observedGeneration: 1, readyReplicas: 1, replicas: 3,
  updateRevision: rabbitmq-55f595997, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: rabbitmq-0
  namespace: production
  creationTimestamp: '2026-12-26T13:30:40Z'
  generation: 1
  labels: {app.kubernetes.io/instance: rabbitmq, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: rabbitmq, apps.kubernetes.io/pod-index: '0',
    controller-revision-hash: rabbitmq-55f595997, statefulset.kubernetes.io/pod-name: rabbitmq-0, topology.kubernetes.io/zone: zone-1}
  uid: d17a09d0-610d-49b8-b3dc-ed1f092c8c4a
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: rabbitmq, uid: 572cc539-1981-4aeb-9a35-ed077d44d0bb}
spec:
  nodeName: node-1
  containers:
  - name: rabbitmq
    image: rabbitmq:4.3.6-management
    volumeMounts:
    - {mountPath: /var/lib/rabbitmq/mnesia, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-rabbitmq-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T13:30:41Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:30:41Z'}
  containerStatuses:
  - name: rabbitmq
    ready: false
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:30:43Z'}
    lastState: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: rabbitmq-1
  namespace: production
  creationTimestamp: '2026-12-26T13:30:41Z'
  generation: 1
  labels: {app.kubernetes.io/instance: rabbitmq, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: rabbitmq, apps.kubernetes.io/pod-index: '1',
    controller-revision-hash: rabbitmq-55f595997, statefulset.kubernetes.io/pod-name: rabbitmq-1, topology.kubernetes.io/zone: zone-0}
  uid: 2794e8b7-45e3-416d-89d0-020a70fba74a
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: rabbitmq, uid: 572cc539-1981-4aeb-9a35-ed077d44d0bb}
spec:
  nodeName: node-0
  containers:
  - name: rabbitmq
    image: rabbitmq:4.3.6-management
    volumeMounts:
    - {mountPath: /var/lib/rabbitmq/mnesia, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-rabbitmq-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T13:30:41Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:30:41Z'}
  containerStatuses:
  - name: rabbitmq
    ready: false
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:30:43Z'}
    lastState: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: rabbitmq-2
  namespace: production
  creationTimestamp: '2026-12-26T13:29:40Z'
  generation: 1
  labels: {app.kubernetes.io/instance: rabbitmq, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: rabbitmq, apps.kubernetes.io/pod-index: '2',
    controller-revision-hash: rabbitmq-55f595997, statefulset.kubernetes.io/pod-name: rabbitmq-2, topology.kubernetes.io/zone: zone-2}
  uid: 628a5657-5f1d-43c4-a5e9-248cdfcea485
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: rabbitmq, uid: 572cc539-1981-4aeb-9a35-ed077d44d0bb}
spec:
  nodeName: node-2
  containers:
  - name: rabbitmq
    image: rabbitmq:4.3.6-management
    volumeMounts:
    - {mountPath: /var/lib/rabbitmq/mnesia, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-rabbitmq-2}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T13:30:14Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:29:40Z'}
  containerStatuses:
  - name: rabbitmq
    ready: true
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:29:43Z'}
    lastState: {}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-rabbitmq-0, namespace: production, creationTimestamp: '2026-12-26T13:30:40Z', uid: c0989163-99c8-4251-84af-b78244225839}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-rabbitmq-1, namespace: production, creationTimestamp: '2026-12-26T13:30:41Z', uid: 00b56620-0f1a-42b7-83bc-348622c7b985}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-rabbitmq-2, namespace: production, creationTimestamp: '2026-12-26T13:28:16Z', uid: 83953e28-9dc1-4d1d-a69c-0195c8da29ab}
status: {phase: Bound}
