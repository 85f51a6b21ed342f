{{/* The nodes' settings files. */}}

{{/* A TOML value. Helm reads numbers as floats, which `toToml` would write as 8.0. */}}
{{- define "usher.toml" -}}
{{- $parts := list }}
{{- if kindIs "map" . }}
  {{- range $key, $value := . }}
    {{- $parts = append $parts (printf "%q = %s" $key (include "usher.toml" $value)) }}
  {{- end }}
  {{- printf "{ %s }" (join ", " $parts) }}
{{- else if kindIs "slice" . }}
  {{- range . }}
    {{- $parts = append $parts (include "usher.toml" .) }}
  {{- end }}
  {{- printf "[%s]" (join ", " $parts) }}
{{- else }}
  {{- toRawJson . }}
{{- end }}
{{- end }}

{{/* A role's settings without `peers`. Pods restart when these change, but not when nodes are added. */}}
{{- define "usher.settings" -}}
{{- $role := last . }}
{{- $settings := deepCopy (first .).Values.settings }}
{{- $certificate := "front" }}
{{- if ne $role "front" }}
  {{- $certificate = "node-{id}" }}
  {{- $_ := set $settings "peer" "0.0.0.0:8090" }}
  {{- $_ := set $settings "bootstrap" true }}
{{- end }}
{{- if eq $role "front" }}
  {{- with $settings.payments }}{{ $_ := unset . "webhook_secret" }}{{ end }}
  {{- with $settings.mail }}{{ $_ := set $settings "mail" (pick . "from") }}{{ end }}
{{- end }}
{{- if ne $role "core" }}
  {{- $_ := unset $settings "backup" }}
{{- end -}}
role = "{{ $role }}"
http = "0.0.0.0:8080"
admin = "0.0.0.0:8091"
tls.ca = "/etc/usher/certs/ca.pem"
tls.cert = "/etc/usher/certs/{{ $certificate }}.pem"
tls.key = "/etc/usher/certs/{{ $certificate }}.key"
{{- range $key, $value := $settings }}
{{ $key }} = {{ include "usher.toml" $value }}
{{- end }}
{{- end }}

{{/* The entries of `peers` for a StatefulSet. A node finds its own by its pod's name. */}}
{{- define "usher.peers" -}}
{{- $first := get (dict "core" 1 "shard" 101) (last .) }}
{{- range $index, $host := include "usher.hosts" . | fromYamlArray }}
      { id = {{ add $first $index }}, addr = "{{ $host }}:8090" },
{{- end }}
{{- end }}
