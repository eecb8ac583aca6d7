apiVersion: v1
kind: Pod
metadata:
  name: {{ include "myriarch.name" . }}-healthcheck
  labels:
    app.kubernetes.io/name: myriarch-healthcheck
    app.kubernetes.io/instance: {{ .Release.Name }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-output-log-policy: hook-failed
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  {{- include "myriarch.pod" . | nindent 2 }}
  {{- $isPlain := eq (include "myriarch.scheme" .) "HTTP" }}
  {{- /* With TLS, the certificate has the public name, and the check trusts it regardless of its CA. */}}
  {{- $urls := dict "healthcheck" ($isPlain | ternary (printf "http://%s:%v" (include "myriarch.name" .) .Values.service.port) .Values.publicUrl) }}
  {{- with include "myriarch.agents" . | fromYaml }}
  {{- with $isPlain | ternary (printf "http://%s-agents:%v" (include "myriarch.name" $) .service.port) .publicUrl }}
  {{- $_ := set $urls "healthcheck-agents" . }}
  {{- end }}
  {{- end }}
  containers:
    {{- range $name, $url := $urls }}
    - name: {{ $name }}
      {{- include "myriarch.container" $ | nindent 6 }}
      {{- include "myriarch.commandResources" $ | nindent 6 }}
      {{- if $isPlain }}
      args: [healthcheck, --timeout=1m, "--url={{ $url }}"]
      {{- else }}
      args: [healthcheck, --timeout=1m, "--url={{ $url }}", --ca-file=/etc/myriarch/files/server.tls.certFile]
      volumeMounts:
        - {name: files, mountPath: /etc/myriarch/files, readOnly: true}
      {{- end }}
    {{- end }}
  {{- if not $isPlain }}
  volumes:
    {{- include "myriarch.files" (dict "Values" (dict "files" (pick .Values.files "server.tls.certFile"))) | nindent 4 }}
  {{- end }}
