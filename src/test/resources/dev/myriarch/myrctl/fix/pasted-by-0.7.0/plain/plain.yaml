apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: plain
spec:
  parameters:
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
      default: false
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
      default: ""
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
    - name: otlpHttpEnabled
      type: bool
      description: Whether the fragment otlp-http applies.
      default: true
    - name: otlpHttpEndpoint
      type: string
      description: Base URL, without /v1/traces or the like.
      default: https://otlp.example.com
      pattern: (https?://|\$\{)\S+
    - name: otlpHttpLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: otlpHttpQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: otlpHttpMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: otlpHttpParallelRequests
      type: int
      description: Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.
      default: 1
      min: 1
    - name: countLogsEnabled
      type: bool
      description: Whether the fragment count-logs applies.
      default: true
    - name: countLogsInterval
      type: duration
      description: Longest time between a record and its data point.
      default: 10s
    - name: countLogsMaxSeries
      type: int
      description: Most series that one collector keeps.
      default: 10000
      min: 1
  config:
    receivers:
      otlp: {protocols: {grpc: {}}}
    exporters:
      debug: {}
    service:
      pipelines:
        logs: {receivers: [otlp], exporters: [debug]}
        metrics: {receivers: [otlp], exporters: [debug]}
        traces: {receivers: [otlp], exporters: [debug]}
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
          hostmetrics/host-metrics:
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
          add: [forward/host-metrics.host]
        - path: service::pipelines::metrics::processors
          add: [transform/host-metrics]
    - name: host-metrics.host
      when: "[[ .params.hostMetricsEnabled ]]"
      config:
        processors:
          resource/host-metrics.host:
            attributes:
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
        connectors:
          forward/host-metrics.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/host-metrics.host:
              receivers: [hostmetrics/host-metrics]
              processors: [resource/host-metrics.host]
              exporters: [forward/host-metrics.host]
    - name: host-metrics.network
      when: "[[ and .params.hostMetricsEnabled .params.hostMetricsNetwork ]]"
      config:
        receivers:
          hostmetrics/host-metrics:
            scrapers:
              network: {}
    - name: host-metrics.container
      when: "[[ and .params.hostMetricsEnabled (ne .params.hostMetricsRootPath \"\") ]]"
      config:
        receivers:
          hostmetrics/host-metrics:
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
          hostmetrics/host-metrics:
            scrapers:
              cpu:
                metrics: {system.cpu.utilization: {enabled: true}}
              filesystem:
                metrics: {system.filesystem.utilization: {enabled: true}}
              paging:
                metrics: {system.paging.utilization: {enabled: true}}
              processes: {}
    # Log files: Follows log files, one record per line.
    # From the catalogue entry log-files, tested end to end with a real collector.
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
            include_file_path: true
            # Keeps the read position across restarts.
            storage: file_storage/state
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [forward/log-files.host]
    - name: log-files.host
      when: "[[ .params.logFilesEnabled ]]"
      config:
        processors:
          resource/log-files.host:
            attributes:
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
        connectors:
          forward/log-files.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            logs/log-files.host:
              receivers: [file_log/log-files]
              processors: [resource/log-files.host]
              exporters: [forward/log-files.host]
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
    - name: log-files.state
      when: "[[ and .params.logFilesEnabled (eq .params.logFilesStateDirectory \"\") ]]"
      config:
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
      lists:
        - path: service::extensions
          add: [file_storage/state]
    # No destination, and in no pipeline here. It gives processors a copy of each batch of log lines, so
    # that a receiver's retry sends the original lines.
    - name: copy-for-retry
      config:
        exporters:
          nop/copy-for-retry: {}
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
        connectors:
          forward/prometheus.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            metrics/prometheus.host:
              receivers: [prometheus]
              processors: [resource/prometheus.host]
              exporters: [forward/prometheus.host]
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
    # OTLP over HTTP: Sends to a gateway or backend that accepts OTLP over HTTP.
    # From the catalogue entry otlp-http, tested end to end with a real collector.
    # Needs: For Prometheus itself: its flag --web.enable-otlp-receiver (before 3.0,
    #   --enable-feature=otlp-write-receiver), an endpoint that ends in /api/v1/otlp, and
    #   --pipeline metrics. Debian's package lacks this receiver.
    # Needs: If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as
    #   your longest outage. Without it, Prometheus rejects what arrives late through a second
    #   gateway, or after a collector restarts with a backlog.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable OTLP_HTTP_AUTHORIZATION.
    - name: otlp-http
      when: "[[ .params.otlpHttpEnabled ]]"
      config:
        exporters:
          otlp_http/otlp-http:
            endpoint: "[[ .params.otlpHttpEndpoint ]]"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.otlpHttpQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: "[[ div (mul .params.otlpHttpMaxRequestBytes 3) 4 ]]"
                max_size: "[[ .params.otlpHttpMaxRequestBytes ]]"
              num_consumers: "[[ .params.otlpHttpParallelRequests ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [otlp_http/otlp-http]
        - path: service::pipelines::metrics::exporters
          add: [otlp_http/otlp-http]
        - path: service::pipelines::traces::exporters
          add: [otlp_http/otlp-http]
    - name: otlp-http.login
      when: "[[ and .params.otlpHttpEnabled .params.otlpHttpLogin ]]"
      config:
        exporters:
          otlp_http/otlp-http:
            headers:
              Authorization: ${env:OTLP_HTTP_AUTHORIZATION}
    - name: otlp-http.state
      when: "[[ .params.otlpHttpEnabled ]]"
      config:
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
      lists:
        - path: service::extensions
          add: [file_storage/state]
    # Count logs into a metric: Counts matching log records in a cumulative counter, and still
    #   sends the logs.
    # From the catalogue entry count-logs (metric "log.errors", minSeverity "ERROR"), tested end
    #   to end with a real collector.
    # Needs: Labels with few values. Each combination is a series, for each resource.
    # Needs: All logs of a resource through one collector. The totals of two gateways would
    #   collide in one series.
    - name: count-logs
      when: "[[ .params.countLogsEnabled ]]"
      config:
        processors:
          # Keeps only the labels, as attributes, where the connector reads them.
          transform/count-logs.logs.export:
            error_mode: silent
            log_statements:
              - context: log
                statements:
                  - set(log.attributes, log.cache)
                  - truncate_all(log.attributes, 128)
                  - set(log.body, "")
                  # Points get the time of counting. With the records' times, late ones would be dropped.
                  - set(log.time_unix_nano, 0)
          # Also discards errors, so that a full queue for metrics does not stop or repeat the logs.
          batch/count-logs.logs.export:
            timeout: "[[ .params.countLogsInterval ]]"
          # Merges equal resources, so that a series has one point for each batch.
          groupbyattrs/count-logs.logs.export: {}
          # A conversion to deltas drops a first point that starts at its own time.
          transform/count-logs.export:
            error_mode: silent
            metric_statements:
              - set(datapoint.start_time_unix_nano, datapoint.time_unix_nano - 1000000)
          # Prometheus does not accept the connector's deltas.
          deltatocumulative/count-logs.export:
            max_stale: 1h
            max_streams: "[[ .params.countLogsMaxSeries ]]"
        connectors:
          count/count-logs.export:
            logs:
              log.errors:
                description: Number of log records.
                attributes: []
          forward/count-logs.export: {}
        service:
          pipelines:
            metrics/count-logs.export:
              receivers: [count/count-logs.export]
              processors: [transform/count-logs.export, deltatocumulative/count-logs.export]
              exporters: [forward/count-logs.export]
      lists:
        - path: service::pipelines::logs::exporters
          add: [forward/count-logs.logs.export]
        - path: service::pipelines::logs::exporters
          add: [nop/keep-original]
        - path: service::pipelines::metrics::receivers
          add: [forward/count-logs.export]
    - name: count-logs.export-logs
      when: "[[ .params.countLogsEnabled ]]"
      config:
        processors:
          filter/count-logs.logs.export:
            error_mode: silent
            # A record that meets one of these conditions is left out.
            log_conditions:
              - log.severity_number < SEVERITY_NUMBER_ERROR
        exporters:
          # With this exporter, the collector copies the records for the pipeline below. Without it,
          # that pipeline can empty a request that a file receiver must retry for another exporter.
          nop/keep-original: {}
        connectors:
          forward/count-logs.logs.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the logs unchanged.
            logs/count-logs.export:
              receivers: [forward/count-logs.logs.export]
              processors: [filter/count-logs.logs.export, transform/count-logs.logs.export, batch/count-logs.logs.export, groupbyattrs/count-logs.logs.export]
              exporters: [count/count-logs.export]
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: plain
spec:
  selector:
    matchAttributes: {os.type: linux}
  blueprint: plain
