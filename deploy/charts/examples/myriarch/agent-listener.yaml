# Users come through one ingress controller and hosts through another, and neither reaches the other's port.
publicUrl: https://myriarch.example.com
image: {repository: registry.example.com/myriarch}
trustedProxies: [10.0.0.0/8]
config:
  gitops: {repoUrl: "https://git.example.com/platform/fleet.git"}
files:
  database.dsnFile: {secret: myriarch, key: dsn}
  auth.bootstrapAdmin.tokenFile: {secret: myriarch, key: first-sign-in}
ingress: {enabled: true, className: office, tlsSecret: myriarch-tls}
agents:
  enabled: true
  publicUrl: https://agents.example.com
  onMainListener: false
  trustedProxies: [10.0.0.0/8]
  ingress: {enabled: true, className: sites, tlsSecret: agents-tls}
networkPolicy:
  from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress-office}}}]
  agentsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress-sites}}}]
