# The catalogue of release 0.7.0, the last one that pasted its entries. myrctl fix recognizes unedited copies by these texts.
# Never change them, and append nothing. ReleasedCatalogue reads this file.
#
# A document with "part" is shared. An entry appends the parameters and the config of its "parts", and "hostName" lists the
# parts that give its data a host.name, with and without a later processor that does so.
part: comments
# What the planners wrote between the fragments.
config: |
  # The same for parts of the blueprint that only some agents get.
  # A pipeline of its own, so that other data does not get this host.name.
  # A pipeline of its own, so that other exporters get the logs unchanged.
  # A pipeline of its own, so that other exporters get the metrics unchanged.
  # A pipeline of its own, so that other exporters get the traces unchanged.
  # With this exporter, the collector copies the records for the pipeline below. Without it,
  # that pipeline can empty a request that a file receiver must retry for another exporter.
  # Discards the error of a full queue. Sources would otherwise pause, and repeat data
  # to the other exporters.
  # A record that meets one of these conditions is left out.
  # Drops the records that were counted.
  # The destinations are here, so that the counter gets what this pipeline drops.
  # Waiting records count against the queue. The default of 10 requests would block the logs.
  # The receiver would trim single bytes, and so garble a line with a space at one end.
  # Marks the data of one source for the steps that are limited to it.
  # Moves it behind this step, if another one has added it.
  # The operator tells files apart by their path, and patterns may look at indentation.
---
part: state
config: |
  extensions:
    # Queues and read positions. Without the variable they are in a directory that the installers
    # and the chart make writable; on Linux, below the supervisor's working directory.
    file_storage/state:
      directory: >-
        ${env:MYRIARCH_STATE_DIRECTORY:-
        [[- if eq (attrOr "os.type" "") "windows" ]]C:\ProgramData\Myriarch\data\supervisor\
        [[- else if hasAttr "k8s.pod.name" ]]/data/
        [[- end ]]collector-state}
      create_directory: true
      # Sets some corrupt files aside. On Linux hosts, the updater does so for the others.
      recreate: true
---
part: host-server
config: |
  # The name and the port tell two servers on one host apart.
  - {key: service.name, action: upsert, value: "<name>"}
  - {key: scraped, action: upsert, value: "[[ .params.endpoint ]]"}
  - {key: scraped, action: extract, pattern: '^(?:\w+://)?[^/]*:(?P<scraped_port>\d+)(?:/|$)'}
  - {key: server.port, action: insert, from_attribute: scraped_port}
  - {key: scraped_port, action: delete}
---
part: host-endpoint
config: |
  # The host in the scraped address. With a loopback address or a socket, it is this host.
  - {key: scraped, action: upsert, value: "[[ .params.endpoint ]]"}
  - key: scraped
    action: extract
    pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
  - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
  - {key: host.name, action: insert, from_attribute: scraped_host}
  - {pattern: '^scraped(_host)?$', action: delete}
---
part: host-instance
config: |
  # The host in the scraped address. With a loopback address or a socket, it is this host.
  - {key: scraped, action: upsert, from_attribute: service.instance.id}
  - key: scraped
    action: extract
    pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
  - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
  - {key: host.name, action: insert, from_attribute: scraped_host}
  - {pattern: '^scraped(_host)?$', action: delete}
---
part: host-cluster
config: |
  # Nodes and pods get the node's name. For other objects, an empty name keeps this host's out.
  - {key: host.name, action: insert, from_attribute: k8s.node.name}
  - {key: host.name, action: insert, value: ""}
---
part: host-collector
config: |
  # The collector reads the name on its host, so that all hosts share one configuration;
  # "extract" removes the line feed at the end of the file.
  - key: own_host
    action: upsert
    value: >-
      [[ if eq (attrOr "os.type" "") "linux" ]]${env:K8S_NODE_NAME:-${file:/proc/sys/kernel/hostname}}
      [[- else if eq (attrOr "os.type" "") "windows" ]]${env:COMPUTERNAME}
      [[- else ]][[ attrOr "host.name" "unknown" ]][[ end ]]
  - {key: own_host, action: extract, pattern: '(?P<own_host>\S+)'}
  - {key: host.name, action: insert, from_attribute: own_host}
  - {key: own_host, action: delete}
---
part: enabled
parameters:
  - {name: enabled, type: bool, description: 'Whether the fragment <name> applies.', default: true}
---
part: limits
parameters:
  - {name: source, type: string, syntax: SOURCE, default: ""}
  - {name: where, type: string, syntax: FIELD_AND_VALUE, default: ""}
---
part: route
parameters:
  - {name: where, type: string, syntax: FIELD_AND_VALUE, default: ""}
  - {name: matches, type: string, syntax: FIELD_AND_PATTERN, default: ""}
---
part: severity
parameters:
  - {name: minSeverity, type: string, syntax: LITERAL, default: any}
---
part: when-full
parameters:
  - {name: whenFull, type: string, syntax: LITERAL, default: block}
---
part: queue
parameters:
  - {name: queueMiB, type: int, description: 'Data that waits on disk, per signal. A full queue refuses new data.', default: 256, min: 32}
config: |2
      # Retries until the backend is back.
      retry_on_failure:
        max_elapsed_time: 0s
      # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
      sending_queue:
        storage: file_storage/state
        sizer: bytes
        queue_size: "[[ mul .params.queueMiB 1048576 ]]"
        batch:
          sizer: bytes
          flush_timeout: 1s
          min_size: 262144
          max_size: "[[ .params.maxRequestBytes ]]"
---
part: ordered-queue
parameters:
  - {name: queueMiB, type: int, description: 'Data that waits on disk, per signal. A full queue refuses new data.', default: 256, min: 32}
  - {name: parallelRequests, type: int, description: 'Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector''s default of 10.', default: 1, min: 1}
config: |2
      # Retries until the backend is back.
      retry_on_failure:
        max_elapsed_time: 0s
      # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
      sending_queue:
        storage: file_storage/state
        sizer: bytes
        queue_size: "[[ mul .params.queueMiB 1048576 ]]"
        batch:
          sizer: bytes
          flush_timeout: 1s
          min_size: "[[ div (mul .params.maxRequestBytes 3) 4 ]]"
          max_size: "[[ .params.maxRequestBytes ]]"
        num_consumers: "[[ .params.parallelRequests ]]"
---
name: host-metrics
category: SOURCE
title: Host metrics
summary: CPU, memory, load, disk, file system and network metrics of the host.
signals: [metrics]
needs:
  - No extra permissions on Linux; on Windows the group Performance Monitor Users, which the installer adds. In a container, mount the host's root directory and name it in rootPath.
parts: [enabled]
parameters:
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
  - {name: rootPath, type: string, description: 'In a container, where the host''s root directory is mounted.', default: "", pattern: '(/.*)?'}
  - {name: network, type: bool, description: 'Collect network metrics. A container sees only its own interfaces unless it uses the host''s network.', default: true}
  - {name: extended, type: bool, description: 'Also collect paging, process counts, and the utilization of CPUs and file systems, which Datadog''s host pages need.', default: false}
hostName: {with: [], without: [host-collector]}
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
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/hostmetricsreceiver/.+$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^(host|k8s[.](cluster|node))[.]name$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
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
category: SOURCE
title: journald
summary: Logs from the systemd journal.
signals: [logs]
needs:
  - Linux with journalctl on the collector's PATH.
  - 'The collector''s user in the group systemd-journal: usermod -aG systemd-journal otelcol, then restart the supervisor.'
  - Before a filter by severity, a parser for the field MESSAGE. The severity is the journal's priority, which is info for all that a service prints, also its errors.
parts: [enabled]
parameters:
  - {name: units, type: list, description: 'Units to read; an empty list reads all.', default: []}
  - {name: priority, type: string, description: 'Lowest priority to read.', default: info, enum: [emerg, alert, crit, err, warning, notice, info, debug]}
  - {name: stateDirectory, type: string, description: 'Directory for the read positions; empty for the shared state directory.', default: ""}
state: (eq .params.stateDirectory "")
hostName: {with: [], without: [host-collector]}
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
category: SOURCE
title: Syslog
summary: Receives syslog messages over UDP or TCP.
signals: [logs]
needs:
  - A free port. The collector is not root, so the port must be above 1023.
  - A sender that forwards to this address in the chosen format. Syslog has no authentication, so listen only where you trust the senders.
parts: [enabled]
parameters:
  - {name: listenAddress, type: string, description: 'Address and port to listen on.', default: '127.0.0.1:5514', pattern: '[^@/\s]+'}
  - {name: transport, type: string, description: 'With tcp, each message ends with a line feed.', default: udp, enum: [udp, tcp]}
  - {name: protocol, type: string, description: 'Message format.', default: rfc5424, enum: [rfc5424, rfc3164]}
  - {name: location, type: string, description: 'Time zone of rfc3164 timestamps, which name none, such as UTC or Europe/Berlin. Local is the collector''s.', default: Local, pattern: '\S+'}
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
category: SOURCE
title: Log files
summary: Follows log files, one record per line.
signals: [logs]
needs:
  - Read access to the files for the collector's user. On Debian and Ubuntu, the group adm can read most of /var/log. The collector chart mounts the node's directories that hostFolders lists.
