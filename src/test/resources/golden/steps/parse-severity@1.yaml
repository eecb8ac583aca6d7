# The SHA-256 for each set of arguments, then the configuration for the first.
# 494f3cf166dc698f6eba08c2d72dfd6a80e6819c50b5a97668a85654002459a8 {}
# 6485d44c7ca5abd83ae8f7015da3b729131691d8a3d139c9e934dfdcaa2e9a52 {"field":"name"}
# 39b22952c32a46e389348a138147a618868d7bdb6d00e1c69729c598a106b07d {"field":"a.$b.c"}
# 48dc8d851967543c30bc15122ec2af993217473fe6d9f0be97f8fe249e7c0f2f {"source":"app"}
# 77d53b833f4ed580ea68e130a5169c5ff955ee02bbae0e23258791ab88fa1f21 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-severity:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["level"], String(log.attributes["level"])) where log.attributes["level"] != nil
          - set(log.cache["level"], String(log.body["level"])) where IsMap(log.body) and log.body["level"] != nil
          - set(log.cache["class"], Concat([Substring(log.cache["level"], 0, 1), "xx"], "")) where IsMatch(log.cache["level"], "^\\d{3}$")
          - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["class"], "(?i)^(?:trace)$")
          - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["class"], "(?i)^(?:debug|dbg)$")
          - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["class"], "(?i)^(?:info|information|informational|notice)$")
          - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["class"], "(?i)^(?:warn|warning)$")
          - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["class"], "(?i)^(?:error|err|severe)$")
          - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["class"], "(?i)^(?:fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
          - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(?:trace)$")
          - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(?:debug|dbg)$")
          - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(?:info|information|informational|notice)$")
          - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(?:warn|warning)$")
          - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(?:error|err|severe)$")
          - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(?:fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
          - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
          - set(log.cache["index"], log.cache["number"] / 4) where log.cache["number"] != nil and IsMatch(log.cache["level"], "^-?[\\d.]+$")
          - set(log.cache["names"], ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"]) where log.cache["index"] != nil
          - set(log.cache["level"], log.cache["names"][log.cache["index"]]) where log.cache["index"] != nil
          - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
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
        - transform/parse-severity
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
