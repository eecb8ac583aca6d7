# The SHA-256 for each set of arguments, then the configuration for the first.
# 4199c69d1d174f8337dfe55eb5340d427a4e98f640eac03bb620aaaca2e83bf4 {}
# 4199c69d1d174f8337dfe55eb5340d427a4e98f640eac03bb620aaaca2e83bf4 {"field":"."}
# 48dd0ece8713e2eb8fcc65fe8c08751bf2688caadc9aaa9b4c611ccccd9182ba {"field":"a.b.c"}
# 5b220d49714ebb71d4a8997baaf17249dce6c7e64645d03076b306e0d12683da {"source":"app"}
# 73f32edf6eacb48b9e550fbcb2753cf57467e8b9f93eaba35f7d2e0a0158d012 {"where":"a.b=$c"}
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
          - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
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
