# Single sign-on, a private Git server, the server's own certificate, and everything of the Prometheus Operator.
publicUrl: https://myriarch.example.com
replicaCount: 3
image:
  repository: registry.example.com/myriarch
  digest: sha256:0000000000000000000000000000000000000000000000000000000000000000
config:
  ui: {instanceName: production, accent: red}
  outbound: {allowedCidrs: [10.20.0.0/16]}
  gitops:
    repoUrl: git@git.example.com:platform/fleet.git
    branch: production
  auth:
    oidc:
      enabled: true
      issuerUrl: https://login.example.com/realms/company
      clientId: myriarch
      roleMapping: {admin: [platform], viewer: [engineering]}
files:
  database.dsnFile: {secret: myriarch, key: dsn}
  server.tls.certFile: {secret: myriarch-tls, key: tls.crt}
  server.tls.keyFile: {secret: myriarch-tls, key: tls.key}
  auth.oidc.clientSecretFile: {secret: myriarch, key: oidc}
  gitops.auth.sshKeyFile: {secret: myriarch-git, key: ssh-key}
  gitops.auth.knownHostsFile: {configMap: git-server, key: known_hosts}
  gitops.webhookSecretFile: {secret: myriarch-git, key: webhook}
enrollmentTokens:
  - {name: clusters, secret: myriarch, key: enrollment, labels: {site.type: kubernetes}, expiresAt: "2027-12-31T00:00:00Z"}
service: {type: LoadBalancer, port: 443}
networkPolicy:
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
shutdownSeconds: 260
resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi}
metrics:
  serviceMonitor: {enabled: true, labels: {release: prometheus}}
  prometheusRule: {enabled: true, labels: {release: prometheus}}
  dashboards: {enabled: true}
