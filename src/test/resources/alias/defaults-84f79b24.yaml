# Every setting of myriarchd with its default. A file needs only what differs.
# ${NAME} and ${NAME:-default} stand for variables of the process; MYRIARCH_SERVER_PUBLIC_URL
# overrides server.publicUrl, and so on for every other key.

server:
  listenAddr: ":8080"
  metricsListenAddr: ":9090"        # empty: /metrics on the main listener
  publicUrl: ""                     # required in production, https
  trustedProxies: []                # CIDRs whose X-Forwarded-For / -Proto count
  shutdownTimeout: 30s
  maxBodyBytes: 1048576             # REST bodies; the install routes have their own bound
  headerReadTimeout: 10s
  idleTimeout: 120s
  maxHeaderBytes: 65536
  tls:
    certFile: ""
    keyFile: ""
    clientCaFile: ""                # verifies client certificates of agents
    terminatedUpstream: false       # true: a plain listener behind a proxy that ends TLS
    minVersion: "1.2"
  accessLog: true                   # debug level for probes and OpAMP polls

database:
  dsn: ""                           # postgres://user:password@host:5432/db?sslmode=verify-full
  dsnFile: ""
  maxConns: 20
  acquireTimeout: 5s
  statementTimeout: 30s
  migrateOnStart: true

ha:
  replicaId: ""                     # default: host name and a random suffix
  leaderLockKey: 7012024
  leaderSessionTimeout: 30s         # 10s to 10m
  heartbeatInterval: 10s            # at most 10s
  replicaTimeout: 30s

opamp:
  path: /v1/opamp
  requireEnrollmentToken: true
  requireClientCert: false
  clientCertHeader: ""              # header of a trusted proxy with the forwarded certificate (PEM, URL encoded)
  maxConnectionsPerReplica: 10000
  connectRateLimit: 200             # authenticated connections per second, burst twice that
  connectRatePerIp: 20              # per client key and second, burst twice that
  maxConnectionsPerToken: 0         # 0: no limit
  maxMessageBytes: 4194304
  maxEffectiveConfigBytes: 1048576
  compression: false                # permessage-deflate; true needs acknowledgeCompression
  acknowledgeCompression: false
  heartbeatInterval: 30s            # what the server expects of agents
  offlineAfter: 90s
  lastSeenFlushInterval: 15s
  sendTimeout: 10s
  staleApplyingAfter: 90s           # 0: off
  rebind: false                     # an agent whose bound token was revoked moves to a valid one
  drainRate: 100                    # connections closed per second at shutdown

gitops:
  source: ""                        # dir:<path>, https://…, ssh://…
  branch: main
  path: ""                          # sub-path inside the repository
  pollInterval: 60s
  timeBudget: 60s
  auth:
    username: ""
    tokenFile: ""
    sshKeyFile: ""
    sshKnownHostsFile: ""
  caFile: ""
  webhookSecretFile: ""             # empty: the webhook route answers 404

auth:
  cookieSecure: true
  sessionIdleTimeout: 2h
  sessionLifetime: 12h
  defaultRole: ""                   # role without a group match; empty denies the login
  loginRatePerIp: 10                # failed logins and invalid bearers, per minute and client key
  dev:
    enabled: false                  # development only
    username: dev
    password: ""
  bootstrapAdmin:
    enabled: false
    username: admin
    passwordHashFile: ""            # made with: myriarchd auth hash-password
    tokenFile: ""                   # an API token that exists from the first start on
  oidc:
    enabled: false
    issuer: ""
    clientId: ""
    clientSecretFile: ""
    scopes: [openid, profile, email]
    groupsClaim: groups
    usernameClaim: preferred_username
    roleMapping: {}                 # group: viewer | operator | admin
    caFile: ""
    cookieKeyFile: ""               # 32 bytes, shared by the replicas; default: made once in the key-value store

rollouts:
  tickInterval: 5s
  planInterval: 1m
  executorTimeout: 2m
  defaultTimezone: UTC

executors:
  secretEnvPrefix: MYRIARCH_SECRET_
  secretDir: ""                     # files named by executors lie below it
  allowedUrls: []                   # production: URL prefixes an executor may call
  secretHosts: {}                   # production: secret name -> hosts it may be sent to

artifacts:
  dir: ""                           # default: <state>/artifacts
  sourceBaseUrl: https://github.com/open-telemetry/opentelemetry-collector-releases/releases/download
  sourceAuth: {tokenFile: "", username: "", passwordFile: ""}
  agentBaseUrls: []                 # without a path; for updaters that reach the server by them
  allowInsecureAgentBaseUrls: false
  allowInsecureSource: false
  allowedRedirectHosts: [objects.githubusercontent.com, release-assets.githubusercontent.com]
  proxyUrl: ""
  maxCacheBytes: 21474836480
  maxDownloadBytes: 1073741824
  maxConcurrentDownloads: 3
  idleTimeout: 60s
  downloadTokenTtl: 24h             # 0: bound to the offer only
  downloadTokenSecretFile: ""       # at least 32 bytes, shared by the replicas; default: made once in the database
  prefetchPlatforms: []             # os/arch
  verify:
    required: true
    trustedRootFile: ""             # empty: the public Sigstore TUF repository
    certificateIdentityRegexp: "^https://github\\.com/open-telemetry/opentelemetry-collector-releases/\\.github/workflows/base-release\\.yaml@refs/tags/v[0-9]+\\.[0-9]+\\.[0-9]+$"
    oidcIssuer: https://token.actions.githubusercontent.com

install:
  enabled: true
  grantTtl: 1h
  bundleSourceBaseUrl: ""           # default: the release downloads of this project
  platforms: [linux/amd64, linux/arm64, windows/amd64]

releases:
  enabled: true
  apiBaseUrl: https://api.github.com
  repository: open-telemetry/opentelemetry-collector-releases
  changelogBaseUrl: https://raw.githubusercontent.com
  fixtureDir: ""                    # replaces the source (tests, air gap)
  tokenFile: ""
  pollInterval: 1h
  includePrereleases: false
  minVersion: ""

notifications:
  channels: []                      # name, type (webhook | teams | slack), urlFile, secretFile, events [..*], minSeverity

outbound:
  allowedCidrs: []                  # private destinations that are allowed besides public ones
  caFile: ""

retention:
  agentEvents: 720h
  offlineAgents: 720h
  audit: 9600h
  finishedRollouts: 4320h
  unreferencedConfig: 168h
  gitopsSyncHistory: 720h

telemetry:
  logLevel: info
  logFormat: json                   # text in development
  metrics: true
