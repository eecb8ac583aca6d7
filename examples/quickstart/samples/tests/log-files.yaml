# Lines of a log file reach the gateway with their path and environment: see golden/log-files.yaml.
sample: linux-edge
parameters:
  filesEnabled: true
  filesInclude: [/var/log/shop/*.log]
input:
  - receiver: file_log/files
    path: /var/log/shop/checkout.log
    lines: |
      order 1001 paid
      order 1002 declined
expect:
  otlp_grpc/gateway:
    golden: true
