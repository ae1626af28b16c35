apiVersion: v1
kind: Service
metadata:
  name: mongodb-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: mongodb
  annotations:
    statefulstack.dev/calls: |
      format=1
      .arg("--replSet=rs0")
      .arg("--bind_ip_all")
      .arg("--keyFile=/etc/mongodb/keyfile")
      .data("/data/db")
      .image("mongo:8.0.16")
      .majority()
      .port("mongodb", 27017)
      .secretFile("/etc/mongodb/keyfile", "mongodb-keyfile", "keyfile")
      .storage("20Gi")
      .user(999)
    statefulstack.dev/description: format=1 stack=mongodb system=mongodb namespace=production name=mongodb-headless
spec:
  selector:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/name: mongodb
  ports:
  - name: mongodb
    protocol: TCP
    port: 27017
    targetPort: 27017
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: mongodb
  namespace: production
  labels:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: mongodb
  annotations:
    statefulstack.dev/description: format=1 stack=mongodb system=mongodb namespace=production name=mongodb
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/name: mongodb
  ports:
  - name: mongodb
    protocol: TCP
    port: 27017
    targetPort: 27017
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongodb
  namespace: production
  labels:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: mongodb
    app.kubernetes.io/version: "8.0.16"
  annotations:
    statefulstack.dev/description: format=1 stack=mongodb system=mongodb namespace=production name=mongodb domain=cluster.local container=mongodb image=mongo volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: mongodb
      app.kubernetes.io/name: mongodb
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mongodb
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: mongodb
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-secret-files
        image: mongo:8.0.16
        command:
        - install
        - -m
        - "0400"
        - /secrets/etc.mongodb.keyfile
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
      containers:
      - name: mongodb
        image: mongo:8.0.16
        args:
        - --replSet=rs0
        - --bind_ip_all
        - --keyFile=/etc/mongodb/keyfile
        ports:
        - name: mongodb
          protocol: TCP
          containerPort: 27017
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /data/db
        - name: secret-files
          readOnly: true
          mountPath: /etc/mongodb/keyfile
          subPath: etc.mongodb.keyfile
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: mongodb
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: secret-files
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: secrets
        projected:
          sources:
          - secret:
              name: mongodb-keyfile
              items:
              - key: keyfile
                path: etc.mongodb.keyfile
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: mongodb
                  app.kubernetes.io/name: mongodb
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: mongodb
                  app.kubernetes.io/name: mongodb
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: mongodb
            app.kubernetes.io/name: mongodb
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
          storage: 20Gi
      accessModes:
      - ReadWriteOnce
  serviceName: mongodb-headless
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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mongodb
  namespace: production
  labels:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: mongodb
  annotations:
    statefulstack.dev/description: format=1 stack=mongodb system=mongodb namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: mongodb
      app.kubernetes.io/name: mongodb
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongodb
  namespace: production
  labels:
    app.kubernetes.io/instance: mongodb
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: mongodb
  annotations:
    statefulstack.dev/description: format=1 stack=mongodb system=mongodb namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 27017
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: mongodb
          app.kubernetes.io/name: mongodb
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: mongodb
      app.kubernetes.io/name: mongodb
  policyTypes:
  - Ingress
