# The SHA-256 for each set of arguments, then the configuration for the first.
# 1a9a042f125b479d3f0bac4beb6f3f6f4ef58da40040a7e0af0a37b663ad8eb5 {"pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)"}
# 1a9a042f125b479d3f0bac4beb6f3f6f4ef58da40040a7e0af0a37b663ad8eb5 {"field":".","pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)"}
# 1123cf9268795cfe0f03d683b23ad7bace92a865abf56b24718a56f12acfe7d4 {"field":"a.b.c","pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)"}
# 83efc787405d3525903467688cf187af50c39b252ad24981894653996668c59b {"pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)","source":"app"}
# 7d9fa91463fa7f99993be17fc3a1291f66e531ee18f51ca55b61b87c2df2c58a {"pattern":"(?s)^(?P<time>\\S+) (?P<level>\\w+) (?P<message>.*)","where":"a.b=$c"}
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
