apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  namespace: production
  creationTimestamp: '2026-12-26T13:28:07Z'
  generation: 1
  labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: etcd, app.kubernetes.io/version: v3.6.17}
  uid: 6a301d2f-f53b-40cb-90a5-85ec86147516
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd}
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: etcd}
    spec:
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.6.17
        args: [--name=$(POD_NAME), --data-dir=/var/lib/etcd/data, '--listen-peer-urls=http://0.0.0.0:2380', '--listen-client-urls=http://0.0.0.0:2379',
          '--initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.production.svc.cluster.local:2380', '--advertise-client-urls=http://$(POD_NAME).etcd-headless.production.svc.cluster.local:2379',
          '--initial-cluster=etcd-0=http://etcd-0.etcd-headless.production.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.production.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.production.svc.cluster.local:2380',
          --initial-cluster-state=new, --initial-cluster-token=production-etcd, '--listen-metrics-urls=http://0.0.0.0:8080', --quota-backend-bytes=536870912,
          --auto-compaction-mode=periodic, --auto-compaction-retention=1h, --feature-gates=InitialCorruptCheck=true, --corrupt-check-time=10m]
        volumeMounts:
        - {mountPath: /var/lib/etcd, name: data}
        env: []
      volumes: []
status: {availableReplicas: 1, collisionCount: 0, currentReplicas: 3, currentRevision: etcd-5cbcb55c4c, observedGeneration: 1, readyReplicas: 1, replicas: 3,
  updateRevision: etcd-5cbcb55c4c, updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-0
  namespace: production
  creationTimestamp: '2026-12-26T13:29:54Z'
  generation: 1
  labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '0',
    controller-revision-hash: etcd-5cbcb55c4c, statefulset.kubernetes.io/pod-name: etcd-0, topology.kubernetes.io/zone: zone-1}
  uid: a565e134-d875-4f7e-a86c-9b3cf0a88abe
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd, uid: 6a301d2f-f53b-40cb-90a5-85ec86147516}
spec:
  nodeName: node-1
  containers:
  - name: etcd
    image: quay.io/coreos/etcd:v3.6.17
    volumeMounts:
    - {mountPath: /var/lib/etcd, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-etcd-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T13:29:55Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:29:55Z'}
  containerStatuses:
  - name: etcd
    ready: false
    started: false
    restartCount: 2
    state:
      waiting: {message: back-off 20s restarting failed container=etcd pod=etcd-0_production(a565e134-d875-4f7e-a86c-9b3cf0a88abe), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-26T13:30:10Z', message: '{"level":"fatal","ts":"2026-12-26T13:30:10.972750Z","caller":"etcdmain/etcd.go:183","msg":"discovery
          failed","error":"member 645642b871a6c11 has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tstatefulstack.dev/etcd/main.go:16\nruntime.main\n\truntime/proc.go:290"}',
        reason: Error, startedAt: '2026-12-26T13:30:10Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-1
  namespace: production
  creationTimestamp: '2026-12-26T13:29:54Z'
  generation: 1
  labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '1',
    controller-revision-hash: etcd-5cbcb55c4c, statefulset.kubernetes.io/pod-name: etcd-1, topology.kubernetes.io/zone: zone-0}
  uid: 911c3d94-0d97-4cbc-8315-e944ee839cdb
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd, uid: 6a301d2f-f53b-40cb-90a5-85ec86147516}
spec:
  nodeName: node-0
  containers:
  - name: etcd
    image: quay.io/coreos/etcd:v3.6.17
    volumeMounts:
    - {mountPath: /var/lib/etcd, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-etcd-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T13:29:55Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:29:55Z'}
  containerStatuses:
  - name: etcd
    ready: false
    started: false
    restartCount: 2
    state:
      waiting: {message: back-off 20s restarting failed container=etcd pod=etcd-1_production(911c3d94-0d97-4cbc-8315-e944ee839cdb), reason: CrashLoopBackOff}
    lastState:
      terminated: {exitCode: 1, finishedAt: '2026-12-26T13:30:09Z', message: '{"level":"fatal","ts":"2026-12-26T13:30:09.229049Z","caller":"etcdmain/etcd.go:183","msg":"discovery
          failed","error":"member e8ba5dc92f9d2ba8 has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tstatefulstack.dev/etcd/main.go:16\nruntime.main\n\truntime/proc.go:290"}',
        reason: Error, startedAt: '2026-12-26T13:30:09Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-2
  namespace: production
  creationTimestamp: '2026-12-26T13:29:20Z'
  generation: 1
  labels: {app.kubernetes.io/instance: etcd, app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: etcd, apps.kubernetes.io/pod-index: '2',
    controller-revision-hash: etcd-5cbcb55c4c, statefulset.kubernetes.io/pod-name: etcd-2, topology.kubernetes.io/zone: zone-2}
  uid: 97941acc-e0a2-4b98-8702-4d9ac79fd584
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: etcd, uid: 6a301d2f-f53b-40cb-90a5-85ec86147516}
spec:
  nodeName: node-2
  containers:
  - name: etcd
    image: quay.io/coreos/etcd:v3.6.17
    volumeMounts:
    - {mountPath: /var/lib/etcd, name: data}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-etcd-2}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T13:29:31Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T13:29:20Z'}
  containerStatuses:
  - name: etcd
    ready: true
    started: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T13:29:21Z'}
    lastState: {}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-etcd-0, namespace: production, creationTimestamp: '2026-12-26T13:29:54Z', uid: 085dc644-2f17-4a75-bcd4-c8d6f7c990d9}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-etcd-1, namespace: production, creationTimestamp: '2026-12-26T13:29:54Z', uid: 8f68f8bc-77a8-40a8-a281-04a7f573aac0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-etcd-2, namespace: production, creationTimestamp: '2026-12-26T13:28:05Z', uid: 09244f7d-bf9e-4cdb-be6b-e9368bb04240}
status: {phase: Bound}
