exporters:
  debug: {}
processors:
  probe/windows:
    path: C:\ProgramData\logs\*.log
    script: |
      first
      last
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: localhost:4317
      http: null
service:
  pipelines:
    logs:
      exporters:
        - debug
      receivers:
        - otlp
