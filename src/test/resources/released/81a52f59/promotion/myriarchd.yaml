server:
  listenAddr: "127.0.0.1:0"
  metricsListenAddr: "127.0.0.1:0"
  publicUrl: https://myriarch.example
  shutdownTimeout: 5s
  tls: {terminatedUpstream: true}
database: {dsnFile: "dsn"}
ha: {replicaId: replica-1}
releases: {enabled: false}
gitops: {repoUrl: "dir:repository", pollInterval: 1s}
auth: {bootstrapAdmin: {enabled: true, apiTokenFile: "test-bootstrap-token"}}
hosts:
  secretsKeyFile: test-secrets-key
  secretsSettleTime: 1s
  secrets: [{name: backend-key, file: test-backend-key, fleets: [payments]}]
rollouts: {tickInterval: 1s, planInterval: 5s}
