# Steps that parse, edit and drop records. An entry with a "stage" gets the parameters source and
# where, and these placeholders:
#   <id>                 the entry's name, and after a dot the name under which it is added
#   <limit>              the condition of source and where; without one, the line is left out
#   <limit and>          the same as the start of a condition, or nothing
#   <field>              the path of the parameter field; the line is repeated for each location,
#                        or for those <in record>, <in body>, <in resource>, <in span> or <in copy>,
#                        which is the cache's "attributes" and "body"
#   <of NAME>            takes the fields from the list parameter NAME instead
#   <guard and>          makes that path safe to read; <root>, <parent> and <key> are its parts
#   <to>                 the parameter to, as a string
# Every other text of a user goes through ottlQuote. The "config" of a parser has only the statements
# that LogParserConfig surrounds.
name: join-multiline
title: Join multiline records
summary: Joins the lines of a stack trace or another multiline record in log files.
keywords: [recombine, exception, traceback, java, merge]
signals: [logs]
tested: end-to-end
stage: lines
needs:
  - A source that reads files. Lines before the first match stay single records.
  - The last record of a file waits in memory for further lines, so a crash of the collector loses it.
parameters:
  - {name: firstLine, type: string, syntax: regex, description: Regular expression for the first line of a record., example: '^\d{4}-\d\d-\d\d', pattern: .+}
  - {name: wait, type: duration, description: Time that a record waits for further lines., default: 2s}
config: ""
operator: |
  - id: <id>
    type: recombine
    if: '<limit>'
    is_first_entry: body matches [[ ottlQuote .params.firstLine ]]
    combine_field: body
    force_flush_period: "[[ .params.wait ]]"
    max_unmatched_batch_size: 1
    # A longer record is split, so that it fits into a request.
    max_log_size: 512KiB
---
name: drop-logs-by-text
title: Drop logs by text
summary: Drops log records whose line has a text, before it is parsed.
keywords: [filter, exclude, grep, noise, health check, regex]
signals: [logs]
tested: end-to-end
stage: lines
needs:
  - The text as the source writes it, in the same case.
loses:
  - Every record that matches, also warnings and errors.
