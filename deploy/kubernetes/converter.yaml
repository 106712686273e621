# Turns photos and office files into PDF. A pod of its own: in a server's it would share that one's network and see its secrets.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: converter
spec:
  # each takes one file at a time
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
# Servers reach it; it reaches nothing.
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
