# The SHA-256 for each set of arguments, then the configuration for the first.
# a37d159799eb9289eb7691ca71bb6e630dc5be313ad6e4058bdd084f6d06b400 {}
exporters:
  nop: {}
processors:
  batch: {}
  probabilistic_sampler/sample-traces:
    fail_closed: false
    sampling_percentage: 10
  probabilistic_sampler/sample-traces.presampled:
    fail_closed: false
    mode: equalizing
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
        - probabilistic_sampler/sample-traces.presampled
      receivers:
        - nop
