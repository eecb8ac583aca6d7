# The SHA-256 for each set of arguments, then the configuration for the first.
# 48499a9a74e93bb5308cce5dbc2e0efee87f5f3e31cc88aa879867fef0e36623 {"names":["go_*","system.paging.faults"]}
# 116923b4a5d871528f4c1f6047e3550d088fe7c8e71457cf8eb1e33d74554504 {"names":["go_*","system.paging.faults"],"source":"nop"}
# be32c4e7caf0a1ac1fa3ac90596c79584bb1bf53f31967e31c050994b19c8303 {"names":["go_*","system.paging.faults"],"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/drop-metrics:
    error_mode: ignore
    metric_conditions:
      - IsMatch(metric.name, "^(?:go_.*|system\\.paging\\.faults)$")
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
      processors:
        - filter/drop-metrics
      receivers:
        - nop
    traces:
      exporters:
        - nop
      receivers:
        - nop
