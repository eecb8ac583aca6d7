# The SHA-256 for each set of arguments, then the configuration for the first.
# 60f32f6b8cff3bc9dadcf8354795ac8931b6e1649ec9de799f24bfbc09c76a2c {}
# 60f32f6b8cff3bc9dadcf8354795ac8931b6e1649ec9de799f24bfbc09c76a2c {"field":"."}
# 09d80baa8080cdb11d297b378e6cf3eeb034700c7178a6a5bb726564080d96bf {"field":"a.b.c"}
# 896bc5ab606f6d0c754890db8fb62f7b5bad0c04febffc884a1e557ec1592e82 {"source":"app"}
# 5add0a04b3c5d677fa322d837dd206d74f25d99b20a5e04469f042dd1b3e2f2a {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-logfmt:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["line"], log.body) where IsString(log.body)
          - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*(?:[\\pL\\pN_.@/-]+=(?:\"(?:[^\"\\\\]|\\\\.)*\"|[^\\s\"]*)(?:\\s+|$))+$")
          - replace_pattern(log.cache["json"], "(\"(?:[^\"\\\\]|\\\\.)*\")|(\\\\)", "$1$2$2") where IsMatch(log.cache["json"], "\\\\")
          - replace_pattern(log.cache["json"], "\\s*([^\\s=]*?)(?:((?i:cookie))=((?:[^\\s\"]*; )+[^\\s\"]+)(?:\\s|$)|((?i:authorization))=([a-zA-Z][\\w-]* +[^\\s=\"]+=+)(?:\\s|$)|=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S*)))\\s*", "\"$1$2$4\":\"$3$5$6$7\",")
          - set(log.cache["fields"], ParseJSON(Concat(["{", Trim(log.cache["json"], ","), "}"], ""))) where log.cache["json"] != nil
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
        - transform/parse-logfmt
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
