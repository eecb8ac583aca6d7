# Every setting of myriarchd with its default. A file needs only what differs.
# ${NAME} and ${NAME:-default} stand for variables of the process; MYRIARCH_SERVER_PUBLICURL or
# MYRIARCH_SERVER_PUBLIC_URL overrides server.publicUrl, and so on for every other key.

server:
  listenAddr: ":8080"               # browsers, the API and agents come here
  metricsListenAddr: ":9090"        # listener of /metrics; empty: the main one has them
  publicUrl: ""                     # https address of this server for people and agents; required in production
  trustedProxies: []                # networks of proxies whose X-Forwarded-For and -Proto count
  shutdownTimeout: 30s              # for sending agents away and ending requests at the stop
  maxBodyBytes: 1048576             # largest body of an API request; plans and webhooks may have more
  headerReadTimeout: 10s            # for the head of a request
  idleTimeout: 120s                 # a connection without requests is closed after this time
  maxHeaderBytes: 65536             # largest head of a request
  tls:
    certFile: ""                    # PEM, with intermediate certificates; a renewed file is taken over
    keyFile: ""                     # PEM, belongs to certFile
    clientCaFile: ""                # PEM; its authorities verify client certificates of agents
    terminatedUpstream: false       # true: the listener is plain, and a proxy in front ends TLS
    minVersion: "1.2"               # 1.2 or 1.3
  accessLog: true                   # a line for each request; false: at level debug only

database:
  dsn: ""                           # postgres://user:password@host:5432/db?sslmode=verify-full
  dsnFile: ""                       # file with the dsn; wins over dsn
  maxConns: 20                      # most connections of a replica
  acquireTimeout: 5s                # longest wait for a free connection
  statementTimeout: 15s             # for one statement; migrations take as long as they need
  migrateOnStart: true              # false: an older schema stops the start

ha:
  replicaId: ""                     # name of this replica; empty: host name and a random part
  leaderLockKey: 7012024            # advisory lock of PostgreSQL that the leader holds
  leaderSessionTimeout: 30s         # a leader that is silent for so long is replaced; 10s to 10m
  heartbeatInterval: 10s            # how often a replica says that it runs; at most 10s
  replicaTimeout: 30s               # silence after which a replica counts as gone

opamp:
  path: /v1/opamp                   # where agents connect
  requireEnrollmentToken: true      # false: agents need none, which takes client certificates in production
  requireClientCert: false          # true: agents need a certificate of server.tls.clientCaFile
  clientCertHeader: ""              # header of a trusted proxy with the agent's certificate (PEM, URL encoded)
  enrollmentTokens: []              # tokens that exist from the start on: name, tokenFile, labels, expiresAt
  maxConnectionsPerReplica: 10000   # more agents get 503 and try another replica
  connectRateLimit: 200             # authenticated connections per second, burst twice that
  connectRatePerIp: 50              # attempts per client key and second, burst twice that; 0: the default
  maxConnectionsPerToken: 0         # WebSockets per enrollment token and replica; 0: no limit
  maxMessageSize: 4194304           # bytes of a message from an agent, decompressed
  maxEffectiveConfigBytes: 1048576  # a larger reported configuration is not kept
  enableCompression: false          # permessage-deflate on WebSockets; production also wants allowUnboundedCompression
  allowUnboundedCompression: false  # true: the length of compressed messages may tell something about secrets in them
  heartbeatInterval: 30s            # what the server expects of agents
  offlineAfter: 90s                 # an agent that is silent for so long is offline
  lastSeenFlushInterval: 15s        # how often it is stored when agents were heard last
  sendTimeout: 10s                  # for writing a message to an agent
  staleApplyingAfter: 90s           # an agent that says APPLYING for so long gets its offer again, once; 0: off
  autoRebindOnTokenRotation: false  # true: an agent whose token was revoked or expired may move to a valid one
  drainRate: 100                    # connections closed per second at the stop

gitops:
  enabled: true                     # false: nothing is read, and what was applied last stays
  repoUrl: ""                       # dir:<path>, https://…, ssh://… or git@host:path
  branch: main                      # what is followed
  path: ""                          # folder inside the repository; empty: its root
  pollInterval: 60s                 # how often the repository is looked at
  timeBudget: 60s                   # for reading a revision, and for checking it
  maxFiles: 2000                    # most YAML files of a revision
  maxYamlBytes: 67108864            # most bytes of all YAML files
  maxRepoBytes: 268435456           # most bytes of a checkout
  cloneDir: ""                      # where the clone is kept; empty: a temporary folder
  uiRepoWebUrl: ""                  # address of a file for people, with {commit} and {path}
  webhookSecret: ""                 # proves that a push webhook is real; better in webhookSecretFile
  webhookSecretFile: ""             # file with it; wins over webhookSecret
  auth:
    username: ""                    # for https, with tokenFile
    tokenFile: ""                   # file with the token or password for https
    sshKeyFile: ""                  # private key for ssh
    knownHostsFile: ""              # keys of the Git server; required for ssh
    caFile: ""                      # PEM; authorities of the Git server

