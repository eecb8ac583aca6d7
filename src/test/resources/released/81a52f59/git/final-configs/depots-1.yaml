connectors:
  forward/shop.host: {}
exporters:
  nop/copy-for-retry: {}
  otlp_grpc:
    endpoint: gateway.example.com:4317
  otlp_http/loki:
    endpoint: https://loki.example.com/otlp
    retry_on_failure:
      max_elapsed_time: 0s
    sending_queue:
      batch:
        flush_timeout: 1s
        max_size: 2000000
        min_size: 262144
        sizer: bytes
      queue_size: 268435456
      sizer: bytes
      storage: file_storage/state
extensions:
  file_storage/state:
    create_directory: true
    directory: ${env:MYRIARCH_STATE_DIRECTORY:-collector-state}
    recreate: true
processors:
  batch:
    send_batch_size: 100
    timeout: 5s
  resource/shop.host:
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
receivers:
  file_log/shop:
    exclude:
      - '**/*.{gz,bz2,xz,zst,lz4,zip}'
      - '**\*.{gz,zip}'
    include:
      - /var/log/shop/*.log
    include_file_path: true
    retry_on_failure:
      enabled: true
      max_elapsed_time: 0s
    start_at: end
    storage: file_storage/state
  otlp:
    protocols:
      grpc:
        endpoint: 127.0.0.1:4317
service:
  extensions:
    - file_storage/state
  pipelines:
    logs:
      exporters:
        - otlp_grpc
        - otlp_http/loki
      processors:
        - batch
      receivers:
        - otlp
        - forward/shop.host
    logs/copy-for-retry:
      exporters:
        - nop/copy-for-retry
      receivers:
        - file_log/shop
    logs/shop.host:
      exporters:
        - forward/shop.host
      processors:
        - resource/shop.host
      receivers:
        - file_log/shop
