{{- range $role := list "core" "shard" }}
{{- $nodes := get $.Values $role }}
{{- if $nodes.replicas }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "usher.metadata" (list $ $role) | nindent 2 }}
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector:
    {{- include "usher.selector" (list $ $role) | nindent 4 }}
  ports:
    - { name: peer, port: 8090, targetPort: peer }
    - { name: admin, port: 8091, targetPort: admin }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "usher.metadata" (list $ $role) | nindent 2 }}
spec:
  serviceName: {{ $.Release.Name }}-{{ $role }}
  replicas: {{ $nodes.replicas }}
  # A node becomes ready only with a majority, so all pods have to start at once.
  podManagementPolicy: Parallel
  # The rollout controller restarts the pods. A rolling update would stop one while another is down.
  updateStrategy:
    type: OnDelete
    rollingUpdate: null
  # A restarted node gets its leaderships back before the next one stops.
  minReadySeconds: 15
  selector:
    matchLabels:
      {{- include "usher.selector" (list $ $role) | nindent 6 }}
  template:
    {{- include "usher.nodePod" (list $ $role) | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $nodes.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ $nodes.storage.size }} }
{{- end }}
{{- end }}
---
# One budget for both roles, because a shard can have voters of both.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "usher.metadata" (list . "members") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    {{- include "usher.memberSelector" . | nindent 4 }}
