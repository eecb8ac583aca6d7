connectors:
  forward/myriarch.contents: {}
  forward/myriarch.contents.sample: {}
  forward/otlp: {}
exporters:
  nop/myriarch.contents: {}
  otlp_grpc/gateway:
    endpoint: gateway.example.com:4317
    retry_on_failure:
      max_elapsed_time: 0s
    sending_queue:
      batch:
        flush_timeout: 5s
        max_size: 4000000
        min_size: 3000000
        sizer: bytes
      num_consumers: 1
      queue_size: 268435456
      sizer: bytes
      storage: file_storage/state
    timeout: 10s
    tls:
      insecure: false
extensions:
  file_storage/state:
    create_directory: true
    directory: ${env:MYRIARCH_STATE_DIRECTORY:-collector-state}
    recreate: true
processors:
  filter/myriarch.contents:
    error_mode: silent
    log_conditions:
      - conditions:
          - log.severity_text != nil and UUID() >= "ffffffff"
  filter/myriarch.contents.error:
    error_mode: silent
    log_conditions:
      - conditions:
          - log.severity_number >= SEVERITY_NUMBER_ERROR
  filter/myriarch.contents.host_bit_0:
    error_mode: silent
    log_conditions:
      - conditions:
          - Substring(SHA256(Concat([resource.attributes["host.name"]], " ")), 0, 1) < "8"
  filter/myriarch.contents.host_bit_1:
    error_mode: silent
    log_conditions:
      - conditions:
          - Substring(SHA256(Concat([resource.attributes["host.name"]], " ")), 1, 1) < "8"
  filter/myriarch.contents.host_bit_2:
    error_mode: silent
    log_conditions:
      - conditions:
          - Substring(SHA256(Concat([resource.attributes["host.name"]], " ")), 2, 1) < "8"
  filter/myriarch.contents.masked:
    error_mode: silent
    log_conditions:
      - conditions:
          - Index(Concat([log.attributes, log.body], " "), "****") >= 0
  filter/myriarch.contents.no_host:
    error_mode: silent
    log_conditions:
      - conditions:
          - resource.attributes["host.name"] == nil
  filter/myriarch.contents.no_service:
    error_mode: silent
    log_conditions:
      - conditions:
          - resource.attributes["service.name"] == nil
  filter/myriarch.contents.no_severity:
    error_mode: silent
    log_conditions:
      - conditions:
          - log.severity_number == 0
  filter/myriarch.contents.no_time:
    error_mode: silent
    log_conditions:
      - conditions:
          - log.time_unix_nano == 0
  filter/myriarch.contents.service_bit_0:
    error_mode: silent
    log_conditions:
      - conditions:
          - Substring(SHA256(Concat([resource.attributes["service.name"]], " ")), 0, 1) < "8"
  filter/myriarch.contents.service_bit_1:
    error_mode: silent
    log_conditions:
      - conditions:
          - Substring(SHA256(Concat([resource.attributes["service.name"]], " ")), 1, 1) < "8"
  filter/myriarch.contents.service_bit_2:
    error_mode: silent
    log_conditions:
      - conditions:
          - Substring(SHA256(Concat([resource.attributes["service.name"]], " ")), 2, 1) < "8"
  filter/myriarch.contents.text_body:
    error_mode: silent
    log_conditions:
      - conditions:
          - IsString(log.body)
  filter/myriarch.contents.time_off:
    error_mode: silent
    log_conditions:
      - conditions:
          - log.time_unix_nano != 0 and (log.time_unix_nano > UnixNano(Now()) + 600000000000 or (log.observed_time_unix_nano != 0 and log.time_unix_nano < log.observed_time_unix_nano - 600000000000) or (log.observed_time_unix_nano == 0 and log.time_unix_nano < UnixNano(Now()) - 600000000000))
  memory_limiter:
    check_interval: 1s
    limit_percentage: 50
    spike_limit_percentage: 12
  resource/environment:
    attributes:
      - action: upsert
        key: deployment.environment.name
        value: unknown
  resource/host:
    attributes:
      - action: upsert
        key: own_host
        value: ${env:K8S_NODE_NAME:-${file:/proc/sys/kernel/hostname}}
      - action: extract
        key: own_host
        pattern: (?P<own_host>\S+)
      - action: insert
        from_attribute: own_host
        key: host.name
      - action: delete
        key: own_host
  transform/hostmetrics:
    error_mode: ignore
    metric_statements:
      - conditions:
          - IsMatch(scope.name, "/hostmetricsreceiver/.+$")
        context: datapoint
        statements:
          - merge_maps(datapoint.cache, resource.attributes, "upsert")
          - keep_matching_keys(datapoint.cache, "^(host|k8s[.](cluster|node))[.]name$")
          - merge_maps(datapoint.attributes, datapoint.cache, "insert")
  transform/instance:
    error_mode: ignore
    metric_statements:
      - conditions:
          - resource.attributes["service.instance.id"] == nil
        context: resource
        statements:
          - set(resource.attributes["service.instance.id"], resource.attributes["host.name"])
