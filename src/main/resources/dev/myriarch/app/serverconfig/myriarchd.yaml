# Every setting of myriarchd with its default. A file needs only what differs.
# ${NAME} and ${NAME:-default} stand for variables of the process; MYRIARCH_SERVER_PUBLICURL or
# MYRIARCH_SERVER_PUBLIC_URL overrides server.publicUrl, and so on for every other key.

server:
  listenAddr: ":8080"               # address for browsers, the API and agents
  metricsListenAddr: ":9090"        # address for /metrics; empty: served on the main listener
  publicUrl: ""                     # public https URL of this server; required in production
  trustedProxies: []                # networks of proxies whose X-Forwarded-For and -Proto are trusted
  shutdownTimeout: 30s              # time to drain agents and finish requests on shutdown
  maxBodyBytes: 1048576             # maximum API request body; plans and webhooks can be larger
  headerReadTimeout: 10s            # for reading request headers
  idleTimeout: 120s                 # a connection without requests is closed after this time
  maxHeaderBytes: 65536             # maximum size of request headers
  tls:
    certFile: ""                    # PEM, with intermediate certificates; a renewed file is reloaded
    keyFile: ""                     # PEM; private key for certFile
    clientCaFile: ""                # PEM; CAs that verify agents' client certificates
    terminatedUpstream: false       # true: the listener is plain, and a proxy in front terminates TLS
    minVersion: "1.2"               # 1.2 or 1.3
  accessLog: true                   # a line for each request; false: at debug level only

database:
  dsn: ""                           # postgres://user:password@host:5432/db?sslmode=verify-full
  dsnFile: ""                       # file with the dsn; wins over dsn
  maxConns: 20                      # maximum connections per replica
  acquireTimeout: 5s                # longest wait for a free connection
  statementTimeout: 15s             # for one statement; migrations take as long as they need
  migrateOnStart: true              # false: do not start on an older schema

ha:
  replicaId: ""                     # name of this replica; empty: host name and a random part
  leaderLockKey: 7012024            # PostgreSQL advisory lock that the leader holds
  leaderSessionTimeout: 30s         # a leader that is silent for this long is replaced; 10s to 10m
  heartbeatInterval: 10s            # how often a replica sends a heartbeat; at most 10s
  replicaTimeout: 30s               # silence after which a replica counts as gone

opamp:
  path: /v1/opamp                   # where agents connect
  listenAddr: ""                    # address of a second listener, for hosts only, with the same server.tls; empty: none
  publicUrl: ""                     # https URL that the server gives to hosts; empty: server.publicUrl
  trustedProxies: []                # as server.trustedProxies, which does not apply to opamp.listenAddr
  onMainListener: true              # false: server.listenAddr serves no hosts; requires opamp.listenAddr
  requireEnrollmentToken: true      # false: agents need no token; requires client certificates in production
  requireClientCert: false          # true: agents need a certificate signed by server.tls.clientCaFile
  clientCertHeader: ""              # header in which a trusted proxy sends the agent's certificate (PEM, URL encoded)
  enrollmentTokens: []              # tokens created at startup: name, tokenFile, labels, expiresAt
  maxConnectionsPerReplica: 10000   # more agents get 503 and try another replica
  connectRateLimit: 200             # authenticated connections per second, burst twice that
  connectRatePerIp: 50              # attempts per client key and second, burst twice that; 0: the default
  maxConnectionsPerToken: 0         # WebSockets per enrollment token and replica; 0: no limit
  maxMessageSize: 4194304           # bytes of a message from an agent, decompressed
  maxEffectiveConfigBytes: 1048576  # a larger reported configuration is not kept
  enableCompression: false          # permessage-deflate on WebSockets; production also requires allowUnboundedCompression
  allowUnboundedCompression: false  # true: accept that compressed message lengths can leak information about secrets
  heartbeatInterval: 30s            # how often agents are expected to report
  offlineAfter: 90s                 # an agent that is silent for this long is offline
  lastSeenFlushInterval: 15s        # how often last-seen times are saved
  sendTimeout: 10s                  # for writing a message to an agent
  staleApplyingAfter: 90s           # an agent stuck in APPLYING for this long gets its offer again, once; 0: off
  autoRebindOnTokenRotation: false  # true: an agent whose token was revoked or expired may move to a valid one
  drainRate: 100                    # most connections per second that a drain moves to other replicas; exceeded, with a warning, to end in time

