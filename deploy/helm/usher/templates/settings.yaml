apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "usher.metadata" (list . "settings") | nindent 2 }}
data:
  {{- range $role := list "core" "shard" "front" }}
  {{ $role }}.toml: |
    {{- include "usher.settings" (list $ $role) | nindent 4 }}
    peers = [
      {{- include "usher.peers" (list $ "core") }}
      {{- if eq $role "shard" }}{{ include "usher.peers" (list $ "shard") }}{{ end }}
    ]
  {{- end }}
  # For `usher cert create-cluster`.
  members: |
    cluster_id = {{ .Values.settings.cluster_id | quote }}
    peers = [
      {{- include "usher.peers" (list . "core") }}
      {{- include "usher.peers" (list . "shard") }}
    ]
