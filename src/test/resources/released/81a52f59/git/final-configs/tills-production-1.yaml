exporters:
  otlp_grpc:
    endpoint: tills-1.example.com:4317
processors:
  batch:
    send_batch_size: 100
    timeout: 5s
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
        - batch
      receivers:
        - otlp
