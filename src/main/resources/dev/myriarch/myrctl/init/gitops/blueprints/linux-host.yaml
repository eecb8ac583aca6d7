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
