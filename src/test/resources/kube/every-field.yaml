# Objects that together have every field that manifests may have, each with a value that the API server takes and that differs
# from the default. Tests change one field at a time and ask the API server's own code, plan and the lint about it.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: all
  namespace: production
  labels: {app: all}
  annotations: {example.com/note: x}
  finalizers: [example.com/wait]
spec:
  minReadySeconds: 10
  ordinals: {start: 1}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 5
  selector:
    matchLabels: {app: all}
    matchExpressions:
    - {key: app, operator: In, values: [all]}
  serviceName: all-headless
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 2, partition: 1}
  volumeClaimTemplates:
  - metadata:
      name: data
      labels: {app: all}
      annotations: {example.com/note: x}
    spec:
      accessModes: [ReadWriteOnce]
      dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: snapshot}
      resources:
        requests: {storage: 1Gi}
        limits: {storage: 2Gi}
      selector:
        matchLabels: {disk: fast}
        matchExpressions:
        - {key: disk, operator: Exists}
      storageClassName: fast
      volumeAttributesClassName: gold
      volumeMode: Filesystem
  - metadata: {name: raw}
    spec:
      accessModes: [ReadWriteOnce]
      dataSourceRef: {apiGroup: example.com, kind: Image, name: disk}
      resources: {requests: {storage: 1Gi}}
      volumeMode: Block
      volumeName: volume-1
  template:
    metadata:
      labels: {app: all}
      annotations: {example.com/note: x}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - {key: disk, operator: In, values: [ssd]}
              matchFields:
              - {key: metadata.name, operator: In, values: [node-1]}
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 10
            preference:
              matchExpressions:
              - {key: cores, operator: Gt, values: ["4"]}
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            namespaces: [production]
            labelSelector:
              matchLabels: {app: cache}
              matchExpressions:
              - {key: app, operator: In, values: [cache]}
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 20
            podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
              matchLabelKeys: [release]
              labelSelector: {matchLabels: {app: cache}}
              namespaceSelector: {matchLabels: {team: data}}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            mismatchLabelKeys: [release]
            labelSelector: {matchLabels: {app: all}}
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 30
            podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
              labelSelector: {matchLabels: {app: all}}
      automountServiceAccountToken: false
      containers:
      - name: main
        image: registry.example.com/main:1.0
        imagePullPolicy: Always
        command: [run]
        args: [--all]
        workingDir: /work
        env:
        - {name: PLAIN, value: x}
        - name: FIELD
          valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}
        - name: AMOUNT
          valueFrom: {resourceFieldRef: {containerName: main, resource: limits.memory, divisor: 1Mi}}
        - name: SETTING
          valueFrom: {configMapKeyRef: {name: settings, key: a, optional: true}}
        - name: LOGIN
          valueFrom: {secretKeyRef: {name: login, key: b, optional: true}}
        envFrom:
        - {prefix: A_, configMapRef: {name: settings, optional: true}}
        - {prefix: B_, secretRef: {name: login, optional: true}}
        lifecycle:
          postStart: {exec: {command: [begin]}}
          preStop: {sleep: {seconds: 5}}
        livenessProbe:
          httpGet:
            path: /live
            port: 8080
            host: localhost
            scheme: HTTPS
            httpHeaders:
            - {name: X-Probe, value: "1"}
          initialDelaySeconds: 3
          timeoutSeconds: 4
          periodSeconds: 20
          failureThreshold: 5
          terminationGracePeriodSeconds: 12
        readinessProbe:
          tcpSocket: {port: main, host: localhost}
          successThreshold: 2
        startupProbe:
          grpc: {port: 8081, service: health}
        ports:
        - {name: main, containerPort: 8080, protocol: TCP}
        - {name: gossip, containerPort: 7000, protocol: UDP, hostPort: 7000, hostIP: 127.0.0.1}
        resizePolicy:
        - {resourceName: cpu, restartPolicy: RestartContainer}
        resources:
          claims:
          - {name: gpu, request: one}
          limits: {cpu: "2", memory: 2Gi, ephemeral-storage: 1Gi, example.com/device: "1"}
          requests: {cpu: "1", memory: 1Gi, ephemeral-storage: 1Gi, example.com/device: "1"}
        securityContext:
          allowPrivilegeEscalation: false
          appArmorProfile: {type: Localhost, localhostProfile: main}
          capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}
          privileged: false
          readOnlyRootFilesystem: true
          runAsGroup: 1001
          runAsNonRoot: true
          runAsUser: 1001
          seLinuxOptions: {level: "s0:c1,c2", role: r, type: t, user: u}
          seccompProfile: {type: Localhost, localhostProfile: main.json}
        stdin: true
        stdinOnce: true
        terminationMessagePath: /work/end
        terminationMessagePolicy: FallbackToLogsOnError
        tty: true
        volumeDevices:
        - {name: raw, devicePath: /dev/raw}
        volumeMounts:
        - {name: data, mountPath: /data, subPath: main}
        - {name: scratch, mountPath: /scratch, subPathExpr: $(PLAIN)}
        - {name: settings, mountPath: /settings, readOnly: true, recursiveReadOnly: IfPossible, mountPropagation: None}
      - name: second
        image: registry.example.com/second:1.0
        lifecycle:
          postStart: {tcpSocket: {port: 8090}}
          preStop: {httpGet: {path: /stop, port: 8090}}
        livenessProbe: {exec: {command: [alive]}}
        securityContext: {allowPrivilegeEscalation: true, privileged: true}
      dnsConfig:
        nameservers: [10.0.0.10]
        options:
        - {name: ndots, value: "2"}
        searches: [example.com]
      dnsPolicy: None
      enableServiceLinks: false
      hostAliases:
      - {ip: 10.0.0.1, hostnames: [db.example.com]}
      hostname: all
      imagePullSecrets:
      - {name: registry}
      initContainers:
      - name: prepare
        image: registry.example.com/prepare:1.0
      - name: sidecar
        image: registry.example.com/sidecar:1.0
        restartPolicy: Always
      nodeName: node-1
      nodeSelector: {disk: ssd}
      os: {name: linux}
      preemptionPolicy: Never
      priorityClassName: high
      readinessGates:
      - {conditionType: example.com/registered}
      resourceClaims:
      - {name: gpu, resourceClaimName: gpus}
      - {name: nic, resourceClaimTemplateName: nics}
      restartPolicy: Always
      runtimeClassName: sandbox
      schedulerName: own
      securityContext:
        appArmorProfile: {type: RuntimeDefault}
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seLinuxChangePolicy: MountOption
        seLinuxOptions: {level: "s0:c1,c2"}
        seccompProfile: {type: RuntimeDefault}
        supplementalGroups: [2000]
        supplementalGroupsPolicy: Strict
        sysctls:
        - {name: net.ipv4.tcp_syncookies, value: "1"}
      serviceAccountName: all
      setHostnameAsFQDN: true
      shareProcessNamespace: true
      subdomain: all-headless
      terminationGracePeriodSeconds: 60
      tolerations:
      - {key: dedicated, operator: Equal, value: data, effect: NoExecute, tolerationSeconds: 60}
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 2
        minDomains: 2
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: all}}
        matchLabelKeys: [release]
        nodeAffinityPolicy: Ignore
        nodeTaintsPolicy: Honor
      volumes:
      - name: settings
        configMap:
          name: settings
          defaultMode: 0440
          optional: true
          items:
          - {key: a, path: a.conf, mode: 0400}
      - name: login
        secret:
          secretName: login
          defaultMode: 0440
          optional: true
          items:
          - {key: b, path: b.txt, mode: 0400}
      - name: scratch
        emptyDir: {medium: Memory, sizeLimit: 1Gi}
      - name: about
        downwardAPI:
          defaultMode: 0440
          items:
          - {path: labels, mode: 0400, fieldRef: {apiVersion: v1, fieldPath: metadata.labels}}
          - {path: memory, resourceFieldRef: {containerName: main, resource: limits.memory, divisor: 1Mi}}
      - name: projected
        projected:
          defaultMode: 0440
          sources:
          - configMap:
              name: settings
              optional: true
              items:
              - {key: a, path: a, mode: 0400}
          - secret:
              name: login
              optional: true
              items:
              - {key: b, path: b, mode: 0400}
          - downwardAPI:
              items:
              - {path: name, mode: 0400, fieldRef: {fieldPath: metadata.name}}
          - serviceAccountToken: {audience: vault, expirationSeconds: 7200, path: token}
          - clusterTrustBundle: {signerName: example.com/signer, labelSelector: {matchLabels: {live: "true"}}, optional: true, path: ca.pem}
          - clusterTrustBundle: {name: ca, path: other.pem}
      - name: claimed
        persistentVolumeClaim: {claimName: shared, readOnly: true}
      - name: own
        ephemeral:
          volumeClaimTemplate:
            metadata: {labels: {app: all}}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
              storageClassName: fast
      - name: driver
        csi:
          driver: example.com
          fsType: ext4
          readOnly: true
          volumeAttributes: {a: b}
          nodePublishSecretRef: {name: login}
      - name: node
        hostPath: {path: /var/lib/all, type: DirectoryOrCreate}
      - name: image
        image: {reference: "registry.example.com/data:1", pullPolicy: Always}
      - name: remote
        nfs: {server: nfs.example.com, path: /all, readOnly: true}
      - name: iscsi
        iscsi:
          targetPortal: 10.0.2.15:3260
          portals: ["10.0.2.16:3260"]
          iqn: iqn.2001-04.com.example:storage.disk1
          lun: 1
          fsType: ext4
          iscsiInterface: tcp
          initiatorName: iqn.1994-05.com.example:node
          readOnly: true
          chapAuthDiscovery: true
          chapAuthSession: true
          secretRef: {name: login}
      - name: channel
        fc: {targetWWNs: ["50060e801049cfd1"], lun: 1, fsType: ext4, readOnly: true}
      - name: wide
        fc: {wwids: ["3600508b400105e210000900000490000"]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: all
  namespace: production
spec:
  minReadySeconds: 10
  paused: false
  progressDeadlineSeconds: 300
  replicas: 3
  revisionHistoryLimit: 5
  selector:
    matchLabels: {app: web}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
  template:
    metadata:
      labels: {app: web, tier: front}
    spec:
      hostNetwork: true
      hostPID: true
      hostIPC: true
      containers:
      - name: web
        image: registry.example.com/web:1.0
        ports:
        - {containerPort: 8080, hostPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: users
  namespace: production
spec:
  selector:
    matchLabels: {app: users}
  strategy: {type: Recreate}
  template:
    metadata:
      labels: {app: users}
    spec:
      hostUsers: false
      resources:
        limits: {memory: 2Gi}
        requests: {memory: 1Gi}
      containers:
      - name: users
        image: registry.example.com/users:1.0
        securityContext: {procMount: Unmasked}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: all
  namespace: production
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 5
  selector:
    matchLabels: {app: agent}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 2}
  template:
    metadata:
      labels: {app: agent}
    spec:
      os: {name: windows}
      securityContext:
        windowsOptions: {hostProcess: false, runAsUserName: ContainerUser, gmsaCredentialSpecName: all, gmsaCredentialSpec: "{}"}
      containers:
      - name: agent
        image: registry.example.com/agent:1.0
        securityContext:
          windowsOptions: {runAsUserName: ContainerAdministrator}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: all
  namespace: production
spec:
  minReadySeconds: 10
  replicas: 3
  selector:
    matchLabels: {app: copies}
  template:
    metadata:
      labels: {app: copies}
    spec:
      containers:
      - name: copies
        image: registry.example.com/copies:1.0
---
apiVersion: batch/v1
kind: Job
metadata:
  name: all
  namespace: production
spec:
  activeDeadlineSeconds: 600
  backoffLimitPerIndex: 2
  completionMode: Indexed
  completions: 4
  maxFailedIndexes: 1
  parallelism: 2
  podFailurePolicy:
    rules:
    - action: FailIndex
      onExitCodes: {containerName: job, operator: In, values: [42]}
    - action: Ignore
      onPodConditions:
      - {type: DisruptionTarget, status: "True"}
  podReplacementPolicy: Failed
  successPolicy:
    rules:
    - {succeededCount: 2, succeededIndexes: "0-2"}
  suspend: false
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels: {app: job}
    spec:
      activeDeadlineSeconds: 300
      restartPolicy: Never
      containers:
      - name: job
        image: registry.example.com/job:1.0
---
apiVersion: batch/v1
kind: Job
metadata:
  name: plain
  namespace: production
spec:
  backoffLimit: 3
  managedBy: example.com/queue
  manualSelector: true
  selector: {matchLabels: {app: plain}}
  template:
    metadata:
      labels: {app: plain}
    spec:
      restartPolicy: OnFailure
      containers:
      - name: job
        image: registry.example.com/job:1.0
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: all
  namespace: production
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 2
  jobTemplate:
    metadata:
      labels: {app: nightly}
      annotations: {example.com/note: x}
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: job
            image: registry.example.com/job:1.0
  schedule: 0 3 * * *
  startingDeadlineSeconds: 60
  successfulJobsHistoryLimit: 2
  suspend: true
  timeZone: Europe/Berlin
---
apiVersion: v1
kind: Pod
metadata:
  name: all
  namespace: production
  labels: {app: single}
spec:
  activeDeadlineSeconds: 300
  restartPolicy: Never
  terminationGracePeriodSeconds: 60
  schedulingGates:
  - {name: example.com/quota}
  containers:
  - name: single
    image: registry.example.com/single:1.0
    env:
    - {name: A, value: b}
    resources: {requests: {cpu: "1"}}
---
apiVersion: v1
kind: Service
metadata:
  name: headless
  namespace: production
spec:
  clusterIP: None
  ipFamilies: [IPv4]
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector: {app: all}
  ports:
  - {name: main, port: 8080, targetPort: main, protocol: TCP, appProtocol: http}
---
apiVersion: v1
kind: Service
metadata:
  name: all
  namespace: production
spec:
  type: LoadBalancer
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.96.0.77
  externalIPs: [192.0.2.7]
  externalTrafficPolicy: Local
  # Among the lowest ports, which the server does not choose at random for another field.
  healthCheckNodePort: 30070
  internalTrafficPolicy: Local
  loadBalancerClass: example.com/fast
  loadBalancerSourceRanges: [198.51.100.0/24]
  selector: {app: all}
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 600}}
  trafficDistribution: PreferClose
  ports:
  - {name: main, port: 80, targetPort: 8080, nodePort: 30080}
