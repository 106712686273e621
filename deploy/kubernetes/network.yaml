apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: api
spec:
  tls:
    - hosts: [counter.example.org]
      secretName: actors-tls
  rules:
    - host: counter.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: api, port: { name: http } }
---
# API pods accept traffic only from the ingress controller's namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: api
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: actors-api }
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: { actors/ingress: "true" }
      ports: [{ port: 8080 }]
---
# Silos accept traffic only from silos and API pods. Probes come from the node, which is always allowed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: silo
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: actors-silo }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: actors-silo }
      ports: [{ port: 11111 }]
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: actors-api }
      ports: [{ port: 30000 }]
