# Steps that parse, edit and drop records. An entry with a "stage" gets the parameters source and
# where, and these placeholders:
#   <id>                 the entry's name, and after a dot the name under which it is added
#   <limit>              the condition of source and where; without one, the line is left out
#   <limit and>          the same as the start of a condition, or nothing
#   <field>              the path of the parameter field; the line is repeated for each location,
#                        or for those <in record> or <in resource>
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
  - One JSON object per record. Other records are kept as they are.
loses:
  - The order of the keys. Integers become floating-point numbers, or strings from 16 digits on.
parameters:
  - {name: field, type: string, syntax: field-or-body, description: Field to parse; a dot is the whole body., default: .}
config: |
  - set(log.cache["json"], log.cache["line"]) where IsMatch(log.cache["line"], "^\\s*\\{")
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
name: parse-severity
title: Parse severity
summary: Sets the severity of log records from a field with names or numbers of your own.
keywords: [level, priority, status, 5xx]
signals: [logs]
tested: end-to-end
stage: interpret
needs:
  - A field, such as one from a parser. Case is ignored, and records with another value keep their severity.
parameters:
  - {name: field, type: string, syntax: field, description: Field with the level., default: level}
  - {name: trace, type: list, description: Values that mean TRACE., default: [trace]}
  - {name: debug, type: list, description: Values that mean DEBUG., default: [debug, dbg]}
  - {name: info, type: list, description: Values that mean INFO., default: [info, information, notice]}
  - {name: warn, type: list, description: Values that mean WARN., default: [warn, warning]}
  - {name: error, type: list, description: Values that mean ERROR., default: [error, err, severe]}
  - {name: fatal, type: list, description: Values that mean FATAL., default: [fatal, critical, crit, panic]}
config: |
  processors:
    transform/<id>:
      error_mode: silent
      log_statements:
        - context: log
          conditions: ['<limit>']
          statements:
            - <in record>set(log.cache["level"], String(<field>)) where <guard and><field> != nil
            - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], [[ regexQuote .params.trace | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], [[ regexQuote .params.debug | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], [[ regexQuote .params.info | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], [[ regexQuote .params.warn | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], [[ regexQuote .params.error | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], [[ regexQuote .params.fatal | printf "(?i)^%s$" | ottlQuote ]])
            - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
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
      # Drops a record by 32 random bits. probabilistic_sampler needs a trace ID, which most logs lack.
      log_conditions:
        - context: log
          conditions:
            - >-
              <limit and>[[ if ne .params.keepFrom "none" ]]log.severity_number < SEVERITY_NUMBER_[[ .params.keepFrom ]] and [[ end -]]
              Double(ParseInt(Substring(UUID(), 0, 8), 16)) / 42949672.96 >= [[ printf "%f" (float .params.percent) ]]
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
