server:
  listenAddr: "127.0.0.1:0"
  metricsListenAddr: "127.0.0.1:0"
  publicUrl: https://myriarch.example
  shutdownTimeout: 5s
  tls: {terminatedUpstream: true}
database: {dsnFile: "dsn"}
ha: {replicaId: replica-1}
releases: {enabled: false}
gitops: {repoUrl: "https://localhost:32847/repository", path: gitops, pollInterval: 1s, auth: {username: myriarch, tokenFile: git-token, caFile: git-ca.pem}}
auth: {bootstrapAdmin: {enabled: true, apiTokenFile: "test-bootstrap-token"}}
rollouts: {tickInterval: 1s, planInterval: 5s}
opamp: {offlineAfter: 24h}
outbound: {allowedCidrs: [127.0.0.1/32]}
