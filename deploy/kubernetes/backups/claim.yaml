apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
  namespace: actors
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 50Gi }
