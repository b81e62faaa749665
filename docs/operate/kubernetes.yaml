# Three members of etcd, their backups, and three nodes that run tasks and feeds. installing.md says how to apply it.
apiVersion: v1
kind: Service
metadata:
  name: ao-etcd
spec:
  clusterIP: None
  # Members must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app: ao-etcd
  ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    - {name: metrics, port: 2381}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ao-etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: ao-etcd
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ao-etcd
spec:
  serviceName: ao-etcd
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: ao-etcd
  template:
    metadata:
      labels:
        app: ao-etcd
    spec:
      # The variables that Kubernetes makes of a service's name would look like settings of ao.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        fsGroup: 1654
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: ao-etcd
      containers:
        - name: ao
          image: actororchestrator/ao:0.7.0
          args:
            - etcd
            - --name=$(POD)
            - --data-dir=/data/etcd
            - --listen-client-urls=https://0.0.0.0:2379
            - --advertise-client-urls=https://$(POD).ao-etcd:2379
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --listen-peer-urls=https://0.0.0.0:2380
            - --initial-advertise-peer-urls=https://$(POD).ao-etcd:2380
            - --initial-cluster=ao-etcd-0=https://ao-etcd-0.ao-etcd:2380,ao-etcd-1=https://ao-etcd-1.ao-etcd:2380,ao-etcd-2=https://ao-etcd-2.ao-etcd:2380
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: AO_SECRET_KEY_FILE
              value: /secret/secret.key
          # The store is in memory, and its quota follows this limit: about 380 MiB. There is no limit for the CPU,
          # because throttling delays heartbeats.
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          startupProbe:
            httpGet: {path: /livez, port: 2381}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: 2381}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: 2381}
            timeoutSeconds: 5
            periodSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: secret
              mountPath: /secret
              readOnly: true
      volumes:
        - name: secret
          secret:
            secretName: ao-secret-key
            # ao refuses a file that every user can read. It reads this one through the fsGroup.
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
apiVersion: v1
kind: Service
metadata:
  name: ao-node
spec:
  clusterIP: None
  # Members must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app: ao-node
  ports:
    - {name: api, port: 7000}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ao-node
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: ao-node
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ao-node
spec:
  serviceName: ao-node
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: ao-node
  template:
    metadata:
      labels:
        app: ao-node
    spec:
      # The variables that Kubernetes makes of a service's name would look like settings of ao.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        fsGroup: 1654
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: ao-node
      containers:
        - name: ao
          image: actororchestrator/ao:0.7.0
          args:
            - node
            - --name=$(POD)
            - --with=dm,cdc
            - --listen=0.0.0.0:7000
            - --advertise=https://$(POD).ao-node:7000
            - --data=/data/ao
            - --capacity=2
            - --dashboard
            - --log-format=json
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: AO_ENDPOINTS
              value: https://ao-etcd-0.ao-etcd:2379,https://ao-etcd-1.ao-etcd:2379,https://ao-etcd-2.ao-etcd:2379
            - name: AO_SECRET_KEY_FILE
              value: /secret/secret.key
          # The variables that the files of feeds name, such as passwords.
          envFrom:
            - secretRef: {name: ao-feed-secrets, optional: true}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          startupProbe:
            httpGet: {path: /livez, port: 7000, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: 7000, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: 7000, scheme: HTTPS}
            timeoutSeconds: 5
            periodSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: secret
              mountPath: /secret
              readOnly: true
      volumes:
        - name: secret
          secret:
            secretName: ao-secret-key
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 50Gi
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ao-backup
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi
---
# Saves a backup every hour, and keeps one for each day of the week. Copy them out of the cluster too.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ao-backup
spec:
  schedule: "17 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3000
      template:
        metadata:
          labels:
            app: ao-backup
        spec:
          restartPolicy: OnFailure
          enableServiceLinks: false
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1654
            fsGroup: 1654
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: ao
              image: actororchestrator/ao:0.7.0
              command: [sh, -c, 'dotnet ao.dll store snapshot save /backup/day-`date +%u`.snap']
              env:
                - name: AO_ENDPOINTS
                  value: https://ao-etcd-0.ao-etcd:2379,https://ao-etcd-1.ao-etcd:2379,https://ao-etcd-2.ao-etcd:2379
                - name: AO_SECRET_KEY_FILE
                  value: /secret/secret.key
              resources:
                requests: {cpu: 100m, memory: 256Mi}
                limits: {memory: 512Mi}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: backup
                  mountPath: /backup
                - name: secret
                  mountPath: /secret
                  readOnly: true
          volumes:
            - name: secret
              secret:
                secretName: ao-secret-key
                defaultMode: 0440
            - name: backup
              persistentVolumeClaim:
                claimName: ao-backup
