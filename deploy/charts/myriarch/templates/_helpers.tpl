{{- define "myriarch.name" -}}
{{- if contains "myriarch" .Release.Name }}{{ .Release.Name | trunc 50 | trimSuffix "-" }}{{ else }}{{ printf "%s-myriarch" .Release.Name | trunc 50 | trimSuffix "-" }}{{ end -}}
{{- end }}

{{- define "myriarch.selector" -}}
app.kubernetes.io/name: myriarch
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "myriarch.labels" -}}
{{ include "myriarch.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "myriarch.image" -}}
{{- $image := .Values.image -}}
{{- if $image.digest }}{{ printf "%s@%s" $image.repository $image.digest }}{{ else }}{{ printf "%s:%s" $image.repository ($image.tag | default .Chart.AppVersion) }}{{ end -}}
{{- end }}

{{- define "myriarch.host" -}}
{{ (urlParse .Values.publicUrl).host | splitList ":" | first }}
{{- end }}

{{/* The values of the agents' port as YAML; empty without one. An upgrade with --reuse-values lacks the defaults. */}}
{{- define "myriarch.agents" -}}
{{- if dig "enabled" false (.Values.agents | default dict) }}
{{- $defaults := dict "publicUrl" "" "onMainListener" true "trustedProxies" list "ingress" dict "httpRoute" dict }}
{{- $_ := set $defaults "service" (dict "type" "ClusterIP" "port" 4320) }}
{{- $_ = set $defaults "route" (dict "termination" "edge") }}
{{- $agents := mergeOverwrite $defaults (deepCopy .Values.agents) }}
{{- $_ = set $agents "host" ($agents.host | default ((urlParse $agents.publicUrl).host | splitList ":" | first)) }}
{{- toYaml $agents }}
{{- end }}
{{- end }}

{{/* The values of the replicas' volumes as YAML; empty without them. An upgrade with --reuse-values lacks the defaults. */}}
{{- define "myriarch.persistence" -}}
{{- if dig "enabled" false (.Values.persistence | default dict) }}
{{- toYaml (mergeOverwrite (dict "size" "10Gi") .Values.persistence) }}
{{- end }}
{{- end }}

{{/* Replicas cannot share their caches, and only a StatefulSet gives each pod a volume that outlasts it. */}}
{{- define "myriarch.kind" -}}
{{ if include "myriarch.persistence" . }}StatefulSet{{ else }}Deployment{{ end }}
{{- end }}

{{- define "myriarch.scheme" -}}
{{ hasKey .Values.files "server.tls.certFile" | ternary "HTTPS" "HTTP" }}
{{- end }}

{{/* A reconnect storm can keep probes off the main port. The metrics port is closed when metrics are off. */}}
{{- define "myriarch.probed" -}}
{{- if eq (dig "telemetry" "metrics" true .Values.config | toString) "true" -}}
port: metrics
{{- else -}}
port: http, scheme: {{ include "myriarch.scheme" . }}
{{- end }}
{{- end }}

{{/* Mistakes that would only show when the pods do not start, or later. */}}
{{- define "myriarch.check" -}}
{{- if not (hasPrefix "https://" .Values.publicUrl) }}
{{- fail "publicUrl: set it to the https address of the server, such as https://myriarch.example.com; people and agents send secrets there" }}
{{- end }}
{{- if not .Values.image.repository }}
{{- fail "image.repository: name the image, such as registry.example.com/myriarch; only charts of a release know theirs" }}
{{- end }}
{{- if not (hasKey .Values.files "database.dsnFile") }}
{{- fail "files: \"database.dsnFile\" is missing; create a Secret with postgres://user:password@host:5432/db?sslmode=verify-full and name it: {secret: NAME, key: KEY}" }}
{{- end }}
{{- if not (dig "gitops" "repoUrl" "" .Values.config) }}
{{- fail "config.gitops.repoUrl: name the repository with the fleets, such as https://git.example.com/platform/fleet.git" }}
{{- end }}
{{- if ne (hasKey .Values.files "server.tls.certFile") (hasKey .Values.files "server.tls.keyFile") }}
{{- fail "files: server.tls.certFile and server.tls.keyFile belong together" }}
{{- end }}
{{- if and .Values.httpRoute.enabled (not .Values.httpRoute.parentRefs) }}
{{- fail "httpRoute.parentRefs: name the Gateway, such as [{name: public, namespace: gateways}]" }}
{{- end }}
{{- $proxy := or .Values.ingress.enabled .Values.httpRoute.enabled (and .Values.route.enabled (ne .Values.route.termination "passthrough")) }}
{{- if and (not .Values.trustedProxies) (or $proxy (not (hasKey .Values.files "server.tls.certFile"))) }}
{{- fail "trustedProxies: name the networks of what is in front of the server, such as [10.0.0.0/8]; without it all clients share one address in rate limits and the audit log" }}
{{- end }}
{{- range $key := list "listenAddr" "metricsListenAddr" "publicUrl" "trustedProxies" "shutdownTimeout" }}
{{- if hasKey (dig "server" dict $.Values.config) $key }}
{{- fail (printf "config.server.%s: the chart sets it; use publicUrl, trustedProxies or shutdownSeconds" $key) }}
{{- end }}
{{- end }}
{{- with include "myriarch.agents" . | fromYaml }}
{{- if and (or .publicUrl (not .onMainListener)) (not (hasPrefix "https://" .publicUrl)) }}
{{- fail "agents.publicUrl: set it to the https address of the agents' port, such as https://agents.example.com" }}
{{- end }}
{{- $front := or .ingress.enabled .httpRoute.enabled .route.enabled }}
{{- if and $front (or (not .host) (eq .host (include "myriarch.host" $))) }}
{{- fail "agents.host: set it, or agents.publicUrl, to another host name than that of publicUrl, such as agents.example.com" }}
{{- end }}
{{- if and .httpRoute.enabled (not .httpRoute.parentRefs) }}
{{- fail "agents.httpRoute.parentRefs: name the Gateway, such as [{name: internal, namespace: gateways}]" }}
{{- end }}
{{- $proxy := or .ingress.enabled .httpRoute.enabled (and .route.enabled (ne .route.termination "passthrough")) }}
{{- if and (not .trustedProxies) (or $proxy (not (hasKey $.Values.files "server.tls.certFile"))) }}
{{- fail "agents.trustedProxies: name the networks of what is in front of the agents' port, such as [10.0.0.0/8]; without it all agents share one address in rate limits" }}
{{- end }}
{{- else }}
{{- $agents := .Values.agents | default dict }}
{{- if or $agents.publicUrl (not (dig "onMainListener" true $agents)) }}
{{- fail "agents.enabled: set it to true, or leave out agents.publicUrl and agents.onMainListener" }}
{{- end }}
{{- end }}
{{- range $key := list "listenAddr" "publicUrl" "trustedProxies" "onMainListener" }}
{{- if hasKey (dig "opamp" dict $.Values.config) $key }}
{{- fail (printf "config.opamp.%s: the chart sets it; use the values under agents" $key) }}
{{- end }}
{{- end }}
{{- if and (include "myriarch.persistence" .) (not (hasPrefix "/var/lib/myriarch/" (dig "artifacts" "dir" "/var/lib/myriarch/artifacts" .Values.config))) }}
{{- fail "config.artifacts.dir: with persistence, it must be below /var/lib/myriarch, where the volume is; leave it out" }}
{{- end }}
{{- range $setting, $source := .Values.files }}
{{- if eq (hasKey $source "secret") (hasKey $source "configMap") }}
{{- fail (printf "files.%s: name either a secret or a configMap" $setting) }}
{{- end }}
{{- end }}
{{- end }}

{{/*
Refuses a Secret or ConfigMap that lacks its key: pods would wait for it without a word. Takes the root and
{secret or configMap, key}. "helm template" sees no cluster, and so no account "default".
*/}}
{{- define "myriarch.exists" -}}
{{- $namespace := (first .).Release.Namespace }}
{{- $source := last . }}
{{- if lookup "v1" "ServiceAccount" $namespace "default" }}
{{- $kind := hasKey $source "secret" | ternary "Secret" "ConfigMap" }}
{{- $name := $source.secret | default $source.configMap }}
{{- $found := lookup "v1" $kind $namespace $name }}
{{- if not (or (dig "data" $source.key "" $found) (dig "binaryData" $source.key "" $found)) }}
{{- fail (printf "the namespace %s has no %s %s with the key %s; create it first, or set preflight.enabled=false if it comes later" $namespace $kind $name $source.key) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The settings of the server: those of the values, and what the chart knows. */}}
{{- define "myriarch.config" -}}
{{- $config := deepCopy .Values.config }}
{{- $server := deepCopy (dig "server" dict $config) }}
{{- $_ := set $server "listenAddr" ":8080" }}
{{- $_ = set $server "metricsListenAddr" ":9090" }}
{{- $_ = set $server "publicUrl" .Values.publicUrl }}
{{- $_ = set $server "trustedProxies" .Values.trustedProxies }}
{{- $_ = set $server "shutdownTimeout" (printf "%ds" (int .Values.shutdownSeconds)) }}
{{- if not (hasKey .Values.files "server.tls.certFile") }}
{{- $_ = set $server "tls" (merge (dict "terminatedUpstream" true) (dig "tls" dict $server)) }}
{{- end }}
{{- $_ = set $config "server" $server }}
{{- with include "myriarch.agents" . | fromYaml }}
{{- $opamp := set (pick . "publicUrl" "trustedProxies" "onMainListener") "listenAddr" ":4320" }}
{{- $_ = set $config "opamp" (mergeOverwrite (dig "opamp" dict $config) $opamp) }}
{{- end }}
{{- $_ = set $config "gitops" (merge (deepCopy (dig "gitops" dict $config)) (dict "cloneDir" "/var/lib/myriarch/gitops")) }}
{{- $_ = set $config "artifacts" (merge (deepCopy (dig "artifacts" dict $config)) (dict "dir" "/var/lib/myriarch/artifacts")) }}
{{- range $setting, $source := .Values.files }}
{{- $at := $config }}
{{- range initial (splitList "." $setting) }}
{{- if not (hasKey $at .) }}{{ $_ = set $at . dict }}{{ end }}
{{- $at = get $at . }}
{{- end }}
{{- $_ = set $at (last (splitList "." $setting)) (printf "/etc/myriarch/files/%s" $setting) }}
{{- if hasPrefix "auth.bootstrapAdmin." $setting }}{{ $_ = set $at "enabled" true }}{{ end }}
{{- end }}
{{- if .Values.enrollmentTokens }}
{{- $tokens := list }}
{{- range .Values.enrollmentTokens }}
{{- $tokens = append $tokens (merge (dict "tokenFile" (printf "/etc/myriarch/files/enrollment.%s" .name)) (omit . "secret" "key")) }}
{{- end }}
{{- $_ = set $config "opamp" (merge (dict "enrollmentTokens" $tokens) (deepCopy (dig "opamp" dict $config))) }}
{{- end }}
{{- if .Values.hostSecrets }}
{{- $secrets := dig "hosts" "secrets" list $config }}
{{- range .Values.hostSecrets }}
{{- $secrets = append $secrets (dict "name" .name "file" (printf "/etc/myriarch/files/host-secret.%s" .name) "fleets" .fleets) }}
{{- end }}
{{- $_ = set $config "hosts" (set (dig "hosts" dict $config) "secrets" $secrets) }}
{{- end }}
{{- toYaml $config }}
{{- end }}
