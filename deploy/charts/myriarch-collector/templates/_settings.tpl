{{/* ChartSupervisorFileTest holds it equal to deploy/templates/supervisor.yaml. */}}
{{- define "collector.supervisor" -}}
{{- $hasCa := or .Values.ca.configMap .Values.ca.pem -}}
server:
  {{- if .FleetCheck }}
  endpoint: {{ regexReplaceAll "^[a-z]+://([^?]*)" .Values.endpoint "https://${1}/dry-run" | quote }}
  {{- else }}
  endpoint: {{ .Values.endpoint | quote }}
  {{- end }}
  headers:
    Authorization: "Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}"
  {{- if or $hasCa (.Values.clientCertificate).secret }}
  tls:
    {{- if $hasCa }}
    ca_file: /etc/collector/ca/ca.crt
    {{- end }}
    {{- if (.Values.clientCertificate).secret }}
    cert_file: /etc/collector/client/tls.crt
    key_file: /etc/collector/client/tls.key
    reload_interval: 1m
    {{- end }}
  {{- end }}
capabilities:
  accepts_remote_config: true
  accepts_restart_command: true
  reports_effective_config: true
  reports_health: true
  reports_available_components: true
  reports_heartbeat: true
  {{- if semverCompare "<0.161.0-0" (include "collector.supervisorTag" .) }}
  reports_remote_config: true
  {{- end }}
agent:
  executable: {{ include "collector.executable" . | trim }}
  args: ["--feature-gates=${env:MYRIARCH_FEATURE_GATES:-}"]
  {{- if $hasCa }}
  env: {MYRIARCH_CA_FILE: /etc/collector/ca/ca.crt}
  {{- end }}
  passthrough_logs: true
  config_apply_timeout: 30s
  bootstrap_timeout: 15s
  validate_config: true
  {{- if semverCompare ">=0.159.0-0" (include "collector.supervisorTag" .) }}
  automatic_config_rollback: true
  {{- end }}
  {{- if semverCompare ">=0.157.0-0" (include "collector.supervisorTag" .) }}
  collector_crash_log_snippet_kib: 3
  {{- end }}
  {{- if semverCompare ">=0.164.1-0" (include "collector.supervisorTag" .) }}
  stop_grace_period: 15s
  {{- end }}
  description:
    non_identifying_attributes:
      k8s.pod.name: "${env:K8S_POD_NAME}"
      k8s.namespace.name: "${env:K8S_NAMESPACE_NAME}"
      k8s.node.name: "${env:K8S_NODE_NAME}"
      {{- $workload := eq .Values.mode "node" | ternary "k8s.daemonset.name" "k8s.statefulset.name" }}
      {{- if not (hasKey .Values.attributes $workload) }}
      {{ $workload }}: {{ include "collector.name" . | quote }}
      {{- end }}
      {{- if and .Workload (not (hasKey .Values.attributes "collector.workload")) }}
      collector.workload: {{ .Workload | quote }}
      {{- end }}
      {{- range $key, $value := .Values.attributes }}
      {{ $key }}: {{ $value | toString | quote }}
      {{- end }}
storage:
  directory: /data/supervisor
healthcheck:
  endpoint: "0.0.0.0:13134"
{{- end }}

{{- define "collector.updater" -}}
server:
  endpoint: {{ .Values.endpoint | quote }}
  tokenFile: /etc/collector/token/token
  {{- if or .Values.ca.configMap .Values.ca.pem }}
  caFile: /etc/collector/ca/ca.crt
  {{- end }}
  {{- if (.Values.clientCertificate).secret }}
  clientCertFile: /etc/collector/client/tls.crt
  clientKeyFile: /etc/collector/client/tls.key
  {{- end }}
stateDir: /data/updater
update:
  installDir: /data/collector
  binary: {{ .Values.collector.binary }}
  activation: symlink
  supervisorStateDir: /data/supervisor
  supervisorHealthUrl: http://127.0.0.1:13134/health
container:
  supervisorCommand: [/programs/opampsupervisor, --config=/etc/collector/config/supervisor.yaml]
  seedBinary: /programs/{{ .Values.collector.binary }}
  healthListen: "0.0.0.0:13135"
{{- end }}
