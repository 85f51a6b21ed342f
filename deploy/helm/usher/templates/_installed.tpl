{{/* The state of the installed release. Everything is empty where Helm cannot read the cluster, as in `helm template`. */}}

{{/* Non-empty if a role's StatefulSet is still that of the chart of 0.4.0. Takes a list of the root context and the role. */}}
{{- define "usher.hasRollingUpdate" -}}
{{- $release := (first .).Release }}
{{- $set := lookup "apps/v1" "StatefulSet" $release.Namespace (printf "%s-%s" $release.Name (last .)) }}
{{- if eq (dig "spec" "updateStrategy" "type" "" $set) "RollingUpdate" }}true{{ end }}
{{- end }}

{{/* The role behind the Service for buyers. It moves from the core nodes to the fronts only when enough of them are ready. */}}
{{- define "usher.shopRole" -}}
{{- $service := lookup "v1" "Service" .Release.Namespace (printf "%s-shop" .Release.Name) }}
{{- $fronts := lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-front" .Release.Name) }}
{{- $isAtCore := eq (dig "spec" "selector" "app.kubernetes.io/component" "" $service) "core" }}
{{- $areReady := ge (int (dig "status" "readyReplicas" 0 $fronts)) (int .Values.front.replicas) }}
{{- ternary "front" "core" (and .Values.front.enabled (or $areReady (not $isAtCore))) }}
{{- end }}
