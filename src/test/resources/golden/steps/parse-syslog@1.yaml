# The SHA-256 for each set of arguments, then the configuration for the first.
# 7119528cc62c792c8e2a0b43d3d84953b85147603121803a127c7b08e30a8bf5 {}
# 7119528cc62c792c8e2a0b43d3d84953b85147603121803a127c7b08e30a8bf5 {"field":"."}
# d67c1f368a1101c41dd38812fdc110ec20f0d43ccf37b6fde58a0feaae5480a1 {"field":"a.b.c"}
# cdba4c3979062f6a701f6d44165b5697ef14e3d000bdcaef935366b8983584e4 {"source":"app"}
# 5e44f75b2494b36cfcfa2ec0d4c6d29e41e7c6ef6013e8e14d9a9d6bc4b8c67e {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-syslog:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["line"], log.body) where IsString(log.body)
          - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?:<(?P<priority>\\d{1,3})>)?(?P<time>[A-Z][a-z]{2} [ \\d]?\\d \\d\\d:\\d\\d:[\\d.]+|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:?\\d\\d)) (?:(?P<host>\\S*[^\\s:]) +)?(?:(?P<app>[^\\s:\\[]+)(?:\\[(?P<process>[^\\s\\]]+)\\])?:(?:\\s|$))?(?P<message>(?s:.*))")) where log.cache["line"] != nil
          - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^<(?P<priority>\\d{1,3})>1 (?:-|(?P<time>\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:?\\d\\d))) (?:-|(?P<host>\\S+)) (?:-|(?P<app>\\S+)) (?:-|(?P<process>\\S+)) (?:-|(?P<type>\\S+)) (?:-|(?P<data>(?:\\[(?:[^\\]\"]|\"(?:[^\"\\\\]|\\\\.)*\")*\\])+))(?:\\s\\x{FEFF}?(?P<message>(?s:.*)))?$")) where log.cache["line"] != nil and log.cache["groups"]["message"] == nil
          - set(log.cache["fields"]["priority"], Int(log.cache["groups"]["priority"])) where log.cache["groups"]["priority"] > ""
          - set(log.cache["fields"]["hostname"], log.cache["groups"]["host"]) where log.cache["groups"]["host"] > ""
          - set(log.cache["fields"]["appname"], log.cache["groups"]["app"]) where log.cache["groups"]["app"] > ""
          - set(log.cache["fields"]["proc_id"], log.cache["groups"]["process"]) where log.cache["groups"]["process"] > ""
          - set(log.cache["fields"]["msg_id"], log.cache["groups"]["type"]) where log.cache["groups"]["type"] > ""
          - set(log.cache["fields"]["structured_data"], log.cache["groups"]["data"]) where log.cache["groups"]["data"] > ""
          - set(log.cache["fields"]["message"], log.cache["groups"]["message"]) where log.cache["groups"]["message"] != nil
          - set(log.cache["nanos"], UnixNano(Time(log.cache["groups"]["time"], "%b %e %H:%M:%S", "Local"))) where IsMatch(log.cache["groups"]["time"], "^[A-Z]")
          - set(log.cache["iso"], log.cache["groups"]["time"]) where IsMatch(log.cache["groups"]["time"], "^\\d")
          - replace_pattern(log.cache["iso"], "([+-]\\d\\d):", "$1") where log.cache["iso"] != nil
          - set(log.cache["nanos"], UnixNano(Time(log.cache["iso"], "%Y-%m-%dT%H:%M:%S%z", "UTC"))) where log.cache["iso"] != nil
          - set(log.time_unix_nano, log.cache["nanos"]) where log.cache["nanos"] > 0
          - set(log.cache["fields"]["time"], log.cache["groups"]["time"]) where log.cache["groups"]["time"] > "" and not (log.cache["nanos"] > 0)
          - set(log.cache["index"], log.cache["fields"]["priority"] - (log.cache["fields"]["priority"] / 8) * 8) where log.cache["fields"]["priority"] != nil
          - set(log.cache["names"], ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"]) where log.cache["index"] != nil
          - set(log.cache["level"], log.cache["names"][log.cache["index"]]) where log.cache["index"] != nil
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
        - transform/parse-syslog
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
