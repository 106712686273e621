# Nightly backups on a volume that all pods share (docs/operate/kubernetes.md). It is not part of the base, because
# not every cluster has a storage class with ReadWriteMany.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - claim.yaml
patches:
  - target: { kind: Deployment, name: "api|silo" }
    patch: |
      - { op: add, path: /spec/template/spec/securityContext/fsGroup, value: 1654 }
      # Otherwise each new pod would make every backup readable for the group.
      - { op: add, path: /spec/template/spec/securityContext/fsGroupChangePolicy, value: OnRootMismatch }
      - op: add
        path: /spec/template/spec/volumes/-
        value: { name: backups, persistentVolumeClaim: { claimName: backups } }
      - { op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: { name: backups, mountPath: /backups } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: Backup__Folder, value: /backups } }
