# The SHA-256 for each set of arguments, then the configuration for the first.
# 2c1c5f6d9e37b18d287c4dc98a4562cea8a616f2d02ec2f891e6606fdaa1a852 {}
# 2c1c5f6d9e37b18d287c4dc98a4562cea8a616f2d02ec2f891e6606fdaa1a852 {"field":"."}
# 1de47c1714057b0b02ea6f04e22e278e7ce0ee0738f0e4e24719a2d408286294 {"field":"a.b.c"}
# 0c532e35034606a3267df7bf2144162f71b67fee9fc448111e15d56cfa70aef9 {"source":"app"}
# 90e323ef37829b5e50f6896ff8128c7f54f45816414ccd2e6c85cb960e325794 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-access-log:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["line"], log.body) where IsString(log.body)
          - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?:(?P<server>\\S+):(?P<port>\\d+)\\s)?(?P<client>\\S+) (?:-|(?P<ident>\\S+)) (?:-|(?P<user>\\S+)) \\[(?P<time>\\d\\d/\\w{3}/\\d{4}:[\\d:.]+ [+-]\\d{4})\\] \"(?:(?P<method>[A-Z]+) (?P<path>(?:[^\\s\"\\\\?]|\\\\.)+)(?P<query>\\?(?:[^\\s\"\\\\]|\\\\.)*)?(?:\\sHTTP/(?P<version>[\\d.]+))?|-|(?P<request>(?:[^\"\\\\]|\\\\.)*))\" (?P<status>\\d{3}) (?:-|(?P<size>\\d{1,18}))(?:\\s\"(?:-|(?P<referer>(?:[^\"\\\\]|\\\\.)*))\" \"(?:-|(?P<agent>(?:[^\"\\\\]|\\\\.)*))\")?(?:\\s+(?P<rest>(?s:.*)))?$")) where log.cache["line"] != nil
          - set(log.cache["fields"]["server.address"], log.cache["groups"]["server"]) where log.cache["groups"]["server"] > ""
          - set(log.cache["fields"]["server.port"], Int(log.cache["groups"]["port"])) where log.cache["groups"]["port"] > ""
          - set(log.cache["fields"]["client.address"], log.cache["groups"]["client"]) where log.cache["groups"]["client"] > ""
          - set(log.cache["fields"]["ident"], log.cache["groups"]["ident"]) where log.cache["groups"]["ident"] > ""
          - set(log.cache["fields"]["user.name"], log.cache["groups"]["user"]) where log.cache["groups"]["user"] > ""
          - set(log.cache["fields"]["http.request.method"], log.cache["groups"]["method"]) where log.cache["groups"]["method"] > ""
          - set(log.cache["fields"]["url.path"], log.cache["groups"]["path"]) where log.cache["groups"]["path"] > ""
          - set(log.cache["fields"]["url.query"], log.cache["groups"]["query"]) where log.cache["groups"]["query"] > ""
          - set(log.cache["fields"]["network.protocol.version"], log.cache["groups"]["version"]) where log.cache["groups"]["version"] > ""
          - set(log.cache["fields"]["request"], log.cache["groups"]["request"]) where log.cache["groups"]["request"] > ""
          - set(log.cache["fields"]["http.response.status_code"], Int(log.cache["groups"]["status"])) where log.cache["groups"]["status"] > ""
          - set(log.cache["fields"]["http.response.body.size"], Int(log.cache["groups"]["size"])) where log.cache["groups"]["size"] > ""
          - set(log.cache["fields"]["http.request.header.referer"], log.cache["groups"]["referer"]) where log.cache["groups"]["referer"] > ""
          - set(log.cache["fields"]["user_agent.original"], log.cache["groups"]["agent"]) where log.cache["groups"]["agent"] > ""
          - set(log.cache["fields"]["unmatched"], log.cache["groups"]["rest"]) where log.cache["groups"]["rest"] > ""
          - set(log.cache["nanos"], UnixNano(Time(log.cache["groups"]["time"], "%d/%b/%Y:%H:%M:%S %z", "UTC"))) where log.cache["groups"]["time"] > ""
          - set(log.time_unix_nano, log.cache["nanos"]) where log.cache["nanos"] > 0
          - set(log.cache["fields"]["time"], log.cache["groups"]["time"]) where log.cache["groups"]["time"] > "" and not (log.cache["nanos"] > 0)
          - set(log.cache["level"], "INFO") where log.cache["groups"]["status"] > ""
          - set(log.cache["level"], "WARN") where log.cache["groups"]["status"] >= "400"
          - set(log.cache["level"], "ERROR") where log.cache["groups"]["status"] >= "500"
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
        - transform/parse-access-log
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
