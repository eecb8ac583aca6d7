{{- $main := pick .Values "service" "ingress" "httpRoute" "route" }}
{{- $fronts := list (merge (dict "name" (include "myriarch.name" .) "host" (include "myriarch.host" .) "portName" "http") $main) }}
{{- with include "myriarch.agents" . | fromYaml }}
{{- $fronts = append $fronts (merge (dict "name" (printf "%s-agents" (include "myriarch.name" $)) "portName" "agents") .) }}
{{- end }}
{{- range $fronts }}
{{- $name := .name }}
{{- $host := .host }}
{{- $port := .portName }}
{{- if .ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "myriarch.labels" $ | nindent 4 }}
  {{- with .ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ $name }}, port: {name: {{ $port }}}}}
  {{- with .ingress.tlsSecret }}
  tls:
    - {hosts: [{{ $host }}], secretName: {{ . }}}
  {{- end }}
{{- end }}
{{- if .httpRoute.enabled }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
  labels: {{- include "myriarch.labels" $ | nindent 4 }}
spec:
  parentRefs: {{- toYaml .httpRoute.parentRefs | nindent 4 }}
  hostnames: [{{ $host }}]
  rules:
    - matches: [{path: {type: PathPrefix, value: /}}]
      # Agents and live pages hold their connections for hours.
      timeouts: {request: 0s, backendRequest: 0s}
      backendRefs: [{name: {{ $name }}, port: {{ .service.port }}}]
{{- end }}
{{- if .route.enabled }}
---
apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: {{ $name }}
  labels: {{- include "myriarch.labels" $ | nindent 4 }}
  annotations:
    # Agents are silent for 30 seconds at a time.
    haproxy.router.openshift.io/timeout-tunnel: 1h
    {{- with .route.annotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  host: {{ $host }}
  to: {kind: Service, name: {{ $name }}}
  port: {targetPort: {{ $port }}}
  tls: {termination: {{ .route.termination }}, insecureEdgeTerminationPolicy: Redirect}
{{- end }}
{{- end }}
