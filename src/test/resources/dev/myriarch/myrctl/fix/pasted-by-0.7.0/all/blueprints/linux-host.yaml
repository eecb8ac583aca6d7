# What a collector on Linux runs: OTLP from local applications, sent to a gateway.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: linux-host
spec:
  displayName: Linux host
  parameters:
    - name: gatewayEndpoint
      type: string
      description: Host and port of the OTLP gateway (gRPC).
      required: true
    - name: memoryLimitPercent
      type: int
      description: Share of the host's memory that the collector may use.
      default: 50
      min: 5
      max: 90
    - name: queueMiB
      type: int
      description: Data that waits on disk for the gateway, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: hostMetricsEnabled
      type: bool
      description: Whether the fragment host-metrics applies.
      default: true
    - name: hostMetricsInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: hostMetricsRootPath
      type: string
      description: In a container, where the host's root directory is mounted.
      default: ""
      pattern: (/.*)?
    - name: hostMetricsNetwork
      type: bool
      description: Collect network metrics. A container sees only its own interfaces unless it uses the host's network.
      default: true
    - name: hostMetricsExtended
      type: bool
      description: Also collect paging, process counts, and the utilization of CPUs and file systems, which Datadog's host pages need.
      default: true
    - name: journaldEnabled
      type: bool
      description: Whether the fragment journald applies.
      default: true
    - name: journaldUnits
      type: list
      description: Units to read; an empty list reads all.
      default: [ssh, cron]
    - name: journaldPriority
      type: string
      description: Lowest priority to read.
      default: info
      enum: [emerg, alert, crit, err, warning, notice, info, debug]
    - name: journaldStateDirectory
      type: string
      description: Directory for the read positions; empty for the shared state directory.
      default: ""
    - name: syslogEnabled
      type: bool
      description: Whether the fragment syslog applies.
      default: true
    - name: syslogListenAddress
      type: string
      description: Address and port to listen on.
      default: 127.0.0.1:5514
      pattern: '[^@/\s]+'
    - name: syslogTransport
      type: string
      description: With tcp, each message ends with a line feed.
      default: udp
      enum: [udp, tcp]
    - name: syslogProtocol
      type: string
      description: Message format.
      default: rfc5424
      enum: [rfc5424, rfc3164]
    - name: syslogLocation
      type: string
      description: Time zone of rfc3164 timestamps, which name none, such as UTC or Europe/Berlin. Local is the collector's.
      default: Local
      pattern: \S+
    - name: logFilesEnabled
      type: bool
      description: Whether the fragment log-files applies.
      default: true
    - name: logFilesInclude
      type: list
      description: Glob patterns of the files to follow.
      default: [/var/log/app/*.log]
    - name: logFilesExclude
      type: list
      description: Glob patterns of files to skip, for the whole path, such as **/debug.log.
      default: []
    - name: logFilesArchives
      type: list
      description: Compressed files, which are skipped too. Windows needs the backslash.
      default: ['**/*.{gz,bz2,xz,zst,lz4,zip}', '**\*.{gz,zip}']
    - name: logFilesStartAt
      type: string
      description: Where to start in files that exist at the first start.
      default: end
      enum: [end, beginning]
    - name: logFilesStateDirectory
      type: string
      description: Directory for the read positions; empty for the shared state directory.
      default: /srv/positions
    - name: windowsEventLogEnabled
      type: bool
      description: Whether the fragment windows-event-log applies.
      default: false
    - name: windowsEventLogChannel
      type: string
      description: Channel to read, such as Application, System or Security.
      default: Application
    - name: windowsEventLogStateDirectory
      type: string
      description: Directory for the read positions; empty for the shared state directory.
      default: ""
    - name: dockerEnabled
      type: bool
      description: Whether the fragment docker applies.
      default: true
    - name: dockerEndpoint
      type: string
      description: Address of the Docker daemon.
      default: unix:///var/run/docker.sock
    - name: dockerInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: prometheusEnabled
      type: bool
      description: Whether the fragment prometheus applies.
      default: true
    - name: prometheusTargets
      type: list
      description: Host and port of each target.
      default: ['127.0.0.1:9100']
    - name: prometheusJob
      type: string
      description: Job name, which becomes service.name.
      default: prometheus
    - name: prometheusPath
      type: string
      description: HTTP path of the metrics.
      default: /metrics
      pattern: /.*
    - name: prometheusScheme
      type: string
      description: Protocol of the targets.
      default: http
      enum: [http, https]
    - name: prometheusInterval
      type: duration
      description: Time between two scrapes.
      default: 30s
    - name: nginxEnabled
      type: bool
      description: Whether the fragment nginx applies.
      default: true
    - name: nginxEndpoint
      type: string
      description: URL of the stub_status page.
      default: http://127.0.0.1:8081/status
      pattern: (https?://|\$\{)\S+
    - name: nginxInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: haproxyEnabled
      type: bool
      description: Whether the fragment haproxy applies.
      default: true
    - name: haproxyEndpoint
      type: string
      description: URL of the statistics page.
      default: http://127.0.0.1:8404/stats
      pattern: (https?://|\$\{)\S+
    - name: haproxyInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: postgresqlEnabled
      type: bool
      description: Whether the fragment postgresql applies.
      default: true
    - name: postgresqlEndpoint
      type: string
      description: Host and port of the server.
      default: 127.0.0.1:5432
      pattern: '[^@/\s]+'
    - name: postgresqlUsername
      type: string
      description: Database user.
      default: otel
    - name: postgresqlDatabases
      type: list
      description: Databases to monitor; an empty list monitors all.
      default: []
    - name: postgresqlTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: false
    - name: postgresqlInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: mysqlEnabled
      type: bool
      description: Whether the fragment mysql applies.
      default: true
    - name: mysqlEndpoint
      type: string
      description: Host and port of the server.
      default: 127.0.0.1:3306
      pattern: '[^@/\s]+'
    - name: mysqlUsername
      type: string
      description: Database user.
      default: otel
    - name: mysqlTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: false
    - name: mysqlInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: redisEnabled
      type: bool
      description: Whether the fragment redis applies.
      default: true
    - name: redisEndpoint
      type: string
      description: Host and port of the server.
      default: 127.0.0.1:6379
      pattern: '[^@/\s]+'
    - name: redisLogin
      type: bool
      description: Authenticate with a user and a password.
      default: false
    - name: redisUsername
      type: string
      description: User to authenticate as.
      default: default
    - name: redisTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: false
    - name: redisInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: secondEnabled
      type: bool
      description: Whether the fragment second applies.
      default: true
    - name: secondEndpoint
      type: string
      description: Host and port of the backend.
      default: otlp.example.com:4317
      pattern: '[^@\s]+'
    - name: secondTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: true
    - name: secondLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: secondQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: secondMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: secondParallelRequests
      type: int
      description: Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.
      default: 1
      min: 1
    - name: errorsEnabled
      type: bool
      description: Whether the fragment errors applies.
      default: true
    - name: errorsEndpoint
      type: string
      description: Base URL, without /v1/traces or the like.
      default: https://otlp.example.com
      pattern: (https?://|\$\{)\S+
    - name: errorsLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: errorsQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: errorsMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: errorsParallelRequests
      type: int
      description: Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.
      default: 1
      min: 1
    - name: prometheusRemoteWriteEnabled
      type: bool
      description: Whether the fragment prometheus-remote-write applies.
      default: true
    - name: prometheusRemoteWriteEndpoint
      type: string
      description: URL of the remote write endpoint.
      default: https://prometheus.example.com/api/v1/write
      pattern: (https?://|\$\{)\S+
    - name: prometheusRemoteWriteLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: prometheusRemoteWriteResourceLabels
      type: bool
      description: Make the listed resource attributes labels.
      default: true
    - name: prometheusRemoteWriteLabels
      type: list
      description: The only resource attributes that become labels, besides job and instance. The catalogue's sources add their own; for other receivers, add what tells their series apart.
      default: [host.name, deployment.environment.name, k8s.cluster.name, k8s.namespace.name, k8s.node.name, k8s.pod.name, k8s.container.name, container.name, process.pid]
    - name: victorialogsEnabled
      type: bool
      description: Whether the fragment victorialogs applies.
      default: true
    - name: victorialogsEndpoint
      type: string
      description: URL of VictoriaLogs, ending in /insert/opentelemetry.
      default: http://victorialogs.example.com:9428/insert/opentelemetry
      pattern: https?://\S+/insert/opentelemetry|\$\{\S+
    - name: victorialogsAccountId
      type: int
      description: AccountID of the tenant.
      default: 0
      min: 0
      max: 4294967295
    - name: victorialogsProjectId
      type: int
      description: ProjectID of the tenant.
      default: 0
      min: 0
      max: 4294967295
    - name: victorialogsLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: victorialogsQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: victorialogsMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: jaegerEnabled
      type: bool
      description: Whether the fragment jaeger applies.
      default: true
    - name: jaegerEndpoint
      type: string
      description: Host and port of Jaeger's OTLP receiver.
      default: jaeger.example.com:4317
      pattern: '[^@\s]+'
    - name: jaegerTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: true
    - name: jaegerLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: jaegerQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: jaegerMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: kafkaEnabled
      type: bool
      description: Whether the fragment kafka applies.
      default: true
    - name: kafkaBrokers
      type: list
      description: Host and port of each bootstrap broker.
      default: ['kafka.example.com:9093']
    - name: kafkaTopicPrefix
      type: string
      description: The topics are this prefix followed by spans, metrics and logs.
      default: otlp_
    - name: kafkaTls
      type: bool
      description: Connect with TLS and verify the brokers' certificates.
      default: true
    - name: kafkaSasl
      type: string
      description: SASL mechanism.
      default: none
      enum: [none, PLAIN, SCRAM-SHA-256, SCRAM-SHA-512]
    - name: kafkaUsername
      type: string
      description: SASL user.
      default: otel
    - name: kafkaQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: kafkaMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 900000
      min: 262144
    - name: grafanaCloudEnabled
      type: bool
      description: Whether the fragment grafana-cloud applies.
      default: true
    - name: grafanaCloudEndpoint
      type: string
      description: URL of the stack's OTLP gateway, ending in /otlp.
      default: https://otlp.example.com/otlp
      pattern: https://\S+/otlp|\$\{\S+
    - name: grafanaCloudQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: grafanaCloudMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 2000000
      min: 262144
    - name: grafanaCloudParallelRequests
      type: int
      description: Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.
      default: 1
      min: 1
    - name: honeycombEnabled
      type: bool
      description: Whether the fragment honeycomb applies.
      default: true
    - name: honeycombEndpoint
      type: string
      description: For the EU instance, https://api.eu1.honeycomb.io.
      default: https://api.honeycomb.io
      pattern: (https://|\$\{)\S+
    - name: honeycombQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: honeycombMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: newRelicEnabled
      type: bool
      description: Whether the fragment new-relic applies.
      default: true
    - name: newRelicEndpoint
      type: string
      description: For an EU account, https://otlp.eu01.nr-data.net.
      default: https://otlp.nr-data.net
      pattern: (https://|\$\{)\S+
    - name: newRelicQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: newRelicMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 900000
      min: 262144
    - name: datadogEnabled
      type: bool
      description: Whether the fragment datadog applies.
      default: true
    - name: datadogEndpoint
      type: string
      description: https://otlp. followed by your Datadog site, such as datadoghq.eu or us5.datadoghq.com.
      default: https://otlp.datadoghq.com
      pattern: (https://|\$\{)\S+
    - name: datadogQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: datadogMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 2000000
      min: 262144
    - name: splunkEnabled
      type: bool
      description: Whether the fragment splunk applies.
      default: true
    - name: splunkEndpoint
      type: string
      description: URL of the HTTP Event Collector.
      default: https://splunk.example.com:8088/services/collector
      pattern: (https?://|\$\{)\S+
    - name: splunkIndex
      type: string
      description: Event index; empty for the token's default.
      default: ""
    - name: splunkSourcetype
      type: string
      description: Source type; empty for the token's default.
      default: ""
    - name: splunkQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: splunkMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 2000000
      min: 262144
    - name: elasticsearchEnabled
      type: bool
      description: Whether the fragment elasticsearch applies.
      default: true
    - name: elasticsearchEndpoint
      type: string
      description: URL of Elasticsearch.
      default: https://elasticsearch.example.com:9200
      pattern: (https?://|\$\{)\S+
    - name: elasticsearchQueueMiB
      type: int
      description: Data that waits on disk, per signal.
      default: 256
      min: 32
    - name: opensearchEnabled
      type: bool
      description: Whether the fragment opensearch applies.
      default: true
    - name: opensearchEndpoint
      type: string
      description: URL of OpenSearch.
      default: https://opensearch.example.com:9200
      pattern: (https?://|\$\{)\S+
    - name: opensearchDataset
      type: string
      description: The indexes are ss4o_logs-DATASET-NAMESPACE-yyyy.MM.dd.
      default: default
      pattern: '[a-z0-9][a-z0-9_.]*'
    - name: opensearchNamespace
      type: string
      description: Second part of the indexes' names.
      default: namespace
      pattern: '[a-z0-9][a-z0-9_.]*'
    - name: opensearchLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: opensearchQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: opensearchMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 2000000
      min: 262144
    - name: debugEnabled
      type: bool
      description: Whether the fragment debug applies.
      default: true
    - name: debugInterval
      type: duration
      description: Longest time between a record and its data point.
      default: 10s
    - name: debugMaxSeries
      type: int
      description: Most series that one collector keeps.
      default: 10000
      min: 1
    - name: s3Enabled
      type: bool
      description: Whether the fragment s3 applies.
      default: true
    - name: s3Bucket
      type: string
      description: Name of the bucket.
      default: archive
      pattern: '[^/\s]+'
    - name: s3Region
      type: string
      description: Region of the bucket.
      default: eu-central-1
      pattern: \S+
    - name: s3Prefix
      type: string
      description: Start of each key; the time in UTC follows.
      default: otel
    - name: s3Endpoint
      type: string
      description: URL of a compatible store; empty for Amazon S3.
      default: ""
      pattern: ((https?://|\$\{)\S+)?
    - name: s3Interval
      type: duration
      description: Longest wait for an object to fill. Each collector writes its own objects, and S3 bills each.
      default: 30s
    - name: s3QueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
  config:
    extensions:
      # Queues and read positions. Without the variable they are in a directory that the installers and
      # the chart make writable; on Linux, below the supervisor's working directory.
      file_storage/state:
        directory: >-
          ${env:MYRIARCH_STATE_DIRECTORY:-
          [[- if eq (attrOr "os.type" "") "windows" ]]C:\ProgramData\Myriarch\data\supervisor\
          [[- else if hasAttr "k8s.pod.name" ]]/data/
          [[- end ]]collector-state}
        create_directory: true
        # Sets some corrupt files aside. On Linux hosts, the updater does so for the others.
        recreate: true
    receivers:
      otlp:
        protocols:
          grpc:
            endpoint: 127.0.0.1:4317
    processors:
      memory_limiter:
        check_interval: 1s
        # Quote templates; an expression alone keeps its type, here a number.
        limit_percentage: "[[ .params.memoryLimitPercent ]]"
      # Sets host.name unless the sender has. The collector reads the name on its host, so that all hosts
      # share one configuration; "extract" removes the line feed at the end of the file.
      resource/host:
        attributes:
          - {key: own_host, action: upsert, value: "${env:K8S_NODE_NAME:-${file:/proc/sys/kernel/hostname}}"}
          - {key: own_host, action: extract, pattern: '(?P<own_host>\S+)'}
          - {key: host.name, action: insert, from_attribute: own_host}
          - {key: own_host, action: delete}
      # Backends such as Prometheus identify an application by service.instance.id. Without one, its metrics
      # from all hosts would be one series.
      transform/instance:
        error_mode: ignore
        metric_statements:
          - context: resource
            conditions:
              - resource.attributes["service.instance.id"] == nil and resource.attributes["service.name"] != nil
            statements:
              - set(resource.attributes["service.instance.id"], resource.attributes["host.name"])
    exporters:
      # The queue's files are named after this ID: renaming it abandons what they hold.
      otlp_grpc:
        endpoint: "[[ .params.gatewayEndpoint ]]"
        headers:
          # Secrets stay out of Git: the collector reads this from its environment.
          # The server can rotate a host secret: ${file:/etc/myriarch/collector-secrets/current/NAME}
          Authorization: Bearer ${env:GATEWAY_TOKEN}
        # Time for the largest request; one that times out is sent again.
        timeout: 10s
        # Retries until the gateway is back.
        retry_on_failure:
          max_elapsed_time: 0s
        sending_queue:
          # One request at a time for each signal: Prometheus rejects samples that arrive out of order.
          num_consumers: 1
          storage: file_storage/state
          sizer: bytes
          queue_size: "[[ mul .params.queueMiB 1048576 ]]"
          # Batches are made from stored data. A batch processor would hold acknowledged data in memory.
          batch:
            sizer: bytes
            flush_timeout: 1s
            # Large, so that one request at a time is enough for a backlog or heavy traffic.
            min_size: 3000000
            # A gateway accepts 4 MiB by default.
            max_size: 4000000
      # No destination, and in no pipeline here. It gives processors a copy of each batch of log lines, so
      # that a receiver's retry sends the original lines.
      nop/copy-for-retry: {}
    connectors:
      forward/otlp: {}
    service:
      extensions: [file_storage/state]
      pipelines:
        traces:
          receivers: [otlp]
          processors: [memory_limiter, resource/host]
          exporters: [otlp_grpc]
        metrics:
          receivers: [otlp]
          processors: [memory_limiter, resource/host, transform/instance]
          exporters: [otlp_grpc]
        # Only senders that retry pass memory_limiter. A receiver of files or journals belongs in "logs":
        # if it is stopped while its lines are refused, it skips them.
        logs/otlp:
          receivers: [otlp]
          processors: [memory_limiter]
          exporters: [forward/otlp]
        logs:
          receivers: [forward/otlp]
          processors: [resource/host]
          exporters: [otlp_grpc]
  fragments:
    # Host metrics: CPU, memory, load, disk, file system and network metrics of the host.
    # From the catalogue entry host-metrics, tested end to end with a real collector.
    # Needs: No extra permissions on Linux; on Windows the group Performance Monitor Users,
    #   which the installer adds. In a container, mount the host's root directory and name it in
    #   rootPath.
    - name: host-metrics
      when: "[[ .params.hostMetricsEnabled ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            collection_interval: "[[ .params.hostMetricsInterval ]]"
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
          transform/host-metrics:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/hostmetricsreceiver/.+$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^(host|k8s[.](cluster|node))[.]name$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [host_metrics/host-metrics]
        - path: service::pipelines::metrics::processors
          add: [transform/host-metrics]
    - name: host-metrics.network
      when: "[[ and .params.hostMetricsEnabled .params.hostMetricsNetwork ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            scrapers:
              network: {}
    - name: host-metrics.container
      when: "[[ and .params.hostMetricsEnabled (ne .params.hostMetricsRootPath \"\") ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            root_path: "[[ .params.hostMetricsRootPath ]]"
            scrapers:
              filesystem:
                # The volumes of other containers come and go, and are not readable.
                exclude_mount_points:
                  mount_points: ['^/(dev|proc|run|snap|sys|var/lib/(containerd|containers|docker|kubelet|rancher))/']
                  match_type: regexp
    - name: host-metrics.extended
      when: "[[ and .params.hostMetricsEnabled .params.hostMetricsExtended ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            scrapers:
              cpu:
                metrics: {system.cpu.utilization: {enabled: true}}
              filesystem:
                metrics: {system.filesystem.utilization: {enabled: true}}
              paging:
                metrics: {system.paging.utilization: {enabled: true}}
              processes: {}
    # journald: Logs from the systemd journal.
    # From the catalogue entry journald, validated by a real collector; no data was sent.
    # Needs: Linux with journalctl on the collector's PATH.
    # Needs: The collector's user in the group systemd-journal: usermod -aG systemd-journal
    #   otelcol, then restart the supervisor.
    # Needs: Before a filter by severity, a parser for the field MESSAGE. The severity is the
    #   journal's priority, which is info for all that a service prints, also its errors.
    - name: journald
      when: "[[ .params.journaldEnabled ]]"
      config:
        receivers:
          journald:
            units: "[[ .params.journaldUnits ]]"
            priority: "[[ .params.journaldPriority ]]"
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
      lists:
        - path: service::pipelines::logs::receivers
          add: [journald]
    - name: journald.directory
      when: "[[ and .params.journaldEnabled (ne .params.journaldStateDirectory \"\") ]]"
      config:
        extensions:
          file_storage/journald:
            directory: "[[ .params.journaldStateDirectory ]]"
            create_directory: true
        receivers:
          journald:
            storage: file_storage/journald
      lists:
        - path: service::extensions
          add: [file_storage/journald]
    # Syslog: Receives syslog messages over UDP or TCP.
    # From the catalogue entry syslog, tested end to end with a real collector.
    # Needs: A free port. The collector is not root, so the port must be above 1023.
    # Needs: A sender that forwards to this address in the chosen format. Syslog has no
    #   authentication, so listen only where you trust the senders.
    - name: syslog
      when: "[[ .params.syslogEnabled ]]"
      config:
        receivers:
          syslog:
            protocol: "[[ .params.syslogProtocol ]]"
            location: "[[ .params.syslogLocation ]]"
            "[[ .params.syslogTransport ]]":
              listen_address: "[[ .params.syslogListenAddress ]]"
            operators:
              # A message is from the host that it names, not from the collector's.
              - type: copy
                if: attributes.hostname != nil
                from: attributes.hostname
                to: resource["host.name"]
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [syslog]
    # Log files: Follows log files, one record per line.
    # From the catalogue entry log-files (encoding "utf-16le", service "app"), tested end to end
    #   with a real collector.
    # Needs: Read access to the files for the collector's user. On Debian and Ubuntu, the group
    #   adm can read most of /var/log. The collector chart mounts the node's directories that
    #   hostFolders lists.
    - name: log-files
      when: "[[ .params.logFilesEnabled ]]"
      config:
        receivers:
          file_log/log-files:
            include: "[[ .params.logFilesInclude ]]"
            exclude: "[[ concat .params.logFilesExclude .params.logFilesArchives ]]"
            start_at: "[[ .params.logFilesStartAt ]]"
            encoding: utf-16le
            # The receiver would trim single bytes, and so garble a line with a space at one end.
            preserve_leading_whitespaces: true
            preserve_trailing_whitespaces: true
            resource: {service.name: "app"}
            include_file_path: true
            # Keeps the read position across restarts.
            storage: file_storage/state
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [file_log/log-files]
    - name: log-files.directory
      when: "[[ and .params.logFilesEnabled (ne .params.logFilesStateDirectory \"\") ]]"
      config:
        extensions:
          file_storage/log-files:
            directory: "[[ .params.logFilesStateDirectory ]]"
            create_directory: true
        receivers:
          file_log/log-files:
            storage: file_storage/log-files
      lists:
        - path: service::extensions
          add: [file_storage/log-files]
    # Windows event log: Events of one Windows event log channel.
    # From the catalogue entry windows-event-log, neither run nor validated by a real collector.
    # Needs: Windows. For the Security channel, the collector's account must be in the group
    #   Event Log Readers. The installer's is NT SERVICE\otelcol-supervisor.
    # Needs: For a second channel, add this entry again with --name.
    - name: windows-event-log
      when: "[[ .params.windowsEventLogEnabled ]]"
      config:
        receivers:
          windows_event_log/windows-event-log:
            channel: "[[ .params.windowsEventLogChannel ]]"
            # Keeps the read position across restarts.
            storage: file_storage/state
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [windows_event_log/windows-event-log]
    - name: windows-event-log.directory
      when: "[[ and .params.windowsEventLogEnabled (ne .params.windowsEventLogStateDirectory \"\") ]]"
      config:
        extensions:
          file_storage/windows-event-log:
            directory: "[[ .params.windowsEventLogStateDirectory ]]"
            create_directory: true
        receivers:
          windows_event_log/windows-event-log:
            storage: file_storage/windows-event-log
      lists:
        - path: service::extensions
          add: [file_storage/windows-event-log]
    # Docker: CPU, memory, network and block I/O metrics of Docker containers.
    # From the catalogue entry docker, neither run nor validated by a real collector.
    # Needs: Linux, and access to the Docker socket for the collector's user. The group docker
    #   grants it, and is equivalent to root; a read-only socket proxy is safer.
    - name: docker
      when: "[[ .params.dockerEnabled ]]"
      config:
        receivers:
          docker_stats/docker:
            endpoint: "[[ .params.dockerEndpoint ]]"
            collection_interval: "[[ .params.dockerInterval ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/docker:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/dockerstatsreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^(container|host)[.]name$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/docker.host]
        - path: service::pipelines::metrics::processors
          add: [transform/docker]
    - name: docker.host
      when: "[[ .params.dockerEnabled ]]"
      config:
        processors:
          resource/docker.host:
            attributes:
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, value: "[[ .params.dockerEndpoint ]]"}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/docker.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/docker.host:
              receivers: [docker_stats/docker]
              processors: [resource/docker.host]
              exporters: [forward/docker.host]
    # Prometheus scrape: Scrapes fixed targets that expose metrics in the Prometheus format.
    # From the catalogue entry prometheus, tested end to end with a real collector.
    # Needs: Network access to the targets. Every collector of the fleet scrapes them, so name
    #   targets on its own host.
    - name: prometheus
      when: "[[ .params.prometheusEnabled ]]"
      config:
        receivers:
          prometheus:
            config:
              scrape_configs:
                - job_name: "[[ .params.prometheusJob ]]"
                  scrape_interval: "[[ .params.prometheusInterval ]]"
                  scheme: "[[ .params.prometheusScheme ]]"
                  metrics_path: "[[ .params.prometheusPath ]]"
                  static_configs:
                    - targets: "[[ .params.prometheusTargets ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/prometheus:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['resource.attributes["url.scheme"] != nil and resource.attributes["server.port"] != nil']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^(host|k8s[.]cluster)[.]name$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/prometheus.host]
        - path: service::pipelines::metrics::processors
          add: [transform/prometheus]
    - name: prometheus.host
      when: "[[ .params.prometheusEnabled ]]"
      config:
        processors:
          resource/prometheus.host:
            attributes:
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, from_attribute: service.instance.id}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/prometheus.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/prometheus.host:
              receivers: [prometheus]
              processors: [resource/prometheus.host]
              exporters: [forward/prometheus.host]
    # nginx: Connection and request metrics of nginx.
    # From the catalogue entry nginx, tested end to end with a real collector.
    # Needs: A status page at the endpoint, such as: server { listen 127.0.0.1:8081; location =
    #   /status { stub_status; } }
    - name: nginx
      when: "[[ .params.nginxEnabled ]]"
      config:
        receivers:
          nginx:
            endpoint: "[[ .params.nginxEndpoint ]]"
            collection_interval: "[[ .params.nginxInterval ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/nginx:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/nginxreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port)$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/nginx.host]
        - path: service::pipelines::metrics::processors
          add: [transform/nginx]
    - name: nginx.host
      when: "[[ .params.nginxEnabled ]]"
      config:
        processors:
          resource/nginx.host:
            attributes:
              # The name and the port tell two servers on one host apart.
              - {key: service.name, action: upsert, value: "nginx"}
              - {key: scraped, action: upsert, value: "[[ .params.nginxEndpoint ]]"}
              - {key: scraped, action: extract, pattern: '^(?:\w+://)?[^/]*:(?P<scraped_port>\d+)(?:/|$)'}
              - {key: server.port, action: insert, from_attribute: scraped_port}
              - {key: scraped_port, action: delete}
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, value: "[[ .params.nginxEndpoint ]]"}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/nginx.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/nginx.host:
              receivers: [nginx]
              processors: [resource/nginx.host]
              exporters: [forward/nginx.host]
    # HAProxy: Session, request and error metrics of HAProxy's frontends and backends.
    # From the catalogue entry haproxy, neither run nor validated by a real collector.
    # Needs: A statistics page at the endpoint: a frontend with bind 127.0.0.1:8404, mode http,
    #   stats enable and stats uri /stats.
    - name: haproxy
      when: "[[ .params.haproxyEnabled ]]"
      config:
        receivers:
          haproxy:
            endpoint: "[[ .params.haproxyEndpoint ]]"
            collection_interval: "[[ .params.haproxyInterval ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/haproxy:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/haproxyreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port|haproxy[.](proxy|service)_name)$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/haproxy.host]
        - path: service::pipelines::metrics::processors
          add: [transform/haproxy]
    - name: haproxy.host
      when: "[[ .params.haproxyEnabled ]]"
      config:
        processors:
          resource/haproxy.host:
            attributes:
              # The name and the port tell two servers on one host apart.
              - {key: service.name, action: upsert, value: "haproxy"}
              - {key: scraped, action: upsert, value: "[[ .params.haproxyEndpoint ]]"}
              - {key: scraped, action: extract, pattern: '^(?:\w+://)?[^/]*:(?P<scraped_port>\d+)(?:/|$)'}
              - {key: server.port, action: insert, from_attribute: scraped_port}
              - {key: scraped_port, action: delete}
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, value: "[[ .params.haproxyEndpoint ]]"}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/haproxy.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/haproxy.host:
              receivers: [haproxy]
              processors: [resource/haproxy.host]
              exporters: [forward/haproxy.host]
    # PostgreSQL: Connection, transaction, table and replication metrics of PostgreSQL.
    # From the catalogue entry postgresql, neither run nor validated by a real collector.
    # Needs: A database user with the role pg_monitor: CREATE USER otel PASSWORD '...' IN ROLE
    #   pg_monitor
    # Needs: Its password in the host secret postgresql-password.
    - name: postgresql
      when: "[[ .params.postgresqlEnabled ]]"
      config:
        receivers:
          postgresql:
            endpoint: "[[ .params.postgresqlEndpoint ]]"
            username: "[[ .params.postgresqlUsername ]]"
            password: ${file:/etc/myriarch/collector-secrets/current/postgresql-password}
            databases: "[[ .params.postgresqlDatabases ]]"
            collection_interval: "[[ .params.postgresqlInterval ]]"
            tls:
              insecure: "[[ not .params.postgresqlTls ]]"
              # This receiver skips the verification by default.
              insecure_skip_verify: false
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/postgresql:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/postgresqlreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port|postgresql[.].+[.]name)$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/postgresql.host]
        - path: service::pipelines::metrics::processors
          add: [transform/postgresql]
    - name: postgresql.host
      when: "[[ .params.postgresqlEnabled ]]"
      config:
        processors:
          resource/postgresql.host:
            attributes:
              # The name and the port tell two servers on one host apart.
              - {key: service.name, action: upsert, value: "postgresql"}
              - {key: scraped, action: upsert, value: "[[ .params.postgresqlEndpoint ]]"}
              - {key: scraped, action: extract, pattern: '^(?:\w+://)?[^/]*:(?P<scraped_port>\d+)(?:/|$)'}
              - {key: server.port, action: insert, from_attribute: scraped_port}
              - {key: scraped_port, action: delete}
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, value: "[[ .params.postgresqlEndpoint ]]"}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/postgresql.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/postgresql.host:
              receivers: [postgresql]
              processors: [resource/postgresql.host]
              exporters: [forward/postgresql.host]
    # MySQL: Connection, query, lock and InnoDB metrics of MySQL or MariaDB.
    # From the catalogue entry mysql, neither run nor validated by a real collector.
    # Needs: A database user with PROCESS and REPLICATION CLIENT on *.*, and SELECT on
    #   performance_schema.*.
    # Needs: Its password in the variable MYSQL_PASSWORD.
    - name: mysql
      when: "[[ .params.mysqlEnabled ]]"
      config:
        receivers:
          mysql:
            endpoint: "[[ .params.mysqlEndpoint ]]"
            username: "[[ .params.mysqlUsername ]]"
            password: ${env:MYSQL_PASSWORD}
            collection_interval: "[[ .params.mysqlInterval ]]"
            tls:
              insecure: "[[ not .params.mysqlTls ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/mysql:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/mysqlreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port)$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/mysql.host]
        - path: service::pipelines::metrics::processors
          add: [transform/mysql]
    - name: mysql.host
      when: "[[ .params.mysqlEnabled ]]"
      config:
        processors:
          resource/mysql.host:
            attributes:
              # The name and the port tell two servers on one host apart.
              - {key: service.name, action: upsert, value: "mysql"}
              - {key: scraped, action: upsert, value: "[[ .params.mysqlEndpoint ]]"}
              - {key: scraped, action: extract, pattern: '^(?:\w+://)?[^/]*:(?P<scraped_port>\d+)(?:/|$)'}
              - {key: server.port, action: insert, from_attribute: scraped_port}
              - {key: scraped_port, action: delete}
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, value: "[[ .params.mysqlEndpoint ]]"}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/mysql.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/mysql.host:
              receivers: [mysql]
              processors: [resource/mysql.host]
              exporters: [forward/mysql.host]
    # Redis: Memory, client, command and keyspace metrics of Redis.
    # From the catalogue entry redis, neither run nor validated by a real collector.
    # Needs: With authentication, a user that may run INFO, and its password in the variable
    #   REDIS_PASSWORD.
    - name: redis
      when: "[[ .params.redisEnabled ]]"
      config:
        receivers:
          redis:
            endpoint: "[[ .params.redisEndpoint ]]"
            collection_interval: "[[ .params.redisInterval ]]"
            tls:
              insecure: "[[ not .params.redisTls ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/redis:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/redisreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^((host|k8s[.]cluster)[.]name|server[.]port)$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [forward/redis.host]
        - path: service::pipelines::metrics::processors
          add: [transform/redis]
    - name: redis.host
      when: "[[ .params.redisEnabled ]]"
      config:
        processors:
          resource/redis.host:
            attributes:
              # The name and the port tell two servers on one host apart.
              - {key: service.name, action: upsert, value: "redis"}
              - {key: scraped, action: upsert, value: "[[ .params.redisEndpoint ]]"}
              - {key: scraped, action: extract, pattern: '^(?:\w+://)?[^/]*:(?P<scraped_port>\d+)(?:/|$)'}
              - {key: server.port, action: insert, from_attribute: scraped_port}
              - {key: scraped_port, action: delete}
              # The host in the scraped address. With a loopback address or a socket, it is this host.
              - {key: scraped, action: upsert, value: "[[ .params.redisEndpoint ]]"}
              - key: scraped
                action: extract
                pattern: '(?i)^(?:\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\d]+|0\.0\.0\.0|\[::1?\])(?:[:/]|$)|\[?(?P<scraped>[\da-f]*:[\da-f:.]*\]|[^:/]*))'
              - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\]]+)'}
              - {key: host.name, action: insert, from_attribute: scraped_host}
              - {pattern: '^scraped(_host)?$', action: delete}
        connectors:
          forward/redis.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/redis.host:
              receivers: [redis]
              processors: [resource/redis.host]
              exporters: [forward/redis.host]
    - name: redis.login
      when: "[[ and .params.redisEnabled .params.redisLogin ]]"
      config:
        receivers:
          redis:
            username: "[[ .params.redisUsername ]]"
            password: ${env:REDIS_PASSWORD}
    # OTLP over gRPC: Sends to a gateway or backend that accepts OTLP over gRPC.
    # From the catalogue entry otlp-grpc (whenFull "drop"), tested end to end with a real
    #   collector.
    # Needs: If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as
    #   your longest outage. Without it, Prometheus rejects what arrives late through a second
    #   gateway, or after a collector restarts with a backlog.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable SECOND_AUTHORIZATION.
    - name: second
      when: "[[ .params.secondEnabled ]]"
      config:
        exporters:
          otlp_grpc/second:
            endpoint: "[[ .params.secondEndpoint ]]"
            tls:
              insecure: "[[ not .params.secondTls ]]"
            # Time for the largest request; one that times out is sent again.
            timeout: 10s
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.secondQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: "[[ div (mul .params.secondMaxRequestBytes 3) 4 ]]"
                max_size: "[[ .params.secondMaxRequestBytes ]]"
              num_consumers: "[[ .params.secondParallelRequests ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [forward/second.traces.export]
        - path: service::pipelines::metrics::exporters
          add: [forward/second.export]
        - path: service::pipelines::logs::exporters
          add: [forward/second.logs.export]
        - path: service::pipelines::logs::exporters
          add: [nop/keep-original]
    - name: second.export-traces
      when: "[[ .params.secondEnabled ]]"
      config:
        processors:
          # Discards the error of a full queue. Sources would otherwise pause, and repeat data
          # to the other exporters.
          batch/second.traces.export:
            timeout: 0s
        exporters:
          otlp_grpc/second:
            sending_queue: {block_on_overflow: false}
        connectors:
          forward/second.traces.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the traces unchanged.
            traces/second.export:
              receivers: [forward/second.traces.export]
              processors: [batch/second.traces.export]
              exporters: [otlp_grpc/second]
    - name: second.export
      when: "[[ .params.secondEnabled ]]"
      config:
        processors:
          # Discards the error of a full queue. Sources would otherwise pause, and repeat data
          # to the other exporters.
          batch/second.export:
            timeout: 0s
        exporters:
          otlp_grpc/second:
            sending_queue: {block_on_overflow: false}
        connectors:
          forward/second.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the metrics unchanged.
            metrics/second.export:
              receivers: [forward/second.export]
              processors: [batch/second.export]
              exporters: [otlp_grpc/second]
    - name: second.export-logs
      when: "[[ .params.secondEnabled ]]"
      config:
        processors:
          # Discards the error of a full queue. Sources would otherwise pause, and repeat data
          # to the other exporters.
          batch/second.logs.export:
            timeout: 0s
        exporters:
          # With this exporter, the collector copies the records for the pipeline below. Without it,
          # that pipeline can empty a request that a file receiver must retry for another exporter.
          nop/keep-original: {}
          otlp_grpc/second:
            sending_queue: {block_on_overflow: false}
        connectors:
          forward/second.logs.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the logs unchanged.
            logs/second.export:
              receivers: [forward/second.logs.export]
              processors: [batch/second.logs.export]
              exporters: [otlp_grpc/second]
    - name: second.login
      when: "[[ and .params.secondEnabled .params.secondLogin ]]"
      config:
        exporters:
          otlp_grpc/second:
            headers:
              Authorization: ${env:SECOND_AUTHORIZATION}
    # OTLP over HTTP: Sends to a gateway or backend that accepts OTLP over HTTP.
    # From the catalogue entry otlp-http (where "service.name=shop\u0028eu\u0029", minSeverity
    #   "ERROR"), tested end to end with a real collector.
    # Needs: For Prometheus itself: its flag --web.enable-otlp-receiver (before 3.0,
    #   --enable-feature=otlp-write-receiver), an endpoint that ends in /api/v1/otlp, and
    #   --pipeline metrics. Debian's package lacks this receiver.
    # Needs: If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as
    #   your longest outage. Without it, Prometheus rejects what arrives late through a second
    #   gateway, or after a collector restarts with a backlog.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable ERRORS_AUTHORIZATION.
    - name: errors
      when: "[[ .params.errorsEnabled ]]"
      config:
        exporters:
          otlp_http/errors:
            endpoint: "[[ .params.errorsEndpoint ]]"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.errorsQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: "[[ div (mul .params.errorsMaxRequestBytes 3) 4 ]]"
                max_size: "[[ .params.errorsMaxRequestBytes ]]"
              num_consumers: "[[ .params.errorsParallelRequests ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [forward/errors.logs.export]
        - path: service::pipelines::logs::exporters
          add: [nop/keep-original]
    - name: errors.export-logs
      when: "[[ .params.errorsEnabled ]]"
      config:
        processors:
          filter/errors.logs.export:
            error_mode: silent
            # A record that meets one of these conditions is left out.
            log_conditions:
              - log.severity_number < SEVERITY_NUMBER_ERROR
              - not (String(resource.attributes["service.name"]) == "shop\u0028eu\u0029" or String(log.attributes["service.name"]) == "shop\u0028eu\u0029" or IsMap(log.attributes["service"]) and String(log.attributes["service"]["name"]) == "shop\u0028eu\u0029" or IsMap(log.body) and String(log.body["service.name"]) == "shop\u0028eu\u0029" or IsMap(log.body) and IsMap(log.body["service"]) and String(log.body["service"]["name"]) == "shop\u0028eu\u0029")
        exporters:
          # With this exporter, the collector copies the records for the pipeline below. Without it,
          # that pipeline can empty a request that a file receiver must retry for another exporter.
          nop/keep-original: {}
        connectors:
          forward/errors.logs.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the logs unchanged.
            logs/errors.export:
              receivers: [forward/errors.logs.export]
              processors: [filter/errors.logs.export]
              exporters: [otlp_http/errors]
    - name: errors.login
      when: "[[ and .params.errorsEnabled .params.errorsLogin ]]"
      config:
        exporters:
          otlp_http/errors:
            headers:
              Authorization: ${env:ERRORS_AUTHORIZATION}
    # Prometheus remote write: Sends metrics to Prometheus, Mimir, Thanos or another remote
    #   write receiver.
    # From the catalogue entry prometheus-remote-write, tested end to end with a real collector.
    # Needs: For Prometheus itself, the flag --web.enable-remote-write-receiver.
    # Needs: Cumulative metrics; the exporter drops delta metrics.
    # Needs: A backend that is up at restarts of the collector. This exporter cannot use a
    #   persistent queue.
    # Needs: With two or more gateways: storage.tsdb.out_of_order_time_window in Prometheus, as
    #   long as your longest outage.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable PROMETHEUS_REMOTE_WRITE_AUTHORIZATION.
    - name: prometheus-remote-write
      when: "[[ .params.prometheusRemoteWriteEnabled ]]"
      config:
        exporters:
          prometheus_remote_write/prometheus-remote-write:
            endpoint: "[[ .params.prometheusRemoteWriteEndpoint ]]"
            # Prometheus rejects samples that are much older.
            retry_on_failure:
              max_elapsed_time: 1h
            # Keeps the series of two hosts apart, also for data without a host name. The chart's
            # gateways share a value, or a series would split when its sender connects to another one.
            external_labels:
              collector: '[[ if eq (attrOr "collector.workload" "") "gateway" ]]gateway[[ else ]][[ attrOr "host.name" "unknown" ]][[ end ]]'
      lists:
        - path: service::pipelines::metrics::exporters
          add: [forward/prometheus-remote-write.export]
    - name: prometheus-remote-write.export
      when: "[[ .params.prometheusRemoteWriteEnabled ]]"
      config:
        processors:
          # Does what the exporter's resource_constant_labels does, which 0.149 lacks.
          transform/prometheus-remote-write:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ["[[ str .params.prometheusRemoteWriteResourceLabels ]]"]
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_keys(datapoint.cache, [[ toJson .params.prometheusRemoteWriteLabels ]])
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
        connectors:
          forward/prometheus-remote-write.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the metrics unchanged.
            metrics/prometheus-remote-write.export:
              receivers: [forward/prometheus-remote-write.export]
              processors: [transform/prometheus-remote-write]
              exporters: [prometheus_remote_write/prometheus-remote-write]
    - name: prometheus-remote-write.login
      when: "[[ and .params.prometheusRemoteWriteEnabled .params.prometheusRemoteWriteLogin ]]"
      config:
        exporters:
          prometheus_remote_write/prometheus-remote-write:
            headers:
              Authorization: ${env:PROMETHEUS_REMOTE_WRITE_AUTHORIZATION}
    # VictoriaLogs: Sends logs to the OTLP endpoint of VictoriaLogs.
    # From the catalogue entry victorialogs (matches "status=\u005e5\u005cd\u007b1,2\u007d"),
    #   tested end to end with a real collector.
    # Needs: After a parser, the step extract-message. A record whose body is a map has no _msg,
    #   which a search for words reads.
    # Needs: With authentication, the whole Authorization header, such as "Basic ...", in the
    #   variable VICTORIALOGS_AUTHORIZATION.
    - name: victorialogs
      when: "[[ .params.victorialogsEnabled ]]"
      config:
        exporters:
          # The exporter appends /v1/logs.
          otlp_http/victorialogs:
            endpoint: "[[ .params.victorialogsEndpoint ]]"
            headers:
              AccountID: "[[ str .params.victorialogsAccountId ]]"
              ProjectID: "[[ str .params.victorialogsProjectId ]]"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.victorialogsQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.victorialogsMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [forward/victorialogs.logs.export]
        - path: service::pipelines::logs::exporters
          add: [nop/keep-original]
    - name: victorialogs.export-logs
      when: "[[ .params.victorialogsEnabled ]]"
      config:
        processors:
          filter/victorialogs.logs.export:
            error_mode: silent
            # A record that meets one of these conditions is left out.
            log_conditions:
              - not (IsMatch(resource.attributes["status"], "\u005e5\u005cd\u007b1\u002c2\u007d") or IsMatch(log.attributes["status"], "\u005e5\u005cd\u007b1\u002c2\u007d") or IsMap(log.body) and IsMatch(log.body["status"], "\u005e5\u005cd\u007b1\u002c2\u007d"))
        exporters:
          # With this exporter, the collector copies the records for the pipeline below. Without it,
          # that pipeline can empty a request that a file receiver must retry for another exporter.
          nop/keep-original: {}
        connectors:
          forward/victorialogs.logs.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the logs unchanged.
            logs/victorialogs.export:
              receivers: [forward/victorialogs.logs.export]
              processors: [filter/victorialogs.logs.export]
              exporters: [otlp_http/victorialogs]
    - name: victorialogs.login
      when: "[[ and .params.victorialogsEnabled .params.victorialogsLogin ]]"
      config:
        exporters:
          otlp_http/victorialogs:
            headers:
              Authorization: ${env:VICTORIALOGS_AUTHORIZATION}
    # Jaeger: Sends traces to the OTLP endpoint of Jaeger, over gRPC.
    # From the catalogue entry jaeger, tested end to end with a real collector.
    # Needs: Jaeger's OTLP receiver on an address that the hosts can reach, and a storage other
    #   than memory, which a restart of Jaeger empties.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable JAEGER_AUTHORIZATION.
    - name: jaeger
      when: "[[ .params.jaegerEnabled ]]"
      config:
        exporters:
          otlp_grpc/jaeger:
            endpoint: "[[ .params.jaegerEndpoint ]]"
            tls:
              insecure: "[[ not .params.jaegerTls ]]"
            # Time for the largest request; one that times out is sent again.
            timeout: 10s
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.jaegerQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.jaegerMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [otlp_grpc/jaeger]
    - name: jaeger.login
      when: "[[ and .params.jaegerEnabled .params.jaegerLogin ]]"
      config:
        exporters:
          otlp_grpc/jaeger:
            headers:
              Authorization: ${env:JAEGER_AUTHORIZATION}
    # Kafka: Writes OTLP protobuf messages to one Kafka topic per signal.
    # From the catalogue entry kafka, neither run nor validated by a real collector.
    # Needs: The three topics, or brokers that create topics on demand.
    # Needs: With SASL, the user's password in the variable KAFKA_PASSWORD.
    - name: kafka
      when: "[[ .params.kafkaEnabled ]]"
      config:
        exporters:
          kafka:
            brokers: "[[ .params.kafkaBrokers ]]"
            traces:
              topic: "[[ .params.kafkaTopicPrefix ]]spans"
            metrics:
              topic: "[[ .params.kafkaTopicPrefix ]]metrics"
            logs:
              topic: "[[ .params.kafkaTopicPrefix ]]logs"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.kafkaQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.kafkaMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [kafka]
        - path: service::pipelines::metrics::exporters
          add: [kafka]
        - path: service::pipelines::logs::exporters
          add: [kafka]
    - name: kafka.tls
      when: "[[ and .params.kafkaEnabled .params.kafkaTls ]]"
      config:
        exporters:
          kafka:
            # The exporter uses TLS only when this section is present.
            tls:
              insecure: false
    - name: kafka.sasl
      when: "[[ and .params.kafkaEnabled (ne .params.kafkaSasl \"none\") ]]"
      config:
        exporters:
          kafka:
            auth:
              sasl:
                mechanism: "[[ .params.kafkaSasl ]]"
                username: "[[ .params.kafkaUsername ]]"
                password: ${env:KAFKA_PASSWORD}
    # Grafana Cloud: Sends to the OTLP gateway of a Grafana Cloud stack.
    # From the catalogue entry grafana-cloud, validated by a real collector; no data was sent.
    # Needs: The endpoint, the instance ID and a token from the stack's OpenTelemetry card.
    # Needs: INSTANCE_ID:TOKEN, encoded as Base64 on one line, in the variable
    #   GRAFANA_CLOUD_CREDENTIALS.
    - name: grafana-cloud
      when: "[[ .params.grafanaCloudEnabled ]]"
      config:
        exporters:
          otlp_http/grafana-cloud:
            endpoint: "[[ .params.grafanaCloudEndpoint ]]"
            headers:
              Authorization: Basic ${env:GRAFANA_CLOUD_CREDENTIALS}
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.grafanaCloudQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: "[[ div (mul .params.grafanaCloudMaxRequestBytes 3) 4 ]]"
                max_size: "[[ .params.grafanaCloudMaxRequestBytes ]]"
              num_consumers: "[[ .params.grafanaCloudParallelRequests ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [otlp_http/grafana-cloud]
        - path: service::pipelines::metrics::exporters
          add: [otlp_http/grafana-cloud]
        - path: service::pipelines::logs::exporters
          add: [otlp_http/grafana-cloud]
    # Honeycomb: Sends to Honeycomb's OTLP endpoint.
    # From the catalogue entry honeycomb, validated by a real collector; no data was sent.
    # Needs: An ingest API key in the host secret honeycomb-api-key.
    # Needs: With Honeycomb Classic, also the header x-honeycomb-dataset in the exporter.
    - name: honeycomb
      when: "[[ .params.honeycombEnabled ]]"
      config:
        exporters:
          otlp_http/honeycomb:
            endpoint: "[[ .params.honeycombEndpoint ]]"
            headers:
              x-honeycomb-team: ${file:/etc/myriarch/collector-secrets/current/honeycomb-api-key}
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.honeycombQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.honeycombMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [otlp_http/honeycomb]
        - path: service::pipelines::metrics::exporters
          add: [otlp_http/honeycomb]
        - path: service::pipelines::logs::exporters
          add: [otlp_http/honeycomb]
    # New Relic: Sends to New Relic's OTLP endpoint.
    # From the catalogue entry new-relic, validated by a real collector; no data was sent.
    # Needs: The account's license key in the variable NEW_RELIC_LICENSE_KEY.
    - name: new-relic
      when: "[[ .params.newRelicEnabled ]]"
      config:
        exporters:
          otlp_http/new-relic:
            endpoint: "[[ .params.newRelicEndpoint ]]"
            headers:
              api-key: ${env:NEW_RELIC_LICENSE_KEY}
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.newRelicQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.newRelicMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [otlp_http/new-relic]
        - path: service::pipelines::metrics::exporters
          add: [otlp_http/new-relic]
        - path: service::pipelines::logs::exporters
          add: [otlp_http/new-relic]
    # Datadog: Sends to Datadog's OTLP intake, with counters and histograms as deltas.
    # From the catalogue entry datadog, run by a real collector against a mock, not against the
    #   vendor's service.
    # Needs: An API key in the variable DATADOG_API_KEY.
    # Needs: All points of a series through one collector, which computes the deltas. Two
    #   gateways behind one address count an increase twice, so run one, or add this entry to
    #   the agents.
    # Needs: For APM's service pages, also the span_metrics connector from Datadog's
    #   documentation.
    # Needs: For Datadog's host pages, the entry host-metrics with extended=true.
    - name: datadog
      when: "[[ .params.datadogEnabled ]]"
      config:
        exporters:
          otlp_http/datadog:
            endpoint: "[[ .params.datadogEndpoint ]]"
            headers:
              dd-api-key: ${env:DATADOG_API_KEY}
              # Keeps series apart that differ only in their resource.
              dd-otel-metric-config: '{"resource_attributes_as_tags": true}'
            compression: zstd
            compression_params: {level: 3}
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.datadogQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.datadogMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::traces::exporters
          add: [otlp_http/datadog]
        - path: service::pipelines::metrics::exporters
          add: [forward/datadog.export]
        - path: service::pipelines::logs::exporters
          add: [otlp_http/datadog]
    - name: datadog.export
      when: "[[ .params.datadogEnabled ]]"
      config:
        processors:
          # The intake rejects cumulative metrics.
          cumulative_to_delta/datadog:
            # Forgets a series that has ended.
            max_staleness: 1h
        connectors:
          forward/datadog.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the metrics unchanged.
            metrics/datadog.export:
              receivers: [forward/datadog.export]
              processors: [cumulative_to_delta/datadog]
              exporters: [otlp_http/datadog]
    # Splunk: Sends logs to the HTTP Event Collector (HEC) of Splunk Enterprise or Splunk Cloud
    #   Platform.
    # From the catalogue entry splunk, run by a real collector against a mock, not against the
    #   vendor's service.
    # Needs: A HEC token without indexer acknowledgment, which may write to the index, in the
    #   variable SPLUNK_TOKEN.
    # Needs: A certificate that the host trusts. For a private CA, set tls.ca_file in the
    #   exporter.
    - name: splunk
      when: "[[ .params.splunkEnabled ]]"
      config:
        exporters:
          splunk_hec/splunk:
            endpoint: "[[ .params.splunkEndpoint ]]"
            token: ${env:SPLUNK_TOKEN}
            index: "[[ .params.splunkIndex ]]"
            sourcetype: "[[ .params.splunkSourcetype ]]"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.splunkQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.splunkMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [splunk_hec/splunk]
    # Elasticsearch: Writes to the OpenTelemetry data streams of Elasticsearch, with the bulk
    #   API.
    # From the catalogue entry elasticsearch, neither run nor validated by a real collector.
    # Needs: Elasticsearch 8.16 or later. For Elastic Cloud's managed OTLP endpoint, use the
    #   entry otlp-http.
    # Needs: An encoded API key with auto_configure and create_doc on logs-*, metrics-* and
    #   traces-*, in the variable ELASTICSEARCH_API_KEY.
    # Needs: All points of a histogram through one collector, which computes the deltas. Two
    #   gateways behind one address count an increase twice, so run one, or add this entry to
    #   the agents.
    # Needs: A cluster that is back before the retries end. This exporter then drops the
    #   request, although its queue is on disk.
    - name: elasticsearch
      when: "[[ .params.elasticsearchEnabled ]]"
      config:
        exporters:
          elasticsearch:
            endpoint: "[[ .params.elasticsearchEndpoint ]]"
            api_key: ${env:ELASTICSEARCH_API_KEY}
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
              queue_size: "[[ mul .params.elasticsearchQueueMiB 1048576 ]]"
              batch: {sizer: bytes, flush_timeout: 5s, min_size: 1000000, max_size: 4000000}
      lists:
        - path: service::pipelines::traces::exporters
          add: [elasticsearch]
        - path: service::pipelines::metrics::exporters
          add: [forward/elasticsearch.export]
        - path: service::pipelines::logs::exporters
          add: [elasticsearch]
    - name: elasticsearch.export
      when: "[[ .params.elasticsearchEnabled ]]"
      config:
        processors:
          # The exporter drops cumulative histograms. Counters stay cumulative.
          cumulative_to_delta/elasticsearch:
            include:
              metric_types: [histogram, exponentialhistogram]
            # Forgets a series that has ended.
            max_staleness: 1h
        connectors:
          forward/elasticsearch.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the metrics unchanged.
            metrics/elasticsearch.export:
              receivers: [forward/elasticsearch.export]
              processors: [cumulative_to_delta/elasticsearch]
              exporters: [elasticsearch]
    # OpenSearch: Writes logs to daily indexes of OpenSearch. Its exporter loses data in an
    #   outage.
    # From the catalogue entry opensearch (inOutage "lose-data"), tested end to end with a real
    #   collector.
    # Needs: An index template for ss4o_logs-* with index.mapping.ignore_malformed. Without it,
    #   OpenSearch rejects each record with a masked value in a field that it knows as a number.
    # Needs: After a parser, the step extract-message. A body that is a map is stored as one
    #   text.
    # Needs: With authentication, the whole Authorization header, such as "Basic ...", in the
    #   variable OPENSEARCH_AUTHORIZATION.
    - name: opensearch
      when: "[[ .params.opensearchEnabled ]]"
      config:
        processors:
          # The exporter would date a record without a time, such as a line that did not parse, to 1970.
          transform/opensearch.logs.export:
            error_mode: silent
            log_statements:
              - context: log
                conditions: [log.time_unix_nano == 0]
                statements:
                  - set(log.time_unix_nano, log.observed_time_unix_nano)
                  - set(log.time, Now()) where log.time_unix_nano == 0
        exporters:
          opensearch:
            http:
              endpoint: "[[ .params.opensearchEndpoint ]]"
            dataset: "[[ .params.opensearchDataset ]]"
            namespace: "[[ .params.opensearchNamespace ]]"
            logs_index: "ss4o_logs-[[ .params.opensearchDataset ]]-[[ .params.opensearchNamespace ]]"
            logs_index_time_format: yyyy.MM.dd
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.opensearchQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.opensearchMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [forward/opensearch.logs.export]
        - path: service::pipelines::logs::exporters
          add: [nop/keep-original]
    - name: opensearch.export-logs
      when: "[[ .params.opensearchEnabled ]]"
      config:
        exporters:
          # With this exporter, the collector copies the records for the pipeline below. Without it,
          # that pipeline can empty a request that a file receiver must retry for another exporter.
          nop/keep-original: {}
        connectors:
          forward/opensearch.logs.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the logs unchanged.
            logs/opensearch.export:
              receivers: [forward/opensearch.logs.export]
              processors: [transform/opensearch.logs.export]
              exporters: [opensearch]
    - name: opensearch.login
      when: "[[ and .params.opensearchEnabled .params.opensearchLogin ]]"
      config:
        exporters:
          opensearch:
            http:
              headers:
                Authorization: ${env:OPENSEARCH_AUTHORIZATION}
    # Count logs into a metric: Counts matching log records in a cumulative counter, and still
    #   sends the logs.
    # From the catalogue entry count-logs (metric "log.debug", labels "http.route,level", then
    #   "drop", where "level=debug"), tested end to end with a real collector.
    # Needs: Labels with few values. Each combination is a series, for each resource.
    # Needs: All logs of a resource through one collector. The totals of two gateways would
    #   collide in one series.
    - name: debug
      when: "[[ .params.debugEnabled ]]"
      config:
        processors:
          # Keeps only the labels, as attributes, where the connector reads them.
          transform/debug.logs.export:
            error_mode: silent
            log_statements:
              - context: log
                statements:
                  - set(log.cache["http.route"], "")
                  - set(log.cache["level"], "")
                  - set(log.cache["http.route"], String(resource.attributes["http.route"])) where resource.attributes["http.route"] != nil
                  - set(log.cache["http.route"], String(log.attributes["http.route"])) where log.attributes["http.route"] != nil
                  - set(log.cache["http.route"], String(log.attributes["http"]["route"])) where IsMap(log.attributes["http"]) and log.attributes["http"]["route"] != nil
                  - set(log.cache["http.route"], String(log.body["http.route"])) where IsMap(log.body) and log.body["http.route"] != nil
                  - set(log.cache["http.route"], String(log.body["http"]["route"])) where IsMap(log.body) and IsMap(log.body["http"]) and log.body["http"]["route"] != nil
                  - set(log.cache["level"], String(resource.attributes["level"])) where resource.attributes["level"] != nil
                  - set(log.cache["level"], String(log.attributes["level"])) where log.attributes["level"] != nil
                  - set(log.cache["level"], String(log.body["level"])) where IsMap(log.body) and log.body["level"] != nil
                  - set(log.attributes, log.cache)
                  - truncate_all(log.attributes, 128)
                  - set(log.body, "")
                  # Points get the time of counting. With the records' times, late ones would be dropped.
                  - set(log.time_unix_nano, 0)
          # Also discards errors, so that a full queue for metrics does not stop or repeat the logs.
          batch/debug.logs.export:
            timeout: "[[ .params.debugInterval ]]"
          # Merges equal resources, so that a series has one point for each batch.
          groupbyattrs/debug.logs.export: {}
          # A conversion to deltas drops a first point that starts at its own time.
          transform/debug.export:
            error_mode: silent
            metric_statements:
              - set(datapoint.start_time_unix_nano, datapoint.time_unix_nano - 1000000)
          # Prometheus does not accept the connector's deltas.
          delta_to_cumulative/debug.export:
            max_stale: 1h
            max_streams: "[[ .params.debugMaxSeries ]]"
        connectors:
          count/debug.export:
            logs:
              log.debug:
                description: Number of log records.
                attributes: [{key: "http.route"}, {key: "level"}]
          forward/debug.export: {}
        service:
          pipelines:
            metrics/debug.export:
              receivers: [count/debug.export]
              processors: [transform/debug.export, delta_to_cumulative/debug.export]
              exporters: [forward/debug.export]
      lists:
        - path: service::pipelines::logs::exporters
          add: [forward/debug.logs.export]
        - path: service::pipelines::logs::exporters
          add: [nop/keep-original]
        - path: service::pipelines::metrics::receivers
          add: [forward/debug.export]
    - name: debug.export-logs
      when: "[[ .params.debugEnabled ]]"
      config:
        processors:
          filter/debug.logs.export:
            error_mode: silent
            # A record that meets one of these conditions is left out.
            log_conditions:
              - not (String(resource.attributes["level"]) == "debug" or String(log.attributes["level"]) == "debug" or IsMap(log.body) and String(log.body["level"]) == "debug")
        exporters:
          # With this exporter, the collector copies the records for the pipeline below. Without it,
          # that pipeline can empty a request that a file receiver must retry for another exporter.
          nop/keep-original: {}
        connectors:
          forward/debug.logs.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the logs unchanged.
            logs/debug.export:
              receivers: [forward/debug.logs.export]
              processors: [filter/debug.logs.export, transform/debug.logs.export, batch/debug.logs.export, groupbyattrs/debug.logs.export]
              exporters: [count/debug.export]
    - name: debug.after
      when: "[[ .params.debugEnabled ]]"
      config:
        processors:
          filter/debug.after.export:
            error_mode: silent
            # Drops the records that were counted.
            log_conditions:
              - (String(resource.attributes["level"]) == "debug" or String(log.attributes["level"]) == "debug" or IsMap(log.body) and String(log.body["level"]) == "debug")
        connectors:
          forward/debug.after.export: {}
        service:
          pipelines:
            # The destinations are here, so that the counter gets what this pipeline drops.
            logs/debug.after.export:
              receivers: [forward/debug.after.export]
              processors: [filter/debug.after.export]
              exporters: [nop/keep-original]
      lists:
        - path: service::pipelines::logs::exporters
          add: [forward/debug.after.export]
    - name: debug.after-2
      when: "[[ .params.debugEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [otlp_grpc]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [otlp_grpc]
    - name: debug.after-3
      when: "[[ and .params.debugEnabled .params.secondEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [forward/second.logs.export]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [forward/second.logs.export]
    - name: debug.after-4
      when: "[[ and .params.debugEnabled .params.errorsEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [forward/errors.logs.export]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [forward/errors.logs.export]
    - name: debug.after-5
      when: "[[ and .params.debugEnabled .params.victorialogsEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [forward/victorialogs.logs.export]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [forward/victorialogs.logs.export]
    - name: debug.after-6
      when: "[[ and .params.debugEnabled .params.kafkaEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [kafka]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [kafka]
    - name: debug.after-7
      when: "[[ and .params.debugEnabled .params.grafanaCloudEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [otlp_http/grafana-cloud]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [otlp_http/grafana-cloud]
    - name: debug.after-8
      when: "[[ and .params.debugEnabled .params.honeycombEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [otlp_http/honeycomb]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [otlp_http/honeycomb]
    - name: debug.after-9
      when: "[[ and .params.debugEnabled .params.newRelicEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [otlp_http/new-relic]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [otlp_http/new-relic]
    - name: debug.after-10
      when: "[[ and .params.debugEnabled .params.datadogEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [otlp_http/datadog]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [otlp_http/datadog]
    - name: debug.after-11
      when: "[[ and .params.debugEnabled .params.splunkEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [splunk_hec/splunk]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [splunk_hec/splunk]
    - name: debug.after-12
      when: "[[ and .params.debugEnabled .params.elasticsearchEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [elasticsearch]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [elasticsearch]
    - name: debug.after-13
      when: "[[ and .params.debugEnabled .params.opensearchEnabled ]]"
      lists:
        - path: service::pipelines::logs::exporters
          remove: [forward/opensearch.logs.export]
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [forward/opensearch.logs.export]
    # Amazon S3: Archives compressed OTLP JSON in a bucket of S3 or of a compatible store.
    #   Tested with SeaweedFS.
    # From the catalogue entry s3, tested end to end with a real collector.
    # Needs: The permission s3:PutObject on the bucket, from a role of the host or pod, or from
    #   AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the collector's environment.
    # Needs: A collector whose awss3 exporter has retry_on_failure, such as 0.164.
    # Needs: Beside another destination, whenFull=drop, unless the archive must be complete. The
    #   exporter retries every error, so a lost permission fills its queue and then stops the
    #   other destination too.
    - name: s3
      when: "[[ .params.s3Enabled ]]"
      config:
        exporters:
          awss3/s3:
            marshaler: otlp_json
            s3uploader:
              s3_bucket: "[[ .params.s3Bucket ]]"
              region: "[[ .params.s3Region ]]"
              s3_prefix: "[[ .params.s3Prefix ]]"
              s3_partition_timezone: UTC
              endpoint: "[[ .params.s3Endpoint ]]"
              s3_force_path_style: '[[ ne .params.s3Endpoint "" ]]'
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
              queue_size: "[[ mul .params.s3QueueMiB 1048576 ]]"
              batch: {sizer: bytes, flush_timeout: "[[ .params.s3Interval ]]", min_size: 3000000, max_size: 4000000}
    # The same for parts of the blueprint that only some agents get.
    - name: s3.2
      when: "[[ and .params.s3Enabled .params.debugEnabled ]]"
      lists:
        - path: service::pipelines::logs/debug.after.export::exporters
          add: [awss3/s3]
