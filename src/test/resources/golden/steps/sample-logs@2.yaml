# The SHA-256 for each set of arguments, then the configuration for the first.
# 749563f89e2c012f0ea72c1adf9e3e2ca9ea6ce368ba2c8bc83a08d77e6b8709 {}
# 878b0ba89ad1c3de48dfed19a05af0de4e26d0bd307721d325c4043f11e9ae38 {"keepFrom":"INFO"}
# 749563f89e2c012f0ea72c1adf9e3e2ca9ea6ce368ba2c8bc83a08d77e6b8709 {"keepFrom":"WARN"}
# 662e8f0751132bb6e8b70ea1e67865997625644f3413d55002678a4490361e87 {"keepFrom":"ERROR"}
# 245a789782e189dd9100256987aa5d32bd7eb73a099980eaabb93790df6f0170 {"keepFrom":"FATAL"}
# d4e3ab5c12a4542a1c9a8c34e93879225af2532b689896da7255e8e3cde6ecdd {"keepFrom":"none"}
# 9800d79e4c43727a9f6667e26327c4daf8b2cb49ee1551f6178e81ab353378c7 {"source":"app"}
# 836161204696d8af7086a17d03883a2c1b91c64cd842887fd2fa145a7977f391 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/sample-logs:
    error_mode: ignore
    log_conditions:
      - conditions:
          - log.severity_number < SEVERITY_NUMBER_WARN and ((log.observed_time_unix_nano != 0 and Double(ParseInt(Substring(SHA256(Concat(["sample-logs", log.observed_time_unix_nano, log.time_unix_nano, log.body], " ")), 0, 8), 16)) / 42949672.96 >= 10.000000) or (log.observed_time_unix_nano == 0 and Double(ParseInt(Substring(UUID(), 0, 8), 16)) / 42949672.96 >= 10.000000))
        context: log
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
        - filter/sample-logs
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
      receivers:
        - nop
