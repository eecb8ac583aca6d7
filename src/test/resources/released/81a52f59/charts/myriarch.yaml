# https address of the server for people and agents. Required.
publicUrl: ""

image:
  # Charts of a release name their image. A digest wins over the tag; an empty tag is that of the chart.
  repository: ""
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicaCount: 2

# Settings of the server, as docs/reference/configuration.md has them: gitops.repoUrl is required.
# Not here: what the chart knows (server.listenAddr and its like), and secrets, which belong to "files".
config: {}
#  gitops: {repoUrl: "https://git.example.com/platform/fleet.git"}
#  auth: {oidc: {enabled: true, issuerUrl: "https://login.example.com", clientId: myriarch}}

# Every setting whose name ends in File, with the Secret or ConfigMap that has the content. The chart creates
# no secret. database.dsnFile is required.
files: {}
#  database.dsnFile: {secret: myriarch, key: dsn}
#  auth.bootstrapAdmin.tokenFile: {secret: myriarch, key: first-sign-in}
#  auth.oidc.clientSecretFile: {secret: myriarch, key: oidc}
#  gitops.auth.tokenFile: {secret: myriarch, key: git}
#  gitops.auth.caFile: {configMap: company-ca, key: ca.crt}
# With these two the server terminates TLS itself:
#  server.tls.certFile: {secret: myriarch-tls, key: tls.crt}
#  server.tls.keyFile: {secret: myriarch-tls, key: tls.key}

# Enrollment tokens that exist from the first start on.
enrollmentTokens: []
#  - {name: clusters, secret: myriarch, key: enrollment, labels: {site.type: kubernetes}, expiresAt: "2027-12-31T00:00:00Z"}

# Values that the hosts of these fleets get as files. Needs hosts.secretsKeyFile in files. A change of the Secret starts a rollout.
hostSecrets: []
#  - {name: gateway-token, secret: backend, key: token, fleets: [edge]}

# Networks of the proxies in front, whose X-Forwarded-For counts. Required unless the server terminates TLS itself: without
# it all clients behind the proxy share one address in rate limits and the audit log. Do not list a TCP load balancer or
# the router of a passthrough Route.
trustedProxies: []

# Before an installation, upgrade or rollback changes anything: the Secrets exist, and a pod with the new image takes
# the settings and can work with the database.
preflight: {enabled: true}

service:
  type: ClusterIP
  port: 80
  annotations: {}

ingress:
  enabled: false
  className: ""
  annotations: {}
  tlsSecret: ""

# Gateway API.
httpRoute:
  enabled: false
  parentRefs: []

# OpenShift.
route:
  enabled: false
  termination: edge
  annotations: {}

# A second port, 4320, for hosts only: no UI, no sign-in and no management API. See docs/operate/agent-listener.md.
agents:
  enabled: false
  # https address that the server gives to hosts; empty: publicUrl. A change starts a rollout in fleets with self-telemetry.
  publicUrl: ""
  # false: the main port serves no hosts. Requires agents.publicUrl.
  onMainListener: true
  # As trustedProxies, which does not apply to this port.
  trustedProxies: []
  # Host name of the Ingress, HTTPRoute or Route; empty: that of agents.publicUrl.
  host: ""
  service: {type: ClusterIP, port: 4320, annotations: {}}
  ingress: {enabled: false, className: "", annotations: {}, tlsSecret: ""}
  httpRoute: {enabled: false, parentRefs: []}
  route: {enabled: false, termination: edge, annotations: {}}

networkPolicy:
  enabled: true
  # Who may reach the main port, the agents' port and the metrics; an empty list allows all sources.
  from: []
  agentsFrom: []
  metricsFrom: []
  # Besides DNS. 5432 is the database; 443 and 22 are Git servers, sign-in, releases and notifications.
  egressPorts: [443, 22, 5432]

# Between "not ready" and the stop, so that load balancers know before it.
preStopSleepSeconds: 10
# Time to drain agents and finish requests. Set 260 for 5,000 agents; a small fleet stops sooner.
shutdownSeconds: 30

resources:
  requests: {cpu: 250m, memory: 768Mi}
  limits: {memory: 1Gi}

# Memory of the heap, and other options of the JVM.
javaOptions: ""

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

# Clones and packages for hosts. They are fetched again after a restart.
cacheSize: 10Gi

# A StatefulSet with a volume for each replica, instead of a Deployment and cacheSize. The volume keeps the caches, and the
# database's last state, with which a new pod detects a restore. Kubernetes rejects later changes of size and storageClass.
persistence:
  enabled: false
  size: 10Gi
  # Empty: the cluster's default.
  storageClass: ""

serviceAccount:
  annotations: {}
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
# OpenShift gives numbers of its own: set both to null there.
podSecurityContext:
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532

metrics:
  # For the Prometheus Operator.
  serviceMonitor: {enabled: false, interval: 30s, labels: {}}
  # runbookUrl is where a browser finds docs/operate/alerts.md; alerts then link to it. Charts of a release name theirs.
  prometheusRule: {enabled: false, labels: {}, runbookUrl: ""}
  # For the sidecar of Grafana, which looks for this label.
  dashboards: {enabled: false, labels: {grafana_dashboard: "1"}}
