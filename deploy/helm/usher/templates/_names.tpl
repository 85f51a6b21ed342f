{{/* Labels and host names. Templates that take a list expect the root context and a role. */}}

{{- define "usher.releaseSelector" -}}
app.kubernetes.io/name: usher
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "usher.selector" -}}
{{ include "usher.releaseSelector" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "usher.podLabels" -}}
{{ include "usher.selector" . }}
{{- with (first .).Values.podLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The service account of core nodes, shard nodes and the exporter. Empty for the namespace's default. */}}
{{- define "usher.accountName" -}}
{{- $account := .Values.serviceAccount | default dict }}
{{- $account.name | default (ternary .Release.Name "" (eq $account.create true)) }}
{{- end }}

{{/* Core and shard nodes, which can vote in the same group. */}}
{{- define "usher.memberSelector" -}}
matchLabels:
  {{- include "usher.releaseSelector" . | nindent 2 }}
matchExpressions:
  - { key: app.kubernetes.io/component, operator: In, values: [core, shard] }
{{- end }}

{{- define "usher.metadata" -}}
name: {{ (first .).Release.Name }}-{{ last . }}
namespace: {{ (first .).Release.Namespace | quote }}
labels:
  {{- include "usher.selector" . | nindent 2 }}
{{- end }}

{{/* The host names of a StatefulSet's pods, as a YAML list. */}}
{{- define "usher.hosts" -}}
{{- $root := first . }}
{{- $set := printf "%s-%s" $root.Release.Name (last .) }}
{{- range until (int (get $root.Values (last .)).replicas) }}
- {{ $set }}-{{ . }}.{{ $set }}.{{ $root.Release.Namespace }}.svc.{{ $root.Values.clusterDomain }}
{{- end }}
{{- end }}