---
apiVersion: v1
kind: Service
metadata:
  name: balanced
  namespace: production
spec:
  type: LoadBalancer
  loadBalancerIP: 192.0.2.8
  selector: {app: all}
  ports:
  - {port: 80}
---
apiVersion: v1
kind: Service
metadata:
  name: elsewhere
  namespace: production
spec:
  type: ExternalName
  externalName: db.example.com
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: production
immutable: false
data: {a: b}
binaryData: {c: AAEC}
---
apiVersion: v1
kind: Secret
metadata:
  name: login
  namespace: production
type: example.com/login
immutable: false
data: {a: YQ==}
stringData: {b: b}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: all
  namespace: production
automountServiceAccountToken: false
imagePullSecrets:
- {name: registry}
secrets:
- {name: login}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: all
  namespace: production
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  selector: {matchLabels: {disk: fast}}
  storageClassName: fast
  volumeMode: Block
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: all
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {kind: PersistentVolumeClaim, namespace: production, name: all}
  mountOptions: [hard]
  nfs: {server: nfs.example.com, path: /all}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - {key: kubernetes.io/hostname, operator: In, values: [node-1]}
  persistentVolumeReclaimPolicy: Retain
  storageClassName: fast
  volumeMode: Filesystem
---
apiVersion: v1
kind: Namespace
metadata:
  name: production
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: all
  namespace: production
