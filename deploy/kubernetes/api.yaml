apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  # the autoscaler sets the replicas
  selector:
    matchLabels: { app.kubernetes.io/name: actors-api }
  minReadySeconds: 10
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: actors-api
    spec:
      automountServiceAccountToken: false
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
            matchLabels: { app.kubernetes.io/name: actors-api }
      containers:
        - name: api
          image: actors-api
          envFrom:
            - configMapRef: { name: settings }
            - secretRef: { name: actors }
          env:
            # named, so that a pod does not start without it
            - name: ConnectionStrings__Actors
              valueFrom:
                secretKeyRef: { name: actors, key: ConnectionStrings__Actors }
          ports:
            - { name: http, containerPort: 8080 }
          lifecycle:
            # it goes on serving until the ingress has learnt that it leaves
            preStop:
              sleep: { seconds: 10 }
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
  name: api
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: actors-api }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: api
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
  minReplicas: 2
  # each opens up to 10 connections to the database
  maxReplicas: 4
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
kind: Service
metadata:
  name: api
spec:
  selector: { app.kubernetes.io/name: actors-api }
  ports:
    - { name: http, port: 80, targetPort: http }
