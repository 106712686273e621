# Silos and API processes that use your own PostgreSQL. Set the images and the host name in an overlay
# (docs/operate/kubernetes.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: actors
resources:
  - namespace.yaml
  - silo.yaml
  - api.yaml
  - network.yaml
  - converter.yaml
# The settings for both programs. The ConfigMap's name includes a hash, so a change replaces the pods.
configMapGenerator:
  - name: settings
    literals:
      - Public__Url=https://counter.example.org
      - Print__Converter=converter:7000