gitops:
  enabled: true                     # false: no syncing; the last accepted revision stays active
  repoUrl: ""                       # dir:<path>, https://…, ssh://… or git@host:path
  branch: main                      # branch to track
  path: ""                          # directory inside the repository; empty: its root
  pollInterval: 60s                 # how often the repository is polled
  timeBudget: 60s                   # for reading a revision, and for checking it
  maxFiles: 10000                   # maximum YAML files per revision
  maxYamlBytes: 67108864            # maximum total size of YAML files
  maxRepoBytes: 268435456           # maximum size of a checkout, with the files outside path
  cloneDir: ""                      # where the clone is kept; empty: a temporary directory
  uiRepoWebUrl: ""                  # URL for viewing a file, with {commit} and {path}
  webhookSecret: ""                 # authenticates push webhooks; prefer webhookSecretFile
  webhookSecretFile: ""             # file with it; wins over webhookSecret
  auth:
    username: ""                    # for https, with tokenFile
    tokenFile: ""                   # file with the token or password for https
    sshKeyFile: ""                  # private key for ssh
    knownHostsFile: ""              # host keys of the Git server; required for ssh
    caFile: ""                      # PEM; CAs for the Git server

auth:
  cookieSecure: true                # browsers send cookies over https only; required in production
  sessionTtl: 2h                    # a session expires after being idle this long
  sessionMaxAge: 12h                # maximum session lifetime
  apiTokenMaxTtl: 2160h             # maximum lifetime of new API tokens; 0: no limit
  loginRatePerIp: 10                # failed logins and invalid bearers, per minute and client key
  downloadTokenSecretFile: ""       # signing key for download tokens, 32 bytes or more, the same for all replicas; empty: the database keeps one
  devLogin:
    enabled: false                  # plain passwords, for myriarchd dev only
    users: []                       # username, password (default: generated), role; empty: admin, operator and viewer with a generated password
  bootstrapAdmin:
    enabled: false                  # an administrator without an identity provider
    username: admin                 # username for signing in
    passwordHashFile: ""            # made with myriarchd auth hash-password, or bcrypt
    tokenFile: ""                   # a token for one sign-in
    apiTokenFile: ""                # an API token for automation, created at startup
    keepWithOidc: false             # true: may sign in even when oidc is enabled
  oidc:
    enabled: false                  # sign-in with OpenID Connect
    displayName: SSO                # label of the sign-in button
    issuerUrl: ""                   # as the provider spells it in its discovery document
    clientId: ""                    # this server's client ID at the provider
    clientSecret: ""                # prefer clientSecretFile
    clientSecretFile: ""            # file with it; wins over clientSecret
    clientCertificateFile: ""       # PEM, in place of a secret
    clientKeyFile: ""               # RSA or EC key, belongs to clientCertificateFile
    clientAuthMethod: auto          # auto, client_secret_basic, client_secret_post, or private_key_jwt, which omits client_id
    scopes: [openid, profile, email]  # must include openid
    groupsClaim: groups             # claim that lists groups; use dots for nested claims
    nameClaim: name                 # claim with the display name
    emailClaim: email               # claim with the email address
    userinfo: true                  # request groups and email from the userinfo endpoint when the ID token lacks them
    trustEmail: false               # true: an address is verified unless the provider denies it; only if users cannot change theirs
    roleMapping:
      admin: []                     # groups of administrators
      operator: []                  # groups of operators
      viewer: []                    # groups of viewers
      users:
        admin: []                   # individual administrators: subjects, or verified email addresses
        operator: []                # single operators
        viewer: []                  # single viewers
    defaultRole: ""                 # for users that no mapping matches; empty: they are denied
    fleetScopes: []                 # group, role, fleets: a role for some fleets only
    caFile: ""                      # PEM; CAs for the provider
    cookieKeyFile: ""               # 32 bytes, shared by the replicas; empty: the database keeps them