parts: [enabled]
parameters:
  - {name: include, type: list, description: 'Glob patterns of the files to follow.', example: [/var/log/app/*.log]}
  - {name: exclude, type: list, description: 'Glob patterns of files to skip, for the whole path, such as **/debug.log.', default: []}
  - {name: archives, type: list, description: 'Compressed files, which are skipped too. Windows needs the backslash.', default: ['**/*.{gz,bz2,xz,zst,lz4,zip}', '**\*.{gz,zip}']}
  - {name: startAt, type: string, description: 'Where to start in files that exist at the first start.', default: end, enum: [end, beginning]}
  - {name: encoding, type: string, syntax: LITERAL, default: utf-8}
  - {name: service, type: string, syntax: LITERAL, default: ""}
  - {name: stateDirectory, type: string, description: 'Directory for the read positions; empty for the shared state directory.', default: ""}
state: (eq .params.stateDirectory "")
hostName: {with: [], without: [host-collector]}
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
category: SOURCE
title: Windows event log
summary: Events of one Windows event log channel.
signals: [logs]
needs:
  - Windows. For the Security channel, the collector's account must be in the group Event Log Readers. The installer's is NT SERVICE\otelcol-supervisor.
  - For a second channel, add this entry again with --name.
parts: [enabled]
parameters:
  - {name: channel, type: string, description: 'Channel to read, such as Application, System or Security.', default: Application}
  - {name: stateDirectory, type: string, description: 'Directory for the read positions; empty for the shared state directory.', default: ""}
state: (eq .params.stateDirectory "")
hostName: {with: [], without: [host-collector]}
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
category: SOURCE
title: Docker
summary: CPU, memory, network and block I/O metrics of Docker containers.
signals: [metrics]
needs:
  - Linux, and access to the Docker socket for the collector's user. The group docker grants it, and is equivalent to root; a read-only socket proxy is safer.
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'Address of the Docker daemon.', default: 'unix:///var/run/docker.sock'}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-endpoint], without: [host-endpoint, host-collector]}
config: |
  receivers:
    docker_stats/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/dockerstatsreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^(container|host)[.]name$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: kubernetes-pod-logs
category: SOURCE
title: Kubernetes pod logs
summary: Container logs of the pods on a node, with namespace, pod and container names.
signals: [logs]
needs:
  - A DaemonSet that mounts /var/log/pods read-only and may read it, which usually takes root.
  - A hostPath volume at the state directory.
  - The variables K8S_NAMESPACE_NAME and K8S_POD_NAME. They exclude the collector's own log, whose lines about export errors would be exported too. The chart's MYRIARCH_OWN_LOGS extends that to the other collectors of its release.
parts: [enabled]
parameters:
  - {name: exclude, type: list, description: 'Glob patterns of log files to skip.', default: ['${env:MYRIARCH_OWN_LOGS:-/var/log/pods/${env:K8S_NAMESPACE_NAME}_${env:K8S_POD_NAME}_*/*/*.log}']}
  - {name: stateDirectory, type: string, description: 'Directory for the read positions; empty for the shared state directory.', default: ""}
state: (eq .params.stateDirectory "")
hostName: {with: [], without: [host-collector]}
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
category: SOURCE
title: Kubelet
summary: Node, pod and container metrics from the kubelet of the collector's node.
signals: [metrics]
needs:
  - A DaemonSet whose service account may get nodes/stats.
  - The variable K8S_NODE_IP from status.hostIP. Without it, K8S_NODE_NAME must hold a name that resolves in the pod.
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'URL of the kubelet. An IPv6 address needs brackets.', default: 'https://${env:K8S_NODE_HOST:-${env:K8S_NODE_IP:-${env:K8S_NODE_NAME}}}:10250'}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
  - {name: insecureSkipVerify, type: bool, description: 'Accept a kubelet certificate that the cluster''s CA did not issue.', default: false}
hostName: {with: [], without: [host-collector]}
config: |
  receivers:
    kubeletstats/<name>:
      auth_type: serviceAccount
      endpoint: "[[ .params.endpoint ]]"
      insecure_skip_verify: "[[ .params.insecureSkipVerify ]]"
      collection_interval: "[[ .params.interval ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/kubeletstatsreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^k8s[.].+[.]name$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: kubernetes-cluster
category: SOURCE
title: Kubernetes cluster
summary: State of nodes, pods and workloads, from the Kubernetes API.
signals: [metrics]
needs:
  - Exactly one collector per cluster; each further one reports the same metrics again.
  - A service account that may get, list and watch namespaces, nodes, pods, services, replication controllers, resource quotas, the workloads of apps and batch, and horizontal pod autoscalers.
parts: [enabled]
parameters:
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-cluster], without: []}
config: |
  receivers:
    k8s_cluster/<name>:
      auth_type: serviceAccount
      collection_interval: "[[ .params.interval ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/k8sclusterreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^k8s[.].+[.]name$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: kubernetes-events
category: SOURCE
title: Kubernetes events
summary: Events of the cluster as log records, such as failed scheduling, image pulls and evictions.
signals: [logs]
needs:
  - Exactly one collector per cluster; each further one reports the same events again. Events from while it restarts are missed.
  - A service account that may list and watch the events of events.k8s.io.
parts: [enabled]
parameters:
  - {name: fieldSelector, type: string, description: 'Which events to read, such as type=Warning; empty for all.', default: ""}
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
category: SOURCE
title: Prometheus scrape
summary: Scrapes fixed targets that expose metrics in the Prometheus format.
signals: [metrics]
needs:
  - Network access to the targets. Every collector of the fleet scrapes them, so name targets on its own host.
parts: [enabled]
parameters:
  - {name: targets, type: list, description: 'Host and port of each target.', example: ['127.0.0.1:9100']}
  - {name: job, type: string, description: 'Job name, which becomes service.name.', default: '<name>'}
  - {name: path, type: string, description: 'HTTP path of the metrics.', default: /metrics, pattern: /.*}
  - {name: scheme, type: string, description: 'Protocol of the targets.', default: http, enum: [http, https]}
  - {name: interval, type: duration, description: 'Time between two scrapes.', default: 30s}
hostName: {with: [host-instance], without: [host-instance, host-collector]}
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
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['resource.attributes["url.scheme"] != nil and resource.attributes["server.port"] != nil']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^(host|k8s[.]cluster)[.]name$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: nginx
category: SOURCE
title: nginx
summary: Connection and request metrics of nginx.
signals: [metrics]
needs:
  - 'A status page at the endpoint, such as: server { listen 127.0.0.1:8081; location = /status { stub_status; } }'
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'URL of the stub_status page.', default: 'http://127.0.0.1:8081/status', pattern: '(https?://|\$\{)\S+'}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-server, host-endpoint], without: [host-server, host-endpoint, host-collector]}
config: |
  receivers:
    nginx/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/nginxreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port)$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: haproxy
category: SOURCE
title: HAProxy
summary: Session, request and error metrics of HAProxy's frontends and backends.
signals: [metrics]
needs:
  - 'A statistics page at the endpoint: a frontend with bind 127.0.0.1:8404, mode http, stats enable and stats uri /stats.'
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'URL of the statistics page.', default: 'http://127.0.0.1:8404/stats', pattern: '(https?://|\$\{)\S+'}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-server, host-endpoint], without: [host-server, host-endpoint, host-collector]}
config: |
  receivers:
    haproxy/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/haproxyreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port|haproxy[.](proxy|service)_name)$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: postgresql
category: SOURCE
title: PostgreSQL
summary: Connection, transaction, table and replication metrics of PostgreSQL.
signals: [metrics]
needs:
  - 'A database user with the role pg_monitor: CREATE USER otel PASSWORD ''...'' IN ROLE pg_monitor'
  - Its password in the variable <NAME>_PASSWORD.
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'Host and port of the server.', default: '127.0.0.1:5432', pattern: '[^@/\s]+'}
  - {name: username, type: string, description: 'Database user.', default: otel}
  - {name: databases, type: list, description: 'Databases to monitor; an empty list monitors all.', default: []}
  - {name: tls, type: bool, description: 'Connect with TLS and verify the server''s certificate.', default: false}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-server, host-endpoint], without: [host-server, host-endpoint, host-collector]}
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
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/postgresqlreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port|postgresql[.].+[.]name)$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: mysql
category: SOURCE
title: MySQL
summary: Connection, query, lock and InnoDB metrics of MySQL or MariaDB.
signals: [metrics]
needs:
  - A database user with PROCESS and REPLICATION CLIENT on *.*, and SELECT on performance_schema.*.
  - Its password in the variable <NAME>_PASSWORD.
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'Host and port of the server.', default: '127.0.0.1:3306', pattern: '[^@/\s]+'}
  - {name: username, type: string, description: 'Database user.', default: otel}
  - {name: tls, type: bool, description: 'Connect with TLS and verify the server''s certificate.', default: false}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-server, host-endpoint], without: [host-server, host-endpoint, host-collector]}
config: |
  receivers:
    mysql/<name>:
      endpoint: "[[ .params.endpoint ]]"
      username: "[[ .params.username ]]"
      password: ${env:<NAME>_PASSWORD}
      collection_interval: "[[ .params.interval ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/mysqlreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port)$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
---
name: redis
category: SOURCE
title: Redis
summary: Memory, client, command and keyspace metrics of Redis.
signals: [metrics]
needs:
  - With authentication, a user that may run INFO, and its password in the variable <NAME>_PASSWORD.
parts: [enabled]
parameters:
  - {name: endpoint, type: string, description: 'Host and port of the server.', default: '127.0.0.1:6379', pattern: '[^@/\s]+'}
  - {name: login, type: bool, description: 'Authenticate with a user and a password.', default: false}
  - {name: username, type: string, description: 'User to authenticate as.', default: default}
  - {name: tls, type: bool, description: 'Connect with TLS and verify the server''s certificate.', default: false}
  - {name: interval, type: duration, description: 'Time between two collections.', default: 30s}
hostName: {with: [host-server, host-endpoint], without: [host-server, host-endpoint, host-collector]}
config: |
  receivers:
    redis/<name>:
      endpoint: "[[ .params.endpoint ]]"
      collection_interval: "[[ .params.interval ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
  processors:
    # Copies the names from the resource to each data point of this source. Backends such as
    # Prometheus would otherwise store all hosts, databases or pods as one series.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ['IsMatch(scope.name, "/redisreceiver$")']
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port)$")
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
options:
  - name: login
    when: .params.login
    config: |
      receivers:
        redis/<name>:
          username: "[[ .params.username ]]"
          password: ${env:<NAME>_PASSWORD}
---
name: join-multiline
category: PROCESSING
title: Join multiline records
summary: Joins the lines of a stack trace or another multiline record in log files.
signals: [logs]
needs:
  - A source that reads files. Lines before the first match stay single records.
  - The last record of a file waits in memory for further lines, so a crash of the collector loses it.
stage: LINES
operator: |
  - id: <id>
    type: recombine
    if: '<limit>'
    is_first_entry: body matches [[ ottlQuote .params.firstLine ]]
    combine_field: body
    force_flush_period: "[[ .params.wait ]]"
    max_unmatched_batch_size: 1
    # A longer record is split, so that it fits into a request.
    max_log_size: 512KiB
