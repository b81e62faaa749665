# Three members of etcd, and three nodes that run tasks and feeds. installing.md says how to apply it.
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: ao-etcd
      containers:
        - name: ao
          image: actororchestrator/ao
          args:
            - etcd
            - --name=$(POD)
            - --data-dir=/data/etcd
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://$(POD).ao-etcd:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=http://$(POD).ao-etcd:2380
            - --initial-cluster=ao-etcd-0=http://ao-etcd-0.ao-etcd:2380,ao-etcd-1=http://ao-etcd-1.ao-etcd:2380,ao-etcd-2=http://ao-etcd-2.ao-etcd:2380
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          startupProbe:
            httpGet: {path: /livez, port: 2379}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: 2379}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: 2379}
            timeoutSeconds: 5
            periodSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: ao-node
      containers:
        - name: ao
          image: actororchestrator/ao
          args:
            - node
            - --name=$(POD)
            - --with=dm,cdc
            - --listen=0.0.0.0:7000
            - --advertise=http://$(POD).ao-node:7000
            - --data=/data/ao
            - --dashboard
            - --log-format=json
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: AO_ENDPOINTS
              value: http://ao-etcd-0.ao-etcd:2379,http://ao-etcd-1.ao-etcd:2379,http://ao-etcd-2.ao-etcd:2379
            - name: AO_SECRET_KEY_FILE
              value: /secret/secret.key
          startupProbe:
            httpGet: {path: /livez, port: 7000}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: 7000}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: 7000}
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 50Gi
---
# etcd has neither TLS nor users here, so only these pods may reach it. Add Prometheus to scrape it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ao-etcd
spec:
  podSelector:
    matchLabels:
      app: ao-etcd
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app, operator: In, values: [ao-etcd, ao-node]}
