{{- if .Values.metrics.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "myriarch.name" . }}
  labels:
    {{- include "myriarch.labels" . | nindent 4 }}
    {{- with .Values.metrics.serviceMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "myriarch.selector" . | nindent 6 }}
  endpoints:
    - {port: metrics, interval: {{ .Values.metrics.serviceMonitor.interval }}}
{{- end }}
{{- if .Values.metrics.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "myriarch.name" . }}
  labels:
    {{- include "myriarch.labels" . | nindent 4 }}
    {{- with .Values.metrics.prometheusRule.labels }}{{ toYaml . | nindent 4 }}{{ end }}
{{- $rules := .Files.Get "files/alerts.yaml" }}
{{- with .Values.metrics.prometheusRule.runbookUrl }}
{{- $rules = replace "runbook: docs/operate/alerts.md" (print "runbook_url: " .) $rules }}
{{- end }}
spec: {{- $rules | nindent 2 }}
{{- end }}
{{- if .Values.metrics.dashboards.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "myriarch.name" . }}-dashboards
  labels:
    {{- include "myriarch.labels" . | nindent 4 }}
    {{- with .Values.metrics.dashboards.labels }}{{ toYaml . | nindent 4 }}{{ end }}
data:
  {{- range $path, $content := .Files.Glob "files/dashboards/*.json" }}
  myriarch-{{ base $path }}: |
    {{- $content | toString | nindent 4 }}
  {{- end }}
{{- end }}
