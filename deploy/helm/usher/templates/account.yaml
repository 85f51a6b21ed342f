{{- if (.Values.serviceAccount).create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "usher.accountName" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "usher.releaseSelector" . | nindent 4 }}
  annotations: {{ toJson (.Values.serviceAccount.annotations | default dict) }}
{{- end }}