auth:
  cookieSecure: true                # browsers send cookies over https only; required in production
  sessionTtl: 2h                    # a session ends when it is not used for so long
  sessionMaxAge: 12h                # a session ends so long after the sign-in in any case
  apiTokenMaxTtl: 2160h             # longest life of an API token that somebody makes; 0: no limit
  loginRatePerIp: 10                # failed logins and invalid bearers, per minute and client key
  downloadTokenSecretFile: ""       # key of download tokens, 32 bytes or more, the same for all replicas; empty: the database keeps one
  devLogin:
    enabled: false                  # plain passwords, for myriarchd dev only
    users: []                       # username, password, role; empty: admin, operator and viewer with a made-up password
  bootstrapAdmin:
    enabled: false                  # an administrator without an identity provider
    username: admin                 # name at the sign-in
    passwordHashFile: ""            # made with myriarchd auth hash-password, or bcrypt
    tokenFile: ""                   # a token for one sign-in
    apiTokenFile: ""                # an API token for machines that exists from the first start on
    keepWithOidc: false             # true: may sign in although oidc is enabled
  oidc:
    enabled: false                  # sign-in with OpenID Connect
    displayName: SSO                # what the button says
    issuerUrl: ""                   # as the provider spells it in its discovery document
    clientId: ""                    # what the provider calls this server
    clientSecret: ""                # better in clientSecretFile
    clientSecretFile: ""            # file with it; wins over clientSecret
    clientCertificateFile: ""       # PEM, in place of a secret
    clientKeyFile: ""               # RSA or EC key, belongs to clientCertificateFile
    scopes: [openid, profile, email]  # openid has to be among them
    groupsClaim: groups             # where the groups are; dots lead into objects
    nameClaim: name                 # the name that is shown
    emailClaim: email               # the mail address
    roleMapping:
      admin: []                     # groups of administrators
      operator: []                  # groups of operators
      viewer: []                    # groups of viewers
      users:
        admin: []                   # single administrators: subjects, or verified mail addresses
        operator: []                # single operators
        viewer: []                  # single viewers
    defaultRole: ""                 # for those whom no mapping names; empty: they are refused
    fleetScopes: []                 # group, role, fleets: a role for some fleets only
    caFile: ""                      # PEM; authorities of the provider
    cookieKeyFile: ""               # 32 bytes, shared by the replicas; empty: the database keeps them

rollouts:
  tickInterval: 5s                  # how often rollouts are looked at
  planInterval: 1m                  # how often Git is compared with what runs
  autoStart: true                   # false: an operator starts what Git asks for
  executorTimeout: 2m               # most for one call of an executor
  defaultTimezone: UTC              # of maintenance windows, for agents that name none

executors:
  allowedWebhookHosts: []           # whom executors may call: host, host:port, *.suffix or http://host; empty: nobody
  defaultTimeout: 30s               # of an executor that names none
  maxTimeout: 5m                    # most that an executor may ask for
  secretEnvPrefix: MYRIARCH_EXEC_   # Git may name variables that begin so, and no others
  secretDir: ""                     # Git may name files in here, and no others; empty: none
  secrets: {}                       # by name: env or file, and allowedHosts that may get it
  secretEnvHosts: {}                # by variable: the hosts that may get it, written as in allowedWebhookHosts
  secretFileHosts: {}               # by file in secretDir: the hosts that may get it