spec:
  hard: {pods: "10", limits.memory: 10Gi}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: [high]}
---
apiVersion: v1
kind: LimitRange
metadata:
  name: all
  namespace: production
spec:
  limits:
  - type: Container
    default: {memory: 1Gi}
    defaultRequest: {memory: 512Mi}
    max: {memory: 2Gi}
    min: {memory: 128Mi}
    maxLimitRequestRatio: {memory: "4"}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: all
  namespace: production
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: all}
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: share
  namespace: production
spec:
  minAvailable: 50%
  selector:
    matchLabels: {app: web}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: all
  namespace: production
spec:
  podSelector:
    matchLabels: {app: all}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector: {matchLabels: {app: web}}
      namespaceSelector: {matchLabels: {team: web}}
    - ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}
    ports:
    - {port: 8080, protocol: TCP}
    - {port: 9000, endPort: 9010}
  egress:
  - to:
    - podSelector: {matchLabels: {app: db}}
    ports:
    - {port: main}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: all
  namespace: production
spec:
  ingressClassName: public
  defaultBackend:
    service: {name: all, port: {number: 80}}
  rules:
  - host: all.example.com
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service: {name: all, port: {name: main}}
  tls:
  - {hosts: [all.example.com], secretName: certificate}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: public
spec:
  controller: example.com/ingress
  parameters: {apiGroup: example.com, kind: Parameters, name: public, scope: Cluster}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: all
  namespace: production