parts: [enabled, limits]
parameters:
  - {name: firstLine, type: string, syntax: REGEX, description: 'Regular expression for the first line of a record.', example: '^\d{4}-\d\d-\d\d', pattern: '.+'}
  - {name: wait, type: duration, description: 'Time that a record waits for further lines.', default: 2s}
config: ""
---
name: drop-logs-by-text
category: PROCESSING
title: Drop logs by text
summary: Drops log records whose line has a text, before it is parsed.
signals: [logs]
needs:
  - The text as the source writes it, in the same case.
stage: LINES
parts: [enabled, limits]
parameters:
  - {name: text, type: string, syntax: SEARCH, description: 'Text to look for.', example: 'GET /health', pattern: '.+'}
  - {name: match, type: string, description: 'How the line is compared with it.', default: contains, enum: [contains, equals, regex]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # A record that matches is dropped.
      log_conditions:
        - <limit and>IsMatch(log.body, [[ ottlQuote (index (dict "contains" (regexQuote .params.text) "equals" (printf "^%s$" (regexQuote .params.text)) "regex" .params.text) .params.match) ]])
---
name: parse-json
category: PROCESSING
title: Parse JSON
summary: Replaces a line of JSON by its fields, and takes the severity from them.
signals: [logs]
needs:
  - One JSON object per record. Other records, and lines that nest more than 20 levels, are kept as they are.
  - For a severity, a level with a name. A number, such as pino's 50, needs parse-severity; otherwise sample-logs also samples errors.
stage: PARSE
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD_OR_BODY, default: .}
config: |
  processors:
    transform/<id>:
      # A line that does not parse is kept, and stays out of the collector's log.
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["line"], <field>) where <guard and>IsString(<field>)
            - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*\\{")
            # From 0.165 on, a collector rejects the whole request if one record nests more than 33 levels.
            # So a line with more than 20 stays text; the field itself can be 10 levels deep.
            - set(log.cache["brackets"], log.cache["json"]) where log.cache["json"] != nil and Len(Split(log.cache["json"], "{")) + Len(Split(log.cache["json"], "[")) > 22
            - replace_pattern(log.cache["brackets"], "\"(?:[^\"\\\\]|\\\\.)*\"|[^\\[\\]{}\"]+", "") where log.cache["brackets"] != nil
            - delete_key(log.cache, "json") where log.cache["brackets"] != nil and not IsMatch(log.cache["brackets"], "^(?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[][\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*$")
            # Numbers of 16 digits or more become strings, because the parser would round them.
            # A pattern that starts with a literal character is much faster, so there are three.
            - replace_pattern(log.cache["json"], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"") where IsMatch(log.cache["json"], ":\\s*-?\\d{16}") or IsMatch(log.cache["json"], ",\\s*-?\\d{16}") or IsMatch(log.cache["json"], "\\[\\s*-?\\d{16}")
            - set(log.cache["fields"], ParseJSON(log.cache["json"])) where log.cache["json"] != nil
            - <in record>set(<field>, log.cache["fields"]) where IsMap(log.cache["fields"]) and <guard and><field> == log.cache["line"]
            # The usual names of levels. The entry parse-severity reads others.
            - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
            - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
            - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
            - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
            - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
            - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
            - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-logfmt
category: PROCESSING
title: Parse logfmt
summary: Replaces a line of key=value pairs by its fields, and takes the severity from them.
signals: [logs]
needs:
  - Lines that have only key=value and key="quoted value" pairs. Other records are kept as they are.
stage: PARSE
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD_OR_BODY, default: .}
config: |
  processors:
    transform/<id>:
      # A line that does not parse is kept, and stays out of the collector's log.
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["line"], <field>) where <guard and>IsString(<field>)
            # Rewrites the pairs as JSON. ParseKeyValue takes an apostrophe for a quote, and keeps escapes.
            - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*(?:[\\pL\\pN_.@/-]+=(?:\"(?:[^\"\\\\]|\\\\.)*\"|[^\\s\"]*)(?:\\s+|$))+$")
            - replace_pattern(log.cache["json"], "(\"(?:[^\"\\\\]|\\\\.)*\")|(\\\\)", "$1$2$2") where IsMatch(log.cache["json"], "\\\\")
            # "cookie=a=1; b=2" and "authorization=Basic YQ==" are one pair each, so that a mask finds the whole value.
            - replace_pattern(log.cache["json"], "\\s*([^\\s=]*?)(?:((?i:cookie))=((?:[^\\s\"]*; )+[^\\s\"]+)(?:\\s|$)|((?i:authorization))=([a-zA-Z][\\w-]* +[^\\s=\"]+=+)(?:\\s|$)|=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S*)))\\s*", "\"$1$2$4\":\"$3$5$6$7\",")
            - set(log.cache["fields"], ParseJSON(Concat(["{", Trim(log.cache["json"], ","), "}"], ""))) where log.cache["json"] != nil
            - <in record>set(<field>, log.cache["fields"]) where IsMap(log.cache["fields"]) and <guard and><field> == log.cache["line"]
            # The usual names of levels. The entry parse-severity reads others.
            - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
            - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
            - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
            - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
            - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
            - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
            - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-regex
category: PROCESSING
title: Parse with a regular expression
summary: Replaces a line by the named groups of a pattern, and takes the severity from them.
signals: [logs]
needs:
  - A named group for each part of the match that you want to keep. Text around the match becomes the field unmatched, and records that do not match are kept as they are.
stage: PARSE
parts: [enabled, limits]
parameters:
  - {name: pattern, type: string, syntax: REGEX_WITH_GROUPS, description: 'Regular expression in Go''s syntax.', example: '(?s)^(?P<time>\S+) (?P<level>\w+) (?P<message>.*)', pattern: '.+'}
  - {name: field, type: string, syntax: FIELD_OR_BODY, default: .}
config: |
  processors:
    transform/<id>:
      # A line that does not parse is kept, and stays out of the collector's log.
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["line"], <field>) where <guard and>IsString(<field>)
            - set(log.cache["groups"], ExtractPatterns(log.cache["line"], [[ ottlQuote (printf "^(?P<_before>(?s:.*?))(?:%s)(?P<_after>(?s:.*))" .params.pattern) ]])) where log.cache["line"] != nil
            - set(log.cache["fields"], log.cache["groups"]) where log.cache["groups"]["_after"] != nil
            - set(log.cache["fields"]["unmatched"], Concat([log.cache["groups"]["_before"], log.cache["groups"]["_after"]], "")) where log.cache["fields"] != nil and (log.cache["groups"]["_before"] != "" or log.cache["groups"]["_after"] != "")
            - delete_matching_keys(log.cache["fields"], "^_(before|after)$") where log.cache["fields"] != nil
            - <in record>set(<field>, log.cache["fields"]) where IsMap(log.cache["fields"]) and <guard and><field> == log.cache["line"]
            # The usual names of levels. The entry parse-severity reads others.
            - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
            - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
            - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
            - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
            - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
            - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
            - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-access-log
category: PROCESSING
title: Parse an access log
summary: Replaces a line of nginx or Apache by its fields, and sets the time and the severity.
signals: [logs]
needs:
  - Lines in the format common, combined or vhost_combined. Text after it becomes the field unmatched, and other records are kept as they are.
stage: PARSE
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD_OR_BODY, default: .}
config: |
  processors:
    transform/<id>:
      # A line that does not parse is kept, and stays out of the collector's log.
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["line"], <field>) where <guard and>IsString(<field>)
            - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?:(?P<server>\\S+):(?P<port>\\d+)\\s)?(?P<client>\\S+) (?:-|(?P<ident>\\S+)) (?:-|(?P<user>\\S+)) \\[(?P<time>\\d\\d/\\w{3}/\\d{4}:[\\d:.]+ [+-]\\d{4})\\] \"(?:(?P<method>[A-Z]+) (?P<path>(?:[^\\s\"\\\\?]|\\\\.)+)(?P<query>\\?(?:[^\\s\"\\\\]|\\\\.)*)?(?:\\sHTTP/(?P<version>[\\d.]+))?|-|(?P<request>(?:[^\"\\\\]|\\\\.)*))\" (?P<status>\\d{3}) (?:-|(?P<size>\\d{1,18}))(?:\\s\"(?:-|(?P<referer>(?:[^\"\\\\]|\\\\.)*))\" \"(?:-|(?P<agent>(?:[^\"\\\\]|\\\\.)*))\")?(?:\\s+(?P<rest>(?s:.*)))?$")) where log.cache["line"] != nil
            - set(log.cache["fields"]["server.address"], log.cache["groups"]["server"]) where log.cache["groups"]["server"] > ""
            - set(log.cache["fields"]["server.port"], Int(log.cache["groups"]["port"])) where log.cache["groups"]["port"] > ""
            - set(log.cache["fields"]["client.address"], log.cache["groups"]["client"]) where log.cache["groups"]["client"] > ""
            - set(log.cache["fields"]["ident"], log.cache["groups"]["ident"]) where log.cache["groups"]["ident"] > ""
            - set(log.cache["fields"]["user.name"], log.cache["groups"]["user"]) where log.cache["groups"]["user"] > ""
            - set(log.cache["fields"]["http.request.method"], log.cache["groups"]["method"]) where log.cache["groups"]["method"] > ""
            - set(log.cache["fields"]["url.path"], log.cache["groups"]["path"]) where log.cache["groups"]["path"] > ""
            # With its question mark, by which a mask finds where a secret ends.
            - set(log.cache["fields"]["url.query"], log.cache["groups"]["query"]) where log.cache["groups"]["query"] > ""
            - set(log.cache["fields"]["network.protocol.version"], log.cache["groups"]["version"]) where log.cache["groups"]["version"] > ""
            - set(log.cache["fields"]["request"], log.cache["groups"]["request"]) where log.cache["groups"]["request"] > ""
            - set(log.cache["fields"]["http.response.status_code"], Int(log.cache["groups"]["status"])) where log.cache["groups"]["status"] > ""
            - set(log.cache["fields"]["http.response.body.size"], Int(log.cache["groups"]["size"])) where log.cache["groups"]["size"] > ""
            - set(log.cache["fields"]["http.request.header.referer"], log.cache["groups"]["referer"]) where log.cache["groups"]["referer"] > ""
            - set(log.cache["fields"]["user_agent.original"], log.cache["groups"]["agent"]) where log.cache["groups"]["agent"] > ""
            - set(log.cache["fields"]["unmatched"], log.cache["groups"]["rest"]) where log.cache["groups"]["rest"] > ""
            - set(log.cache["nanos"], UnixNano(Time(log.cache["groups"]["time"], "%d/%b/%Y:%H:%M:%S %z", "UTC"))) where log.cache["groups"]["time"] > ""
            - set(log.time_unix_nano, log.cache["nanos"]) where log.cache["nanos"] > 0
            - set(log.cache["fields"]["time"], log.cache["groups"]["time"]) where log.cache["groups"]["time"] > "" and not (log.cache["nanos"] > 0)
            - set(log.cache["level"], "INFO") where log.cache["groups"]["status"] > ""
            - set(log.cache["level"], "WARN") where log.cache["groups"]["status"] >= "400"
            - set(log.cache["level"], "ERROR") where log.cache["groups"]["status"] >= "500"
            - <in record>set(<field>, log.cache["fields"]) where IsMap(log.cache["fields"]) and <guard and><field> == log.cache["line"]
            # The usual names of levels. The entry parse-severity reads others.
            - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
            - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
            - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
            - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
            - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
            - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
            - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-syslog