receivers:
  hostmetrics:
    collection_interval: 30s
    scrapers:
      cpu: {}
      disk: {}
      filesystem:
        exclude_fs_types:
          fs_types:
            - autofs
            - proc
            - sysfs
            - tmpfs
            - devtmpfs
            - overlay
            - squashfs
            - tracefs
          match_type: strict
      load: {}
      memory: {}
      network: {}
  otlp:
    protocols:
      grpc:
        endpoint: 127.0.0.1:${env:OTLP_GRPC_PORT:-4317}
      http:
        endpoint: 127.0.0.1:${env:OTLP_HTTP_PORT:-4318}
service:
  extensions:
    - file_storage/state
  pipelines:
    logs:
      exporters:
        - otlp_grpc/gateway
        - forward/myriarch.contents
      processors:
        - resource/host
        - resource/environment
      receivers:
        - forward/otlp
    logs/myriarch.contents:
      exporters:
        - forward/myriarch.contents.sample
      processors:
        - filter/myriarch.contents
      receivers:
        - forward/myriarch.contents
    logs/myriarch.contents.error:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.error
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.host_bit_0:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.host_bit_0
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.host_bit_1:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.host_bit_1
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.host_bit_2:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.host_bit_2
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.keep-original:
      exporters:
        - nop/myriarch.contents
      receivers:
        - forward/myriarch.contents
    logs/myriarch.contents.masked:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.masked
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.no_host:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.no_host
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.no_service:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.no_service
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.no_severity:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.no_severity
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.no_time:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.no_time
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.service_bit_0:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.service_bit_0
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.service_bit_1:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.service_bit_1
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.service_bit_2:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.service_bit_2
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.text_body:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.text_body
      receivers:
        - forward/myriarch.contents.sample
    logs/myriarch.contents.time_off:
      exporters:
        - nop/myriarch.contents
      processors:
        - filter/myriarch.contents.time_off
      receivers:
        - forward/myriarch.contents.sample
    logs/otlp:
      exporters:
        - forward/otlp
      processors:
        - memory_limiter
      receivers:
        - otlp
    metrics:
      exporters:
        - otlp_grpc/gateway
      processors:
        - memory_limiter
        - resource/host
        - resource/environment
        - transform/instance
        - transform/hostmetrics
      receivers:
        - otlp
        - hostmetrics
    traces:
      exporters:
        - otlp_grpc/gateway
      processors:
        - memory_limiter
        - resource/host
        - resource/environment
      receivers:
        - otlp
  telemetry:
    logs:
      level: info
      processors:
        - batch:
            export_timeout: 2000
            exporter:
              otlp:
                certificate: ${env:MYRIARCH_CA_FILE:-null}
                compression: gzip
                endpoint: https://myriarch.invalid/otlp/v1/logs
                headers:
                  - name: Authorization
                    value: Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}
                protocol: http/protobuf
                timeout: 2000
            max_export_batch_size: 256
            max_queue_size: 256
            schedule_delay: 5000
    metrics:
      level: basic
      readers:
        - periodic:
            exporter:
              otlp:
                certificate: ${env:MYRIARCH_CA_FILE:-null}
                compression: gzip
                endpoint: https://myriarch.invalid/otlp/v1/metrics
                headers:
                  - name: Authorization
                    value: Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}
                protocol: http/protobuf
                timeout: 3000
            interval: 10000
            timeout: 3000
