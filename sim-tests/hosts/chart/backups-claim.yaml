apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: backups }
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 1Gi }