rollouts:
  tickInterval: 5s                  # how often rollouts are evaluated
  planInterval: 1m                  # how often Git is compared with what runs
  autoStart: true                   # false: an operator starts what Git asks for
  executorTimeout: 2m               # time limit for one executor call
  defaultTimezone: UTC              # for maintenance windows, if the agent has no time zone
  authorAliases: {}                 # for differentPerson, by sign-in address: the person's other addresses in commits

executors:
  allowedWebhookHosts: []           # hosts that executors may call: host, host:port, *.suffix or http://host; empty: none
  defaultTimeout: 30s               # for executors that set no timeout
  maxTimeout: 5m                    # longest timeout that an executor can set
  secretEnvPrefix: MYRIARCH_EXEC_   # Git can only reference variables with this prefix
  secretDir: ""                     # Git can only reference files in this directory; empty: none
  secrets: {}                       # by name: env or file, and allowedHosts that may get it
  secretEnvHosts: {}                # by variable: the hosts that may get it, written as in allowedWebhookHosts
  secretFileHosts: {}               # by file in secretDir: the hosts that may get it

artifacts:
  dir: ""                           # cache of this replica; empty: a temporary directory
  sourceBaseUrl: https://github.com/open-telemetry/opentelemetry-collector-releases/releases/download  # or a mirror with the same layout
  sourceAuth:
    tokenFile: ""                   # bearer token for the source; in place of user and password
    username: ""                    # for the source, with passwordFile
    passwordFile: ""                # file with the password
  allowInsecureSource: false        # true: the source may be plain http in production
  allowedRedirectHosts: []          # where the source may redirect to; empty: itself and GitHub's file hosts
  proxyUrl: ""                      # for downloads from the source
  agentBaseUrls: []                 # alternative server URLs for updaters, without a path
  allowInsecureAgentBaseUrls: false # true: they may be plain http in production
  downloadTokenTtl: 24h             # lifetime of an updater's download token; 0: as long as its offer
  maxBytesPerSecond: 0              # across all host downloads from this replica; 0: no limit
  maxCacheBytes: 21474836480        # the least used files are evicted first
  maxDownloadBytes: 1073741824      # largest file
  maxConcurrentDownloads: 3         # into the cache
  idleTimeout: 60s                  # a download without progress ends after this time
  prefetchPlatforms: []             # os/arch; downloaded as soon as a version is targeted
  relays: auto                      # auto: hosts try their site's relay first; off: they only download from the server
  relaysExcept: []                  # site.id of sites that get the opposite setting
  allowUnverified: false            # true: allow disabling a check in production
  verify:
    requireChecksum: true           # compare the SHA-256 that the release names
    requireSignature: true          # check who signed it, with Sigstore
    certificateIdentityRegexp: "^https://github\\.com/open-telemetry/opentelemetry-collector-releases/\\.github/workflows/base-(binary-)?release\\.yaml@refs/tags/v[0-9]+\\.[0-9]+\\.[0-9]+$"  # trusted signer identity
    certificateOidcIssuer: https://token.actions.githubusercontent.com  # expected OIDC issuer of the signer
    trustedRootFile: ""             # trusted_root.json for a server without a network, or of another Sigstore; empty: it is fetched
    tufRepositoryUrl: ""            # where to fetch it, with no fallback; empty: from Sigstore if reachable
    tufRootFile: ""                 # root.json of that repository, for another Sigstore; empty: the public one

distributions: []                   # your own collector builds: name, binary, baseUrl, versionsUrl, auth, supervisorVersion, and publicKeyFile, or certificateIdentityRegexp with certificateOidcIssuer, or requireSignature: false

install:
  enabled: true                     # false: the routes for new hosts return 404
  grantTtl: 1h                      # lifetime of a new host's download tokens
  bundleSourceBaseUrl: ""  # mirror of the installer; empty: the releases of the repository that made this server
  bundleVersion: ""                 # of the installers; empty: this server's version
  bundleRepository: ""              # https URL of the repository whose release workflow signed them; empty: the one that made this server
  bundlePublicKeyFile: ""           # PEM; verifies installers that you built and signed, in place of bundleRepository
  bundleDir: ""                     # the installers of this server's package; used by a build from source without a mirror of installers
  caFile: ""                        # PEM; private CAs of this server's certificate, which the install command gives to Linux hosts; read at each use
  platforms: [linux/amd64, linux/arm64, windows/amd64]  # platforms that can be installed

