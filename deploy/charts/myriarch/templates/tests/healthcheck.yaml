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
  containers:
    - name: healthcheck
      {{- include "myriarch.container" . | nindent 6 }}
      {{- include "myriarch.commandResources" . | nindent 6 }}
      {{- if eq (include "myriarch.scheme" .) "HTTP" }}
      args: [healthcheck, --timeout=1m, "--url=http://{{ include "myriarch.name" . }}:{{ .Values.service.port }}"]
      {{- else }}
      # The certificate has the public name, and is trusted whoever issued it.
      args: [healthcheck, --timeout=1m, "--url={{ .Values.publicUrl }}", --ca-file=/etc/myriarch/files/server.tls.certFile]
      volumeMounts:
        - {name: files, mountPath: /etc/myriarch/files, readOnly: true}
  volumes:
    {{- include "myriarch.files" (dict "Values" (dict "files" (pick .Values.files "server.tls.certFile"))) | nindent 4 }}
      {{- end }}
