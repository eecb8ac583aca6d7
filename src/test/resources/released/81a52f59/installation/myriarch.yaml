# After a change, run "myriarchd init" to check this file, and restart the server.
server:
  publicUrl: "https://localhost:22899"
  listenAddr: "127.0.0.1:22899"
  metricsListenAddr: "127.0.0.1:22900"  # has no authentication
  shutdownTimeout: 260s  # drains 5,000 agents; keep it below the unit's TimeoutStopSec
  tls:
    certFile: "/etc/myriarch/secrets/tls.crt"
    keyFile: "/etc/myriarch/secrets/tls.key"
database:
  dsnFile: "/etc/myriarch/secrets/dsn"
auth:
  bootstrapAdmin:
    enabled: true
    passwordHashFile: "/etc/myriarch/secrets/admin-hash"
    apiTokenFile: "/etc/myriarch/secrets/api-token"
gitops:
  repoUrl: "https://localhost:36725/repository"
  branch: "main"
  path: "gitops"
  auth:
    username: "myriarch"
    tokenFile: "/etc/myriarch/secrets/git-token"
    caFile: "/etc/myriarch/git-ca.crt"
outbound:
  allowedCidrs: ["127.0.0.1/32"]
install:
  caFile: "/etc/myriarch/ca.crt"
hosts:
  credentialIdleExpiry: 720h  # revokes hosts that stay away for 30 days
  secretsKeyFile: "/etc/myriarch/secrets/host-secrets-key"
  secrets:
    - name: gateway-token
      file: "/etc/myriarch/secrets/gateway-token"
      fleets: [linux-hosts]