hosts:
  credentialIdleExpiry: 0s          # revokes a host that has not connected for this long, such as 720h; 0: never
  connection:
    url: ""                         # https URL of this server that "myrctl connection change --url" moves hosts to
    caFile: ""                      # PEM; the CAs that "myrctl connection change --ca-bundle" gives to hosts; read at each use
  secrets: []                       # name, file, fleets: values that the hosts of these fleets get as files
  secretsKeyFile: ""                # random key, the same on all replicas, for the hashes of host secrets in the database
  secretsSettleTime: 10s            # how long a changed file must stay the same before it is rolled out

releases:
  enabled: true                     # look for new collector versions
  githubApiUrl: https://api.github.com  # or that of a GitHub Enterprise server
  rawBaseUrl: https://raw.githubusercontent.com  # where changelogs are read
  releasesRepo: open-telemetry/opentelemetry-collector-releases  # owner/name with the binaries
  coreRepo: open-telemetry/opentelemetry-collector  # owner/name with the core changelog
  contribRepo: open-telemetry/opentelemetry-collector-contrib  # owner/name with the contrib changelog
  distributions: [otelcol-contrib, opampsupervisor]  # upstream distributions to track, besides those that fleets use
  tokenFile: ""                     # GitHub token, for a higher rate limit
  pollInterval: 1h                  # how often to check
  includePrereleases: false         # true: release candidates too
  minVersion: "0.120.0"             # older releases are skipped on the first check
  fixtureDir: ""                    # directory with recorded responses, in place of the network

notifications:
  channels: []                      # name, type (webhook, teams, slack), url or urlFile, secretFile, events, minSeverity
  offlinePercent: 20                # percentage of a fleet that must be offline to trigger a notification
  offlineFor: 15m                   # how long they have to be offline

outbound:
  allowedCidrs: []                  # private networks that the server may call besides public ones
  caFile: ""                        # PEM; CAs for all calls, in addition to the system's
  proxyUrl: ""                      # http proxy for hosts outside of allowedCidrs

retention:
  agentEvents: 720h                 # agent events; 0: forever
  offlineAgents: 720h               # offline agents; 0: forever
  audit: 9600h                      # audit log entries; 0: forever
  finishedRollouts: 4320h           # finished rollouts; 0: forever
  unreferencedConfig: 168h          # configurations no longer in use; 0: forever
  gitopsSyncHistory: 720h           # sync history; 0: forever
  dataFlow: 168h                    # data flow series and collectors' logs; 0: forever

telemetry:
  logLevel: info                    # debug, info, warn or error
  logFormat: json                   # json or text
  metrics: true                     # false: /metrics is not served
  otlp:
    endpoint: ""                    # collector that accepts OTLP over HTTP, such as https://otel.example.com:4318; empty: nothing is sent
    headersFile: ""                 # request headers, one per line, such as Authorization: Bearer …
    signals: [metrics, traces, logs] # what is sent to it
    metricInterval: 60s             # time between metric exports

trust:
  signingKeyFile: ""                # Ed25519 key in PEM that signs evidence; empty: the replicas generate one and keep it in the database

ui:
  defaultLanguage: en               # for browsers that ask for none of ours
  languages: []                     # that people can choose; empty: all
  instanceName: ""                  # which environment this is, such as production; on every page
  accent: none                      # its colour there: red, green, blue, violet or none

dev:
  dataDir: ""                       # myriarchd dev: database and credentials; empty: the state directory of the user
  postgresPort: 0                   # myriarchd dev: port of its database; 0: any free one
  seedEnrollmentToken: ""           # myriarchd dev: an enrollment token to create; empty: a generated one
  installBundleDir: ""              # myriarchd dev: directory with installers for new hosts, as scripts/package/updater makes them
