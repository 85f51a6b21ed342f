{{/* Pod templates. Each takes a list of the root context and a role. */}}

{{- define "usher.podDefaults" -}}
{{- $values := (first .).Values -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson $values.image.pullSecrets }}
nodeSelector: {{ toJson (get $values (last .)).nodeSelector }}
tolerations: {{ toJson (get $values (last .)).tolerations }}
{{- with $values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "usher.containerDefaults" -}}
{{- $values := (first .).Values -}}
image: "{{ $values.image.repository }}:{{ $values.image.tag | default (first .).Chart.AppVersion }}"
imagePullPolicy: {{ $values.image.pullPolicy }}
resources: {{ toJson (dig (last .) "resources" dict $values.AsMap) }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* Fronts and the exporter get only their own key. */}}
{{- define "usher.certificateVolume" -}}
- name: certs
  secret:
    secretName: {{ (first .).Values.secrets.tls | quote }}
    defaultMode: 0440
    {{- with get (dict "front" "front" "exporter" "reader") (last .) }}
    items:
      - { key: ca.pem, path: ca.pem }
      - { key: {{ . }}.pem, path: {{ . }}.pem }
      - { key: {{ . }}.key, path: {{ . }}.key }
    {{- end }}
{{- end }}

{{- define "usher.nodePod" -}}
{{- $root := first . }}
{{- $role := last . }}
{{- $values := $root.Values }}
{{- $isMember := ne $role "front" }}
{{- $fileItems := and (not $isMember) (include "usher.frontFiles" $root) }}
{{- $files := and (or $isMember $fileItems) $values.secrets.files }}
{{- $backups := and (eq $role "core") $values.backup.claim }}
{{- $scheme := ternary "HTTPS" "HTTP" (hasKey $values.settings "https") -}}
metadata:
  labels:
    {{- include "usher.podLabels" . | nindent 4 }}
  annotations:
    checksum/settings: {{ include "usher.settings" . | sha256sum | quote }}
    {{- with $values.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- include "usher.podDefaults" . | nindent 2 }}
  {{- with ternary (include "usher.accountName" $root) $values.front.serviceAccountName $isMember }}
  serviceAccountName: {{ quote . }}
  {{- end }}
  terminationGracePeriodSeconds: {{ ternary 1 60 $values.maintenance }}
  {{- if and $isMember $values.placement.separateHosts }}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            {{- include "usher.memberSelector" $root | nindent 12 }}
  {{- end }}
  topologySpreadConstraints:
    {{- range $key, $rule := dict "topology.kubernetes.io/zone" $values.placement.zones "kubernetes.io/hostname" "ScheduleAnyway" }}
    - topologyKey: {{ $key }}
      maxSkew: 1
      whenUnsatisfiable: {{ $rule }}
      labelSelector:
        matchLabels:
          {{- include "usher.selector" $ | nindent 10 }}
    {{- end }}
  containers:
    - name: usher
      {{- include "usher.containerDefaults" . | nindent 6 }}
      {{- if $values.maintenance }}
      command: [sleep, infinity]
      {{- else }}
      args: [start, --config, /etc/usher/settings/node.toml]
      # Replaying a long log can take minutes.
      startupProbe:
        httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
        periodSeconds: 2
        failureThreshold: 300
      livenessProbe:
        httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 3
      readinessProbe:
        httpGet: { path: /readyz, port: http, scheme: {{ $scheme }} }
        periodSeconds: 1
        timeoutSeconds: 2
        failureThreshold: 2
      # Requests arrive until every proxy has removed the pod from its endpoints.
      lifecycle:
        preStop:
          sleep: { seconds: 5 }
      {{- end }}
      {{- if $isMember }}
      envFrom:
        - secretRef: { name: {{ $values.secrets.environment | quote }} }
      env:
        # Below the mount point, so that the node owns the directory.
        - { name: USHER_DATA_DIR, value: /var/lib/usher/data }
        # Empty unless Kubernetes copies this label from the machine to the pod.
        - name: USHER_ZONE
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['topology.kubernetes.io/zone']
      {{- else }}
      env:
        {{- include "usher.frontVariables" $root | trim | nindent 8 }}
      {{- end }}
      ports:
        - { name: http, containerPort: 8080 }
        - { name: admin, containerPort: 8091 }
        {{- if $isMember }}
        - { name: peer, containerPort: 8090 }
        {{- end }}
      volumeMounts:
        - { name: settings, mountPath: /etc/usher/settings, readOnly: true }
        - { name: certs, mountPath: /etc/usher/certs, readOnly: true }
        - { name: tmp, mountPath: /tmp }
        {{- if $files }}
        - { name: secrets, mountPath: /etc/usher/secrets, readOnly: true }
        {{- end }}
        {{- if $isMember }}
        - { name: data, mountPath: /var/lib/usher }
        {{- end }}
        {{- if $backups }}
        - { name: backups, mountPath: /mnt/backups }
        {{- end }}
        {{- with $values.extraVolumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
  volumes:
    - name: settings
      configMap:
        name: {{ $root.Release.Name }}-settings
        items: [{ key: {{ $role }}.toml, path: node.toml }]
    {{- include "usher.certificateVolume" . | nindent 4 }}
    - { name: tmp, emptyDir: {} }
    {{- with $files }}
    - name: secrets
      secret:
        secretName: {{ quote . }}
        defaultMode: 0440
        {{- with $fileItems }}
        items:
          {{- trim . | nindent 10 }}
        {{- end }}
    {{- end }}
    {{- with $backups }}
    - name: backups
      persistentVolumeClaim: { claimName: {{ quote . }} }
    {{- end }}
    {{- with $values.extraVolumes }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}
