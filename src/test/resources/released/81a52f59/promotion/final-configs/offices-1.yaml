exporters:
  otlp_grpc:
    endpoint: gateway.example.com:4317
processors:
  batch:
    send_batch_size: 201
    timeout: 5s
  resource:
    attributes:
      - action: upsert
        key: team
        value: test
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
        - resource
        - batch
      receivers:
        - otlp
