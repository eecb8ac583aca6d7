# Every setting of myriarch-updater with its default. A file needs only what differs.
# ${NAME} and ${NAME:-default} stand for variables of the process; MYRIARCH_UPDATER_STATE_DIR
# overrides stateDir, and so on for every other key.

server:
  endpoint: ""                      # ws or wss address of the server's OpAMP endpoint; required
  token: ""                         # enrollment token, best as ${NAME}; the host needs tokenFile
  tokenFile: ""                     # file with the enrollment token, that of the supervisor
  caFile: ""                        # PEM; only its authorities vouch for the server. Empty: those of Java
  clientCertFile: ""                # PEM, with intermediate certificates, for servers that want one
  clientKeyFile: ""                 # PEM, belongs to clientCertFile
  proxyUrl: ""                      # http address of a proxy for the way to the server

stateDir: /var/lib/myriarch-updater # identity, last attempt and downloads; only the updater may write here

update:
  installDir: /opt/myriarch/collector                # folder of the collector's versions
  binary: otelcol-contrib                            # name of the collector's program, without .exe
  activation: symlink                                # how a version becomes the active one: symlink, or copy on Windows
  supervisorService: otelcol-supervisor              # service that is stopped and started around a change
  supervisorStateDir: /var/lib/otelcol/supervisor    # storage folder of the supervisor, which tells the collector's instance UID
  minimumVersion: ""                                 # older versions are refused, whatever the server says
  allowDowngrade: false                              # true: versions older than the active one are taken
  keepVersions: 2                                    # versions that stay on disk, the active one among them
  failedRetryBackoff: 10m                            # a package that failed is not tried again before
  allowedUrlPrefixes: []                             # where packages may come from; empty: the artifacts of the server
  maxDownloadBytes: 1073741824                       # largest package
  downloadIdleTimeout: 60s                           # a download that stands still for so long fails
  minimumFreeBytes: 0                                # free space that a download needs; 0: three times the package
  relays: true                                       # a relay of the site that the server names is asked first; false: only the addresses above
  requireSignature: true                             # false: packages without a signature are taken
  trustedRootFile: ""                                # trusted_root.json of another Sigstore, or a newer one; empty: the public one
  tufRepositoryUrl: ""                               # where the public one is fetched before an update; empty: as this version knows it
  certificateIdentityRegexp: "^https://github\\.com/open-telemetry/opentelemetry-collector-releases/\\.github/workflows/base-release\\.yaml@refs/tags/v[0-9]+\\.[0-9]+\\.[0-9]+$" # who may have signed, from ^ to $
  oidcIssuer: https://token.actions.githubusercontent.com # who vouched for the signer
  preflightValidate: true                            # a new collector has to accept the current configuration first
  supervisorHealthUrl: ""                            # http address that answers 200 when the supervisor is well; empty: not asked
  collectorHealthUrl: ""                             # the same of the collector, such as that of its health_check extension
  healthInterval: 5s                                 # between two looks after a change
  healthSuccesses: 3                                 # good looks in a row that are needed
  healthTimeout: 120s                                # without them by then, the version before comes back

container:
  supervisorCommand: []                              # the supervisor with its arguments; required for the command container
  seedBinary: ""                                     # the collector of the image; required for the command container
  seedPolicy: newest                                 # newest: the higher version of image and volume runs; image: always that of the image
  stopTimeout: 30s                                   # the supervisor is killed after it
  restartDelay: 2s                                   # before the supervisor starts again; doubles up to 60s
  maxRestarts: 5                                     # more unexpected ends within restartWindow end the container
  restartWindow: 10m                                 # time in which they are counted
  healthListen: "0.0.0.0:13135"                      # address of /healthz and /readyz

relay:
  site: ""                                           # site.id of the hosts that load from this relay; required for the command relay
  url: ""                                            # where they reach it, such as https://10.0.0.5:8485; http: without TLS. Required for the command relay
  listen: ":8485"                                    # address that it listens on
  maxCacheBytes: 2147483648                          # of all packages together; those go that were not asked for for longest
  maxBytesPerSecond: 0                               # to all hosts together; 0: no limit
  maxConnections: 100                                # of hosts at the same time; a quarter of them for one address
