{{- /* Checks of values that need more explanation than the schema gives. */}}
{{- if not (and .Values.settings.cluster_id .Values.settings.payments) }}
  {{- fail "settings.cluster_id and settings.payments are required: see docs/operators/kubernetes.md" }}
{{- end }}
{{- if not (kindIs "slice" .Values.settings.trusted_proxies) }}
  {{- fail "settings.trusted_proxies is required: list the addresses of your ingress, as in [10.244.0.0/16], or write [] if the pods see the buyers' own addresses" }}
{{- end }}
{{- range list "role" "node_id" "host_name" "zone" "data_dir" "http" "peer" "admin" "peers" "tls" "bootstrap" "join" }}
  {{- if hasKey $.Values.settings . }}
    {{- fail (printf "settings.%s: the chart sets it. Remove it" .) }}
  {{- end }}
{{- end }}
{{- if hasKey .Values.settings "secret" }}
  {{- fail "settings.secret: put it as USHER_SECRET into the Secret that secrets.environment names" }}
{{- end }}
{{- if gt (add .Values.core.replicas .Values.shard.replicas) 64 }}
  {{- fail "shard.replicas: a cluster has at most 64 core and shard nodes together" }}
{{- end }}
{{- if and .Values.front.autoscaling.enabled (gt (int .Values.front.replicas) (int .Values.front.autoscaling.maxReplicas)) }}
  {{- fail "front.replicas: must not exceed front.autoscaling.maxReplicas" }}
{{- end }}
{{- with dig "backup" "to" "" .Values.settings }}
  {{- if not (or (hasPrefix "s3://" .) (and $.Values.backup.claim (regexMatch "^/mnt/backups(/|$)" .))) }}
    {{- fail "settings.backup.to: must be s3://..., or /mnt/backups with backup.claim" }}
  {{- end }}
{{- end }}
{{- range $key, $_ := include "usher.selector" (list . "core") | fromYaml }}
  {{- if hasKey ($.Values.podLabels | default dict) $key }}
    {{- fail (printf "podLabels: the chart selects its pods by %s. Remove it" $key) }}
  {{- end }}
{{- end }}
{{- /* Kubernetes adds 11 characters to a StatefulSet's name in a label, which can have 63. */}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,45}$" .Release.Name) }}
  {{- fail "the release's name must begin with a letter, and have at most 46 letters, digits and hyphens" }}
{{- end }}