parameters:
  - {name: text, type: string, syntax: search, description: Text to look for., example: GET /health, pattern: .+}
  - {name: match, type: string, description: How the line is compared with it., default: contains, enum: [contains, equals, regex]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # A record that matches is dropped.
      log_conditions:
        - <limit and>IsMatch(log.body, [[ ottlQuote (index (dict "contains" (regexQuote .params.text) "equals" (printf "^%s$" (regexQuote .params.text)) "regex" .params.text) .params.match) ]])
---
name: parse-json
title: Parse JSON
summary: Replaces a line of JSON by its fields, and takes the severity from them.
keywords: [structured, ndjson, extract, level]
signals: [logs]
tested: end-to-end
stage: parse
needs:
  - One JSON object per record. Other records, and lines that nest more than 20 levels, are kept as they are.
  - For a severity, a level with a name. A number, such as pino's 50, needs parse-severity; otherwise sample-logs also samples errors.
loses:
  - The order of the keys. Integers become floating-point numbers, or strings from 16 digits on.
parameters:
  - {name: field, type: string, syntax: field-or-body, description: Field to parse; a dot is the whole body., default: .}
config: |
  - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*\\{")
  # From 0.165 on, a collector rejects the whole request if one record nests more than 33 levels.
  # So a line with more than 20 stays text; the field itself can be 10 levels deep.
  - set(log.cache["brackets"], log.cache["json"]) where log.cache["json"] != nil and Len(Split(log.cache["json"], "{")) + Len(Split(log.cache["json"], "[")) > 22
  - replace_pattern(log.cache["brackets"], "\"(?:[^\"\\\\]|\\\\.)*\"|[^\\[\\]{}\"]+", "") where log.cache["brackets"] != nil
  - delete_key(log.cache, "json") where log.cache["brackets"] != nil and not IsMatch(log.cache["brackets"], "^(?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[](?:[{\\[][\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*[\\]}])*$")
  # Numbers of 16 digits or more become strings, because the parser would round them.
  # A pattern that starts with a literal character is much faster, so there are three.
  - replace_pattern(log.cache["json"], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"") where IsMatch(log.cache["json"], ":\\s*-?\\d{16}") or IsMatch(log.cache["json"], ",\\s*-?\\d{16}") or IsMatch(log.cache["json"], "\\[\\s*-?\\d{16}")
  - set(log.cache["fields"], ParseJSON(log.cache["json"])) where log.cache["json"] != nil
---
name: parse-logfmt
title: Parse logfmt
summary: Replaces a line of key=value pairs by its fields, and takes the severity from them.
keywords: [key value, kv, structured, extract, level]
signals: [logs]
tested: end-to-end
stage: parse
needs:
  - Lines that have only key=value and key="quoted value" pairs. Other records are kept as they are.
loses:
  - All but the last value of a repeated key.
parameters:
  - {name: field, type: string, syntax: field-or-body, description: Field to parse; a dot is the whole body., default: .}
config: |
  # Rewrites the pairs as JSON. ParseKeyValue takes an apostrophe for a quote, and keeps escapes.
  - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*(?:[\\pL\\pN_.@/-]+=(?:\"(?:[^\"\\\\]|\\\\.)*\"|[^\\s\"]*)(?:\\s+|$))+$")
  - replace_pattern(log.cache["json"], "(\"(?:[^\"\\\\]|\\\\.)*\")|(\\\\)", "$1$2$2") where IsMatch(log.cache["json"], "\\\\")
  # "cookie=a=1; b=2" and "authorization=Basic YQ==" are one pair each, so that a mask finds the whole value.
  - replace_pattern(log.cache["json"], "\\s*([^\\s=]*?)(?:((?i:cookie))=((?:[^\\s\"]*; )+[^\\s\"]+)(?:\\s|$)|((?i:authorization))=([a-zA-Z][\\w-]* +[^\\s=\"]+=+)(?:\\s|$)|=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S*)))\\s*", "\"$1$2$4\":\"$3$5$6$7\",")
  - set(log.cache["fields"], ParseJSON(Concat(["{", Trim(log.cache["json"], ","), "}"], ""))) where log.cache["json"] != nil
---
name: parse-regex
title: Parse with a regular expression
summary: Replaces a line by the named groups of a pattern, and takes the severity from them.
keywords: [regex, grok, csv, extract, capture]
signals: [logs]
tested: end-to-end
stage: parse
needs:
  - A named group for each part of the match that you want to keep. Text around the match becomes the field unmatched, and records that do not match are kept as they are.
loses:
  - The parts of the match that are in no named group.
parameters:
  - {name: pattern, type: string, syntax: regex-with-groups, description: Regular expression in Go's syntax., example: '(?s)^(?P<time>\S+) (?P<level>\w+) (?P<message>.*)', pattern: .+}
  - {name: field, type: string, syntax: field-or-body, description: Field to parse; a dot is the whole body., default: .}
config: |
  - set(log.cache["groups"], ExtractPatterns(log.cache["line"], [[ ottlQuote (printf "^(?P<_before>(?s:.*?))(?:%s)(?P<_after>(?s:.*))" .params.pattern) ]])) where log.cache["line"] != nil
  - set(log.cache["fields"], log.cache["groups"]) where log.cache["groups"]["_after"] != nil
  - set(log.cache["fields"]["unmatched"], Concat([log.cache["groups"]["_before"], log.cache["groups"]["_after"]], "")) where log.cache["fields"] != nil and (log.cache["groups"]["_before"] != "" or log.cache["groups"]["_after"] != "")
  - delete_matching_keys(log.cache["fields"], "^_(before|after)$") where log.cache["fields"] != nil
---
name: parse-access-log
title: Parse an access log
summary: Replaces a line of nginx or Apache by its fields, and sets the time and the severity.
keywords: [nginx, apache, httpd, web server, combined, common log format, clf, grok]
signals: [logs]
tested: end-to-end
stage: parse
needs:
  - Lines in the format common, combined or vhost_combined. Text after it becomes the field unmatched, and other records are kept as they are.
loses:
  - The line as text, and the zone of its time. The names of the fields make a record larger.
parameters:
  - {name: field, type: string, syntax: field-or-body, description: Field to parse; a dot is the whole body., default: .}
config: |
  - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?:(?P<server>\\S+):(?P<port>\\d+)\\s)?(?P<client>\\S+) (?:-|(?P<ident>\\S+)) (?:-|(?P<user>\\S+)) \\[(?P<time>\\d\\d/\\w{3}/\\d{4}:[\\d:.]+ [+-]\\d{4})\\] \"(?:(?P<method>[A-Z]+) (?P<path>(?:[^\\s\"\\\\?]|\\\\.)+)(?P<query>\\?(?:[^\\s\"\\\\]|\\\\.)*)?(?:\\sHTTP/(?P<version>[\\d.]+))?|-|(?P<request>(?:[^\"\\\\]|\\\\.)*))\" (?P<status>\\d{3}) (?:-|(?P<size>\\d{1,18}))(?:\\s\"(?:-|(?P<referer>(?:[^\"\\\\]|\\\\.)*))\" \"(?:-|(?P<agent>(?:[^\"\\\\]|\\\\.)*))\")?(?:\\s+(?P<rest>(?s:.*)))?$")) where log.cache["line"] != nil
  - set(log.cache["fields"]["server.address"], log.cache["groups"]["server"]) where log.cache["groups"]["server"] > ""
  - set(log.cache["fields"]["server.port"], Int(log.cache["groups"]["port"])) where log.cache["groups"]["port"] > ""
  - set(log.cache["fields"]["client.address"], log.cache["groups"]["client"]) where log.cache["groups"]["client"] > ""
  - set(log.cache["fields"]["ident"], log.cache["groups"]["ident"]) where log.cache["groups"]["ident"] > ""
  - set(log.cache["fields"]["user.name"], log.cache["groups"]["user"]) where log.cache["groups"]["user"] > ""
  - set(log.cache["fields"]["http.request.method"], log.cache["groups"]["method"]) where log.cache["groups"]["method"] > ""
  - set(log.cache["fields"]["url.path"], log.cache["groups"]["path"]) where log.cache["groups"]["path"] > ""
  # With its question mark, by which a mask finds where a secret ends.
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
---
name: parse-syslog
title: Parse a syslog file
summary: Replaces a line of a file such as /var/log/syslog by its fields, and sets the time.
keywords: [rsyslog, messages, auth.log, rfc3164, rfc5424, grok]
signals: [logs]
tested: end-to-end
stage: parse
needs:
  - Lines with time, host, program and message, or in the format of RFC 5424. Other records are kept as they are.
  - For a severity, a priority such as <11> at the start of the line. Most files have none, so sample-logs also samples their errors.
loses:
  - The line as text, and the zone of its time. A time without a year is taken to be from the last twelve months.
parameters:
  - {name: field, type: string, syntax: field-or-body, description: Field to parse; a dot is the whole body., default: .}
  - {name: timeZone, type: string, syntax: time-zone, description: "Zone of times that name none, such as UTC or Europe/Berlin. Local is the collector's.", default: Local}
config: |
  - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^(?:<(?P<priority>\\d{1,3})>)?(?P<time>[A-Z][a-z]{2} [ \\d]?\\d \\d\\d:\\d\\d:[\\d.]+|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:?\\d\\d)) (?:(?P<host>\\S*[^\\s:]) +)?(?:(?P<app>[^\\s:\\[]+)(?:\\[(?P<process>[^\\s\\]]+)\\])?:(?:\\s|$))?(?P<message>(?s:.*))")) where log.cache["line"] != nil
  - set(log.cache["groups"], ExtractPatterns(log.cache["line"], "^<(?P<priority>\\d{1,3})>1 (?:-|(?P<time>\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:?\\d\\d))) (?:-|(?P<host>\\S+)) (?:-|(?P<app>\\S+)) (?:-|(?P<process>\\S+)) (?:-|(?P<type>\\S+)) (?:-|(?P<data>(?:\\[(?:[^\\]\"]|\"(?:[^\"\\\\]|\\\\.)*\")*\\])+))(?:\\s\\x{FEFF}?(?P<message>(?s:.*)))?$")) where log.cache["line"] != nil and log.cache["groups"]["message"] == nil
  # The names that the syslog receiver uses.
  - set(log.cache["fields"]["priority"], Int(log.cache["groups"]["priority"])) where log.cache["groups"]["priority"] > ""
  - set(log.cache["fields"]["hostname"], log.cache["groups"]["host"]) where log.cache["groups"]["host"] > ""
  - set(log.cache["fields"]["appname"], log.cache["groups"]["app"]) where log.cache["groups"]["app"] > ""
  - set(log.cache["fields"]["proc_id"], log.cache["groups"]["process"]) where log.cache["groups"]["process"] > ""
  - set(log.cache["fields"]["msg_id"], log.cache["groups"]["type"]) where log.cache["groups"]["type"] > ""
  - set(log.cache["fields"]["structured_data"], log.cache["groups"]["data"]) where log.cache["groups"]["data"] > ""
  - set(log.cache["fields"]["message"], log.cache["groups"]["message"]) where log.cache["groups"]["message"] != nil
  - set(log.cache["nanos"], UnixNano(Time(log.cache["groups"]["time"], "%b %e %H:%M:%S", [[ ottlQuote .params.timeZone ]]))) where IsMatch(log.cache["groups"]["time"], "^[A-Z]")
  - set(log.cache["iso"], log.cache["groups"]["time"]) where IsMatch(log.cache["groups"]["time"], "^\\d")
  - replace_pattern(log.cache["iso"], "([+-]\\d\\d):", "$1") where log.cache["iso"] != nil
  - set(log.cache["nanos"], UnixNano(Time(log.cache["iso"], "%Y-%m-%dT%H:%M:%S%z", "UTC"))) where log.cache["iso"] != nil
  - set(log.time_unix_nano, log.cache["nanos"]) where log.cache["nanos"] > 0
  - set(log.cache["fields"]["time"], log.cache["groups"]["time"]) where log.cache["groups"]["time"] > "" and not (log.cache["nanos"] > 0)
  # The level is the priority modulo 8.
  - set(log.cache["index"], log.cache["fields"]["priority"] - (log.cache["fields"]["priority"] / 8) * 8) where log.cache["fields"]["priority"] != nil
  - set(log.cache["names"], ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"]) where log.cache["index"] != nil
  - set(log.cache["level"], log.cache["names"][log.cache["index"]]) where log.cache["index"] != nil
---
name: parse-severity
title: Parse severity
summary: Sets the severity of log records from a field with names or numbers of your own.
keywords: [level, priority, status, 5xx]
signals: [logs]
tested: end-to-end
stage: interpret
needs:
  - A field, such as one from a parser. Case is ignored, 5xx stands for 500 to 599, and records with another value keep their severity.
parameters:
  - {name: field, type: string, syntax: field, description: Field with the level., default: level}
  - {name: trace, type: list, description: Values that mean TRACE., default: [trace]}
  - {name: debug, type: list, description: Values that mean DEBUG., default: [debug, dbg]}
  - {name: info, type: list, description: Values that mean INFO., default: [info, information, informational, notice]}
  - {name: warn, type: list, description: Values that mean WARN., default: [warn, warning]}
  - {name: error, type: list, description: Values that mean ERROR., default: [error, err, severe]}
  - {name: fatal, type: list, description: Values that mean FATAL., default: [fatal, critical, crit, panic, dpanic, alert, emerg, emergency]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["level"], String(<field>)) where <guard and><field> != nil
            # A class such as 4xx comes first, so that a single status such as 404 overrides it.
            - set(log.cache["class"], Concat([Substring(log.cache["level"], 0, 1), "xx"], "")) where IsMatch(log.cache["level"], "^\\d{3}$")
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["class"], [[ regexQuote .params.trace | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["class"], [[ regexQuote .params.debug | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["class"], [[ regexQuote .params.info | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["class"], [[ regexQuote .params.warn | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["class"], [[ regexQuote .params.error | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["class"], [[ regexQuote .params.fatal | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], [[ regexQuote .params.trace | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], [[ regexQuote .params.debug | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], [[ regexQuote .params.info | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], [[ regexQuote .params.warn | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], [[ regexQuote .params.error | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], [[ regexQuote .params.fatal | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
            # Backends show the text as the level, so a number gets the name of its severity.
            - set(log.cache["index"], log.cache["number"] / 4) where log.cache["number"] != nil and IsMatch(log.cache["level"], "^-?[\\d.]+$")
            - set(log.cache["names"], ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"]) where log.cache["index"] != nil
            - set(log.cache["level"], log.cache["names"][log.cache["index"]]) where log.cache["index"] != nil
            - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
---
name: parse-timestamp
title: Parse timestamp
summary: Sets the time of log records from a field.
keywords: [date, strptime, time zone, epoch]
signals: [logs]
tested: end-to-end
stage: interpret
needs:
  - A field, such as one from a parser. Records with another format keep their time.
parameters:
  - {name: field, type: string, syntax: field, description: Field with the time., default: time}
  - {name: format, type: string, syntax: time-format, description: "A strptime format, such as %d/%b/%Y:%H:%M:%S %z; empty for ISO 8601 and Unix time.", default: ""}
  - {name: timeZone, type: string, syntax: time-zone, description: "Zone of times that name none, such as UTC or Europe/Berlin. Local is the collector's.", default: Local}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["time"], String(<field>)) where <guard and><field> != nil
            # Rewrites 20260701T100000, a time without seconds, "+0200 CEST", "UTC" and "+02".
            - replace_pattern(log.cache["time"], "^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)", "$1-$2-$3 $4:$5:$6")
            - replace_pattern(log.cache["time"], "^([\\d-]{10}[T ]\\d\\d:\\d\\d)([ Z+-]|$)", "$1:00$2")
            - replace_pattern(log.cache["time"], " ([+-]\\d{4}) [A-Z]{3,5}$", "$1")
            - replace_pattern(log.cache["time"], " (?:UTC|GMT)$", "Z")
            - replace_pattern(log.cache["time"], "(:[\\d.,]+ ?[+-]\\d\\d)$", "$1:00")
            # ISO 8601. %S also reads a fraction.
            - replace_pattern(log.cache["time"], "^(\\d{4}-\\d\\d-\\d\\d)[T ]([\\d:.,]+) ?(?:([+-]\\d\\d):)?", "$1 $2$3")
            - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S%z", "UTC")) where IsMatch(log.cache["time"], ":.*[Z+-]")
            - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S", [[ ottlQuote .params.timeZone ]])) where IsMatch(log.cache["time"], " [\\d:.,]+$")
            # Unix time since 2001, in any unit from seconds to nanoseconds.
            - set(log.cache["digits"], Concat([log.cache["time"], "000000000"], "")) where IsMatch(log.cache["time"], "^[1-8]\\d{9}(\\d{3}){0,3}(\\.\\d+)?$")
            - replace_pattern(log.cache["digits"], "\\.", "")
            - set(log.time_unix_nano, Int(Substring(log.cache["digits"], 0, 19))) where log.cache["digits"] != nil
options:
  - name: format
    when: (ne .params.format "")
    config: |
      processors:
        transform/<id>:
          log_statements:
            - context: log
              conditions: ['<limit>']
              statements:
                - <in record>set(log.time, Time(String(<field>), [[ ottlQuote .params.format ]], [[ ottlQuote .params.timeZone ]])) where <guard and><field> != nil
---
name: parse-trace-context
title: Parse trace context
summary: Sets the trace ID and span ID of log records from fields, so that a backend links them to traces.
keywords: [trace_id, span_id, traceparent, correlate, w3c]
signals: [logs]
tested: end-to-end
stage: interpret
needs:
  - Fields with 32 and 16 hexadecimal digits, or one with a W3C traceparent. The fields stay, and a record that has a trace ID keeps it.
parameters:
  - {name: traceId, type: list, syntax: fields, description: Fields with the trace ID or a traceparent; the first valid one is used., default: [trace_id, traceId, traceID, trace.id, traceparent]}
  - {name: spanId, type: list, syntax: fields, description: Fields with the span ID., default: [span_id, spanId, spanID, span.id]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record><of traceId>set(log.cache["trace"], <field>) where log.cache["trace"] == nil and <guard and>IsMatch(<field>, "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(<field>, "^(00-)?0{32}")
            - delete_key(log.cache, "trace") where log.trace_id.string != "" and log.trace_id.string != "00000000000000000000000000000000"
            - set(log.cache["parts"], Split(log.cache["trace"], "-")) where log.cache["trace"] != nil and Len(log.cache["trace"]) > 32
            - set(log.cache["trace"], log.cache["parts"][1]) where log.cache["parts"] != nil
            - set(log.cache["span"], log.cache["parts"][2]) where log.cache["parts"] != nil
            - set(log.flags, ParseInt(log.cache["parts"][3], 16)) where log.cache["parts"] != nil
            - <in record><of spanId>set(log.cache["span"], <field>) where log.cache["trace"] != nil and log.cache["span"] == nil and <guard and>IsString(<field>) and IsMatch(<field>, "^(?i:[0-9a-f]{16})$")
            - set(log.trace_id.string, log.cache["trace"]) where log.cache["trace"] != nil
            - set(log.span_id.string, log.cache["span"]) where log.cache["span"] != nil
---
name: drop-logs-by-field
title: Drop logs by field
summary: Drops log records by the value of an attribute or a parsed field.
keywords: [filter, exclude, noise, health check, regex]
signals: [logs]
tested: end-to-end
stage: records
needs:
  - An attribute, or a field from a parser. Records without it are kept.
loses:
  - Every record that matches, also warnings and errors.
parameters:
  - {name: field, type: string, syntax: field, description: Field to compare., example: http.path}
  - {name: value, type: string, syntax: search, description: Value to look for. Numbers are compared as text., example: /health, pattern: .+}
  - {name: match, type: string, description: How the field is compared with it., default: equals, enum: [contains, equals, regex]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # A record that matches is dropped.
      log_conditions:
        - >-
          [[ $text := regexQuote .params.value -]]
          [[ $pattern := index (dict "contains" $text "equals" (printf "^%s$" $text) "regex" .params.value) .params.match | ottlQuote -]]
          <limit and>(
          <in record><guard and>IsMatch(<field>, [[ $pattern ]]) or
          <in resource>IsMatch(<field>, [[ $pattern ]]) )
---
name: sample-logs
title: Sample logs
summary: Keeps a random share of log records, and all warnings and errors.
keywords: [sampling, percent, reduce, volume, cost]
signals: [logs]
tested: end-to-end
stage: records
needs:
  - A severity on the records that must all be kept. Records without one are sampled.
loses:
  - The other records below keepFrom, and those without a severity. Counts at the backend fall by the same share.
parameters:
  - {name: percent, type: number, description: Share of records to keep., default: 10, min: 0, max: 100}
  - {name: keepFrom, type: string, description: Lowest severity that is always kept., default: WARN, enum: [INFO, WARN, ERROR, FATAL, none]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # Drops a record by 32 bits of its hash, so that a retry keeps the same records. Without an observed
      # time, repeated lines would share a hash. probabilistic_sampler needs a trace ID, which most logs lack.
      log_conditions:
        - context: log
          conditions:
            - >-
              <limit and>[[ if ne .params.keepFrom "none" ]]log.severity_number < SEVERITY_NUMBER_[[ .params.keepFrom ]] and [[ end -]]
              ((log.observed_time_unix_nano != 0 and
              Double(ParseInt(Substring(SHA256(Concat(["<id>", log.observed_time_unix_nano, log.time_unix_nano, log.body], " ")), 0, 8), 16)) / 42949672.96 >= [[ printf "%f" (float .params.percent) ]]) or
              (log.observed_time_unix_nano == 0 and
              Double(ParseInt(Substring(UUID(), 0, 8), 16)) / 42949672.96 >= [[ printf "%f" (float .params.percent) ]]))
---
name: delete-field
title: Delete a field
summary: Deletes an attribute or a parsed field from log records.
keywords: [remove, drop, attribute, key]
signals: [logs]
tested: end-to-end
stage: records
needs:
  - An attribute, or a field from a parser. A line that did not parse keeps the value.
loses:
  - The field's value, with everything inside it.
parameters:
  - {name: field, type: string, syntax: field, description: Field to delete., example: request.headers}
config: |
  processors:
    transform/<id>:
      error_mode: ignore
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - delete_key(<parent>, <key>) where <guard and><field> != nil
---
name: rename-field
title: Rename a field
summary: Renames an attribute or a parsed field of log records.
keywords: [move, attribute, key]
signals: [logs]
tested: end-to-end
stage: records
needs:
  - An attribute, or a field from a parser. A record that has another value under the new name keeps both fields.
parameters:
  - {name: field, type: string, syntax: field, description: Field to rename., example: msg}
  - {name: to, type: string, syntax: other-field, description: "New name, which is one key at the top level.", example: message}
config: |
  processors:
    transform/<id>:
      error_mode: ignore
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - set(<root>[<to>], <field>) where <guard and><field> != nil and <root>[<to>] == nil
            - delete_key(<parent>, <key>) where <guard and><field> != nil and String(<field>) == String(<root>[<to>])
---
name: deduplicate-logs
title: Deduplicate logs
summary: Sends the first of equal log records in each interval, with their number in the attribute log_count.
keywords: [dedup, dedupe, duplicates, repeated, suppress, aggregate]
signals: [logs]
tested: end-to-end
stage: records
needs:
  - Records with the same body, attributes, severity and resource. Lines that contain their time need a parser first.
  - Memory for all different records of one interval.
loses:
  - The time, trace context and ignored fields of each repetition, and the order of the records. Counts at the backend must add up log_count.
  - On a crash, the records of one interval. They wait in memory after their source has acknowledged them.
  - While a destination's queue is full, all records of the pipeline, also those outside source and where. The processor drops them instead of making the sources wait.
parameters:
  - {name: interval, type: duration, syntax: positive-duration, description: Time for which records are collected and delayed., default: 10s}
  - {name: ignore, type: list, syntax: fields, description: Fields in which equal records may differ., default: [time, timestamp, ts, "@timestamp"]}
config: |
  processors:
    # On its own, logdedup deletes the ignored fields and gives every record the time of its export.
    # So it only compares a key, and the times wait in an attribute.
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - set(log.cache["body"], log.body)
            - set(log.cache["attributes"], log.attributes)
            - delete_matching_keys(log.cache["attributes"], "^myriarch\\.")
            - <in copy><of ignore>delete_key(<parent>, <key>) where IsMap(<root>) and <guard and><field> != nil
            # Records of a backlog are merged only if their own times are in the same interval.
            - set(log.cache["interval"], log.time_unix_nano / Nanoseconds(Duration("[[ .params.interval ]]")))
            - set(log.cache["others"], [log.severity_number, log.severity_text, log.event_name])
            # A record that has a count already passes, because logdedup would overwrite it.
            - set(log.cache["text"], String(log.cache)) where log.attributes["log_count"] == nil
            - set(log.attributes["myriarch.dedup"], {"key":SHA256(log.cache["text"]), "time":log.time_unix_nano, "observed":log.observed_time_unix_nano}) where log.cache["text"] > ""
    logdedup/<id>:
      interval: "[[ .params.interval ]]"
      conditions: ['attributes["myriarch.dedup"] != nil']
      include_fields: ['attributes.myriarch\.dedup.key']
    transform/<id>.restore_time:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['log.attributes["myriarch.dedup"] != nil']
          statements:
            - set(log.time_unix_nano, log.attributes["myriarch.dedup"]["time"])
            - set(log.observed_time_unix_nano, log.attributes["myriarch.dedup"]["observed"])
            - delete_key(log.attributes, "log_count") where log.attributes["log_count"] == 1
            - delete_matching_keys(log.attributes, "^(myriarch\\.dedup|(first|last)_observed_timestamp)$")
---
name: extract-message
title: Use the message as the body
summary: Makes the message of a parsed record its body, and the other fields its attributes.
keywords: [promote, move, flatten, msg, elasticsearch, loki]
signals: [logs]
tested: end-to-end
stage: output
needs:
  - A parsed body. A record is kept as it is if it has no message, or a field with the name of one of its attributes.
loses:
  - The name of the message's field, so a later step, a destination's condition or a counter's label does not find it by that name.
  - The distinction between fields and attributes. A line can set an attribute that a destination acts on, such as elasticsearch.index.
parameters:
  - {name: from, type: list, syntax: fields, description: Fields with the message; the first that has a text is used., default: [message, msg, MESSAGE]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - set(log.cache["all"], log.body) where IsMap(log.body)
            - merge_maps(log.cache["all"], log.attributes, "insert") where log.cache["all"] != nil
            - set(log.cache["distinct"], true) where log.cache["all"] != nil and Len(log.cache["all"]) == Len(log.body) + Len(log.attributes)
            - <in body><of from>set(log.cache["message"], <field>) where log.cache["distinct"] == true and log.cache["message"] == nil and <guard and>IsString(<field>)
            - <in body><of from>delete_key(<parent>, <key>) where log.cache["message"] != nil and <guard and><field> == log.cache["message"]
            - merge_maps(log.attributes, log.body, "insert") where log.cache["message"] != nil
            - set(log.body, log.cache["message"]) where log.cache["message"] != nil
---
name: drop-spans
title: Drop spans
summary: Drops spans by their name or an attribute, such as those of health checks.
keywords: [filter, exclude, traces, probe, readiness, liveness, noise]
signals: [traces]
tested: end-to-end
stage: records
needs:
  - An attribute of the span or its resource, or the field name for the span's name. Spans without it are kept.
loses:
  - The spans that match, with their events. Their child spans stay, and a backend shows them without a parent.
parameters:
  - {name: field, type: string, syntax: field, description: "Attribute to compare, or name.", example: url.path}
  - {name: value, type: string, syntax: search, description: Value to look for. Numbers are compared as text., example: /health, pattern: .+}
  - {name: match, type: string, description: How the field is compared with it., default: equals, enum: [contains, equals, regex]}
  - {name: keepErrors, type: bool, description: Keep spans with the status Error., default: true}
config: |
  processors:
    filter/<id>:
      # Errors would print spans.
      error_mode: silent
      # A span that matches is dropped.
      trace_conditions:
        - context: span
          conditions:
            - >-
              [[ $text := regexQuote .params.value -]]
              [[ $pattern := index (dict "contains" $text "equals" (printf "^%s$" $text) "regex" .params.value) .params.match | ottlQuote -]]
              <limit and>[[ if .params.keepErrors ]]span.status.code != STATUS_CODE_ERROR and [[ end ]](
              <in span><guard and>IsMatch(<field>, [[ $pattern ]]) or
              <in resource>IsMatch(<field>, [[ $pattern ]]) )
---
name: drop-metrics
title: Drop metrics
summary: Drops metrics by name.
keywords: [filter, exclude, cardinality, series]
signals: [metrics]
tested: end-to-end
stage: records
needs:
  - The names as the collector has them, such as system.cpu.time. A backend may show them with underscores and a unit.
loses:
  - All series of these metrics. Alerts on them get no data.
parameters:
  - {name: names, type: list, description: Whole names; * stands for any text., example: [go_*, system.paging.faults]}
config: |
  processors:
    filter/<id>:
      error_mode: ignore
      # A metric that matches is dropped.
      metric_conditions:
        - <limit and>IsMatch(metric.name, [[ regexQuote .params.names | replace "\\*" ".*" | printf "^%s$" | ottlQuote ]])
---
name: drop-metric-labels
title: Drop metric labels
summary: Removes labels from the named metrics, and merges the series that become equal.
keywords: [cardinality, aggregate, attribute, tag, dimension, delete, labeldrop, rollup]
signals: [metrics]
tested: end-to-end
stage: records
needs:
  - Labels of data points, not of the resource. Summaries and exponential histograms keep theirs, because the collector cannot merge them correctly.
  - A place before a mask for metrics, whose hash would keep the series apart.
loses:
  - The values of the single series. A sum of ratios or percentages means nothing, and a mean of integers is rounded down.
  - Points that are not in the same request with the same time, as those of one scrape are. They are not merged, and collide at the backend.
  - Correct rates when one series of a cumulative counter ends or restarts. The sum falls, which a backend takes for a reset.
parameters:
  - {name: names, type: list, description: Whole names of metrics; * stands for any text., example: [http.server.request.duration]}
  - {name: labels, type: list, description: Whole names of the labels to remove., example: [user.id]}
  - {name: function, type: string, description: "How values are merged: sum for counters and amounts, another for ratios. Histograms are always added.", example: sum, enum: [sum, mean, min, max]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      metric_statements:
        - context: datapoint
          conditions:
            - <limit and>IsMatch(metric.name, [[ regexQuote .params.names | replace "\\*" ".*" | printf "^%s$" | ottlQuote ]]) and metric.type != METRIC_DATA_TYPE_SUMMARY and metric.type != METRIC_DATA_TYPE_EXPONENTIAL_HISTOGRAM
          statements:
            - set(datapoint.cache["labels"], Len(datapoint.attributes))
            - delete_matching_keys(datapoint.attributes, [[ regexQuote .params.labels | printf "^%s$" | ottlQuote ]])
            - set(metric.metadata["myriarch.merge"], true) where Len(datapoint.attributes) < datapoint.cache["labels"]
        - context: metric
          conditions: ['metric.metadata["myriarch.merge"] != nil']
          statements:
            - delete_key(metric.metadata, "myriarch.merge")
            # The aggregation discards the metadata, such as a Prometheus type.
            - set(metric.cache["metadata"], metric.metadata)
            - aggregate_on_attributes([[ ottlQuote .params.function ]])
            - set(metric.metadata, metric.cache["metadata"])
