{{- /* Checks of the values against the installed release. They need a Helm that can read the cluster. */}}
{{- $namespace := .Release.Namespace }}
{{- with (lookup "v1" "ConfigMap" $namespace (printf "%s-settings" .Release.Name)).data }}
  {{- $settings := $.Values.settings }}
  {{- $id := regexFind `(?m)^cluster_id = "[^"]+` .members | splitList `"` | last | lower }}
  {{- $lineage := regexFind `(?m)^lineage = "[^"]+` (get . "core.toml") | splitList `"` | last | lower | default $id }}
  {{- $isSameCluster := eq $id (lower ($settings.cluster_id | default "")) }}
  {{- if not $.Values.maintenance }}
    {{- if not $isSameCluster }}
      {{- fail (printf "settings.cluster_id: the installed cluster is %s. Only a restore or a recovery changes it, with maintenance=true: see docs/operators/kubernetes.md" $id) }}
    {{- end }}
    {{- if ne $lineage (lower ($settings.lineage | default $id)) }}
      {{- fail (printf "settings.lineage: that of the installed cluster is %s, and its tickets depend on it" $lineage) }}
    {{- end }}
  {{- end }}
  {{- range regexFindAll `id = \d+` .members -1 }}
    {{- $node := trimPrefix "id = " . }}
    {{- $role := ternary "core" "shard" (le (atoi $node) 100) }}
    {{- $ordinal := sub (mod (atoi $node) 100) 1 }}
    {{- if and $isSameCluster (ge $ordinal (int (get $.Values $role).replicas)) }}
      {{- $pod := printf "%s-%s-%d" $.Release.Name $role $ordinal }}
      {{- if not (has $node (toStrings ($.Values.removedNodes | default list))) }}
        {{- fail (printf "%s.replicas: %s is node %s. Remove it with `usher cluster remove`, and then add %s to removedNodes" $role $pod $node $node) }}
      {{- end }}
      {{- range dig "status" "conditions" list (lookup "v1" "Pod" $namespace $pod) }}
        {{- if and (eq .type "Ready") (eq .status "True") (not $.Values.maintenance) }}
          {{- fail (printf "%s.replicas: %s is ready, so its node is still a member. Remove it with `usher cluster remove`" $role $pod) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- /* Uninstalling keeps the volumes, and with them the members. */}}
{{- if and .Release.IsInstall (not .Values.maintenance) }}
  {{- $claim := printf "data-%s-core-%d" .Release.Name (int .Values.core.replicas) }}
  {{- if lookup "v1" "PersistentVolumeClaim" $namespace $claim }}
    {{- fail (printf "core.replicas: the claim %s would have no pod. Raise the value, or delete the claim if its node was removed" $claim) }}
  {{- end }}
{{- end }}
