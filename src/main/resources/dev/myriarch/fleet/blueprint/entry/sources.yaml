# Sources of the catalogue. docs/develop/changes.md describes the fields.
name: host-metrics
title: Host metrics
summary: CPU, memory, load, disk, file system and network metrics of the host.
keywords: [hostmetrics, system, node exporter]
signals: [metrics]
tested: end-to-end
needs:
  - No extra permissions on Linux; on Windows the group Performance Monitor Users, which the installer adds. In a container, mount the host's root directory and name it in rootPath.
parameters:
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
  - {name: rootPath, type: string, description: "In a container, where the host's root directory is mounted.", default: "", pattern: '(/.*)?'}
  - {name: network, type: bool, description: Collect network metrics. A container sees only its own interfaces unless it uses the host's network., default: true}
  - {name: extended, type: bool, description: "Also collect paging, process counts, and the utilization of CPUs and file systems, which Datadog's host pages need.", default: false}
hostName: collector
seriesLabels: {scope: hostmetricsreceiver/.+, attributes: '^(host|k8s[.](cluster|node))[.]name$'}
chart:
  preset: hostMetrics
  modes: [node]
  mounts: {/hostfs: /}
  parameters: {rootPath: /hostfs, network: "false"}
config: |
  receivers:
    hostmetrics/<name>:
      collection_interval: "[[ .params.interval ]]"
      scrapers:
        cpu: {}
        disk: {}
        filesystem:
          # These file systems use no disk space of their own.
          exclude_fs_types:
            fs_types: [autofs, proc, sysfs, tmpfs, devtmpfs, overlay, squashfs, tracefs]
            match_type: strict
        load: {}
        memory: {}
options:
  - name: network
    when: .params.network
    config: |
      receivers:
        hostmetrics/<name>:
          scrapers:
            network: {}
  - name: container
    when: (ne .params.rootPath "")
    config: |
      receivers:
        hostmetrics/<name>:
          root_path: "[[ .params.rootPath ]]"
          scrapers:
            filesystem:
              # The volumes of other containers come and go, and are not readable.
              exclude_mount_points:
                mount_points: ['^/(dev|proc|run|snap|sys|var/lib/(containerd|containers|docker|kubelet|rancher))/']
                match_type: regexp
  - name: extended
    when: .params.extended
    config: |
      receivers:
        hostmetrics/<name>:
          scrapers:
            cpu:
              metrics: {system.cpu.utilization: {enabled: true}}
            filesystem:
              metrics: {system.filesystem.utilization: {enabled: true}}
            paging:
              metrics: {system.paging.utilization: {enabled: true}}
            processes: {}
---
name: journald
title: journald
summary: Logs from the systemd journal.
keywords: [journalctl]
signals: [logs]
tested: validated
needs:
  - Linux with journalctl on the collector's PATH.
  - "The collector's user in the group systemd-journal: usermod -aG systemd-journal otelcol, then restart the supervisor."
  - Before a filter by severity, a parser for the field MESSAGE. The severity is the journal's priority, which is info for all that a service prints, also its errors.
parameters:
  - {name: units, type: list, description: Units to read; an empty list reads all., default: []}
  - name: priority
    type: string
    description: Lowest priority to read.
    default: info
    enum: [emerg, alert, crit, err, warning, notice, info, debug]
  - {name: stateDirectory, type: string, description: Directory for the read positions; empty for the shared state directory., default: ""}
state: (eq .params.stateDirectory "")
hostName: collector
config: |
  receivers:
    journald/<name>:
      units: "[[ .params.units ]]"
      priority: "[[ .params.priority ]]"
      operators:
        - type: severity_parser
          if: string(body.PRIORITY) matches "^[0-7]$"
          parse_from: body.PRIORITY
          preset: none
          mapping: {fatal: ["0", "1", "2"], error: "3", warn: "4", info: ["5", "6"], debug: "7"}
          overwrite_text: true
      # Keeps the read position across restarts.
      storage: file_storage/state
      # Waits while the pipeline refuses data, instead of skipping it.
      retry_on_failure: {enabled: true, max_elapsed_time: 0s}
options:
  - name: directory
    when: (ne .params.stateDirectory "")
    config: |
      extensions:
        file_storage/<name>:
          directory: "[[ .params.stateDirectory ]]"
          create_directory: true
      receivers:
        journald/<name>:
          storage: file_storage/<name>
---
name: syslog
title: Syslog
summary: Receives syslog messages over UDP or TCP.
keywords: [rsyslog, rfc3164, rfc5424]
signals: [logs]
tested: end-to-end
needs:
  - A free port. The collector is not root, so the port must be above 1023.
  - A sender that forwards to this address in the chosen format. Syslog has no authentication, so listen only where you trust the senders.
parameters:
  - {name: listenAddress, type: string, description: Address and port to listen on., default: "127.0.0.1:5514", pattern: '[^@/\s]+'}
  - {name: transport, type: string, description: "With tcp, each message ends with a line feed.", default: udp, enum: [udp, tcp]}
  - {name: protocol, type: string, description: Message format., default: rfc5424, enum: [rfc5424, rfc3164]}
  - {name: location, type: string, description: "Time zone of rfc3164 timestamps, which name none, such as UTC or Europe/Berlin. Local is the collector's.", default: Local, pattern: '\S+'}
config: |
  receivers:
    syslog/<name>:
      protocol: "[[ .params.protocol ]]"
      location: "[[ .params.location ]]"
      "[[ .params.transport ]]":
        listen_address: "[[ .params.listenAddress ]]"
      operators:
        # A message is from the host that it names, not from the collector's.
        - type: copy
          if: attributes.hostname != nil
          from: attributes.hostname
          to: resource["host.name"]
      # Waits while the pipeline refuses data, instead of skipping it.
      retry_on_failure: {enabled: true, max_elapsed_time: 0s}
---
name: log-files
title: Log files
summary: Follows log files, one record per line.
keywords: [tail, filelog]
signals: [logs]
tested: end-to-end
needs:
  - Read access to the files for the collector's user. On Debian and Ubuntu, the group adm can read most of /var/log. The collector chart mounts the node's directories that hostFolders lists.
parameters:
  - {name: include, type: list, description: Glob patterns of the files to follow., example: [/var/log/app/*.log]}
  - {name: exclude, type: list, description: "Glob patterns of files to skip, for the whole path, such as **/debug.log.", default: []}
  - {name: archives, type: list, description: "Compressed files, which are skipped too. Windows needs the backslash.", default: ['**/*.{gz,bz2,xz,zst,lz4,zip}', '**\*.{gz,zip}']}
  - {name: startAt, type: string, description: Where to start in files that exist at the first start., default: end, enum: [end, beginning]}
  - {name: encoding, type: string, syntax: literal, description: "Of all these files. Many Windows programs write utf-16le; read as utf-8, such a file passes every mask.", default: utf-8, enum: [utf-8, utf-16le, utf-16be]}
  - {name: service, type: string, syntax: literal, description: "The service.name of these lines, by which backends group them; empty for none.", default: "", pattern: '[\w./-]{0,255}'}
  - {name: stateDirectory, type: string, description: Directory for the read positions; empty for the shared state directory., default: ""}
state: (eq .params.stateDirectory "")
hostName: collector
config: |
  receivers:
    file_log/<name>:
      include: "[[ .params.include ]]"
      exclude: "[[ concat .params.exclude .params.archives ]]"
      start_at: "[[ .params.startAt ]]"
      # <encoding>
      # <service>
      include_file_path: true
      # Keeps the read position across restarts.
      storage: file_storage/state
      # Waits while the pipeline refuses data, instead of skipping it.
      retry_on_failure: {enabled: true, max_elapsed_time: 0s}
options:
  - name: directory
    when: (ne .params.stateDirectory "")
    config: |
      extensions:
        file_storage/<name>:
          directory: "[[ .params.stateDirectory ]]"
          create_directory: true
      receivers:
        file_log/<name>:
          storage: file_storage/<name>
---
name: windows-event-log
title: Windows event log
summary: Events of one Windows event log channel.
signals: [logs]
tested: untested
needs:
  - Windows. For the Security channel, the collector's account must be in the group Event Log Readers. The installer's is NT SERVICE\otelcol-supervisor.
  - For a second channel, add this entry again with --name.
parameters:
  - {name: channel, type: string, description: "Channel to read, such as Application, System or Security.", default: Application}
  - {name: stateDirectory, type: string, description: Directory for the read positions; empty for the shared state directory., default: ""}
state: (eq .params.stateDirectory "")
hostName: collector
config: |
  receivers:
    windowseventlog/<name>:
      channel: "[[ .params.channel ]]"
      # Keeps the read position across restarts.
      storage: file_storage/state
      # Waits while the pipeline refuses data, instead of skipping it.
      retry_on_failure: {enabled: true, max_elapsed_time: 0s}
options:
  - name: directory
    when: (ne .params.stateDirectory "")
    config: |
      extensions:
        file_storage/<name>:
          directory: "[[ .params.stateDirectory ]]"
          create_directory: true
      receivers:
        windowseventlog/<name>:
          storage: file_storage/<name>
---
name: docker
title: Docker
summary: CPU, memory, network and block I/O metrics of Docker containers.
signals: [metrics]
tested: untested
needs:
  - Linux, and access to the Docker socket for the collector's user. The group docker grants it, and is equivalent to root; a read-only socket proxy is safer.
parameters:
  - {name: endpoint, type: string, description: Address of the Docker daemon., default: "unix:///var/run/docker.sock"}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: endpoint
seriesLabels: {scope: dockerstatsreceiver, attributes: '^(container|host)[.]name$'}
config: |
  receivers:
    docker_stats/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
---
name: kubernetes-pod-logs
title: Kubernetes pod logs
summary: Container logs of the pods on a node, with namespace, pod and container names.
signals: [logs]
tested: end-to-end
needs:
  - A DaemonSet that mounts /var/log/pods read-only and may read it, which usually takes root.
  - A hostPath volume at the state directory.
  - The variables K8S_NAMESPACE_NAME and K8S_POD_NAME. They exclude the collector's own log, whose lines about export errors would be exported too. The chart's MYRIARCH_OWN_LOGS extends that to the other collectors of its release.
parameters:
  - {name: exclude, type: list, description: Glob patterns of log files to skip., default: ["${env:MYRIARCH_OWN_LOGS:-/var/log/pods/${env:K8S_NAMESPACE_NAME}_${env:K8S_POD_NAME}_*/*/*.log}"]}
  - {name: stateDirectory, type: string, description: Directory for the read positions; empty for the shared state directory., default: ""}
state: (eq .params.stateDirectory "")
hostName: collector
chart:
  preset: logsCollection
  modes: [node]
  mounts: {/var/log/pods: /var/log/pods}
  variables: [K8S_NAMESPACE_NAME, K8S_POD_NAME, MYRIARCH_OWN_LOGS]
config: |
  receivers:
    file_log/<name>:
      include: [/var/log/pods/*/*/*.log]
      exclude: "[[ .params.exclude ]]"
      start_at: end
      # The container operator takes the pod's names from the path.
      include_file_path: true
      operators:
        - type: container
      # Keeps the read position across restarts.
      storage: file_storage/state
      # Waits while the pipeline refuses data, instead of skipping it.
      retry_on_failure: {enabled: true, max_elapsed_time: 0s}
options:
  - name: directory
    when: (ne .params.stateDirectory "")
    config: |
      extensions:
        file_storage/<name>:
          directory: "[[ .params.stateDirectory ]]"
          create_directory: true
      receivers:
        file_log/<name>:
          storage: file_storage/<name>
---
name: kubelet
title: Kubelet
summary: Node, pod and container metrics from the kubelet of the collector's node.
signals: [metrics]
tested: end-to-end
needs:
  - A DaemonSet whose service account may get nodes/stats.
  - The variable K8S_NODE_IP from status.hostIP. Without it, K8S_NODE_NAME must hold a name that resolves in the pod.
parameters:
  - {name: endpoint, type: string, description: URL of the kubelet. An IPv6 address needs brackets., default: "https://${env:K8S_NODE_HOST:-${env:K8S_NODE_IP:-${env:K8S_NODE_NAME}}}:10250"}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
  - {name: insecureSkipVerify, type: bool, description: Accept a kubelet certificate that the cluster's CA did not issue., default: false}
hostName: collector
seriesLabels: {scope: kubeletstatsreceiver, attributes: '^k8s[.].+[.]name$'}
chart:
  preset: kubeletMetrics
  modes: [node]
  rules:
    - {group: "", resources: [nodes/stats], verbs: [get]}
  variables: [K8S_NODE_IP, K8S_NODE_NAME]
config: |
  receivers:
    kubeletstats/<name>:
      auth_type: serviceAccount
      endpoint: "[[ .params.endpoint ]]"
      insecure_skip_verify: "[[ .params.insecureSkipVerify ]]"
      collection_interval: "[[ .params.interval ]]"
---
name: kubernetes-cluster
title: Kubernetes cluster
summary: State of nodes, pods and workloads, from the Kubernetes API.
signals: [metrics]
tested: end-to-end
needs:
  - Exactly one collector per cluster; each further one reports the same metrics again.
  - A service account that may get, list and watch namespaces, nodes, pods, services, replication controllers, resource quotas, the workloads of apps and batch, and horizontal pod autoscalers.
parameters:
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: cluster
seriesLabels: {scope: k8sclusterreceiver, attributes: '^k8s[.].+[.]name$'}
chart:
  preset: clusterMetrics
  modes: [cluster]
  rules:
    - {group: "", resources: [namespaces, nodes, pods, replicationcontrollers, resourcequotas, services], verbs: [get, list, watch]}
    - {group: apps, resources: [daemonsets, deployments, replicasets, statefulsets], verbs: [get, list, watch]}
    - {group: batch, resources: [cronjobs, jobs], verbs: [get, list, watch]}
    - {group: autoscaling, resources: [horizontalpodautoscalers], verbs: [get, list, watch]}
config: |
  receivers:
    k8s_cluster/<name>:
      auth_type: serviceAccount
      collection_interval: "[[ .params.interval ]]"
---
name: kubernetes-events
title: Kubernetes events
summary: Events of the cluster as log records, such as failed scheduling, image pulls and evictions.
signals: [logs]
tested: end-to-end
needs:
  - Exactly one collector per cluster; each further one reports the same events again. Events from while it restarts are missed.
  - A service account that may list and watch the events of events.k8s.io.
parameters:
  - {name: fieldSelector, type: string, description: "Which events to read, such as type=Warning; empty for all.", default: ""}
chart:
  preset: kubernetesEvents
  modes: [cluster]
  rules:
    - {group: events.k8s.io, resources: [events], verbs: [list, watch]}
config: |
  receivers:
    k8sobjects/<name>:
      auth_type: serviceAccount
      objects:
        - name: events
          group: events.k8s.io
          mode: watch
          field_selector: "[[ .params.fieldSelector ]]"
          # Kubernetes deletes an event after an hour, which would report it again.
          exclude_watch_type: [DELETED]
---
name: prometheus
title: Prometheus scrape
summary: Scrapes fixed targets that expose metrics in the Prometheus format.
signals: [metrics]
tested: end-to-end
needs:
  - Network access to the targets. Every collector of the fleet scrapes them, so name targets on its own host.
parameters:
  - {name: targets, type: list, description: Host and port of each target., example: ["127.0.0.1:9100"]}
  - {name: job, type: string, description: "Job name, which becomes service.name.", default: <name>}
  - {name: path, type: string, description: HTTP path of the metrics., default: /metrics, pattern: /.*}
  - {name: scheme, type: string, description: Protocol of the targets., default: http, enum: [http, https]}
  - {name: interval, type: duration, description: Time between two scrapes., default: 30s}
hostName: instance
# A target can name its own scope, so the resource tells that the data was scraped.
seriesLabels:
  condition: resource.attributes["url.scheme"] != nil and resource.attributes["server.port"] != nil
  attributes: '^(host|k8s[.]cluster)[.]name$'
config: |
  receivers:
    prometheus/<name>:
      config:
        scrape_configs:
          - job_name: "[[ .params.job ]]"
            scrape_interval: "[[ .params.interval ]]"
            scheme: "[[ .params.scheme ]]"
            metrics_path: "[[ .params.path ]]"
            static_configs:
              - targets: "[[ .params.targets ]]"
---
name: nginx
title: nginx
summary: Connection and request metrics of nginx.
signals: [metrics]
tested: end-to-end
needs:
  - "A status page at the endpoint, such as: server { listen 127.0.0.1:8081; location = /status { stub_status; } }"
parameters:
  - {name: endpoint, type: string, description: URL of the stub_status page., default: "http://127.0.0.1:8081/status", pattern: '(https?://|\$\{)\S+'}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: server
seriesLabels: {scope: nginxreceiver, attributes: '^((host|k8s[.]cluster)[.]name|server[.]port)$'}
config: |
  receivers:
    nginx/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
---
name: haproxy
title: HAProxy
summary: Session, request and error metrics of HAProxy's frontends and backends.
signals: [metrics]
tested: untested
needs:
  - "A statistics page at the endpoint: a frontend with bind 127.0.0.1:8404, mode http, stats enable and stats uri /stats."
parameters:
  - {name: endpoint, type: string, description: URL of the statistics page., default: "http://127.0.0.1:8404/stats", pattern: '(https?://|\$\{)\S+'}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: server
seriesLabels: {scope: haproxyreceiver, attributes: '^((host|k8s[.]cluster)[.]name|server[.]port|haproxy[.](proxy|service)_name)$'}
config: |
  receivers:
    haproxy/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
---
name: postgresql
title: PostgreSQL
summary: Connection, transaction, table and replication metrics of PostgreSQL.
signals: [metrics]
tested: untested
needs:
  - "A database user with the role pg_monitor: CREATE USER otel PASSWORD '...' IN ROLE pg_monitor"
  - Its password in the variable <NAME>_PASSWORD.
parameters:
  - {name: endpoint, type: string, description: Host and port of the server., default: "127.0.0.1:5432", pattern: '[^@/\s]+'}
  - {name: username, type: string, description: Database user., default: otel}
  - {name: databases, type: list, description: Databases to monitor; an empty list monitors all., default: []}
  - {name: tls, type: bool, description: Connect with TLS and verify the server's certificate., default: false}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: server
chart:
  secrets: [{variable: <NAME>_PASSWORD}]
seriesLabels: {scope: postgresqlreceiver, attributes: '^((host|k8s[.]cluster)[.]name|server[.]port|postgresql[.].+[.]name)$'}
config: |
  receivers:
    postgresql/<name>:
      endpoint: "[[ .params.endpoint ]]"
      username: "[[ .params.username ]]"
      password: ${env:<NAME>_PASSWORD}
      databases: "[[ .params.databases ]]"
      collection_interval: "[[ .params.interval ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
        # This receiver skips the verification by default.
        insecure_skip_verify: false
---
name: mysql
title: MySQL
summary: Connection, query, lock and InnoDB metrics of MySQL or MariaDB.
signals: [metrics]
tested: untested
needs:
  - A database user with PROCESS and REPLICATION CLIENT on *.*, and SELECT on performance_schema.*.
  - Its password in the variable <NAME>_PASSWORD.
parameters:
  - {name: endpoint, type: string, description: Host and port of the server., default: "127.0.0.1:3306", pattern: '[^@/\s]+'}
  - {name: username, type: string, description: Database user., default: otel}
  - {name: tls, type: bool, description: Connect with TLS and verify the server's certificate., default: false}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: server
chart:
  secrets: [{variable: <NAME>_PASSWORD}]
seriesLabels: {scope: mysqlreceiver, attributes: '^((host|k8s[.]cluster)[.]name|server[.]port)$'}
config: |
  receivers:
    mysql/<name>:
      endpoint: "[[ .params.endpoint ]]"
      username: "[[ .params.username ]]"
      password: ${env:<NAME>_PASSWORD}
      collection_interval: "[[ .params.interval ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
---
name: redis
title: Redis
summary: Memory, client, command and keyspace metrics of Redis.
signals: [metrics]
tested: untested
needs:
  - With authentication, a user that may run INFO, and its password in the variable <NAME>_PASSWORD.
parameters:
  - {name: endpoint, type: string, description: Host and port of the server., default: "127.0.0.1:6379", pattern: '[^@/\s]+'}
  - {name: login, type: bool, description: Authenticate with a user and a password., default: false}
  - {name: username, type: string, description: User to authenticate as., default: default}
  - {name: tls, type: bool, description: Connect with TLS and verify the server's certificate., default: false}
  - {name: interval, type: duration, description: Time between two collections., default: 30s}
hostName: server
chart:
  secrets: [{variable: <NAME>_PASSWORD, with: login}]
seriesLabels: {scope: redisreceiver, attributes: '^((host|k8s[.]cluster)[.]name|server[.]port)$'}
config: |
  receivers:
    redis/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
options:
  - name: login
    when: .params.login
    config: |
      receivers:
        redis/<name>:
          username: "[[ .params.username ]]"
          password: ${env:<NAME>_PASSWORD}
