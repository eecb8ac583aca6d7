# The SHA-256 for each set of arguments, then the configuration for the first.
# f73f7aac29a0c688c63d5fbb53631ca4b22d19f8c9224254ab00af4c73588ea1 {"pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)"}
# f73f7aac29a0c688c63d5fbb53631ca4b22d19f8c9224254ab00af4c73588ea1 {"field":".","pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)"}
# d6f54f2cc839a609bf0a9fd6f7659bf7e131f650ca07e1516053db4b7f464c0f {"field":"a.b.c","pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)"}
# f836a41b3eddda20a676e068afc321df9b482dbca72308cb2516d22ca110932f {"pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)","source":"app"}
# 668d9029d81dbd7abfb54b543e02a9dae608dcf7925558a6d0afd465b73b1626 {"pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-regex:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["line"], log.body) where IsString(log.body)
          - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?P<_before>(?s:.*?))(?:(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*))(?P<_after>(?s:.*))")) where log.cache["line"] != nil
          - set(log.cache["fields"], log.cache["groups"]) where log.cache["groups"]["_after"] != nil
          - set(log.cache["fields"]["unmatched"], Concat([log.cache["groups"]["_before"], log.cache["groups"]["_after"]], "")) where log.cache["fields"] != nil and (log.cache["groups"]["_before"] != "" or log.cache["groups"]["_after"] != "")
          - delete_matching_keys(log.cache["fields"], "^_(before|after)$") where log.cache["fields"] != nil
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
        - transform/parse-regex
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