spec:
  minReplicas: 2
  maxReplicas: 5
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: all}
  behavior:
    scaleDown:
      policies:
      - {type: Pods, value: 1, periodSeconds: 60}
      selectPolicy: Min
      stabilizationWindowSeconds: 60
    scaleUp:
      policies:
      - {type: Percent, value: 50, periodSeconds: 60}
  metrics:
  - type: Resource
    resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}
  - type: ContainerResource
    containerResource: {name: memory, container: web, target: {type: AverageValue, averageValue: 1Gi}}
  - type: Pods
    pods:
      metric: {name: requests, selector: {matchLabels: {verb: get}}}
      target: {type: AverageValue, averageValue: "100"}
  - type: Object
    object:
      describedObject: {apiVersion: v1, kind: Service, name: all}
      metric: {name: requests}
      target: {type: Value, value: "100"}
  - type: External
    external:
      metric: {name: queue}
      target: {type: Value, value: "30"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: all
  namespace: production
rules:
- {apiGroups: [""], resources: [pods], resourceNames: [all-0], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: all
  namespace: production
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: all}
subjects:
- {kind: ServiceAccount, name: all, namespace: production}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: all
aggregationRule:
  clusterRoleSelectors:
  - {matchLabels: {role: all}}
rules:
- {nonResourceURLs: [/healthz], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: all
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: all}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: User, name: admin}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
allowVolumeExpansion: true
allowedTopologies:
- matchLabelExpressions:
  - {key: topology.kubernetes.io/zone, values: [zone-a]}
mountOptions: [discard]
parameters: {type: ssd}
provisioner: example.com/disk
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: high
description: data
globalDefault: false
preemptionPolicy: Never
value: 1000
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: sandbox
handler: gvisor
overhead: {podFixed: {memory: 100Mi}}
scheduling:
  nodeSelector: {sandbox: "true"}
  tolerations:
  - {key: sandbox, operator: Exists}
