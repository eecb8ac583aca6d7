# The SHA-256 for each set of arguments, then the configuration for the first.
# 80f1a80c23c56e1612cf7258f490694b1e0bcfa85f3fc1329b723fe9dcee4253 {}
# 0e0ef233710f123d6435c2b3f1bafb4a9f13c0b23ed93e5804bc5a12a3ade7f4 {"ignore":["pin","a.b.c"]}
# 2aaa476d4666046e4f5ffcc94ab01103f08789a144a6ca5af57bedbf0559117e {"source":"app"}
# 4a8cf0d1392b51344d140d23f25dbefad56ef9767960eb8b916859a7e55d020a {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  logdedup/deduplicate-logs:
    conditions:
      - attributes["myriarch.dedup"] != nil
    include_fields:
      - attributes.myriarch\.dedup.key
    interval: 10s
  transform/deduplicate-logs:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["body"], log.body)
          - set(log.cache["attributes"], log.attributes)
          - delete_matching_keys(log.cache["attributes"], "^myriarch\\.")
          - delete_key(log.cache["attributes"], "time") where IsMap(log.cache["attributes"]) and log.cache["attributes"]["time"] != nil
          - delete_key(log.cache["body"], "time") where IsMap(log.cache["body"]) and log.cache["body"]["time"] != nil
          - delete_key(log.cache["attributes"], "timestamp") where IsMap(log.cache["attributes"]) and log.cache["attributes"]["timestamp"] != nil
          - delete_key(log.cache["body"], "timestamp") where IsMap(log.cache["body"]) and log.cache["body"]["timestamp"] != nil
          - delete_key(log.cache["attributes"], "ts") where IsMap(log.cache["attributes"]) and log.cache["attributes"]["ts"] != nil
          - delete_key(log.cache["body"], "ts") where IsMap(log.cache["body"]) and log.cache["body"]["ts"] != nil
          - delete_key(log.cache["attributes"], "@timestamp") where IsMap(log.cache["attributes"]) and log.cache["attributes"]["@timestamp"] != nil
          - delete_key(log.cache["body"], "@timestamp") where IsMap(log.cache["body"]) and log.cache["body"]["@timestamp"] != nil
          - set(log.cache["interval"], log.time_unix_nano / Nanoseconds(Duration("10s")))
          - set(log.cache["others"], [log.severity_number, log.severity_text, log.event_name])
          - set(log.cache["text"], String(log.cache)) where log.attributes["log_count"] == nil
          - set(log.attributes["myriarch.dedup"], {"key":SHA256(log.cache["text"]), "time":log.time_unix_nano, "observed":log.observed_time_unix_nano}) where log.cache["text"] > ""
  transform/deduplicate-logs.restore_time:
    error_mode: silent
    log_statements:
      - conditions:
          - log.attributes["myriarch.dedup"] != nil
        context: log
        statements:
          - set(log.time_unix_nano, log.attributes["myriarch.dedup"]["time"])
          - set(log.observed_time_unix_nano, log.attributes["myriarch.dedup"]["observed"])
          - delete_key(log.attributes, "log_count") where log.attributes["log_count"] == 1
          - delete_matching_keys(log.attributes, "^(myriarch\\.dedup|(first|last)_observed_timestamp)$")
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
        - transform/deduplicate-logs
        - logdedup/deduplicate-logs
        - transform/deduplicate-logs.restore_time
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
