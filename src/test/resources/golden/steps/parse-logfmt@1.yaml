# The SHA-256 for each set of arguments, then the configuration for the first.
# 115ccc35bdd1e8aab36268e3e5ffd0c37edd9d3939b4b22eac8b6a411ac8f74f {}
# 115ccc35bdd1e8aab36268e3e5ffd0c37edd9d3939b4b22eac8b6a411ac8f74f {"field":"."}
# 43a34e8a82cd600bdb7b5e12178969e72f16d414a75730065047c9f7e2da716b {"field":"a.b.c"}
# 7b84411d646fa9a794c4f0c7b835904cf51188b74d4b53a31a6a4ba03acd6dd1 {"source":"app"}
# 3ad856d893cc4fb2b3830a3b3e1a4d40f6b0818c2dc461adea52443b59f7c060 {"where":"a.b=$c"}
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
