# What kubectl prints of a Kafka whose third pod has no volume, without the fields that doctor does not read.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: production}
spec:
  replicas: 3
  serviceName: kafka-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec: {containers: [{name: kafka, image: "apache/kafka:4.1.0"}]}
status: {replicas: 3, readyReplicas: 1}
---
apiVersion: v1
kind: Service
metadata: {name: kafka-headless, namespace: production}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kafka}}
---
apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: production}
spec: {clusterIP: 10.96.0.7, selector: {app: kafka}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kafka, namespace: production}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: kafka}}}
status: {disruptionsAllowed: 0}
---
apiVersion: v1
kind: Event
metadata: {name: data-kafka-2.1, namespace: production}
involvedObject: {kind: PersistentVolumeClaim, name: data-kafka-2}
reason: ProvisioningFailed
message: 'storageclass.storage.k8s.io "fast" not found'
---
apiVersion: v1
kind: Pod
metadata: {name: coredns-0, namespace: kube-system, labels: {k8s-app: kube-dns}}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kafka-0, namespace: production}
spec:
  hostname: kafka-0
  subdomain: kafka-headless
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-kafka-0}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}], podIP: 10.1.0.0}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-kafka-0, namespace: production}
spec: {storageClassName: fast}
status: {phase: Bound}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kafka-headless-0, namespace: production, labels: {kubernetes.io/service-name: kafka-headless}}
endpoints: [{addresses: [10.1.0.0], targetRef: {name: kafka-0}}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kafka-0, namespace: production, labels: {kubernetes.io/service-name: kafka}}
endpoints: [{addresses: [10.1.0.0], targetRef: {name: kafka-0}}]
---
apiVersion: v1
kind: Pod
metadata: {name: kafka-1, namespace: production}
spec:
  hostname: kafka-1
  subdomain: kafka-headless
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-kafka-1}}]
status: {phase: Running, conditions: [{type: Ready, status: "False"}], podIP: 10.1.0.1}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-kafka-1, namespace: production}
spec: {storageClassName: fast}
status: {phase: Bound}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kafka-headless-1, namespace: production, labels: {kubernetes.io/service-name: kafka-headless}}
endpoints: [{addresses: [10.1.0.1], targetRef: {name: kafka-1}}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kafka-1, namespace: production, labels: {kubernetes.io/service-name: kafka}}
endpoints: [{addresses: [10.1.0.1], targetRef: {name: kafka-1}}]
---
apiVersion: v1
kind: Pod
metadata: {name: kafka-2, namespace: production}
spec:
  hostname: kafka-2
  subdomain: kafka-headless
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-kafka-2}}]
status: {phase: Pending, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-kafka-2, namespace: production}
spec: {storageClassName: fast}
status: {phase: Pending}
