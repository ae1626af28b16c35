# What a takeover depends on in a release of Bitnami's charts. Words in capitals differ between the charts.
apiVersion: v1
kind: Service
metadata: {name: SET, namespace: production, labels: {LABELS, app.kubernetes.io/managed-by: Helm}}
spec:
  selector: {LABELS}
  ports: [{name: tcp-postgresql, port: 5432, targetPort: tcp-postgresql}]
---
apiVersion: v1
kind: Service
metadata: {name: HEADLESS, namespace: production, labels: {LABELS, app.kubernetes.io/managed-by: Helm}}
spec:
  clusterIP: None
  selector: {LABELS}
  ports: [{name: tcp-postgresql, port: 5432, targetPort: tcp-postgresql}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: SET, namespace: production, labels: {LABELS, app.kubernetes.io/managed-by: Helm}}
spec:
  replicas: REPLICAS
  podManagementPolicy: POLICY
  serviceName: HEADLESS
  selector: {matchLabels: {LABELS}}
  template:
    metadata: {labels: {LABELS}}
    spec:
      securityContext: {fsGroup: 1001, runAsUser: 1001, runAsGroup: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: postgresql
        image: bitnami/postgresql:18.0.0
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        env:
        - {name: PGDATA, value: /bitnami/postgresql/data}
        - {name: POSTGRES_PASSWORD_FILE, value: /opt/bitnami/postgresql/secrets/KEY}
        - {name: POSTGRESQL_SHARED_PRELOAD_LIBRARIES, value: "pgaudit, repmgr"}
        - {name: REPMGR_PRIMARY_HOST, value: SET-LEADER.HEADLESS}
        ports: [{name: tcp-postgresql, containerPort: 5432}]
        readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 3}
        resources: {requests: {cpu: 250m, memory: 512Mi}, limits: {memory: 512Mi}}
        volumeMounts:
        - {name: data, mountPath: /bitnami/postgresql}
        - {name: passwords, mountPath: /opt/bitnami/postgresql/secrets/}
      volumes: [{name: passwords, secret: {secretName: SET}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
