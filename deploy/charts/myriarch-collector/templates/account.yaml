apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "collector.name" . }}
  labels: {{- include "collector.labels" . | nindent 4 }}
{{- if .Values.clusterRole.enabled }}
{{- $role := printf "%s:%s" .Release.Namespace (include "collector.name" .) | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
  labels: {{- include "collector.labels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [pods, namespaces, nodes], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role }}
  labels: {{- include "collector.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "collector.name" . }}, namespace: {{ .Release.Namespace }}}
{{- end }}
