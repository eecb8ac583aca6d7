{{/* The rules that the values ask for, as a list. Each preset has those of its component's default settings. */}}
{{- define "collector.rules" -}}
{{- $presets := include "collector.presets" . | splitList " " }}
{{- $role := .Values.clusterRole | default dict }}
{{- if or $role.enabled (has "kubernetesAttributes" $presets) }}
- {apiGroups: [""], resources: [pods, namespaces{{ if $role.enabled }}, nodes{{ end }}], verbs: [get, list, watch]}
- {apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch]}
{{- end }}
{{- if or $role.kubeletStats (has "kubeletMetrics" $presets) }}
- {apiGroups: [""], resources: [nodes/stats], verbs: [get]}
{{- end }}
{{- if or $role.clusterMetrics (has "clusterMetrics" $presets) }}
- apiGroups: [""]
  resources: [namespaces, nodes, pods, replicationcontrollers, resourcequotas, services]
  verbs: [get, list, watch]
- {apiGroups: [apps], resources: [daemonsets, deployments, replicasets, statefulsets], verbs: [get, list, watch]}
- {apiGroups: [batch], resources: [cronjobs, jobs], verbs: [get, list, watch]}
- {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [get, list, watch]}
{{- end }}
{{- if $role.clusterMetrics }}
- {apiGroups: [""], resources: [events, persistentvolumeclaims, persistentvolumes], verbs: [get, list, watch]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
{{- end }}
{{- if has "kubernetesEvents" $presets }}
- {apiGroups: ["", events.k8s.io], resources: [events], verbs: [get, list, watch]}
{{- end }}
{{- with $role.rules }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "collector.account" -}}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "collector.name" . }}
  labels: {{- include "collector.labels" . | nindent 4 }}
{{- if include "collector.rules" . }}
{{- $role := printf "%s:%s" .Release.Namespace (include "collector.name" .) | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
  labels: {{- include "collector.labels" . | nindent 4 }}
rules: {{- include "collector.rules" . | trim | nindent 2 }}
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
{{- end }}

{{- include "collector.each" (list . "collector.account") }}
