# A volume for each replica, with which a new pod detects that the database was restored.
publicUrl: https://myriarch.example.com
image: {repository: registry.example.com/myriarch}
trustedProxies: [10.0.0.0/8]
ingress: {enabled: true, className: nginx, tlsSecret: myriarch-tls}
config:
  gitops: {repoUrl: "https://git.example.com/platform/fleet.git"}
files:
  database.dsnFile: {secret: myriarch, key: dsn}
  auth.bootstrapAdmin.tokenFile: {secret: myriarch, key: first-sign-in}
persistence: {enabled: true, size: 10Gi}
