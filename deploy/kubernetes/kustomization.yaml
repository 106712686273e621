# Silos and servers on a PostgreSQL of yours. An overlay names images and host: docs/operate/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: actors
resources:
  - namespace.yaml
  - silo.yaml
  - api.yaml
  - network.yaml
  - converter.yaml
# The settings of both programs. Its name gets a hash, so a change replaces the pods.
configMapGenerator:
  - name: settings
    literals:
      - Public__Url=https://counter.example.org
      - Print__Converter=converter:7000
