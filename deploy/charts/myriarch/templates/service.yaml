apiVersion: v1
kind: Service
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "myriarch.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
{{- with include "myriarch.agents" . | fromYaml }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "myriarch.name" $ }}-agents
  labels: {{- include "myriarch.labels" $ | nindent 4 }}
  {{- with .service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .service.type }}
  selector: {{- include "myriarch.selector" $ | nindent 4 }}
  ports:
    - {name: agents, port: {{ .service.port }}, targetPort: agents}
{{- end }}
---
# Of its own, so that a load balancer never publishes it.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "myriarch.name" . }}-metrics
  labels: {{- include "myriarch.labels" . | nindent 4 }}
spec:
  selector: {{- include "myriarch.selector" . | nindent 4 }}
  ports:
    - {name: metrics, port: 9090, targetPort: metrics}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
# The server asks Kubernetes nothing.
automountServiceAccountToken: false
