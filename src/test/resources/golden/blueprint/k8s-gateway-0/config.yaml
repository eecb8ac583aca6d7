connectors:
  forward/myriarch.contents: {}
  forward/myriarch.contents.sample: {}
  forward/otlp: {}
exporters:
  nop/myriarch.contents: {}
  otlp_http/backend:
    endpoint: https://backend.example.com:4318
    headers:
      Authorization: Bearer ${env:BACKEND_TOKEN}
    retry_on_failure:
      max_elapsed_time: 0s
    sending_queue:
      batch:
        flush_timeout: 5s
        max_size: 4000000
        min_size: 1048576
        sizer: bytes
      queue_size: 134217728
      sizer: bytes
      storage: file_storage/state
extensions:
  file_storage/state:
    create_directory: true
    directory: ${env:MYRIARCH_STATE_DIRECTORY:-collector-state}
    recreate: true
  health_check:
    endpoint: '[${env:POD_IP:-127.0.0.1}]:13133'
processors:
  filter/myriarch.contents:
    error_mode: silent
    log_conditions:
      - conditions:
          - log.severity_text != nil and UUID() >= "19999999"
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
  k8s_attributes:
    extract:
      metadata:
        - k8s.namespace.name
        - k8s.pod.name
        - k8s.deployment.name
        - k8s.node.name
  memory_limiter:
    check_interval: 1s
    limit_percentage: 75
    spike_limit_percentage: 18
  resource/environment:
    attributes:
      - action: insert
        key: deployment.environment.name
        value: prod
  transform/passwords:
    error_mode: ignore
    log_statements:
      - replace_pattern(log.body, "(?i)password=[^\\s&]+", "password=***") where IsString(log.body)
      - delete_matching_keys(log.attributes, "(?i)password")
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: '[${env:POD_IP:-127.0.0.1}]:4317'
      http:
        endpoint: '[${env:POD_IP:-127.0.0.1}]:4318'
service:
  extensions:
    - file_storage/state
    - health_check
  pipelines:
    logs:
      exporters:
        - otlp_http/backend
        - forward/myriarch.contents
      processors:
        - k8s_attributes
        - resource/environment
        - transform/passwords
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
        - otlp_http/backend
      processors:
        - memory_limiter
        - k8s_attributes
        - resource/environment
      receivers:
        - otlp
    traces:
      exporters:
        - otlp_http/backend
      processors:
        - memory_limiter
        - k8s_attributes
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
