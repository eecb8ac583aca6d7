# The SHA-256 for each set of arguments, then the configuration for the first.
# 1e0b85e57e48d521bbf288c07dd647ac4c1bce66d0a75a907959770e9cc7dfb6 {}
exporters:
  nop: {}
processors:
  batch: {}
  probabilistic_sampler/sample-traces:
    sampling_percentage: 10
  transform/ours: {}
receivers:
  file_log/app:
    include:
      - /a
  file_log/other:
    include:
      - /b
  nop: {}
service:
  pipelines:
    logs:
      exporters:
        - nop
      processors:
        - transform/ours
        - batch
      receivers:
        - file_log/app
        - file_log/other
    metrics:
      exporters:
        - nop
      receivers:
        - nop
    traces:
      exporters:
        - nop
      processors:
        - probabilistic_sampler/sample-traces
      receivers:
        - nop
