{{- if and .Values.exporter.enabled (not .Values.maintenance) }}
{{- $exporter := list . "exporter" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "usher.metadata" $exporter | nindent 2 }}
spec:
  replicas: 1
  # Only one exporter can hold the lock in the database.
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "usher.selector" $exporter | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "usher.podLabels" $exporter | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "usher.podDefaults" $exporter | nindent 6 }}
      {{- with include "usher.accountName" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      containers:
        - name: usher
          {{- include "usher.containerDefaults" $exporter | nindent 10 }}
          args:
            - export
            - postgres
            - --url-file=/etc/usher/postgres/url
            - --admin={{ include "usher.hosts" (list . "core") | fromYamlArray | join ":8091," }}:8091
            - --metrics=0.0.0.0:9110
            {{- range .Values.exporter.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env:
            - { name: USHER_TLS_CA, value: /etc/usher/certs/ca.pem }
            - { name: USHER_TLS_CERT, value: /etc/usher/certs/reader.pem }
            - { name: USHER_TLS_KEY, value: /etc/usher/certs/reader.key }
          ports:
            - { name: metrics, containerPort: 9110 }
          readinessProbe:
            httpGet: { path: /metrics, port: metrics }
          volumeMounts:
            - { name: certs, mountPath: /etc/usher/certs, readOnly: true }
            - { name: postgres, mountPath: /etc/usher/postgres, readOnly: true }
      volumes:
        {{- include "usher.certificateVolume" $exporter | nindent 8 }}
        - name: postgres
          secret: { secretName: {{ .Values.exporter.secret | quote }}, defaultMode: 0440 }
{{- end }}
