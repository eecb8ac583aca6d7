exporters:
  otlp_grpc:
    endpoint: gateway.example.com:4317
    tls:
      insecure: false
processors:
  batch:
    timeout: 1s
  memory_limiter:
    check_interval: 1s
    limit_percentage: 40
    spike_limit_percentage: 10
  resource:
    attributes:
      - action: upsert
        key: origin
        value: 'kiosks-1 in Zürich: "Süd"'
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: 127.0.0.1:4317
service:
  pipelines:
    logs:
      exporters:
        - otlp_grpc
      processors:
        - memory_limiter
        - resource
        - batch
      receivers:
        - otlp
