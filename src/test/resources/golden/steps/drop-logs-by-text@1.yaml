# The SHA-256 for each set of arguments, then the configuration for the first.
# 74f7861762e5cd857d58f3773eb04a224ae010e7b6de94540ccd3cd078a9044d {"text":"GET /health"}
# 74f7861762e5cd857d58f3773eb04a224ae010e7b6de94540ccd3cd078a9044d {"match":"contains","text":"GET /health"}
# f57f178badbf3cdec3b343a111f362ba27046c498d429dc98ff8178694f5c72c {"match":"equals","text":"GET /health"}
# 74f7861762e5cd857d58f3773eb04a224ae010e7b6de94540ccd3cd078a9044d {"match":"regex","text":"GET /health"}
# 10c45b1c3222ea4e52fee570179fa52c18d8571616df2e4f2e291bb21bc7ea3e {"source":"app","text":"GET /health"}
# 2efb8fdef79b582391a6d51dfef31499a78451e99827894fb0e46537d85f59c9 {"text":"GET /health","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/drop-logs-by-text:
    error_mode: ignore
    log_conditions:
      - IsMatch(log.body, "GET /health")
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
        - filter/drop-logs-by-text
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
