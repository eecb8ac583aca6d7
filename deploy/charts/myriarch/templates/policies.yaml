{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "myriarch.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: http}]
      {{- with .Values.networkPolicy.from }}
      from:
        {{- toYaml . | nindent 8 }}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: myriarch-healthcheck, app.kubernetes.io/instance: {{ $.Release.Name }}}
      {{- end }}
    {{- if include "myriarch.agents" . }}
    - ports: [{port: agents}]
      {{- with .Values.networkPolicy.agentsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: myriarch-healthcheck, app.kubernetes.io/instance: {{ $.Release.Name }}}
      {{- end }}
    {{- end }}
    - ports: [{port: metrics}]
      {{- with .Values.networkPolicy.metricsFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
  egress:
    # The name servers of OpenShift listen at 5353.
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]
    - ports:
        {{- range .Values.networkPolicy.egressPorts }}
        - {port: {{ . }}}
        {{- end }}
{{- end }}
{{- if and .Values.podDisruptionBudget.enabled (gt (int .Values.replicaCount) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- include "myriarch.selector" . | nindent 6 }}
{{- end }}
