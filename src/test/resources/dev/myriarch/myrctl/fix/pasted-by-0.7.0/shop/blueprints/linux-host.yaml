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
    - name: shopEnabled
      type: bool
      description: Whether the fragment shop applies.
      default: true
    - name: shopInclude
      type: list
      description: Glob patterns of the files to follow.
      default: [/var/log/shop/*.log]
    - name: shopExclude
      type: list
      description: Glob patterns of files to skip, for the whole path, such as **/debug.log.
      default: []
    - name: shopArchives
      type: list
      description: Compressed files, which are skipped too. Windows needs the backslash.
      default: ['**/*.{gz,bz2,xz,zst,lz4,zip}', '**\*.{gz,zip}']
    - name: shopStartAt
      type: string
      description: Where to start in files that exist at the first start.
      default: end
      enum: [end, beginning]
    - name: shopStateDirectory
      type: string
      description: Directory for the read positions; empty for the shared state directory.
      default: ""
    - name: lokiEnabled
      type: bool
      description: Whether the fragment loki applies.
      default: true
    - name: lokiEndpoint
      type: string
      description: URL of Loki, ending in /otlp.
      default: https://loki.example.com/otlp
      pattern: https?://\S+/otlp|\$\{\S+
    - name: lokiTenant
      type: string
      description: Tenant ID of a multi-tenant Loki; empty for none.
      default: ""
    - name: lokiLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: lokiQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: lokiMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 2000000
      min: 262144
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
    # Log files: Follows log files, one record per line.
    # From the catalogue entry log-files, tested end to end with a real collector.
    # Needs: Read access to the files for the collector's user. On Debian and Ubuntu, the group
    #   adm can read most of /var/log. The collector chart mounts the node's directories that
    #   hostFolders lists.
    - name: shop
      when: "[[ .params.shopEnabled ]]"
      config:
        receivers:
          file_log/shop:
            include: "[[ .params.shopInclude ]]"
            exclude: "[[ concat .params.shopExclude .params.shopArchives ]]"
            start_at: "[[ .params.shopStartAt ]]"
            include_file_path: true
            # Keeps the read position across restarts.
            storage: file_storage/state
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [file_log/shop]
    - name: shop.directory
      when: "[[ and .params.shopEnabled (ne .params.shopStateDirectory \"\") ]]"
      config:
        extensions:
          file_storage/shop:
            directory: "[[ .params.shopStateDirectory ]]"
            create_directory: true
        receivers:
          file_log/shop:
            storage: file_storage/shop
      lists:
        - path: service::extensions
          add: [file_storage/shop]
    # Loki: Sends logs to the OTLP endpoint of Grafana Loki.
    # From the catalogue entry loki, validated by a real collector; no data was sent.
    # Needs: Loki 3.0 or later, with allow_structured_metadata left on.
    # Needs: With authentication, the whole Authorization header, such as "Basic ...", in the
    #   variable LOKI_AUTHORIZATION.
    - name: loki
      when: "[[ .params.lokiEnabled ]]"
      config:
        exporters:
          # The exporter appends /v1/logs.
          otlp_http/loki:
            endpoint: "[[ .params.lokiEndpoint ]]"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.lokiQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.lokiMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [otlp_http/loki]
    - name: loki.tenant
      when: "[[ and .params.lokiEnabled (ne .params.lokiTenant \"\") ]]"
      config:
        exporters:
          otlp_http/loki:
            headers:
              X-Scope-OrgID: "[[ .params.lokiTenant ]]"
    - name: loki.login
      when: "[[ and .params.lokiEnabled .params.lokiLogin ]]"
      config:
        exporters:
          otlp_http/loki:
            headers:
              Authorization: ${env:LOKI_AUTHORIZATION}
