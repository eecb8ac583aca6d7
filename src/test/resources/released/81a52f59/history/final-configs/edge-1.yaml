exporters:
  otlp_grpc:
    endpoint: gateway.example.com:4317
processors:
  probabilistic_sampler:
    sampling_percentage: 10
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
        - probabilistic_sampler
      receivers:
        - otlp
  telemetry:
    logs:
      processors:
        - batch:
            export_timeout: 2000
            exporter:
              otlp:
                certificate: ${env:MYRIARCH_CA_FILE:-null}
                compression: gzip
                endpoint: https://myriarch.example/otlp/v1/logs
                headers:
                  - name: Authorization
                    value: Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}
                protocol: http/protobuf
                timeout: 2000
            max_export_batch_size: 256
            max_queue_size: 256
            schedule_delay: 5000
    metrics:
      readers:
        - pull:
            exporter:
              prometheus:
                host: localhost
                port: 8888
                without_scope_info: true
                without_type_suffix: true
                without_units: true
        - periodic:
            exporter:
              otlp:
                certificate: ${env:MYRIARCH_CA_FILE:-null}
                compression: gzip
                endpoint: https://myriarch.example/otlp/v1/metrics
                headers:
                  - name: Authorization
                    value: Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}
                protocol: http/protobuf
                timeout: 3000
            interval: 5000
            timeout: 3000
