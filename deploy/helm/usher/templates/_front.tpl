{{/* The secrets that a front gets: docs/operators/scaling-out.md lists what it needs. Each takes the root context. */}}

{{/* Entries of `env`. Settings among the Secret's keys are found only where Helm can read the cluster. */}}
{{- define "usher.frontVariables" -}}
{{- $secret := .Values.secrets.environment }}
{{- $present := (lookup "v1" "Secret" .Release.Namespace $secret).data | default dict }}
{{- $names := append (.Values.front.variables | default list) "USHER_SECRET" }}
{{- if or .Values.settings.outgoing_proxy (hasKey $present "USHER_OUTGOING_PROXY") }}
  {{- range list "HTTPS_PROXY" "HTTP_PROXY" "ALL_PROXY" "NO_PROXY" }}{{ $names = concat $names (list . (lower .)) }}{{ end }}
{{- end }}
{{- range without (keys $present) "USHER_PAYMENTS__WEBHOOK_SECRET" "USHER_MAIL__SMTP" "USHER_POSTGRES_URL" }}
  {{- if hasPrefix "USHER_" . }}{{ $names = append $names . }}{{ end }}
{{- end }}
{{- range $names | uniq | sortAlpha }}
- name: {{ quote . }}
  valueFrom:
    secretKeyRef: { name: {{ quote $secret }}, key: {{ quote . }}, optional: true }
{{- end }}
{{- if or (hasKey .Values.settings "mail") (hasKey $present "USHER_MAIL__SMTP") }}
# A front sends no email, but its pages depend on whether the cluster does. The real address can contain a password.
- { name: USHER_MAIL__SMTP, value: "smtps://unused" }
{{- end }}
{{- end }}

{{/* The `items` of `secrets.files`: the files that the settings name, except those that only other roles open. */}}
{{- define "usher.frontFiles" -}}
{{- $settings := omit (deepCopy .Values.settings) "payments" "mail" "backup" "apple_wallet" "google_wallet" }}
{{- range $settings.oidc }}{{ $_ := unset . "secret_file" }}{{ end }}
{{- range regexFindAll `"(/etc/usher|\.\.)/secrets/[^"/]+` (toJson $settings) -1 | uniq }}
- { key: {{ base . | quote }}, path: {{ base . | quote }} }
{{- end }}
{{- end }}
