apiVersion: v1
kind: Service
metadata:
  name: elasticsearch-headless
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev name=elasticsearch-headless
spec:
  selector:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch
  ports:
  - name: http
    protocol: TCP
    port: 9200
    targetPort: 9200
    appProtocol: http
  - name: transport
    protocol: TCP
    port: 9300
    targetPort: 9300
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev name=elasticsearch
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch
  ports:
  - name: http
    protocol: TCP
    port: 9200
    targetPort: 9200
    appProtocol: http
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: elasticsearch
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    app.kubernetes.io/version: "9.5.7"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev name=elasticsearch domain=cluster.local container=elasticsearch image=elasticsearch volume=data
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: elasticsearch
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch
  template:
    metadata:
      labels:
        app.kubernetes.io/component: elasticsearch
        app.kubernetes.io/instance: elasticsearch
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: elasticsearch
    spec:
      terminationGracePeriodSeconds: 600
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-config
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - cp
        - -Rf
        - /usr/share/elasticsearch/config/.
        - /copy
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            memory: 4Gi
        volumeMounts:
        - name: config
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: elasticsearch
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        ports:
        - name: http
          protocol: TCP
          containerPort: 9200
        - name: transport
          protocol: TCP
          containerPort: 9300
        - name: readiness
          protocol: TCP
          containerPort: 8080
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: cluster.name
          value: elasticsearch
        - name: node.name
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: network.host
          value: "0.0.0.0"
        - name: network.publish_host
          value: $(POD_IP)
        - name: discovery.type
          value: single-node
        - name: readiness.port
          value: "8080"
        - name: xpack.security.enabled
          value: "false"
        - name: ES_JAVA_OPTS
          value: -Xms2048m -Xmx2048m -Xlog:disable -Xlog:all=warning:stderr:utctime,level,tags -Xlog:gc*:file=/usr/share/elasticsearch/logs/gc.log:utctime,level,tags:filecount=3,filesize=10m -XX:-HeapDumpOnOutOfMemoryError
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            ephemeral-storage: 1296Mi
            memory: 4Gi
        volumeMounts:
        - name: data
          mountPath: /usr/share/elasticsearch/data
        - name: config
          mountPath: /usr/share/elasticsearch/config
        - name: logs
          mountPath: /usr/share/elasticsearch/logs
        - name: tmp
          mountPath: /tmp
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 5
          tcpSocket:
            port: readiness
          timeoutSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - -c
              - |
                # Runs before the member is told to stop, while it still serves: waits until its shards have complete copies elsewhere.
                end=$((SECONDS + 480)) settled=0
                password=${ELASTIC_PASSWORD//\\/\\\\} password=${password//\"/\\\"}
                while ((SECONDS < end && settled < 3)); do
                  # No answer: there is no master, or the password was changed. The file is a pipe: no password in arguments.
                  read -r status initializing < <(curl -sf -m 10 -K <(printf 'insecure\nuser = "elastic:%s"\n' "$password") \
                    "http://localhost:9200/_cat/health?h=status,init") || break
                  [[ $status == green ]] && break
                  # Yellow with nothing in progress stays yellow: for example, more copies are wanted than there are members.
                  ((initializing > 0)) && settled=0 || ((++settled))
                  sleep 5
                done
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          terminationGracePeriodSeconds: 120
          failureThreshold: 60
          periodSeconds: 10
          tcpSocket:
            port: transport
          timeoutSeconds: 5
      volumes:
      - name: config
        emptyDir:
          sizeLimit: 16Mi
      - name: logs
        emptyDir:
          sizeLimit: 256Mi
      - name: tmp
        emptyDir:
          sizeLimit: 1Gi
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      resources:
        requests:
          storage: 30Gi
      accessModes:
      - ReadWriteOnce
  serviceName: elasticsearch-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 60
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: elasticsearch
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9200
  - ports:
    - protocol: TCP
      port: 9300
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch
  podSelector:
    matchLabels:
      app.kubernetes.io/component: elasticsearch
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch
  policyTypes:
  - Ingress
