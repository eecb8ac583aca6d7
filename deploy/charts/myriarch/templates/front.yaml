{{- if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ include "myriarch.host" . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ include "myriarch.name" . }}, port: {name: http}}}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - {hosts: [{{ include "myriarch.host" $ }}], secretName: {{ . }}}
  {{- end }}
{{- end }}
{{- if .Values.httpRoute.enabled }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
spec:
  parentRefs: {{- toYaml .Values.httpRoute.parentRefs | nindent 4 }}
  hostnames: [{{ include "myriarch.host" . }}]
  rules:
    - matches: [{path: {type: PathPrefix, value: /}}]
      # Agents and live pages hold their connections for hours.
      timeouts: {request: 0s, backendRequest: 0s}
      backendRefs: [{name: {{ include "myriarch.name" . }}, port: {{ .Values.service.port }}}]
{{- end }}
{{- if .Values.route.enabled }}
---
apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
  annotations:
    # Agents are silent for 30 seconds at a time.
    haproxy.router.openshift.io/timeout-tunnel: 1h
    {{- with .Values.route.annotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  host: {{ include "myriarch.host" . }}
  to: {kind: Service, name: {{ include "myriarch.name" . }}}
  port: {targetPort: http}
  tls: {termination: {{ .Values.route.termination }}, insecureEdgeTerminationPolicy: Redirect}
{{- end }}
