apiVersion: v1
kind: Service
metadata:
  {{- include "usher.metadata" (list . "shop") | nindent 2 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # Keeps the buyers' addresses, to which rate limits apply.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "usher.selector" (list . (include "usher.shopRole" .)) | nindent 4 }}
  ports:
    - { name: http, port: {{ .Values.service.port }}, targetPort: http }
