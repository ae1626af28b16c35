apiVersion: v1
kind: ConfigMap
metadata:
  name: ledger-config-d94eada922
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: ledger-config
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance
data:
  etc.ledger.schema.sql: |
    create table if not exists entries (id bigint primary key);
---
apiVersion: v1
kind: Service
metadata:
  name: ledger-headless
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/calls: |
      format=1
      .beforeStart("upgrade-files", "/opt/ledger/bin/upgrade", "/var/lib/ledger")
      .beforeStartWith("fetch-plugin", "curlimages/curl:8.17.0", "curl", "--fail", "--output=/plugins/audit.jar", "https://plugins.example.com/audit.jar")
      .data("/var/lib/ledger")
      .env("LOG_LEVEL", "debug")
      .envFromSecret("ADMIN_PASSWORD", "ledger-admin", "password")
      .file("/etc/ledger/schema.sql", #f64c691b)
      .image("registry.example.com/ledger:2.3.0")
      .job("create-schema", "/opt/ledger/bin/sql", "--server=ledger:8080", "/etc/ledger/schema.sql")
      .jobWith("load-rates", "curlimages/curl:8.17.0", "curl", "--fail", "http://ledger:8080/rates/load")
      .port("http", 8080)
      .scratch("/plugins", "64Mi")
      .secretFile("/etc/ledger/signing.key", "ledger-signing", "key")
      .storage("10Gi")
      .user(1000)
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance name=ledger-headless
spec:
  selector:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/name: ledger
  ports:
  - name: http
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance name=ledger
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/name: ledger
  ports:
  - name: http
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: http
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
    app.kubernetes.io/version: "2.3.0"
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance name=ledger domain=cluster.local container=ledger image=ledger volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/name: ledger
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: ledger
      annotations:
        statefulstack.dev/config-checksum: d94eada9220fc9e62e1e5898c3a4a52ef3fe6eea8f57d0063bbde9303ef5590b
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-secret-files
        image: registry.example.com/ledger:2.3.0
        command:
        - install
        - -m
        - "0400"
        - /secrets/etc.ledger.signing.key
        - /copy
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: secret-files
          mountPath: /copy
        - name: secrets
          readOnly: true
          mountPath: /secrets
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: fetch-plugin
        image: curlimages/curl:8.17.0
        command:
        - curl
        - --fail
        - --output=/plugins/audit.jar
        - https://plugins.example.com/audit.jar
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: LOG_LEVEL
          value: debug
        - name: ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ledger-admin
              key: password
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 64Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/ledger
        - name: scratch-plugins
          mountPath: /plugins
        - name: config
          readOnly: true
          mountPath: /etc/ledger/schema.sql
          subPath: etc.ledger.schema.sql
        - name: secret-files
          readOnly: true
          mountPath: /etc/ledger/signing.key
          subPath: etc.ledger.signing.key
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      - name: upgrade-files
        image: registry.example.com/ledger:2.3.0
        command:
        - /opt/ledger/bin/upgrade
        - /var/lib/ledger
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: LOG_LEVEL
          value: debug
        - name: ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ledger-admin
              key: password
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 64Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/ledger
        - name: scratch-plugins
          mountPath: /plugins
        - name: config
          readOnly: true
          mountPath: /etc/ledger/schema.sql
          subPath: etc.ledger.schema.sql
        - name: secret-files
          readOnly: true
          mountPath: /etc/ledger/signing.key
          subPath: etc.ledger.signing.key
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      containers:
      - name: ledger
        image: registry.example.com/ledger:2.3.0
        ports:
        - name: http
          protocol: TCP
          containerPort: 8080
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: LOG_LEVEL
          value: debug
        - name: ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ledger-admin
              key: password
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 64Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/ledger
        - name: scratch-plugins
          mountPath: /plugins
        - name: config
          readOnly: true
          mountPath: /etc/ledger/schema.sql
          subPath: etc.ledger.schema.sql
        - name: secret-files
          readOnly: true
          mountPath: /etc/ledger/signing.key
          subPath: etc.ledger.signing.key
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: http
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: scratch-plugins
        emptyDir:
          sizeLimit: 64Mi
      - name: config
        configMap:
          name: ledger-config-d94eada922
      - name: secret-files
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: secrets
        projected:
          sources:
          - secret:
              name: ledger-signing
              items:
              - key: key
                path: etc.ledger.signing.key
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/name: ledger
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/name: ledger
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
            app.kubernetes.io/instance: ledger
            app.kubernetes.io/name: ledger
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      resources:
        requests:
          storage: 10Gi
      accessModes:
      - ReadWriteOnce
  serviceName: ledger-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: ledger-create-schema-8de366ef
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance domain=cluster.local container=create-schema image=ledger
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/name: ledger-create-schema
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: create-schema
        image: registry.example.com/ledger:2.3.0
        command:
        - /opt/ledger/bin/sql
        - --server=ledger:8080
        - /etc/ledger/schema.sql
        env:
        - name: ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ledger-admin
              key: password
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 64Mi
            memory: 1Gi
        volumeMounts:
        - name: scratch-plugins
          mountPath: /plugins
        - name: config
          readOnly: true
          mountPath: /etc/ledger/schema.sql
          subPath: etc.ledger.schema.sql
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: scratch-plugins
        emptyDir:
          sizeLimit: 64Mi
      - name: config
        configMap:
          name: ledger-config-d94eada922
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: Job
metadata:
  name: ledger-load-rates-7e0d5041
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance domain=cluster.local container=load-rates image=curl
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/name: ledger-load-rates
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: load-rates
        image: curlimages/curl:8.17.0
        command:
        - curl
        - --fail
        - http://ledger:8080/rates/load
        env:
        - name: ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ledger-admin
              key: password
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 64Mi
            memory: 1Gi
        volumeMounts:
        - name: scratch-plugins
          mountPath: /plugins
        - name: config
          readOnly: true
          mountPath: /etc/ledger/schema.sql
          subPath: etc.ledger.schema.sql
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: scratch-plugins
        emptyDir:
          sizeLimit: 64Mi
      - name: config
        configMap:
          name: ledger-config-d94eada922
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/name: ledger
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ledger
  namespace: finance
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: ledger
  annotations:
    statefulstack.dev/description: format=1 stack=ledger system=ledger namespace=finance clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 8080
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: ledger
          app.kubernetes.io/name: ledger
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: finance
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/name: ledger
  policyTypes:
  - Ingress
