# The SHA-256 for each set of arguments, then the configuration for the first.
# 19b509248f72671326dbf99bd783664a146e7de0bd37c58e07a1aa15e1370a13 {}
# 29fb67aac2490a80d61e2a6343bc622c73ba27ce3cc575d69f5de04892286c02 {"minSeverity":"DEBUG"}
# 19b509248f72671326dbf99bd783664a146e7de0bd37c58e07a1aa15e1370a13 {"minSeverity":"INFO"}
# 77d97bd3986a5b3c25aa90fc2424f98f9b5ce8528b03c1d7a27e96a46d732d89 {"minSeverity":"WARN"}
# ac051eb09964ec15a95037bf69ee0fad96723b6412ca6eb2b55ddc712c40472d {"minSeverity":"ERROR"}
# 67d034b0c3085f85f0328694476b6ac127efdc4e2c90c85a1bd3184cee25de24 {"source":"app"}
# ca95ddf206ffb5a2fbef90febdb8c94a16e44a676eb9de3e9646073227866d80 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/drop-debug-logs:
    error_mode: ignore
    log_conditions:
      - log.severity_number != SEVERITY_NUMBER_UNSPECIFIED and log.severity_number < SEVERITY_NUMBER_INFO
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
        - filter/drop-debug-logs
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