artifacts:
  dir: ""                           # cache of this replica; empty: a temporary folder
  sourceBaseUrl: https://github.com/open-telemetry/opentelemetry-collector-releases/releases/download  # or a mirror of the same form
  sourceAuth:
    tokenFile: ""                   # bearer token for the source; in place of user and password
    username: ""                    # for the source, with passwordFile
    passwordFile: ""                # file with the password
  allowInsecureSource: false        # true: the source may be plain http in production
  allowedRedirectHosts: []          # where the source may send to; empty: itself and the file hosts of GitHub
  proxyUrl: ""                      # for downloads from the source
  agentBaseUrls: []                 # without a path; for updaters that reach the server by them
  allowInsecureAgentBaseUrls: false # true: they may be plain http in production
  downloadTokenTtl: 24h             # life of the token that an updater loads with; 0: as long as its offer
  maxBytesPerSecond: 0              # of all downloads of hosts from this replica; 0: no limit
  maxCacheBytes: 21474836480        # what was used least goes first
  maxDownloadBytes: 1073741824      # largest file
  maxConcurrentDownloads: 3         # into the cache
  idleTimeout: 60s                  # a download without progress ends after this time
  prefetchPlatforms: []             # os/arch; loaded as soon as a version is wanted
  relays: auto                      # auto: hosts load from a relay of their site first, where there is one; off: only from here
  relaysExcept: []                  # site.id of sites for which the opposite holds
  allowUnverified: false            # true: production accepts that a check is off
  verify:
    requireChecksum: true           # compare the SHA-256 that the release names
    requireSignature: true          # check who signed it, with Sigstore
    certificateIdentityRegexp: "^https://github\\.com/open-telemetry/opentelemetry-collector-releases/\\.github/workflows/base-(binary-)?release\\.yaml@refs/tags/v[0-9]+\\.[0-9]+\\.[0-9]+$"  # whose signature counts
    certificateOidcIssuer: https://token.actions.githubusercontent.com  # who vouches for the signer
    trustedRootFile: ""             # trusted_root.json for a server without a network, or of another Sigstore; empty: it is fetched
    tufRepositoryUrl: ""            # where it is fetched, which then has to work; empty: from Sigstore if that can be reached
    tufRootFile: ""                 # root.json of that repository, for another Sigstore; empty: the public one

install:
  enabled: true                     # false: the routes for new hosts answer 404
  grantTtl: 1h                      # how long a host may load what it installs
  bundleSourceBaseUrl: ""  # mirror of the installer; empty: the releases of the repository that made this server
  platforms: [linux/amd64, linux/arm64, windows/amd64]  # that hosts may have

releases:
  enabled: true                     # look for new collector versions
  githubApiUrl: https://api.github.com  # or that of a GitHub Enterprise server
  rawBaseUrl: https://raw.githubusercontent.com  # where changelogs are read
  releasesRepo: open-telemetry/opentelemetry-collector-releases  # owner/name with the binaries
  coreRepo: open-telemetry/opentelemetry-collector  # owner/name with the changelog of the core
  contribRepo: open-telemetry/opentelemetry-collector-contrib  # owner/name with that of contrib
  distributions: [otelcol-contrib, opampsupervisor]  # what is followed
  tokenFile: ""                     # GitHub token, to be asked less to wait
  pollInterval: 1h                  # how often it is looked
  includePrereleases: false         # true: release candidates too
  minVersion: "0.120.0"             # older ones are left out at the first look
  fixtureDir: ""                    # folder with recorded answers, in place of the network

notifications:
  channels: []                      # name, type (webhook, teams, slack), url or urlFile, secretFile, events, minSeverity
  offlinePercent: 20                # of a fleet, from which on its missing agents are told of
  offlineFor: 15m                   # how long they have to be gone

outbound:
  allowedCidrs: []                  # private networks that the server may call besides public ones
  caFile: ""                        # PEM; authorities for all calls, besides those of the system
  proxyUrl: ""                      # http proxy for hosts outside of allowedCidrs

retention:
  agentEvents: 720h                 # events on the pages of agents; 0: for ever
  offlineAgents: 720h               # agents that do not come back; 0: for ever
  audit: 9600h                      # who did what; 0: for ever
  finishedRollouts: 4320h           # rollouts that ended; 0: for ever
  unreferencedConfig: 168h          # configurations that nobody runs any more; 0: for ever
  gitopsSyncHistory: 720h           # what came of looking at the repository; 0: for ever

telemetry:
  logLevel: info                    # debug, info, warn or error
  logFormat: json                   # json or text
  metrics: true                     # false: /metrics is not served
  otlp:
    endpoint: ""                    # collector that takes OTLP over HTTP, such as https://otel.example.com:4318; empty: nothing is sent
    headersFile: ""                 # headers that it asks for, one a line, such as Authorization: Bearer …
    signals: [metrics, traces, logs] # what is sent to it
    metricInterval: 60s             # from one reading of the metrics to the next

trust:
  signingKeyFile: ""                # Ed25519 key in PEM that signs evidence; empty: the replicas make one and keep it in the database

ui:
  defaultLanguage: en               # for browsers that ask for none of ours
  languages: []                     # that people can choose; empty: all
  instanceName: ""                  # which environment this is, such as production; on every page
  accent: none                      # its colour there: red, green, blue, violet or none

dev:
  dataDir: ""                       # myriarchd dev: database and credentials; empty: the state folder of the user
  postgresPort: 0                   # myriarchd dev: port of its database; 0: any free one
  seedEnrollmentToken: ""           # myriarchd dev: an enrollment token that exists; empty: a made-up one
  installBundleDir: ""              # myriarchd dev: folder with installers for new hosts, as scripts/package-updater makes them
