{{- $persistence := include "myriarch.persistence" . | fromYaml -}}
apiVersion: apps/v1
kind: {{ include "myriarch.kind" . }}
metadata:
  name: {{ include "myriarch.name" . }}
  labels: {{- include "myriarch.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  {{- with $persistence }}
  serviceName: {{ include "myriarch.name" $ }}
  # Otherwise a pod that is not ready would block the rollback that repairs it.
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    # Kubernetes rejects any change of this, so it has no label with a version.
    - metadata: {name: cache}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .storageClass }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources: {requests: {storage: {{ .size }}}}
  {{- else }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  {{- end }}
  selector:
    matchLabels: {{- include "myriarch.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "myriarch.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ include "myriarch.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ include "myriarch.name" . }}
      terminationGracePeriodSeconds: {{ add .Values.preStopSleepSeconds .Values.shutdownSeconds 25 }}
      {{- include "myriarch.pod" . | nindent 6 }}
      containers:
        - name: myriarch
          {{- include "myriarch.container" . | nindent 10 }}
          args: [serve, --config=/etc/myriarch/config/myriarch.yaml]
          {{- with .Values.javaOptions }}
          env:
            # JAVA_TOOL_OPTIONS would lose against the options of the launcher.
            - {name: _JAVA_OPTIONS, value: {{ . | quote }}}
          {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            {{- if include "myriarch.agents" . }}
            - {name: agents, containerPort: 4320}
            {{- end }}
            - {name: metrics, containerPort: 9090}
          {{- with .Values.preStopSleepSeconds }}
          lifecycle:
            preStop: {sleep: {seconds: {{ . }}}}
          {{- end }}
          # A start may wait for migrations that another replica makes.
          startupProbe:
            httpGet: {path: /healthz, {{ include "myriarch.probed" . }}}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /healthz, {{ include "myriarch.probed" . }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, {{ include "myriarch.probed" . }}}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/myriarch/config, readOnly: true}
            - {name: files, mountPath: /etc/myriarch/files, readOnly: true}
            - {name: cache, mountPath: /var/lib/myriarch}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: {{ include "myriarch.name" . }}}
        {{- include "myriarch.files" . | nindent 8 }}
        {{- if not $persistence }}
        - name: cache
          emptyDir: {sizeLimit: {{ .Values.cacheSize }}}
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "myriarch.selector" $ | nindent 14 }}
        {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
