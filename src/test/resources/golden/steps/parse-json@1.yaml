# The SHA-256 for each set of arguments, then the configuration for the first.
# bb13caa8f1d32feaf6126014da8c2671daebb58e55bc2f8e8ac46e82a8023833 {}
# bb13caa8f1d32feaf6126014da8c2671daebb58e55bc2f8e8ac46e82a8023833 {"field":"."}
# bbeb19f325f15ef50f2452d508cdcce8cc12e258d737d2a4c7046bdaf1423ea0 {"field":"a.b.c"}
# 209355de2c88b2d0b848472e92fc8e6cead8e04cc390e5017c91d3cb2a59b79f {"source":"app"}
# 3cc44f994ad597dc262cbad7c2d6e481d3dfba9e6bb4c341ec61ba5980d84f29 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-json:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["line"], log.body) where IsString(log.body)
          - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*\\{")
          - set(log.cache["brackets"], log.cache["json"]) where log.cache["json"] != nil and Len(Split(log.cache["json"], "{")) + Len(Split(log.cache["json"], "[")) > 22
          - replace_pattern(log.cache["brackets"], "\"(?:[^\"\\\\]|\\\\.)*\"|[^\\[\\]{}\"]+", "") where log.cache["brackets"] != nil
          - delete_key(log.cache, "json") where log.cache["brackets"] != nil and not IsMatch(log.cache["brackets"], "^(?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[][\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*$")
          - replace_pattern(log.cache["json"], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"") where IsMatch(log.cache["json"], ":\\s*-?\\d{16}") or IsMatch(log.cache["json"], ",\\s*-?\\d{16}") or IsMatch(log.cache["json"], "\\[\\s*-?\\d{16}")
          - set(log.cache["fields"], ParseJSON(log.cache["json"])) where log.cache["json"] != nil
          - set(log.body, log.cache["fields"]) where IsMap(log.cache["fields"]) and log.body == log.cache["line"]
          - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
          - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
          - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
          - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
          - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
          - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
          - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
          - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
          - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
          - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
          - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
          - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
          - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|alert|emerg|emergency)$")
          - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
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
        - transform/parse-json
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
