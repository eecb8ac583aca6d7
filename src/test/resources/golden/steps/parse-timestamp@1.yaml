# The SHA-256 for each set of arguments, then the configuration for the first.
# 23dc6ff7fd073a6acea4194788e83d759279d2cd8e64864b959dc38fc3eb5c30 {}
# 41092dd22a19a4015cf72206b7f9e34ee011a13045b7cfb0cbf0c309f5af949a {"field":"name"}
# 85df855541b0f02aedb1dc92eb8d7de6f674a6ae1f793097d4af97ef43a02ef6 {"field":"a.$b.c"}
# 407f5e46577315d119fbe4f8a534a8790ee05c7bfb2af29fc927a8c281ec581b {"format":"%d/%b/%Y"}
# be9c24adb01b4b9985f7cb97ec726fe972ff80bb9f0ac9c66d826bff1450ac52 {"source":"app"}
# 8b4df0b50f910495d7069947e2de1e67e031d478cecd4d35b7430dd5394066e1 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-timestamp:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["time"], String(log.attributes["time"])) where log.attributes["time"] != nil
          - set(log.cache["time"], String(log.body["time"])) where IsMap(log.body) and log.body["time"] != nil
          - replace_pattern(log.cache["time"], "^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)", "$1-$2-$3 $4:$5:$6")
          - replace_pattern(log.cache["time"], "^([\\d-]{10}[T ]\\d\\d:\\d\\d)([ Z+-]|$)", "$1:00$2")
          - replace_pattern(log.cache["time"], " ([+-]\\d{4}) [A-Z]{3,5}$", "$1")
          - replace_pattern(log.cache["time"], " (?:UTC|GMT)$", "Z")
          - replace_pattern(log.cache["time"], "(:[\\d.,]+ ?[+-]\\d\\d)$", "$1:00")
          - replace_pattern(log.cache["time"], "^(\\d{4}-\\d\\d-\\d\\d)[T ]([\\d:.,]+) ?(?:([+-]\\d\\d):)?", "$1 $2$3")
          - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S%z", "UTC")) where IsMatch(log.cache["time"], ":.*[Z+-]")
          - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S", "Local")) where IsMatch(log.cache["time"], " [\\d:.,]+$")
          - set(log.cache["digits"], Concat([log.cache["time"], "000000000"], "")) where IsMatch(log.cache["time"], "^[1-8]\\d{9}(\\d{3}){0,3}(\\.\\d+)?$")
          - replace_pattern(log.cache["digits"], "\\.", "")
          - set(log.time_unix_nano, Int(Substring(log.cache["digits"], 0, 19))) where log.cache["digits"] != nil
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
        - transform/parse-timestamp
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
