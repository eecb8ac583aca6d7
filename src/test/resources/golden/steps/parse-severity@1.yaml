# The SHA-256 for each set of arguments, then the configuration for the first.
# 497c17bb28cbdcb0fe2c63da44ed08efdef9393c51281e147f92e083aa1a4a70 {}
# 1aab9402634d6729f674856ec42b1c6055564f71c29c3f6e3a37348910fd3a46 {"field":"name"}
# c29df7ad93e2369d0c0efbd743930c681d2f2dae1a458808f9d561948fecb165 {"field":"a.$b.c"}
# 7a572fe1d23ff22a263caa6e49fce4b18478a786956d9bcd50f756ff0aa62777 {"source":"app"}
# 6febc4e5e1be2541df0e733fd59e56a21c2f59d591a69319dd2c3ec5c9ac53f7 {"where":"a.b=$c"}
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
          - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["class"], "(?i)^(?:fatal|critical|crit|panic|alert|emerg|emergency)$")
          - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(?:trace)$")
          - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(?:debug|dbg)$")
          - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(?:info|information|informational|notice)$")
          - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(?:warn|warning)$")
          - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(?:error|err|severe)$")
          - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(?:fatal|critical|crit|panic|alert|emerg|emergency)$")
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
