{{- if not .Values.maintenance }}
{{- $rollout := list . "rollout" }}
{{- $name := printf "%s-rollout" .Release.Name }}
{{- $script := .Files.Get "rollout.sh" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "usher.metadata" $rollout | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "usher.metadata" $rollout | nindent 2 }}
rules:
  - { apiGroups: [apps], resources: [statefulsets], verbs: [list] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
    resourceNames:
      {{- range $role := list "core" "shard" }}
      {{- range include "usher.hosts" (list $ $role) | fromYamlArray }}
      - {{ splitList "." . | first }}
      {{- end }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "usher.metadata" $rollout | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }} }
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "usher.metadata" $rollout | nindent 2 }}
data:
  rollout.sh: {{ toJson $script }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "usher.metadata" $rollout | nindent 2 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "usher.selector" $rollout | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "usher.podLabels" $rollout | nindent 8 }}
      annotations:
        checksum/script: {{ sha256sum $script | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "usher.podDefaults" (list . "core") | nindent 6 }}
      serviceAccountName: {{ $name }}
      containers:
        - name: rollout
          {{- include "usher.containerDefaults" $rollout | nindent 10 }}
          command: [bash, /etc/usher/rollout/rollout.sh]
          args:
            - {{ .Release.Namespace | quote }}
            - app.kubernetes.io/name=usher,app.kubernetes.io/instance={{ .Release.Name }},app.kubernetes.io/component in (core,shard)
          volumeMounts:
            - { name: script, mountPath: /etc/usher/rollout, readOnly: true }
            - { name: kubernetes, mountPath: /etc/usher/kubernetes, readOnly: true }
            # Bash keeps long here-strings in files.
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: script, configMap: { name: {{ $name }} } }
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: { path: token }
              - configMap: { name: kube-root-ca.crt }
        - { name: tmp, emptyDir: {} }
{{- end }}