category: PROCESSING
title: Parse a syslog file
summary: Replaces a line of a file such as /var/log/syslog by its fields, and sets the time.
signals: [logs]
needs:
  - Lines with time, host, program and message, or in the format of RFC 5424. Other records are kept as they are.
  - For a severity, a priority such as <11> at the start of the line. Most files have none, so sample-logs also samples their errors.
stage: PARSE
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD_OR_BODY, default: .}
  - {name: timeZone, type: string, syntax: TIME_ZONE, description: 'Zone of times that name none, such as UTC or Europe/Berlin. Local is the collector''s.', default: Local}
config: |
  processors:
    transform/<id>:
      # A line that does not parse is kept, and stays out of the collector's log.
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["line"], <field>) where <guard and>IsString(<field>)
            - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?:<(?P<priority>\\d{1,3})>)?(?P<time>[A-Z][a-z]{2} [ \\d]?\\d \\d\\d:\\d\\d:[\\d.]+|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:?\\d\\d)) (?:(?P<host>\\S*[^\\s:]) +)?(?:(?P<app>[^\\s:\\[]+)(?:\\[(?P<process>[^\\s\\]]+)\\])?:(?:\\s|$))?(?P<message>(?s:.*))")) where log.cache["line"] != nil
            - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^<(?P<priority>\\d{1,3})>1 (?:-|(?P<time>\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:?\\d\\d))) (?:-|(?P<host>\\S+)) (?:-|(?P<app>\\S+)) (?:-|(?P<process>\\S+)) (?:-|(?P<type>\\S+)) (?:-|(?P<data>(?:\\[(?:[^\\]\"]|\"(?:[^\"\\\\]|\\\\.)*\")*\\])+))(?:\\s\\x{FEFF}?(?P<message>(?s:.*)))?$")) where log.cache["line"] != nil and log.cache["groups"]["message"] == nil
            # The names that the syslog receiver uses.
            - set(log.cache["fields"]["priority"], Int(log.cache["groups"]["priority"])) where log.cache["groups"]["priority"] > ""
            - set(log.cache["fields"]["hostname"], log.cache["groups"]["host"]) where log.cache["groups"]["host"] > ""
            - set(log.cache["fields"]["appname"], log.cache["groups"]["app"]) where log.cache["groups"]["app"] > ""
            - set(log.cache["fields"]["proc_id"], log.cache["groups"]["process"]) where log.cache["groups"]["process"] > ""
            - set(log.cache["fields"]["msg_id"], log.cache["groups"]["type"]) where log.cache["groups"]["type"] > ""
            - set(log.cache["fields"]["structured_data"], log.cache["groups"]["data"]) where log.cache["groups"]["data"] > ""
            - set(log.cache["fields"]["message"], log.cache["groups"]["message"]) where log.cache["groups"]["message"] != nil
            - set(log.cache["nanos"], UnixNano(Time(log.cache["groups"]["time"], "%b %e %H:%M:%S", [[ ottlQuote .params.timeZone ]]))) where IsMatch(log.cache["groups"]["time"], "^[A-Z]")
            - set(log.cache["iso"], log.cache["groups"]["time"]) where IsMatch(log.cache["groups"]["time"], "^\\d")
            - replace_pattern(log.cache["iso"], "([+-]\\d\\d):", "$1") where log.cache["iso"] != nil
            - set(log.cache["nanos"], UnixNano(Time(log.cache["iso"], "%Y-%m-%dT%H:%M:%S%z", "UTC"))) where log.cache["iso"] != nil
            - set(log.time_unix_nano, log.cache["nanos"]) where log.cache["nanos"] > 0
            - set(log.cache["fields"]["time"], log.cache["groups"]["time"]) where log.cache["groups"]["time"] > "" and not (log.cache["nanos"] > 0)
            # The level is the priority modulo 8.
            - set(log.cache["index"], log.cache["fields"]["priority"] - (log.cache["fields"]["priority"] / 8) * 8) where log.cache["fields"]["priority"] != nil
            - set(log.cache["names"], ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"]) where log.cache["index"] != nil
            - set(log.cache["level"], log.cache["names"][log.cache["index"]]) where log.cache["index"] != nil
            - <in record>set(<field>, log.cache["fields"]) where IsMap(log.cache["fields"]) and <guard and><field> == log.cache["line"]
            # The usual names of levels. The entry parse-severity reads others.
            - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
            - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
            - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
            - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
            - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
            - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
            - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-severity
category: PROCESSING
title: Parse severity
summary: Sets the severity of log records from a field with names or numbers of your own.
signals: [logs]
needs:
  - A field, such as one from a parser. Case is ignored, 5xx stands for 500 to 599, and records with another value keep their severity.
stage: INTERPRET
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD, default: level}
  - {name: trace, type: list, description: 'Values that mean TRACE.', default: [trace]}
  - {name: debug, type: list, description: 'Values that mean DEBUG.', default: [debug, dbg]}
  - {name: info, type: list, description: 'Values that mean INFO.', default: [info, information, informational, notice]}
  - {name: warn, type: list, description: 'Values that mean WARN.', default: [warn, warning]}
  - {name: error, type: list, description: 'Values that mean ERROR.', default: [error, err, severe]}
  - {name: fatal, type: list, description: 'Values that mean FATAL.', default: [fatal, critical, crit, panic, dpanic, alert, emerg, emergency]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["level"], String(<field>)) where <guard and><field> != nil
            # A class such as 4xx comes first, so that a single status such as 404 overrides it.
            - set(log.cache["class"], Concat([Substring(log.cache["level"], 0, 1), "xx"], "")) where IsMatch(log.cache["level"], "^\\d{3}$")
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["class"], [[ regexQuote .params.trace | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["class"], [[ regexQuote .params.debug | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["class"], [[ regexQuote .params.info | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["class"], [[ regexQuote .params.warn | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["class"], [[ regexQuote .params.error | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["class"], [[ regexQuote .params.fatal | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], [[ regexQuote .params.trace | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], [[ regexQuote .params.debug | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], [[ regexQuote .params.info | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], [[ regexQuote .params.warn | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], [[ regexQuote .params.error | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], [[ regexQuote .params.fatal | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            # Backends show the text as the level, so a number gets the name of its severity.
            - set(log.cache["index"], log.cache["number"] / 4) where log.cache["number"] != nil and IsMatch(log.cache["level"], "^-?[\\d.]+$")
            - set(log.cache["names"], ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"]) where log.cache["index"] != nil
            - set(log.cache["level"], log.cache["names"][log.cache["index"]]) where log.cache["index"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-timestamp
category: PROCESSING
title: Parse timestamp
summary: Sets the time of log records from a field.
signals: [logs]
needs:
  - A field, such as one from a parser. Records with another format keep their time.
stage: INTERPRET
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD, default: time}
  - {name: format, type: string, syntax: TIME_FORMAT, description: 'A strptime format, such as %d/%b/%Y:%H:%M:%S %z; empty for ISO 8601 and Unix time.', default: ""}
  - {name: timeZone, type: string, syntax: TIME_ZONE, description: 'Zone of times that name none, such as UTC or Europe/Berlin. Local is the collector''s.', default: Local}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["time"], String(<field>)) where <guard and><field> != nil
            # Rewrites 20260701T100000, a time without seconds, "+0200 CEST", "UTC" and "+02".
            - replace_pattern(log.cache["time"], "^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)", "$1-$2-$3 $4:$5:$6")
            - replace_pattern(log.cache["time"], "^([\\d-]{10}[T ]\\d\\d:\\d\\d)([ Z+-]|$)", "$1:00$2")
            - replace_pattern(log.cache["time"], " ([+-]\\d{4}) [A-Z]{3,5}$", "$1")
            - replace_pattern(log.cache["time"], " (?:UTC|GMT)$", "Z")
            - replace_pattern(log.cache["time"], "(:[\\d.,]+ ?[+-]\\d\\d)$", "$1:00")
            # ISO 8601. %S also reads a fraction.
            - replace_pattern(log.cache["time"], "^(\\d{4}-\\d\\d-\\d\\d)[T ]([\\d:.,]+) ?(?:([+-]\\d\\d):)?", "$1 $2$3")
            - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S%z", "UTC")) where IsMatch(log.cache["time"], ":.*[Z+-]")
            - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S", [[ ottlQuote .params.timeZone ]])) where IsMatch(log.cache["time"], " [\\d:.,]+$")
            # Unix time since 2001, in any unit from seconds to nanoseconds.
            - set(log.cache["digits"], Concat([log.cache["time"], "000000000"], "")) where IsMatch(log.cache["time"], "^[1-8]\\d{9}(\\d{3}){0,3}(\\.\\d+)?$")
            - replace_pattern(log.cache["digits"], "\\.", "")
            - set(log.time_unix_nano, Int(Substring(log.cache["digits"], 0, 19))) where log.cache["digits"] != nil
options:
  - name: format
    when: (ne .params.format "")
    config: |
      processors:
        transform/<id>:
          log_statements:
            - context: log
              conditions: ['<limit>']
              statements:
                - <in record>set(log.time, Time(String(<field>), [[ ottlQuote .params.format ]], [[ ottlQuote .params.timeZone ]])) where <guard and><field> != nil
---
name: parse-trace-context
category: PROCESSING
title: Parse trace context
summary: Sets the trace ID and span ID of log records from fields, so that a backend links them to traces.
signals: [logs]
needs:
  - Fields with 32 and 16 hexadecimal digits, or one with a W3C traceparent. The fields stay, and a record that has a trace ID keeps it.
stage: INTERPRET
parts: [enabled, limits]
parameters:
  - {name: traceId, type: list, syntax: FIELDS, default: [trace_id, traceId, traceID, trace.id, traceparent]}
  - {name: spanId, type: list, syntax: FIELDS, default: [span_id, spanId, spanID, span.id]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record><of traceId>set(log.cache["trace"], <field>) where log.cache["trace"] == nil and <guard and>IsMatch(<field>, "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(<field>, "^(00-)?0{32}")
            - delete_key(log.cache, "trace") where log.trace_id.string != "" and log.trace_id.string != "00000000000000000000000000000000"
            - set(log.cache["parts"], Split(log.cache["trace"], "-")) where log.cache["trace"] != nil and Len(log.cache["trace"]) > 32
            - set(log.cache["trace"], log.cache["parts"][1]) where log.cache["parts"] != nil
            - set(log.cache["span"], log.cache["parts"][2]) where log.cache["parts"] != nil
            - set(log.flags, ParseInt(log.cache["parts"][3], 16)) where log.cache["parts"] != nil
            - <in record><of spanId>set(log.cache["span"], <field>) where log.cache["trace"] != nil and log.cache["span"] == nil and <guard and>IsString(<field>) and IsMatch(<field>, "^(?i:[0-9a-f]{16})$")
            - set(log.trace_id.string, log.cache["trace"]) where log.cache["trace"] != nil
            - set(log.span_id.string, log.cache["span"]) where log.cache["span"] != nil
---
name: drop-logs-by-field
category: PROCESSING
title: Drop logs by field
summary: Drops log records by the value of an attribute or a parsed field.
signals: [logs]
needs:
  - An attribute, or a field from a parser. Records without it are kept.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD, example: http.path}
  - {name: value, type: string, syntax: SEARCH, description: 'Value to look for. Numbers are compared as text.', example: /health, pattern: '.+'}
  - {name: match, type: string, description: 'How the field is compared with it.', default: equals, enum: [contains, equals, regex]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # A record that matches is dropped.
      log_conditions:
        - >-
          [[ $text := regexQuote .params.value -]]
          [[ $pattern := index (dict "contains" $text "equals" (printf "^%s$" $text) "regex" .params.value) .params.match | ottlQuote -]]
          <limit and>(
          <in record><guard and>IsMatch(<field>, [[ $pattern ]]) or
          <in resource>IsMatch(<field>, [[ $pattern ]]) )
---
name: sample-logs
category: PROCESSING
title: Sample logs
summary: Keeps a random share of log records, and all warnings and errors.
signals: [logs]
needs:
  - A severity on the records that must all be kept. Records without one are sampled.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: percent, type: number, description: 'Share of records to keep.', default: 10, min: 0, max: 100}
  - {name: keepFrom, type: string, description: 'Lowest severity that is always kept.', default: WARN, enum: [INFO, WARN, ERROR, FATAL, none]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # Drops a record by 32 bits of its hash, so that a retry keeps the same records. Without an observed
      # time, repeated lines would share a hash. probabilistic_sampler needs a trace ID, which most logs lack.
      log_conditions:
        - context: log
          conditions:
            - >-
              <limit and>[[ if ne .params.keepFrom "none" ]]log.severity_number < SEVERITY_NUMBER_[[ .params.keepFrom ]] and [[ end -]]
              ((log.observed_time_unix_nano != 0 and
              Double(ParseInt(Substring(SHA256(Concat(["<id>", log.observed_time_unix_nano, log.time_unix_nano, log.body], " ")), 0, 8), 16)) / 42949672.96 >= [[ printf "%f" (float .params.percent) ]]) or
              (log.observed_time_unix_nano == 0 and
              Double(ParseInt(Substring(UUID(), 0, 8), 16)) / 42949672.96 >= [[ printf "%f" (float .params.percent) ]]))
---
name: delete-field
category: PROCESSING
title: Delete a field
summary: Deletes an attribute or a parsed field from log records.
signals: [logs]
needs:
  - An attribute, or a field from a parser. A line that did not parse keeps the value.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD, example: request.headers}
config: |
  processors:
    transform/<id>:
      error_mode: ignore
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - delete_key(<parent>, <key>) where <guard and><field> != nil
---
name: rename-field
category: PROCESSING
title: Rename a field
summary: Renames an attribute or a parsed field of log records.
signals: [logs]
needs:
  - An attribute, or a field from a parser. A record that has another value under the new name keeps both fields.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD, example: msg}
  - {name: to, type: string, syntax: OTHER_FIELD, example: message}
config: |
  processors:
    transform/<id>:
      error_mode: ignore
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - set(<root>[<to>], <field>) where <guard and><field> != nil and <root>[<to>] == nil
            - delete_key(<parent>, <key>) where <guard and><field> != nil and String(<field>) == String(<root>[<to>])
---
name: deduplicate-logs
category: PROCESSING
title: Deduplicate logs
summary: Sends the first of equal log records in each interval, with their number in the attribute log_count.
signals: [logs]
needs:
  - Records with the same body, attributes, severity and resource. Lines that contain their time need a parser first.
  - Memory for all different records of one interval.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: interval, type: duration, syntax: POSITIVE_DURATION, description: 'Time for which records are collected and delayed.', default: 10s}
  - {name: ignore, type: list, syntax: FIELDS, default: [time, timestamp, ts, '@timestamp']}
config: |
  processors:
    # On its own, logdedup deletes the ignored fields and gives every record the time of its export.
    # So it only compares a key, and the times wait in an attribute.
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - set(log.cache["body"], log.body)
            - set(log.cache["attributes"], log.attributes)
            - delete_matching_keys(log.cache["attributes"], "^myriarch\\.")
            - <in copy><of ignore>delete_key(<parent>, <key>) where IsMap(<root>) and <guard and><field> != nil
            # Records of a backlog are merged only if their own times are in the same interval.
            - set(log.cache["interval"], log.time_unix_nano / Nanoseconds(Duration("[[ .params.interval ]]")))
            - set(log.cache["others"], [log.severity_number, log.severity_text, log.event_name])
            # A record that has a count already passes, because logdedup would overwrite it.
            - set(log.cache["text"], String(log.cache)) where log.attributes["log_count"] == nil
            - set(log.attributes["myriarch.dedup"], {"key":SHA256(log.cache["text"]), "time":log.time_unix_nano, "observed":log.observed_time_unix_nano}) where log.cache["text"] > ""
    logdedup/<id>:
      interval: "[[ .params.interval ]]"
      conditions: ['attributes["myriarch.dedup"] != nil']
      include_fields: ['attributes.myriarch\.dedup.key']
    transform/<id>.restore_time:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['log.attributes["myriarch.dedup"] != nil']
          statements:
            - set(log.time_unix_nano, log.attributes["myriarch.dedup"]["time"])
            - set(log.observed_time_unix_nano, log.attributes["myriarch.dedup"]["observed"])
            - delete_key(log.attributes, "log_count") where log.attributes["log_count"] == 1
            - delete_matching_keys(log.attributes, "^(myriarch\\.dedup|(first|last)_observed_timestamp)$")
---
name: extract-message
category: PROCESSING
title: Use the message as the body
summary: Makes the message of a parsed record its body, and the other fields its attributes.
signals: [logs]
needs:
  - A parsed body. A record is kept as it is if it has no message, or a field with the name of one of its attributes.
stage: OUTPUT
parts: [enabled, limits]
parameters:
  - {name: from, type: list, syntax: FIELDS, default: [message, msg, MESSAGE]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - set(log.cache["all"], log.body) where IsMap(log.body)
            - merge_maps(log.cache["all"], log.attributes, "insert") where log.cache["all"] != nil
            - set(log.cache["distinct"], true) where log.cache["all"] != nil and Len(log.cache["all"]) == Len(log.body) + Len(log.attributes)
            - <in body><of from>set(log.cache["message"], <field>) where log.cache["distinct"] == true and log.cache["message"] == nil and <guard and>IsString(<field>)
            - <in body><of from>delete_key(<parent>, <key>) where log.cache["message"] != nil and <guard and><field> == log.cache["message"]
            - merge_maps(log.attributes, log.body, "insert") where log.cache["message"] != nil
            - set(log.body, log.cache["message"]) where log.cache["message"] != nil
---
name: drop-spans
category: PROCESSING
title: Drop spans
summary: Drops spans by their name or an attribute, such as those of health checks.
signals: [traces]
needs:
  - An attribute of the span or its resource, or the field name for the span's name. Spans without it are kept.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD, example: url.path}
  - {name: value, type: string, syntax: SEARCH, description: 'Value to look for. Numbers are compared as text.', example: /health, pattern: '.+'}
  - {name: match, type: string, description: 'How the field is compared with it.', default: equals, enum: [contains, equals, regex]}
  - {name: keepErrors, type: bool, description: 'Keep spans with the status Error.', default: true}
config: |
  processors:
    filter/<id>:
      # Errors would print spans.
      error_mode: silent
      # A span that matches is dropped.
      trace_conditions:
        - context: span
          conditions:
            - >-
              [[ $text := regexQuote .params.value -]]
              [[ $pattern := index (dict "contains" $text "equals" (printf "^%s$" $text) "regex" .params.value) .params.match | ottlQuote -]]
              <limit and>[[ if .params.keepErrors ]]span.status.code != STATUS_CODE_ERROR and [[ end ]](
              <in span><guard and>IsMatch(<field>, [[ $pattern ]]) or
              <in resource>IsMatch(<field>, [[ $pattern ]]) )
---
name: drop-metrics
category: PROCESSING
title: Drop metrics
summary: Drops metrics by name.
signals: [metrics]
needs:
  - The names as the collector has them, such as system.cpu.time. A backend may show them with underscores and a unit.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: names, type: list, description: 'Whole names; * stands for any text.', example: [go_*, system.paging.faults]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # A metric that matches is dropped.
      metric_conditions:
        - <limit and>IsMatch(metric.name, [[ regexQuote .params.names | replace "\\*" ".*" | printf "^%s$" | ottlQuote ]])
---
name: drop-metric-labels
category: PROCESSING
title: Drop metric labels
summary: Removes labels from the named metrics, and merges the series that become equal.
signals: [metrics]
needs:
  - Labels of data points, not of the resource. Summaries and exponential histograms keep theirs, because the collector cannot merge them correctly.
  - A place before a mask for metrics, whose hash would keep the series apart.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: names, type: list, description: 'Whole names of metrics; * stands for any text.', example: [http.server.request.duration]}
  - {name: labels, type: list, description: 'Whole names of the labels to remove.', example: [user.id]}
  - {name: function, type: string, description: 'How values are merged: sum for counters and amounts, another for ratios. Histograms are always added.', example: sum, enum: [sum, mean, min, max]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      metric_statements:
        - context: datapoint
          conditions:
            - <limit and>IsMatch(metric.name, [[ regexQuote .params.names | replace "\\*" ".*" | printf "^%s$" | ottlQuote ]]) and metric.type != METRIC_DATA_TYPE_SUMMARY and metric.type != METRIC_DATA_TYPE_EXPONENTIAL_HISTOGRAM
          statements:
            - set(datapoint.cache["labels"], Len(datapoint.attributes))
            - delete_matching_keys(datapoint.attributes, [[ regexQuote .params.labels | printf "^%s$" | ottlQuote ]])
            - set(metric.metadata["myriarch.merge"], true) where Len(datapoint.attributes) < datapoint.cache["labels"]
        - context: metric
          conditions: ['metric.metadata["myriarch.merge"] != nil']
          statements:
            - delete_key(metric.metadata, "myriarch.merge")
            # The aggregation discards the metadata, such as a Prometheus type.
            - set(metric.cache["metadata"], metric.metadata)
            - aggregate_on_attributes([[ ottlQuote .params.function ]])
            - set(metric.metadata, metric.cache["metadata"])
---
name: mask
category: PROCESSING
title: Mask sensitive data
summary: Masks secrets, email addresses, card numbers, IP addresses, named fields and your own patterns.
signals: [logs, traces, metrics]
needs:
  - Values in the places and forms that the manual's page "Mask sensitive data" lists. Others pass unchanged.
parts: [enabled]
parameters:
  - {name: find, type: list, syntax: MASK_KINDS, default: [secrets]}
  - {name: fields, type: list, syntax: FIELDS, default: []}
  - {name: patterns, type: list, syntax: VALUE_PATTERNS, description: 'Regular expressions for text that is masked too. They see one key or value at a time.', default: []}
  - {name: keep, type: list, syntax: FIELDS, default: []}
  - {name: metrics, type: bool, syntax: SIGNAL, default: false}
config: |
  processors:
    transform/<id>:
      # Errors would print records. A record that cannot be searched is withheld.
      error_mode: silent
      <mask signals 2>
---
name: mask-field
category: PROCESSING
title: Mask a field
summary: Replaces the value of an attribute or a parsed field of log records, or a part of it.
signals: [logs]
needs:
  - An attribute, or a field from a parser. A line that did not parse keeps the value; the entry mask also finds fields in lines.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: field, type: string, syntax: FIELD_OR_BODY, example: user.email}
  - {name: pattern, type: string, syntax: REGEX, description: 'Regular expression for the parts to replace. The default is the whole value.', default: '(?s).+', pattern: '.+'}
  - {name: replacement, type: string, description: 'Text in their place.', default: '****'}
config: |
  processors:
    transform/<id>:
      # Errors would print records.
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            # Numbers are masked as text, and lists and maps whole.
            - <in record>set(<field>, String(<field>)) where <as text and><guard and><field> != nil and not IsString(<field>) and not IsMap(<field>) and not IsList(<field>) and IsMatch(<field>, [[ ottlQuote .params.pattern ]])
            - <in record>replace_pattern(<field>, [[ ottlQuote .params.pattern ]], [[ replace "$" "$$" .params.replacement | ottlQuote ]]) where <as text and><guard and><field> != nil
            - <in record>set(<field>, [[ ottlQuote .params.replacement ]]) where <as text and><guard and><field> != nil and not IsString(<field>) and (IsMap(<field>) or IsList(<field>))[[ if ne .params.pattern "(?s).+" ]] and IsMatch(<field>, [[ ottlQuote .params.pattern ]])[[ end ]]
            # Records share their resource, so its attribute is replaced whole: that can be repeated.
            - <in resource>set(<field>, [[ ottlQuote .params.replacement ]]) where IsMatch(<field>, [[ ottlQuote .params.pattern ]])
        <mask field>
---
name: remove-secrets
category: PROCESSING
title: Remove secrets
summary: Masks passwords, tokens and keys in logs and traces. Prefer the entry mask.
signals: [logs, traces]
needs:
  - Secrets in the places and forms that the manual's page "Mask sensitive data" lists. Others pass unchanged.
  - Both of its processors in each pipeline, and in a boundary that requires it.
parts: [enabled]
parameters:
  - {name: attributePatterns, type: list, description: 'Further regular expressions for the names of attributes and parsed fields whose whole value is masked.', default: []}
  - {name: textPatterns, type: list, description: 'Further regular expressions for text that is masked.', default: []}
config: |
  processors:
    transform/<id>:
      # Errors would print records. A record that cannot be searched is withheld.
      error_mode: silent
      <mask secrets>
    # Also masks flat values in a pipeline that lists only this processor. Its own patterns skip
    # what is masked already, so JSON stays valid.
    redaction/<name>:
      # Without this, the processor deletes every attribute that is not listed as allowed.
      allow_all_keys: true
      blocked_key_patterns: '[[ concat (list `(?i)(password|passwd|secret|api[_.-]?key|authorization|cookie|token$)`) .params.attributePatterns ]]'
      # A pattern that starts with a literal character is much faster.
      blocked_values: '[[ concat (list `(?i)(password|passwd|secret|token|api[_-]?key)("\s*[=:]\s*("[^"*][^"]*"|-?\d+)|''?\s*[=:]\s*("[^"*\s,:\]}][^"]*"|''?[^\s&,;>"''*\\][^\s&,;]*))` `B(?i)earer\s+[\w.~+/=-]{8,}` `b(?i)earer\s+[\w.~+/=-]{8,}` `A[KS]IA[0-9A-Z]{16}\b`) .params.textPatterns ]]'
      summary: silent
---
name: kubernetes-attributes
category: PROCESSING
title: Kubernetes attributes
summary: Adds the workload, node and service name of the pod that the data is from.
signals: [traces, metrics, logs]
needs:
  - A service account that may get, list and watch pods, namespaces and replica sets.
  - On a node, the variable K8S_NODE_NAME. It limits the watch to the pods of that node; elsewhere the collector holds all pods of the cluster in memory.
parts: [enabled]
parameters:
  - {name: byConnection, type: bool, description: 'Take data that names no pod to be from the pod that sent it. Node agents always do; on a gateway this is wrong for data from other collectors.', default: false}
  - {name: wait, type: bool, description: 'Start only when the pods are known, so that no data lacks the attributes. The collector exits if that takes over 20 seconds.', default: true}
config: |
  processors:
    k8sattributes/<name>:
      auth_type: serviceAccount
      wait_for_metadata: "[[ .params.wait ]]"
      wait_for_metadata_timeout: 20s
      pod_association:
        - sources: [{from: resource_attribute, name: k8s.pod.uid}]
        - sources: [{from: resource_attribute, name: k8s.pod.ip}]
      extract:
        metadata:
          - k8s.namespace.name
          - k8s.node.name
          - k8s.pod.name
          - k8s.pod.uid
          - k8s.deployment.name
          - k8s.statefulset.name
          - k8s.daemonset.name
          - k8s.cronjob.name
          - k8s.job.name
          - service.name
options:
  - name: connection
    when: (or .params.byConnection (hasAttr "k8s.daemonset.name"))
    config: |
      processors:
        k8sattributes/<name>:
          pod_association:
            - sources: [{from: resource_attribute, name: k8s.pod.uid}]
            - sources: [{from: resource_attribute, name: k8s.pod.ip}]
            - sources: [{from: connection}]
  - name: node
    when: (hasAttr "k8s.daemonset.name")
    config: |
      processors:
        k8sattributes/<name>:
          filter:
            node: ${env:K8S_NODE_NAME}
---
name: drop-debug-logs
category: PROCESSING
title: Drop debug logs
summary: Drops log records below a severity.
signals: [logs]
needs:
  - Records with a severity number; others are kept. For lines of log files, also add parse-json, parse-logfmt or parse-regex.
stage: RECORDS
parts: [enabled, limits]
parameters:
  - {name: minSeverity, type: string, description: 'Lowest severity to keep.', default: INFO, enum: [DEBUG, INFO, WARN, ERROR]}
config: |
  processors:
    filter/<name>:
      error_mode: ignore
      # A record that matches is dropped.
      log_conditions:
        - <limit and>log.severity_number != SEVERITY_NUMBER_UNSPECIFIED and log.severity_number < SEVERITY_NUMBER_[[ .params.minSeverity ]]
---
name: sample-traces
category: PROCESSING
title: Sample traces
summary: Keeps a fixed share of traces, chosen by trace ID.
signals: [traces]
needs:
  - The same percentage for all services of a trace, or traces arrive incomplete. After an earlier sampler that wrote its share into the trace state, as this one does, the lower percentage applies.
parts: [enabled]
parameters:
  - {name: percent, type: number, description: 'Share of traces to keep.', default: 10, min: 0, max: 100}
config: |
  processors:
    # Samples by a hash of the trace ID, which also suits IDs that an SDK has already selected by value.
    probabilistic_sampler/<name>:
      sampling_percentage: "[[ .params.percent ]]"
      # Passes on the spans whose trace state shows an earlier sampler. The default drops them all.
      fail_closed: false
    # Reduces those spans to the same percentage, and keeps what the first sampler chose.
    probabilistic_sampler/<name>.presampled:
      mode: equalizing
      sampling_percentage: "[[ .params.percent ]]"
      fail_closed: false
---
name: otlp-grpc
category: DESTINATION
title: OTLP over gRPC
summary: Sends to a gateway or backend that accepts OTLP over gRPC.
signals: [traces, metrics, logs]
needs:
  - 'If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as your longest outage. Without it, Prometheus rejects what arrives late through a second gateway, or after a collector restarts with a backlog.'
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, severity, when-full, ordered-queue]
parameters:
  - {name: endpoint, type: string, description: 'Host and port of the backend.', example: 'otlp.example.com:4317', pattern: '[^@\s]+'}
  - {name: tls, type: bool, description: 'Connect with TLS and verify the server''s certificate.', default: true}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 4000000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_grpc/<name>:
      endpoint: "[[ .params.endpoint ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
      # Time for the largest request; one that times out is sent again.
      timeout: 10s
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_grpc/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: otlp-http
category: DESTINATION
title: OTLP over HTTP
summary: Sends to a gateway or backend that accepts OTLP over HTTP.
signals: [traces, metrics, logs]
needs:
  - 'For Prometheus itself: its flag --web.enable-otlp-receiver (before 3.0, --enable-feature=otlp-write-receiver), an endpoint that ends in /api/v1/otlp, and --pipeline metrics. Debian''s package lacks this receiver.'
  - 'If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as your longest outage. Without it, Prometheus rejects what arrives late through a second gateway, or after a collector restarts with a backlog.'
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, severity, when-full, ordered-queue]
parameters:
  - {name: endpoint, type: string, description: 'Base URL, without /v1/traces or the like.', example: 'https://otlp.example.com:4318', pattern: '(https?://|\$\{)\S+'}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 4000000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: prometheus-remote-write
category: DESTINATION
title: Prometheus remote write
summary: Sends metrics to Prometheus, Mimir, Thanos or another remote write receiver.
signals: [metrics]
needs:
  - For Prometheus itself, the flag --web.enable-remote-write-receiver.
  - Cumulative metrics; the exporter drops delta metrics.
  - A backend that is up at restarts of the collector. This exporter cannot use a persistent queue.
  - 'With two or more gateways: storage.tsdb.out_of_order_time_window in Prometheus, as long as your longest outage.'
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, when-full]
parameters:
  - {name: endpoint, type: string, description: 'URL of the remote write endpoint.', example: 'https://prometheus.example.com/api/v1/write', pattern: '(https?://|\$\{)\S+'}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: resourceLabels, type: bool, description: 'Make the listed resource attributes labels.', default: true}
  - {name: labels, type: list, description: 'The only resource attributes that become labels, besides job and instance. The catalogue''s sources add their own; for other receivers, add what tells their series apart.', default: [host.name, deployment.environment.name, k8s.cluster.name, k8s.namespace.name, k8s.node.name, k8s.pod.name, k8s.container.name, container.name, process.pid]}
config: |
  exporters:
    prometheusremotewrite/<name>:
      endpoint: "[[ .params.endpoint ]]"
      # Prometheus rejects samples that are much older.
      retry_on_failure:
        max_elapsed_time: 1h
      # Keeps the series of two hosts apart, also for data without a host name. The chart's
      # gateways share a value, or a series would split when its sender connects to another one.
      external_labels:
        collector: '[[ if eq (attrOr "collector.workload" "") "gateway" ]]gateway[[ else ]][[ attrOr "host.name" "unknown" ]][[ end ]]'
metricProcessors: |
  processors:
    # Does what the exporter's resource_constant_labels does, which 0.149 lacks.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ["[[ str .params.resourceLabels ]]"]
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_keys(datapoint.cache, [[ toJson .params.labels ]])
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        prometheusremotewrite/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: loki
category: DESTINATION
title: Loki
summary: Sends logs to the OTLP endpoint of Grafana Loki.
signals: [logs]
needs:
  - Loki 3.0 or later, with allow_structured_metadata left on.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'URL of Loki, ending in /otlp.', example: 'http://loki.example.com:3100/otlp', pattern: 'https?://\S+/otlp|\$\{\S+'}
  - {name: tenant, type: string, description: 'Tenant ID of a multi-tenant Loki; empty for none.', default: ""}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 2000000, min: 262144}
state: "true"
config: |
  exporters:
    # The exporter appends /v1/logs.
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
options:
  - name: tenant
    when: (ne .params.tenant "")
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            X-Scope-OrgID: "[[ .params.tenant ]]"
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: victorialogs
category: DESTINATION
title: VictoriaLogs
summary: Sends logs to the OTLP endpoint of VictoriaLogs.
signals: [logs]
needs:
  - After a parser, the step extract-message. A record whose body is a map has no _msg, which a search for words reads.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'URL of VictoriaLogs, ending in /insert/opentelemetry.', example: 'http://victorialogs.example.com:9428/insert/opentelemetry', pattern: 'https?://\S+/insert/opentelemetry|\$\{\S+'}
  - {name: accountId, type: int, description: 'AccountID of the tenant.', default: 0, min: 0, max: 4294967295}
  - {name: projectId, type: int, description: 'ProjectID of the tenant.', default: 0, min: 0, max: 4294967295}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 4000000, min: 262144}
state: "true"
config: |
  exporters:
    # The exporter appends /v1/logs.
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        AccountID: "[[ str .params.accountId ]]"
        ProjectID: "[[ str .params.projectId ]]"
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: jaeger
category: DESTINATION
title: Jaeger
summary: Sends traces to the OTLP endpoint of Jaeger, over gRPC.
signals: [traces]
needs:
  - Jaeger's OTLP receiver on an address that the hosts can reach, and a storage other than memory, which a restart of Jaeger empties.
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'Host and port of Jaeger''s OTLP receiver.', example: 'jaeger.example.com:4317', pattern: '[^@\s]+'}
  - {name: tls, type: bool, description: 'Connect with TLS and verify the server''s certificate.', default: true}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 4000000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_grpc/<name>:
      endpoint: "[[ .params.endpoint ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
      # Time for the largest request; one that times out is sent again.
      timeout: 10s
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_grpc/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: kafka
category: DESTINATION
title: Kafka
summary: Writes OTLP protobuf messages to one Kafka topic per signal.
signals: [traces, metrics, logs]
needs:
  - The three topics, or brokers that create topics on demand.
  - With SASL, the user's password in the variable <NAME>_PASSWORD.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: brokers, type: list, description: 'Host and port of each bootstrap broker.', example: ['kafka.example.com:9093']}
  - {name: topicPrefix, type: string, description: 'The topics are this prefix followed by spans, metrics and logs.', default: otlp_}
  - {name: tls, type: bool, description: 'Connect with TLS and verify the brokers'' certificates.', default: true}
  - {name: sasl, type: string, description: 'SASL mechanism.', default: none, enum: [none, PLAIN, SCRAM-SHA-256, SCRAM-SHA-512]}
  - {name: username, type: string, description: 'SASL user.', default: otel}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 900000, min: 262144}
state: "true"
config: |
  exporters:
    kafka/<name>:
      brokers: "[[ .params.brokers ]]"
      traces:
        topic: "[[ .params.topicPrefix ]]spans"
      metrics:
        topic: "[[ .params.topicPrefix ]]metrics"
      logs:
        topic: "[[ .params.topicPrefix ]]logs"
options:
  - name: tls
    when: .params.tls
    config: |
      exporters:
        kafka/<name>:
          # The exporter uses TLS only when this section is present.
          tls:
            insecure: false
  - name: sasl
    when: (ne .params.sasl "none")
    config: |
      exporters:
        kafka/<name>:
          auth:
            sasl:
              mechanism: "[[ .params.sasl ]]"
              username: "[[ .params.username ]]"
              password: ${env:<NAME>_PASSWORD}
---
name: grafana-cloud
category: DESTINATION
title: Grafana Cloud
summary: Sends to the OTLP gateway of a Grafana Cloud stack.
signals: [traces, metrics, logs]
needs:
  - The endpoint, the instance ID and a token from the stack's OpenTelemetry card.
  - INSTANCE_ID:TOKEN, encoded as Base64 on one line, in the variable <NAME>_CREDENTIALS.
parts: [enabled, route, severity, when-full, ordered-queue]
parameters:
  - {name: endpoint, type: string, description: 'URL of the stack''s OTLP gateway, ending in /otlp.', example: 'https://otlp-gateway-prod-us-west-0.grafana.net/otlp', pattern: 'https://\S+/otlp|\$\{\S+'}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 2000000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        Authorization: Basic ${env:<NAME>_CREDENTIALS}
---
name: honeycomb
category: DESTINATION
title: Honeycomb
summary: Sends to Honeycomb's OTLP endpoint.
signals: [traces, metrics, logs]
needs:
  - An ingest API key in the variable <NAME>_API_KEY.
  - With Honeycomb Classic, also the header x-honeycomb-dataset in the exporter.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'For the EU instance, https://api.eu1.honeycomb.io.', default: 'https://api.honeycomb.io', pattern: '(https://|\$\{)\S+'}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 4000000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        x-honeycomb-team: ${env:<NAME>_API_KEY}
---
name: new-relic
category: DESTINATION
title: New Relic
summary: Sends to New Relic's OTLP endpoint.
signals: [traces, metrics, logs]
needs:
  - The account's license key in the variable <NAME>_LICENSE_KEY.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'For an EU account, https://otlp.eu01.nr-data.net.', default: 'https://otlp.nr-data.net', pattern: '(https://|\$\{)\S+'}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 900000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        api-key: ${env:<NAME>_LICENSE_KEY}
---
name: datadog
category: DESTINATION
title: Datadog
summary: Sends to Datadog's OTLP intake, with counters and histograms as deltas.
signals: [traces, metrics, logs]
needs:
  - An API key in the variable <NAME>_API_KEY.
  - All points of a series through one collector, which computes the deltas. Two gateways behind one address count an increase twice, so run one, or add this entry to the agents.
  - For APM's service pages, also the span_metrics connector from Datadog's documentation.
  - For Datadog's host pages, the entry host-metrics with extended=true.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'https://otlp. followed by your Datadog site, such as datadoghq.eu or us5.datadoghq.com.', default: 'https://otlp.datadoghq.com', pattern: '(https://|\$\{)\S+'}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 2000000, min: 262144}
state: "true"
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        dd-api-key: ${env:<NAME>_API_KEY}
        # Keeps series apart that differ only in their resource.
        dd-otel-metric-config: '{"resource_attributes_as_tags": true}'
      compression: zstd
      compression_params: {level: 3}
metricProcessors: |
  processors:
    # The intake rejects cumulative metrics.
    cumulativetodelta/<name>:
      # Forgets a series that has ended.
      max_staleness: 1h
---
name: splunk
category: DESTINATION
title: Splunk
summary: Sends logs to the HTTP Event Collector (HEC) of Splunk Enterprise or Splunk Cloud Platform.
signals: [logs]
needs:
  - A HEC token without indexer acknowledgment, which may write to the index, in the variable <NAME>_TOKEN.
  - A certificate that the host trusts. For a private CA, set tls.ca_file in the exporter.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'URL of the HTTP Event Collector.', example: 'https://splunk.example.com:8088/services/collector', pattern: '(https?://|\$\{)\S+'}
  - {name: index, type: string, description: 'Event index; empty for the token''s default.', default: ""}
  - {name: sourcetype, type: string, description: 'Source type; empty for the token''s default.', default: ""}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 2000000, min: 262144}
state: "true"
config: |
  exporters:
    splunk_hec/<name>:
      endpoint: "[[ .params.endpoint ]]"
      token: ${env:<NAME>_TOKEN}
      index: "[[ .params.index ]]"
      sourcetype: "[[ .params.sourcetype ]]"
---
name: elasticsearch
category: DESTINATION
title: Elasticsearch
summary: Writes to the OpenTelemetry data streams of Elasticsearch, with the bulk API.
signals: [traces, metrics, logs]
needs:
  - Elasticsearch 8.16 or later. For Elastic Cloud's managed OTLP endpoint, use the entry otlp-http.
  - An encoded API key with auto_configure and create_doc on logs-*, metrics-* and traces-*, in the variable <NAME>_API_KEY.
  - All points of a histogram through one collector, which computes the deltas. Two gateways behind one address count an increase twice, so run one, or add this entry to the agents.
  - A cluster that is back before the retries end. This exporter then drops the request, although its queue is on disk.
parts: [enabled, route, severity, when-full]
parameters:
  - {name: endpoint, type: string, description: 'URL of Elasticsearch.', example: 'https://elasticsearch.example.com:9200', pattern: '(https?://|\$\{)\S+'}
  - {name: queueMiB, type: int, description: 'Data that waits on disk, per signal.', default: 256, min: 32}
state: "true"
config: |
  exporters:
    elasticsearch/<name>:
      endpoint: "[[ .params.endpoint ]]"
      api_key: ${env:<NAME>_API_KEY}
      # This exporter has no retry_on_failure.
      retry:
        max_retries: 30
        initial_interval: 1s
        max_interval: 1m
        retry_on_status: [429, 502, 503, 504]
      # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
      sending_queue:
        enabled: true
        storage: file_storage/state
        sizer: bytes
        queue_size: "[[ mul .params.queueMiB 1048576 ]]"
        batch: {sizer: bytes, flush_timeout: 5s, min_size: 1000000, max_size: 4000000}
metricProcessors: |
  processors:
    # The exporter drops cumulative histograms. Counters stay cumulative.
    cumulativetodelta/<name>:
      include:
        metric_types: [histogram, exponentialhistogram]
      # Forgets a series that has ended.
      max_staleness: 1h
---
name: opensearch
category: DESTINATION
title: OpenSearch
summary: Writes logs to daily indexes of OpenSearch. Its exporter loses data in an outage.
signals: [logs]
needs:
  - An index template for ss4o_logs-* with index.mapping.ignore_malformed. Without it, OpenSearch rejects each record with a masked value in a field that it knows as a number.
  - After a parser, the step extract-message. A body that is a map is stored as one text.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
parts: [enabled, route, severity, when-full, queue]
parameters:
  - {name: endpoint, type: string, description: 'URL of OpenSearch.', example: 'https://opensearch.example.com:9200', pattern: '(https?://|\$\{)\S+'}
  - {name: inOutage, type: string, syntax: LITERAL, example: lose-data}
  - {name: dataset, type: string, description: 'The indexes are ss4o_logs-DATASET-NAMESPACE-yyyy.MM.dd.', default: default, pattern: '[a-z0-9][a-z0-9_.]*'}
  - {name: namespace, type: string, description: 'Second part of the indexes'' names.', default: namespace, pattern: '[a-z0-9][a-z0-9_.]*'}
  - {name: login, type: bool, description: 'Send an Authorization header.', default: false}
  - {name: maxRequestBytes, type: int, description: 'Larger requests are split. A single record above this size is dropped.', default: 2000000, min: 262144}
state: "true"
config: |
  processors:
    # The exporter would date a record without a time, such as a line that did not parse, to 1970.
    transform/<name>.logs.export:
      error_mode: silent
      log_statements:
        - context: log
          conditions: [log.time_unix_nano == 0]
          statements:
            - set(log.time_unix_nano, log.observed_time_unix_nano)
            - set(log.time, Now()) where log.time_unix_nano == 0
  exporters:
    opensearch/<name>:
      http:
        endpoint: "[[ .params.endpoint ]]"
      dataset: "[[ .params.dataset ]]"
      namespace: "[[ .params.namespace ]]"
      logs_index: "ss4o_logs-[[ .params.dataset ]]-[[ .params.namespace ]]"
      logs_index_time_format: yyyy.MM.dd
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        opensearch/<name>:
          http:
            headers:
              Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: s3
category: DESTINATION
title: Amazon S3
summary: Archives compressed OTLP JSON in a bucket of S3 or of a compatible store. Tested with SeaweedFS.
signals: [traces, metrics, logs]
needs:
  - The permission s3:PutObject on the bucket, from a role of the host or pod, or from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the collector's environment.
  - A collector whose awss3 exporter has retry_on_failure, such as 0.164.
  - Beside another destination, whenFull=drop, unless the archive must be complete. The exporter retries every error, so a lost permission fills its queue and then stops the other destination too.
parts: [enabled, route, severity, when-full]
parameters:
  - {name: bucket, type: string, description: 'Name of the bucket.', example: telemetry-archive, pattern: '[^/\s]+'}
  - {name: region, type: string, description: 'Region of the bucket.', example: eu-central-1, pattern: '\S+'}
  - {name: prefix, type: string, description: 'Start of each key; the time in UTC follows.', default: otel}
  - {name: endpoint, type: string, description: 'URL of a compatible store; empty for Amazon S3.', default: "", pattern: '((https?://|\$\{)\S+)?'}
  - {name: interval, type: duration, description: 'Longest wait for an object to fill. Each collector writes its own objects, and S3 bills each.', default: 30s}
  - {name: queueMiB, type: int, description: 'Data that waits on disk, per signal. A full queue refuses new data.', default: 256, min: 32}
state: "true"
config: |
  exporters:
    awss3/<name>:
      marshaler: otlp_json
      s3uploader:
        s3_bucket: "[[ .params.bucket ]]"
        region: "[[ .params.region ]]"
        s3_prefix: "[[ .params.prefix ]]"
        s3_partition_timezone: UTC
        endpoint: "[[ .params.endpoint ]]"
        s3_force_path_style: '[[ ne .params.endpoint "" ]]'
        compression: gzip
        # With the default, a short random number, one collector can overwrite another's object.
        unique_key_func_name: uuidv7
      timeout: 30s
      # Retries until the store is back.
      retry_on_failure:
        max_elapsed_time: 0s
      # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
      sending_queue:
        enabled: true
        storage: file_storage/state
        sizer: bytes
        queue_size: "[[ mul .params.queueMiB 1048576 ]]"
        batch: {sizer: bytes, flush_timeout: "[[ .params.interval ]]", min_size: 3000000, max_size: 4000000}
---
name: count-logs
category: DESTINATION
title: Count logs into a metric
summary: Counts matching log records in a cumulative counter, and still sends the logs.
signals: [logs]
needs:
  - Labels with few values. Each combination is a series, for each resource.
  - All logs of a resource through one collector. The totals of two gateways would collide in one series.
parts: [enabled, route, severity]
parameters:
  - {name: metric, type: string, syntax: LITERAL, example: log.errors}
  - {name: labels, type: list, syntax: FIELDS, default: []}
  - {name: then, type: string, syntax: LITERAL, default: send}
  - {name: interval, type: duration, description: 'Longest time between a record and its data point.', default: 10s}
  - {name: maxSeries, type: int, description: 'Most series that one collector keeps.', default: 10000, min: 1}
  - {name: into, type: string, syntax: LITERAL, default: metrics}
config: |
  processors:
    # Keeps only the labels, as attributes, where the connector reads them.
    transform/<name>.logs.export:
      error_mode: silent
      log_statements:
        - context: log
          statements:
            - set(log.cache[<label>], "")
            - set(log.cache[<label>], String(<field>)) where <guard and><field> != nil
            - set(log.attributes, log.cache)
            - truncate_all(log.attributes, 128)
            - set(log.body, "")
            # Points get the time of counting. With the records' times, late ones would be dropped.
            - set(log.time_unix_nano, 0)
    # Also discards errors, so that a full queue for metrics does not stop or repeat the logs.
    <batch>/<name>.logs.export:
      <timeout>: "[[ .params.interval ]]"
    # Merges equal resources, so that a series has one point for each batch.
    groupbyattrs/<name>.logs.export: {}
    # A conversion to deltas drops a first point that starts at its own time.
    transform/<name>.export:
      error_mode: silent
      metric_statements:
        - set(datapoint.start_time_unix_nano, datapoint.time_unix_nano - 1000000)
    # Prometheus does not accept the connector's deltas.
    deltatocumulative/<name>.export:
      max_stale: 1h
      max_streams: "[[ .params.maxSeries ]]"
  connectors:
    count/<name>.export:
      logs:
        <metric>:
          description: Number of log records.
          attributes: <labels>
    forward/<name>.export: {}
  service:
    pipelines:
      metrics/<name>.export:
        receivers: [count/<name>.export]
        processors: [transform/<name>.export, deltatocumulative/<name>.export]
        exporters: [forward/<name>.export]
