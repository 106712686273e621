# Converts photos and office files to PDF. It runs in a separate pod, because in an API pod it would share that pod's
# network and could read its secrets.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: converter
spec:
  # Each replica converts one file at a time.
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: actors-converter }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: actors-converter
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: converter
          image: actors-converter
          args: ["7000"]
          ports:
            - { name: convert, containerPort: 7000 }
          readinessProbe:
            tcpSocket: { port: convert }
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
---
apiVersion: v1
kind: Service
metadata:
  name: converter
spec:
  selector: { app.kubernetes.io/name: actors-converter }
  ports:
    - { name: convert, port: 7000, targetPort: convert }
---
# Allows inbound traffic from API pods, and no outbound traffic.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: converter
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: actors-converter }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: actors-api }
      ports: [{ port: 7000 }]
