apiVersion: apps/v1
kind: Deployment
metadata:
  name: silo
spec:
  # the autoscaler sets the replicas
  selector:
    matchLabels: { app.kubernetes.io/name: actors-silo }
  minReadySeconds: 10
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: actors-silo
        # Orleans finds the pods of its cluster by these; the second is Cluster:Id
        orleans/serviceId: actors
        orleans/clusterId: actors
    spec:
      serviceAccountName: silo
      # after SIGTERM a silo hands its grains over to the others
      terminationGracePeriodSeconds: 60
      # a service named "mail" would set MAIL_PORT, which is one of our settings
      enableServiceLinks: false
      # as process 1 a program could not end itself by a signal when it crashes
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: actors-silo }
      containers:
        - name: silo
          image: actors-silo
          envFrom:
            - configMapRef: { name: settings }
            - secretRef: { name: actors }
          env:
            # named, so that a pod does not start without it
            - name: ConnectionStrings__Actors
              valueFrom:
                secretKeyRef: { name: actors, key: ConnectionStrings__Actors }
            - name: Cluster__Kubernetes
              value: "true"
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: silo, containerPort: 11111 }
            - { name: gateway, containerPort: 30000 }
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          # no CPU limit: a throttled silo misses the probes of the others and is declared dead
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: data, emptyDir: { sizeLimit: 10Gi } }
        - { name: tmp, emptyDir: { sizeLimit: 1Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: silo
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: actors-silo }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: silo
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: silo }
  minReplicas: 3
  # each opens up to 18 connections to the database
  maxReplicas: 6
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 80 }
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 60
    scaleDown:
      policies:
        - { type: Pods, value: 1, periodSeconds: 120 }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: silo
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: silo
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: silo
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: silo }
subjects:
  - { kind: ServiceAccount, name: silo }
