{{/* The state of the installed release. Everything is empty where Helm cannot read the cluster, as in `helm template`. */}}

{{/* The role behind the Service for buyers. It moves from the core nodes to the fronts only when enough of them are ready. */}}
{{- define "usher.shopRole" -}}
{{- $service := lookup "v1" "Service" .Release.Namespace (printf "%s-shop" .Release.Name) }}
{{- $fronts := lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-front" .Release.Name) }}
{{- $isAtCore := eq (dig "spec" "selector" "app.kubernetes.io/component" "" $service) "core" }}
{{- $areReady := ge (int (dig "status" "readyReplicas" 0 $fronts)) (int .Values.front.replicas) }}
{{- ternary "front" "core" (and .Values.front.enabled (or $areReady (not $isAtCore))) }}
{{- end }}
