apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: plain
spec:
  parameters:
    - name: logFilesEnabled
      type: bool
      description: Whether the fragment log-files applies.
      default: true
    - name: logFilesInclude
      type: list
      description: Glob patterns of the files to follow.
      default: [/var/log/app/*.log]
    - name: logFilesExclude
      type: list
      description: Glob patterns of files to skip, for the whole path, such as **/debug.log.
      default: []
    - name: logFilesArchives
      type: list
      description: Compressed files, which are skipped too. Windows needs the backslash.
      default: ['**/*.{gz,bz2,xz,zst,lz4,zip}', '**\*.{gz,zip}']
    - name: logFilesStartAt
      type: string
      description: Where to start in files that exist at the first start.
      default: end
      enum: [end, beginning]
    - name: logFilesStateDirectory
      type: string
      description: Directory for the read positions; empty for the shared state directory.
      default: ""
    - name: joinMultilineEnabled
      type: bool
      description: Whether the fragment join-multiline applies.
      default: true
    - name: joinMultilineFirstLine
      type: string
      description: Regular expression for the first line of a record.
      default: ^\d{4}
      pattern: .+
    - name: joinMultilineWait
      type: duration
      description: Time that a record waits for further lines.
      default: 2s
    - name: parseJsonEnabled
      type: bool
      description: Whether the fragment parse-json applies.
      default: true
    - name: parseTimestampEnabled
      type: bool
      description: Whether the fragment parse-timestamp applies.
      default: true
    - name: parseTimestampFormat
      type: string
      description: A strptime format, such as %d/%b/%Y:%H:%M:%S %z; empty for ISO 8601 and Unix time.
      default: ""
    - name: parseTimestampTimeZone
      type: string
      description: Zone of times that name none, such as UTC or Europe/Berlin. Local is the collector's.
      default: Local
    - name: deleteFieldEnabled
      type: bool
      description: Whether the fragment delete-field applies.
      default: true
    - name: cardEnabled
      type: bool
      description: Whether the fragment card applies.
      default: true
    - name: cardPattern
      type: string
      description: Regular expression for the parts to replace. The default is the whole value.
      default: (?s).+
      pattern: .+
    - name: cardReplacement
      type: string
      description: Text in their place.
      default: '****'
    - name: maskEnabled
      type: bool
      description: Whether the fragment mask applies.
      default: true
    - name: maskPatterns
      type: list
      description: Regular expressions for text that is masked too. They see one key or value at a time.
      default: []
    - name: sampleTracesEnabled
      type: bool
      description: Whether the fragment sample-traces applies.
      default: true
    - name: sampleTracesPercent
      type: number
      description: Share of traces to keep.
      default: 10
      min: 0
      max: 100
    - name: kubernetesAttributesEnabled
      type: bool
      description: Whether the fragment kubernetes-attributes applies.
      default: true
    - name: kubernetesAttributesByConnection
      type: bool
      description: Take data that names no pod to be from the pod that sent it. Node agents always do; on a gateway this is wrong for data from other collectors.
      default: false
    - name: kubernetesAttributesWait
      type: bool
      description: Start only when the pods are known, so that no data lacks the attributes. The collector exits if that takes over 20 seconds.
      default: true
  config:
    receivers:
      otlp: {protocols: {grpc: {}}}
    exporters:
      debug: {}
    service:
      pipelines:
        logs: {receivers: [otlp], exporters: [debug]}
        metrics: {receivers: [otlp], exporters: [debug]}
        traces: {receivers: [otlp], exporters: [debug]}
  fragments:
    # Log files: Follows log files, one record per line.
    # From the catalogue entry log-files, tested end to end with a real collector.
    # Needs: Read access to the files for the collector's user. On Debian and Ubuntu, the group
    #   adm can read most of /var/log. The collector chart mounts the node's directories that
    #   hostFolders lists.
    - name: log-files
      when: "[[ .params.logFilesEnabled ]]"
      config:
        receivers:
          file_log/log-files:
            include: "[[ .params.logFilesInclude ]]"
            exclude: "[[ concat .params.logFilesExclude .params.logFilesArchives ]]"
            start_at: "[[ .params.logFilesStartAt ]]"
            include_file_path: true
            # Keeps the read position across restarts.
            storage: file_storage/state
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [forward/log-files.host]
    - name: log-files.host
      when: "[[ .params.logFilesEnabled ]]"
      config:
        processors:
          resource/log-files.host:
            attributes:
              # The collector reads the name on its host, so that all hosts share one configuration;
              # "extract" removes the line feed at the end of the file.
              - key: own_host
                action: upsert
                value: >-
                  [[ if eq (attrOr "os.type" "") "linux" ]]${env:K8S_NODE_NAME:-${file:/proc/sys/kernel/hostname}}
                  [[- else if eq (attrOr "os.type" "") "windows" ]]${env:COMPUTERNAME}
                  [[- else ]][[ attrOr "host.name" "unknown" ]][[ end ]]
              - {key: own_host, action: extract, pattern: '(?P<own_host>\S+)'}
              - {key: host.name, action: insert, from_attribute: own_host}
              - {key: own_host, action: delete}
        connectors:
          forward/log-files.host: {}
        service:
          pipelines:
            # A pipeline of its own, so that other data does not get this host.name.
            logs/log-files.host:
              receivers: [file_log/log-files]
              processors: [resource/log-files.host]
              exporters: [forward/log-files.host]
    - name: log-files.directory
      when: "[[ and .params.logFilesEnabled (ne .params.logFilesStateDirectory \"\") ]]"
      config:
        extensions:
          file_storage/log-files:
            directory: "[[ .params.logFilesStateDirectory ]]"
            create_directory: true
        receivers:
          file_log/log-files:
            storage: file_storage/log-files
      lists:
        - path: service::extensions
          add: [file_storage/log-files]
    - name: log-files.state
      when: "[[ and .params.logFilesEnabled (eq .params.logFilesStateDirectory \"\") ]]"
      config:
        extensions:
          # Queues and read positions. Without the variable they are in a directory that the installers
          # and the chart make writable; on Linux, below the supervisor's working directory.
          file_storage/state:
            directory: >-
              ${env:MYRIARCH_STATE_DIRECTORY:-
              [[- if eq (attrOr "os.type" "") "windows" ]]C:\ProgramData\Myriarch\data\supervisor\
              [[- else if hasAttr "k8s.pod.name" ]]/data/
              [[- end ]]collector-state}
            create_directory: true
            # Sets some corrupt files aside. On Linux hosts, the updater does so for the others.
            recreate: true
      lists:
        - path: service::extensions
          add: [file_storage/state]
    # No destination, and in no pipeline here. It gives processors a copy of each batch of log lines, so
    # that a receiver's retry sends the original lines.
    - name: copy-for-retry
      config:
        exporters:
          nop/copy-for-retry: {}
    # Join multiline records: Joins the lines of a stack trace or another multiline record in
    #   log files.
    # From the catalogue entry join-multiline (source "log-files"), tested end to end with a
    #   real collector.
    # Needs: A source that reads files. Lines before the first match stay single records.
    # Needs: The last record of a file waits in memory for further lines, so a crash of the
    #   collector loses it.
    - name: join-multiline
      when: "[[ .params.joinMultilineEnabled ]]"
    - name: join-multiline.source
      when: "[[ and .params.joinMultilineEnabled .params.logFilesEnabled ]]"
      config:
        receivers:
          file_log/log-files:
            # The operator tells files apart by their path, and patterns may look at indentation.
            include_file_path: true
            preserve_leading_whitespaces: true
      lists:
        - path: receivers::file_log/log-files::operators
          add:
            - id: join-multiline
              type: recombine
              is_first_entry: body matches [[ ottlQuote .params.joinMultilineFirstLine ]]
              combine_field: body
              force_flush_period: "[[ .params.joinMultilineWait ]]"
              max_unmatched_batch_size: 1
              # A longer record is split, so that it fits into a request.
              max_log_size: 512KiB
    # Parse JSON: Replaces a line of JSON by its fields, and takes the severity from them.
    # From the catalogue entry parse-json, tested end to end with a real collector.
    # Needs: One JSON object per record. Other records, and lines that nest more than 20 levels,
    #   are kept as they are.
    # Needs: For a severity, a level with a name. A number, such as pino's 50, needs
    #   parse-severity; otherwise sample-logs also samples errors.
    - name: parse-json
      when: "[[ .params.parseJsonEnabled ]]"
      config:
        processors:
          transform/parse-json:
            # A line that does not parse is kept, and stays out of the collector's log.
            error_mode: silent
            log_statements:
              - context: log
                statements:
                  - set(log.cache["line"], log.body) where IsString(log.body)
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
                  - set(log.body, log.cache["fields"]) where IsMap(log.cache["fields"]) and log.body == log.cache["line"]
                  # The usual names of levels. The entry parse-severity reads others.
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
      lists:
        - path: service::pipelines::logs::processors
          add: [transform/parse-json]
          before: [filter/drop-debug-logs]
    # Parse timestamp: Sets the time of log records from a field.
    # From the catalogue entry parse-timestamp, tested end to end with a real collector.
    # Needs: A field, such as one from a parser. Records with another format keep their time.
    - name: parse-timestamp
      when: "[[ .params.parseTimestampEnabled ]]"
      config:
        processors:
          transform/parse-timestamp:
            error_mode: silent
            log_statements:
              - context: log
                statements:
                  - set(log.cache["time"], String(log.attributes["time"])) where log.attributes["time"] != nil
                  - set(log.cache["time"], String(log.body["time"])) where IsMap(log.body) and log.body["time"] != nil
                  # Rewrites 20260701T100000, a time without seconds, "+0200 CEST", "UTC" and "+02".
                  - replace_pattern(log.cache["time"], "^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)", "$1-$2-$3 $4:$5:$6")
                  - replace_pattern(log.cache["time"], "^([\\d-]{10}[T ]\\d\\d:\\d\\d)([ Z+-]|$)", "$1:00$2")
                  - replace_pattern(log.cache["time"], " ([+-]\\d{4}) [A-Z]{3,5}$", "$1")
                  - replace_pattern(log.cache["time"], " (?:UTC|GMT)$", "Z")
                  - replace_pattern(log.cache["time"], "(:[\\d.,]+ ?[+-]\\d\\d)$", "$1:00")
                  # ISO 8601. %S also reads a fraction.
                  - replace_pattern(log.cache["time"], "^(\\d{4}-\\d\\d-\\d\\d)[T ]([\\d:.,]+) ?(?:([+-]\\d\\d):)?", "$1 $2$3")
                  - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S%z", "UTC")) where IsMatch(log.cache["time"], ":.*[Z+-]")
                  - set(log.time, Time(log.cache["time"], "%Y-%m-%d %H:%M:%S", [[ ottlQuote .params.parseTimestampTimeZone ]])) where IsMatch(log.cache["time"], " [\\d:.,]+$")
                  # Unix time since 2001, in any unit from seconds to nanoseconds.
                  - set(log.cache["digits"], Concat([log.cache["time"], "000000000"], "")) where IsMatch(log.cache["time"], "^[1-8]\\d{9}(\\d{3}){0,3}(\\.\\d+)?$")
                  - replace_pattern(log.cache["digits"], "\\.", "")
                  - set(log.time_unix_nano, Int(Substring(log.cache["digits"], 0, 19))) where log.cache["digits"] != nil
      lists:
        - path: service::pipelines::logs::processors
          add: [transform/parse-timestamp]
          before: [filter/drop-debug-logs]
    - name: parse-timestamp.format
      when: "[[ and .params.parseTimestampEnabled (ne .params.parseTimestampFormat \"\") ]]"
      config:
        processors:
          transform/parse-timestamp:
            log_statements:
              - context: log
                statements:
                  - set(log.time, Time(String(log.attributes["time"]), [[ ottlQuote .params.parseTimestampFormat ]], [[ ottlQuote .params.parseTimestampTimeZone ]])) where log.attributes["time"] != nil
                  - set(log.time, Time(String(log.body["time"]), [[ ottlQuote .params.parseTimestampFormat ]], [[ ottlQuote .params.parseTimestampTimeZone ]])) where IsMap(log.body) and log.body["time"] != nil
    # Delete a field: Deletes an attribute or a parsed field from log records.
    # From the catalogue entry delete-field (field "a.request.headers"), tested end to end with
    #   a real collector.
    # Needs: An attribute, or a field from a parser. A line that did not parse keeps the value.
    - name: delete-field
      when: "[[ .params.deleteFieldEnabled ]]"
      config:
        processors:
          transform/delete-field:
            error_mode: ignore
            log_statements:
              - context: log
                statements:
                  - delete_key(log.attributes, "a.request.headers") where log.attributes["a.request.headers"] != nil
                  - delete_key(log.attributes["a"]["request"], "headers") where IsMap(log.attributes["a"]) and IsMap(log.attributes["a"]["request"]) and log.attributes["a"]["request"]["headers"] != nil
                  - delete_key(log.attributes["a"], "request.headers") where IsMap(log.attributes["a"]) and log.attributes["a"]["request.headers"] != nil
                  - delete_key(log.attributes["a.request"], "headers") where IsMap(log.attributes["a.request"]) and log.attributes["a.request"]["headers"] != nil
                  - delete_key(log.body, "a.request.headers") where IsMap(log.body) and log.body["a.request.headers"] != nil
                  - delete_key(log.body["a"]["request"], "headers") where IsMap(log.body) and IsMap(log.body["a"]) and IsMap(log.body["a"]["request"]) and log.body["a"]["request"]["headers"] != nil
                  - delete_key(log.body["a"], "request.headers") where IsMap(log.body) and IsMap(log.body["a"]) and log.body["a"]["request.headers"] != nil
                  - delete_key(log.body["a.request"], "headers") where IsMap(log.body) and IsMap(log.body["a.request"]) and log.body["a.request"]["headers"] != nil
                  - delete_key(resource.attributes, "a.request.headers") where resource.attributes["a.request.headers"] != nil
      lists:
        - path: service::pipelines::logs::processors
          add: [transform/delete-field]
    # Mask a field: Replaces the value of an attribute or a parsed field of log records, or a
    #   part of it.
    # From the catalogue entry mask-field (field "payment.card", source "log-files", where
    #   "service.name=shop\u0028eu\u0029"), tested end to end with a real collector.
    # Needs: An attribute, or a field from a parser. A line that did not parse keeps the value;
    #   the entry mask also finds fields in lines.
    - name: card
      when: "[[ .params.cardEnabled ]]"
      config:
        processors:
          transform/mask-field.card:
            # Errors would print records.
            error_mode: silent
            log_statements:
              - context: log
                conditions: ['resource.attributes["myriarch.source"] == "file_log.log-files" and (String(resource.attributes["service.name"]) == "shop\u0028eu\u0029" or String(log.attributes["service.name"]) == "shop\u0028eu\u0029" or IsMap(log.attributes["service"]) and String(log.attributes["service"]["name"]) == "shop\u0028eu\u0029" or IsMap(log.body) and String(log.body["service.name"]) == "shop\u0028eu\u0029" or IsMap(log.body) and IsMap(log.body["service"]) and String(log.body["service"]["name"]) == "shop\u0028eu\u0029")']
                statements:
                  # Numbers are masked as text, and lists and maps whole.
                  - set(log.attributes["payment.card"], String(log.attributes["payment.card"])) where log.attributes["payment.card"] != nil and not IsString(log.attributes["payment.card"]) and not IsMap(log.attributes["payment.card"]) and not IsList(log.attributes["payment.card"]) and IsMatch(log.attributes["payment.card"], [[ ottlQuote .params.cardPattern ]])
                  - set(log.attributes["payment"]["card"], String(log.attributes["payment"]["card"])) where IsMap(log.attributes["payment"]) and log.attributes["payment"]["card"] != nil and not IsString(log.attributes["payment"]["card"]) and not IsMap(log.attributes["payment"]["card"]) and not IsList(log.attributes["payment"]["card"]) and IsMatch(log.attributes["payment"]["card"], [[ ottlQuote .params.cardPattern ]])
                  - set(log.body["payment.card"], String(log.body["payment.card"])) where IsMap(log.body) and log.body["payment.card"] != nil and not IsString(log.body["payment.card"]) and not IsMap(log.body["payment.card"]) and not IsList(log.body["payment.card"]) and IsMatch(log.body["payment.card"], [[ ottlQuote .params.cardPattern ]])
                  - set(log.body["payment"]["card"], String(log.body["payment"]["card"])) where IsMap(log.body) and IsMap(log.body["payment"]) and log.body["payment"]["card"] != nil and not IsString(log.body["payment"]["card"]) and not IsMap(log.body["payment"]["card"]) and not IsList(log.body["payment"]["card"]) and IsMatch(log.body["payment"]["card"], [[ ottlQuote .params.cardPattern ]])
                  - replace_pattern(log.attributes["payment.card"], [[ ottlQuote .params.cardPattern ]], [[ replace "$" "$$" .params.cardReplacement | ottlQuote ]]) where log.attributes["payment.card"] != nil
                  - replace_pattern(log.attributes["payment"]["card"], [[ ottlQuote .params.cardPattern ]], [[ replace "$" "$$" .params.cardReplacement | ottlQuote ]]) where IsMap(log.attributes["payment"]) and log.attributes["payment"]["card"] != nil
                  - replace_pattern(log.body["payment.card"], [[ ottlQuote .params.cardPattern ]], [[ replace "$" "$$" .params.cardReplacement | ottlQuote ]]) where IsMap(log.body) and log.body["payment.card"] != nil
                  - replace_pattern(log.body["payment"]["card"], [[ ottlQuote .params.cardPattern ]], [[ replace "$" "$$" .params.cardReplacement | ottlQuote ]]) where IsMap(log.body) and IsMap(log.body["payment"]) and log.body["payment"]["card"] != nil
                  - set(log.attributes["payment.card"], [[ ottlQuote .params.cardReplacement ]]) where log.attributes["payment.card"] != nil and not IsString(log.attributes["payment.card"]) and (IsMap(log.attributes["payment.card"]) or IsList(log.attributes["payment.card"]))[[ if ne .params.cardPattern "(?s).+" ]] and IsMatch(log.attributes["payment.card"], [[ ottlQuote .params.cardPattern ]])[[ end ]]
                  - set(log.attributes["payment"]["card"], [[ ottlQuote .params.cardReplacement ]]) where IsMap(log.attributes["payment"]) and log.attributes["payment"]["card"] != nil and not IsString(log.attributes["payment"]["card"]) and (IsMap(log.attributes["payment"]["card"]) or IsList(log.attributes["payment"]["card"]))[[ if ne .params.cardPattern "(?s).+" ]] and IsMatch(log.attributes["payment"]["card"], [[ ottlQuote .params.cardPattern ]])[[ end ]]
                  - set(log.body["payment.card"], [[ ottlQuote .params.cardReplacement ]]) where IsMap(log.body) and log.body["payment.card"] != nil and not IsString(log.body["payment.card"]) and (IsMap(log.body["payment.card"]) or IsList(log.body["payment.card"]))[[ if ne .params.cardPattern "(?s).+" ]] and IsMatch(log.body["payment.card"], [[ ottlQuote .params.cardPattern ]])[[ end ]]
                  - set(log.body["payment"]["card"], [[ ottlQuote .params.cardReplacement ]]) where IsMap(log.body) and IsMap(log.body["payment"]) and log.body["payment"]["card"] != nil and not IsString(log.body["payment"]["card"]) and (IsMap(log.body["payment"]["card"]) or IsList(log.body["payment"]["card"]))[[ if ne .params.cardPattern "(?s).+" ]] and IsMatch(log.body["payment"]["card"], [[ ottlQuote .params.cardPattern ]])[[ end ]]
                  # Records share their resource, so its attribute is replaced whole: that can be repeated.
                  - set(resource.attributes["payment.card"], [[ ottlQuote .params.cardReplacement ]]) where IsMatch(resource.attributes["payment.card"], [[ ottlQuote .params.cardPattern ]])
      lists:
        - path: service::pipelines::logs::processors
          add: [transform/mask-field.card]
    - name: card.source
      when: "[[ and .params.cardEnabled .params.logFilesEnabled ]]"
      config:
        # Marks the data of one source for the steps that are limited to it.
        processors:
          resource/forward.log-files.host.source:
            attributes: [{key: myriarch.source, action: upsert, value: "file_log.log-files"}]
          resource/unmark.source:
            attributes: [{key: myriarch.source, action: delete}]
        connectors:
          forward/forward.log-files.host.source: {}
        service:
          pipelines:
            logs/forward.log-files.host.source:
              receivers: [forward/log-files.host]
              processors: [resource/forward.log-files.host.source]
              exporters: [forward/forward.log-files.host.source]
      lists:
        - path: service::pipelines::logs::receivers
          add: [forward/forward.log-files.host.source]
          remove: [forward/log-files.host]
        # Moves it behind this step, if another one has added it.
        - path: service::pipelines::logs::processors
          add: [resource/unmark.source]
          remove: [resource/unmark.source]
    # Mask sensitive data: Masks secrets, email addresses, card numbers, IP addresses, named
    #   fields and your own patterns.
    # From the catalogue entry mask (find "emails"), tested end to end with a real collector.
    # Needs: Values in the places and forms that the manual's page "Mask sensitive data" lists.
    #   Others pass unchanged.
    - name: mask
      when: "[[ .params.maskEnabled ]]"
      config:
        processors:
          transform/mask:
            # Errors would print records. A record that cannot be searched is withheld.
            error_mode: silent
            log_statements:
              - context: resource
                statements:
                  - 'set(resource.attributes["myriarch.search"], true)'
              - context: scope
                statements:
                  - 'set(scope.cache["resource"], resource.attributes) where resource.attributes["myriarch.search"] != nil'
                  - 'delete_key(scope.cache["resource"], "myriarch.search") where scope.cache["resource"] != nil'
                  - 'delete_key(resource.attributes, "myriarch.search")'
                  - 'set(scope.cache["all"], Concat([scope.attributes, scope.cache["resource"]], " "))'
                  - 'set(scope.cache["flat"]["x"], [scope.attributes, scope.cache["resource"]]) where scope.cache["all"] == nil'
                  - 'flatten(scope.cache["flat"]) where scope.cache["all"] == nil'
                  - 'set(scope.cache["all"], ToKeyValueString(scope.cache["flat"])) where scope.cache["all"] == nil'
                  - 'set(scope.cache["lower"], ToLowerCase(scope.cache["all"]))'
                  - 'set(scope.cache["values"], [scope.attributes, scope.cache["resource"]]) where scope.cache["lower"] == nil or IsMatch(scope.cache["lower"], "@[^ \"]*\\.") or Index(scope.cache["lower"], "%40") >= 0 or Index(scope.cache["lower"], "u0040") >= 0[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]scope.cache["all"] != nil[[ else ]]Index(scope.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(scope.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]]'
                  - 'set(scope.cache["text"], Concat([scope.cache["values"], scope.cache["line"], "\"\""], "\uFDD2")) where scope.cache["values"] != nil'
                  - 'set(scope.cache["all"], scope.cache["text"]) where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["text"] != nil'
                  - 'set(scope.cache["low"], ToLowerCase(scope.cache["text"])) where scope.cache["text"] != nil'
                  - 'set(scope.cache["whole"], scope.cache["text"]) where not (scope.cache["text"] == nil or IsMatch(scope.cache["low"], "@[^ \"]*\\.") or IsMatch(scope.cache["low"], "%40") or IsMatch(scope.cache["low"], "u0040")[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]scope.cache["all"] != nil[[ else ]]Index(scope.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(scope.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]])'
                  - 'replace_pattern(scope.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",") where scope.cache["whole"] == nil'
                  - 'set(scope.cache["pieces"]["x"], ParseJSON(Concat(["[", scope.cache["text"], "0]"], ""))) where scope.cache["text"] != nil and scope.cache["whole"] == nil'
                  - 'flatten(scope.cache["pieces"], "", 1) where scope.cache["pieces"] != nil and Len(scope.cache["pieces"]["x"]) <= 20000'
                  - 'replace_all_patterns(scope.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:''[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where IsMatch(scope.cache["low"], "@[^ \"]*\\.") or IsMatch(scope.cache["low"], "%40") or IsMatch(scope.cache["low"], "u0040")'
                  - 'replace_all_patterns(scope.cache["pieces"], "value", [[ join ")|(?:" .params.maskPatterns | printf "(?:%s)" | ottlQuote ]], "\uFDD0\uFDD3") where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["pieces"] != nil'
                  - 'set(scope.cache["masked"], String(Values(scope.cache["pieces"]))) where scope.cache["pieces"]["x.0"] != nil'
                  - 'set(scope.cache["masked"], scope.cache["whole"]) where scope.cache["whole"] != nil'
                  - 'keep_keys(scope.cache, []) where scope.cache["masked"] != nil and not IsMatch(scope.cache["masked"], "\\x{FDD0}")'
                  - 'replace_pattern(scope.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3") where scope.cache["whole"] == nil'
                  - 'replace_pattern(scope.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["pieces"] != nil'
                  - 'replace_pattern(scope.cache["masked"], "\\x{FDD3}", "") where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["pieces"] != nil'
                  - 'set(scope.cache["parts"], Split(scope.cache["masked"], "\uFDD2")) where scope.cache["masked"] != nil'
                  - 'replace_pattern(scope.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")'
                  - 'set(scope.cache["marked"], ParseJSON(scope.cache["parts"][0])) where scope.cache["parts"] != nil and Len(scope.cache["parts"]) == 3'
                  - 'replace_pattern(scope.cache["parts"][0], "\\x{FDD0}", "****")'
                  - 'set(scope.cache["result"], ParseJSON(scope.cache["parts"][0])) where scope.cache["marked"] != nil'
                  - 'set(scope.cache["top"], scope.cache["marked"][0]) where IsMatch(scope.cache["marked"][0], "\\x{FDD0}")'
                  - 'replace_all_patterns(scope.cache["top"], "key", "^", "\uFDD1") where scope.cache["top"] != nil'
                  - 'set(scope.cache["same"], Concat([TrimSuffix(String(scope.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where scope.cache["top"] != nil'
                  - 'replace_pattern(scope.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(scope.cache["same"], ParseJSON(scope.cache["same"])) where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["same"], scope.attributes, "update") where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["result"][0], scope.cache["same"], "update") where scope.cache["same"] != nil'
                  - 'set(scope.attributes, scope.cache["result"][0]) where scope.cache["top"] != nil and scope.cache["result"] != nil'
                  - 'keep_keys(scope.attributes, ["myriarch.source"]) where scope.cache["values"] != nil and scope.cache["result"] == nil'
                  - 'set(scope.attributes["myriarch.withheld"], true) where scope.cache["values"] != nil and scope.cache["result"] == nil'
                  - 'delete_matching_keys(scope.cache, "^(top|same|series)$")'
                  - 'set(scope.cache["top"], scope.cache["marked"][1]) where IsMatch(scope.cache["marked"][1], "\\x{FDD0}")'
                  - 'replace_all_patterns(scope.cache["top"], "key", "^", "\uFDD1") where scope.cache["top"] != nil'
                  - 'set(scope.cache["same"], Concat([TrimSuffix(String(scope.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where scope.cache["top"] != nil'
                  - 'replace_pattern(scope.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(scope.cache["same"], ParseJSON(scope.cache["same"])) where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["same"], resource.attributes, "update") where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["result"][1], scope.cache["same"], "update") where scope.cache["same"] != nil'
                  - 'set(scope.cache["result"][1]["myriarch.source"], resource.attributes["myriarch.source"]) where scope.cache["top"] != nil and resource.attributes["myriarch.source"] != nil'
                  - 'set(resource.attributes, scope.cache["result"][1]) where scope.cache["top"] != nil and scope.cache["result"] != nil'
                  - 'keep_keys(resource.attributes, ["myriarch.source"]) where scope.cache["values"] != nil and scope.cache["result"] == nil and scope.cache["resource"] != nil'
                  - 'set(resource.attributes["myriarch.withheld"], true) where scope.cache["values"] != nil and scope.cache["result"] == nil and scope.cache["resource"] != nil'
              - context: resource
                statements:
                  - 'keep_keys(resource.attributes, []) where resource.attributes["myriarch.search"] != nil'
              - context: log
                statements:
                  - 'set(log.cache["all"], Concat([log.attributes, log.body, log.event_name, log.severity_text], " "))'
                  - 'set(log.cache["flat"]["x"], [log.attributes, log.body, log.event_name, log.severity_text]) where log.cache["all"] == nil'
                  - 'flatten(log.cache["flat"]) where log.cache["all"] == nil'
                  - 'set(log.cache["all"], ToKeyValueString(log.cache["flat"])) where log.cache["all"] == nil'
                  - 'set(log.cache["lower"], ToLowerCase(log.cache["all"]))'
                  - 'set(log.attributes["myriarch.search"], true) where log.cache["lower"] == nil or IsMatch(log.cache["lower"], "@[^ \"]*\\.") or Index(log.cache["lower"], "%40") >= 0 or Index(log.cache["lower"], "u0040") >= 0[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]log.cache["all"] != nil[[ else ]]Index(log.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(log.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]]'
              - context: log
                conditions: ['log.attributes["myriarch.search"] != nil']
                statements:
                  - 'delete_key(log.attributes, "myriarch.search")'
                  - 'set(log.cache["values"], [log.attributes, log.body, log.event_name, log.severity_text])'
                  - 'set(log.cache["lineAt"], 1) where IsString(log.cache["values"][1]) and IsMatch(log.cache["values"][1], "^\\s*[{[]") and Len(ParseJSON(log.cache["values"][1])) > 0'
                  - 'set(log.cache["line"], log.cache["values"][log.cache["lineAt"]]) where log.cache["lineAt"] != nil'
                  - 'set(log.cache["values"][log.cache["lineAt"]], false) where log.cache["line"] != nil'
                  - 'set(log.cache["text"], Concat([log.cache["values"], log.cache["line"], "\"\""], "\uFDD2")) where log.cache["values"] != nil'
                  - 'set(log.cache["all"], log.cache["text"]) where [[ if not .params.maskPatterns ]]false and [[ end ]]log.cache["text"] != nil'
                  - 'set(log.cache["low"], ToLowerCase(log.cache["text"])) where log.cache["text"] != nil'
                  - 'replace_pattern(log.cache["text"], "[\\t\\r\\n]", " ")'
                  - 'set(log.cache["whole"], log.cache["text"]) where not (log.cache["text"] == nil or IsMatch(log.cache["low"], "@[^ \"]*\\.") or IsMatch(log.cache["low"], "%40") or IsMatch(log.cache["low"], "u0040")[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]log.cache["all"] != nil[[ else ]]Index(log.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(log.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]])'
                  - 'replace_pattern(log.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",") where log.cache["whole"] == nil'
                  - 'set(log.cache["pieces"]["x"], ParseJSON(Concat(["[", log.cache["text"], "0]"], ""))) where log.cache["text"] != nil and log.cache["whole"] == nil'
                  - 'flatten(log.cache["pieces"], "", 1) where log.cache["pieces"] != nil and Len(log.cache["pieces"]["x"]) <= 20000'
                  - 'replace_all_patterns(log.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:''[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where IsMatch(log.cache["low"], "@[^ \"]*\\.") or IsMatch(log.cache["low"], "%40") or IsMatch(log.cache["low"], "u0040")'
                  - 'replace_all_patterns(log.cache["pieces"], "value", [[ join ")|(?:" .params.maskPatterns | printf "(?:%s)" | ottlQuote ]], "\uFDD0\uFDD3") where [[ if not .params.maskPatterns ]]false and [[ end ]]log.cache["pieces"] != nil'
                  - 'set(log.cache["masked"], String(Values(log.cache["pieces"]))) where log.cache["pieces"]["x.0"] != nil'
                  - 'set(log.cache["masked"], log.cache["whole"]) where log.cache["whole"] != nil'
                  - 'keep_keys(log.cache, []) where log.cache["masked"] != nil and not IsMatch(log.cache["masked"], "\\x{FDD0}")'
                  - 'replace_pattern(log.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3") where log.cache["whole"] == nil'
                  - 'replace_pattern(log.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where [[ if not .params.maskPatterns ]]false and [[ end ]]log.cache["pieces"] != nil'
                  - 'replace_pattern(log.cache["masked"], "\\x{FDD3}", "") where [[ if not .params.maskPatterns ]]false and [[ end ]]log.cache["pieces"] != nil'
                  - 'set(log.cache["parts"], Split(log.cache["masked"], "\uFDD2")) where log.cache["masked"] != nil'
                  - 'replace_pattern(log.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")'
                  - 'set(log.cache["marked"], ParseJSON(log.cache["parts"][0])) where log.cache["parts"] != nil and Len(log.cache["parts"]) == 3'
                  - 'replace_pattern(log.cache["parts"][0], "\\x{FDD0}", "****")'
                  - 'set(log.cache["result"], ParseJSON(log.cache["parts"][0])) where log.cache["marked"] != nil'
                  - 'set(log.cache["marked"][log.cache["lineAt"]], log.cache["parts"][1]) where log.cache["result"] != nil and log.cache["line"] != nil'
                  - 'replace_pattern(log.cache["parts"][1], "\\x{FDD0}", "****")'
                  - 'set(log.cache["result"][log.cache["lineAt"]], log.cache["parts"][1]) where log.cache["result"] != nil and log.cache["line"] != nil'
                  - 'set(log.cache["top"], log.cache["marked"][0]) where IsMatch(log.cache["marked"][0], "\\x{FDD0}")'
                  - 'replace_all_patterns(log.cache["top"], "key", "^", "\uFDD1") where log.cache["top"] != nil'
                  - 'set(log.cache["same"], Concat([TrimSuffix(String(log.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where log.cache["top"] != nil'
                  - 'replace_pattern(log.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(log.cache["same"], ParseJSON(log.cache["same"])) where log.cache["same"] != nil'
                  - 'merge_maps(log.cache["same"], log.attributes, "update") where log.cache["same"] != nil'
                  - 'merge_maps(log.cache["result"][0], log.cache["same"], "update") where log.cache["same"] != nil'
                  - 'set(log.attributes, log.cache["result"][0]) where log.cache["top"] != nil and log.cache["result"] != nil'
                  - 'keep_keys(log.attributes, ["myriarch.source"]) where log.cache["values"] != nil and log.cache["result"] == nil'
                  - 'set(log.attributes["myriarch.withheld"], true) where log.cache["values"] != nil and log.cache["result"] == nil'
                  - 'set(log.body, log.cache["result"][1]) where log.cache["result"] != nil and IsMatch(log.cache["marked"][1], "\\x{FDD0}")'
                  - 'set(log.body, "****") where log.cache["values"] != nil and log.cache["result"] == nil and log.body != nil and log.body != ""'
                  - 'set(log.event_name, log.cache["result"][2]) where log.cache["result"] != nil and IsMatch(log.cache["marked"][2], "\\x{FDD0}")'
                  - 'set(log.event_name, "****") where log.cache["values"] != nil and log.cache["result"] == nil and log.event_name != nil and log.event_name != ""'
                  - 'set(log.severity_text, log.cache["result"][3]) where log.cache["result"] != nil and IsMatch(log.cache["marked"][3], "\\x{FDD0}")'
                  - 'set(log.severity_text, "****") where log.cache["values"] != nil and log.cache["result"] == nil and log.severity_text != nil and log.severity_text != ""'
            trace_statements:
              - context: resource
                statements:
                  - 'set(resource.attributes["myriarch.search"], true)'
              - context: scope
                statements:
                  - 'set(scope.cache["resource"], resource.attributes) where resource.attributes["myriarch.search"] != nil'
                  - 'delete_key(scope.cache["resource"], "myriarch.search") where scope.cache["resource"] != nil'
                  - 'delete_key(resource.attributes, "myriarch.search")'
                  - 'set(scope.cache["all"], Concat([scope.attributes, scope.cache["resource"]], " "))'
                  - 'set(scope.cache["flat"]["x"], [scope.attributes, scope.cache["resource"]]) where scope.cache["all"] == nil'
                  - 'flatten(scope.cache["flat"]) where scope.cache["all"] == nil'
                  - 'set(scope.cache["all"], ToKeyValueString(scope.cache["flat"])) where scope.cache["all"] == nil'
                  - 'set(scope.cache["lower"], ToLowerCase(scope.cache["all"]))'
                  - 'set(scope.cache["values"], [scope.attributes, scope.cache["resource"]]) where scope.cache["lower"] == nil or IsMatch(scope.cache["lower"], "@[^ \"]*\\.") or Index(scope.cache["lower"], "%40") >= 0 or Index(scope.cache["lower"], "u0040") >= 0[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]scope.cache["all"] != nil[[ else ]]Index(scope.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(scope.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]]'
                  - 'set(scope.cache["text"], Concat([scope.cache["values"], scope.cache["line"], "\"\""], "\uFDD2")) where scope.cache["values"] != nil'
                  - 'set(scope.cache["all"], scope.cache["text"]) where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["text"] != nil'
                  - 'set(scope.cache["low"], ToLowerCase(scope.cache["text"])) where scope.cache["text"] != nil'
                  - 'set(scope.cache["whole"], scope.cache["text"]) where not (scope.cache["text"] == nil or IsMatch(scope.cache["low"], "@[^ \"]*\\.") or IsMatch(scope.cache["low"], "%40") or IsMatch(scope.cache["low"], "u0040")[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]scope.cache["all"] != nil[[ else ]]Index(scope.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(scope.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]])'
                  - 'replace_pattern(scope.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",") where scope.cache["whole"] == nil'
                  - 'set(scope.cache["pieces"]["x"], ParseJSON(Concat(["[", scope.cache["text"], "0]"], ""))) where scope.cache["text"] != nil and scope.cache["whole"] == nil'
                  - 'flatten(scope.cache["pieces"], "", 1) where scope.cache["pieces"] != nil and Len(scope.cache["pieces"]["x"]) <= 20000'
                  - 'replace_all_patterns(scope.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:''[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where IsMatch(scope.cache["low"], "@[^ \"]*\\.") or IsMatch(scope.cache["low"], "%40") or IsMatch(scope.cache["low"], "u0040")'
                  - 'replace_all_patterns(scope.cache["pieces"], "value", [[ join ")|(?:" .params.maskPatterns | printf "(?:%s)" | ottlQuote ]], "\uFDD0\uFDD3") where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["pieces"] != nil'
                  - 'set(scope.cache["masked"], String(Values(scope.cache["pieces"]))) where scope.cache["pieces"]["x.0"] != nil'
                  - 'set(scope.cache["masked"], scope.cache["whole"]) where scope.cache["whole"] != nil'
                  - 'keep_keys(scope.cache, []) where scope.cache["masked"] != nil and not IsMatch(scope.cache["masked"], "\\x{FDD0}")'
                  - 'replace_pattern(scope.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3") where scope.cache["whole"] == nil'
                  - 'replace_pattern(scope.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["pieces"] != nil'
                  - 'replace_pattern(scope.cache["masked"], "\\x{FDD3}", "") where [[ if not .params.maskPatterns ]]false and [[ end ]]scope.cache["pieces"] != nil'
                  - 'set(scope.cache["parts"], Split(scope.cache["masked"], "\uFDD2")) where scope.cache["masked"] != nil'
                  - 'replace_pattern(scope.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")'
                  - 'set(scope.cache["marked"], ParseJSON(scope.cache["parts"][0])) where scope.cache["parts"] != nil and Len(scope.cache["parts"]) == 3'
                  - 'replace_pattern(scope.cache["parts"][0], "\\x{FDD0}", "****")'
                  - 'set(scope.cache["result"], ParseJSON(scope.cache["parts"][0])) where scope.cache["marked"] != nil'
                  - 'set(scope.cache["top"], scope.cache["marked"][0]) where IsMatch(scope.cache["marked"][0], "\\x{FDD0}")'
                  - 'replace_all_patterns(scope.cache["top"], "key", "^", "\uFDD1") where scope.cache["top"] != nil'
                  - 'set(scope.cache["same"], Concat([TrimSuffix(String(scope.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where scope.cache["top"] != nil'
                  - 'replace_pattern(scope.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(scope.cache["same"], ParseJSON(scope.cache["same"])) where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["same"], scope.attributes, "update") where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["result"][0], scope.cache["same"], "update") where scope.cache["same"] != nil'
                  - 'set(scope.attributes, scope.cache["result"][0]) where scope.cache["top"] != nil and scope.cache["result"] != nil'
                  - 'keep_keys(scope.attributes, ["myriarch.source"]) where scope.cache["values"] != nil and scope.cache["result"] == nil'
                  - 'set(scope.attributes["myriarch.withheld"], true) where scope.cache["values"] != nil and scope.cache["result"] == nil'
                  - 'delete_matching_keys(scope.cache, "^(top|same|series)$")'
                  - 'set(scope.cache["top"], scope.cache["marked"][1]) where IsMatch(scope.cache["marked"][1], "\\x{FDD0}")'
                  - 'replace_all_patterns(scope.cache["top"], "key", "^", "\uFDD1") where scope.cache["top"] != nil'
                  - 'set(scope.cache["same"], Concat([TrimSuffix(String(scope.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where scope.cache["top"] != nil'
                  - 'replace_pattern(scope.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(scope.cache["same"], ParseJSON(scope.cache["same"])) where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["same"], resource.attributes, "update") where scope.cache["same"] != nil'
                  - 'merge_maps(scope.cache["result"][1], scope.cache["same"], "update") where scope.cache["same"] != nil'
                  - 'set(scope.cache["result"][1]["myriarch.source"], resource.attributes["myriarch.source"]) where scope.cache["top"] != nil and resource.attributes["myriarch.source"] != nil'
                  - 'set(resource.attributes, scope.cache["result"][1]) where scope.cache["top"] != nil and scope.cache["result"] != nil'
                  - 'keep_keys(resource.attributes, ["myriarch.source"]) where scope.cache["values"] != nil and scope.cache["result"] == nil and scope.cache["resource"] != nil'
                  - 'set(resource.attributes["myriarch.withheld"], true) where scope.cache["values"] != nil and scope.cache["result"] == nil and scope.cache["resource"] != nil'
              - context: resource
                statements:
                  - 'keep_keys(resource.attributes, []) where resource.attributes["myriarch.search"] != nil'
              - context: span
                statements:
                  - 'set(span.cache["all"], Concat([span.attributes, span.name, span.status.message, span.trace_state], " "))'
                  - 'set(span.cache["flat"]["x"], [span.attributes, span.name, span.status.message, span.trace_state]) where span.cache["all"] == nil'
                  - 'flatten(span.cache["flat"]) where span.cache["all"] == nil'
                  - 'set(span.cache["all"], ToKeyValueString(span.cache["flat"])) where span.cache["all"] == nil'
                  - 'set(span.cache["lower"], ToLowerCase(span.cache["all"]))'
                  - 'set(span.attributes["myriarch.search"], true) where span.cache["lower"] == nil or IsMatch(span.cache["lower"], "@[^ \"]*\\.") or Index(span.cache["lower"], "%40") >= 0 or Index(span.cache["lower"], "u0040") >= 0[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]span.cache["all"] != nil[[ else ]]Index(span.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(span.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]]'
              - context: span
                conditions: ['span.attributes["myriarch.search"] != nil']
                statements:
                  - 'delete_key(span.attributes, "myriarch.search")'
                  - 'set(span.cache["values"], [span.attributes, span.name, span.status.message, span.trace_state])'
                  - 'set(span.cache["text"], Concat([span.cache["values"], span.cache["line"], "\"\""], "\uFDD2")) where span.cache["values"] != nil'
                  - 'set(span.cache["all"], span.cache["text"]) where [[ if not .params.maskPatterns ]]false and [[ end ]]span.cache["text"] != nil'
                  - 'set(span.cache["low"], ToLowerCase(span.cache["text"])) where span.cache["text"] != nil'
                  - 'set(span.cache["whole"], span.cache["text"]) where not (span.cache["text"] == nil or IsMatch(span.cache["low"], "@[^ \"]*\\.") or IsMatch(span.cache["low"], "%40") or IsMatch(span.cache["low"], "u0040")[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]span.cache["all"] != nil[[ else ]]Index(span.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(span.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]])'
                  - 'replace_pattern(span.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",") where span.cache["whole"] == nil'
                  - 'set(span.cache["pieces"]["x"], ParseJSON(Concat(["[", span.cache["text"], "0]"], ""))) where span.cache["text"] != nil and span.cache["whole"] == nil'
                  - 'flatten(span.cache["pieces"], "", 1) where span.cache["pieces"] != nil and Len(span.cache["pieces"]["x"]) <= 20000'
                  - 'replace_all_patterns(span.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:''[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where IsMatch(span.cache["low"], "@[^ \"]*\\.") or IsMatch(span.cache["low"], "%40") or IsMatch(span.cache["low"], "u0040")'
                  - 'replace_all_patterns(span.cache["pieces"], "value", [[ join ")|(?:" .params.maskPatterns | printf "(?:%s)" | ottlQuote ]], "\uFDD0\uFDD3") where [[ if not .params.maskPatterns ]]false and [[ end ]]span.cache["pieces"] != nil'
                  - 'set(span.cache["masked"], String(Values(span.cache["pieces"]))) where span.cache["pieces"]["x.0"] != nil'
                  - 'set(span.cache["masked"], span.cache["whole"]) where span.cache["whole"] != nil'
                  - 'keep_keys(span.cache, []) where span.cache["masked"] != nil and not IsMatch(span.cache["masked"], "\\x{FDD0}")'
                  - 'replace_pattern(span.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3") where span.cache["whole"] == nil'
                  - 'replace_pattern(span.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where [[ if not .params.maskPatterns ]]false and [[ end ]]span.cache["pieces"] != nil'
                  - 'replace_pattern(span.cache["masked"], "\\x{FDD3}", "") where [[ if not .params.maskPatterns ]]false and [[ end ]]span.cache["pieces"] != nil'
                  - 'set(span.cache["parts"], Split(span.cache["masked"], "\uFDD2")) where span.cache["masked"] != nil'
                  - 'replace_pattern(span.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")'
                  - 'set(span.cache["marked"], ParseJSON(span.cache["parts"][0])) where span.cache["parts"] != nil and Len(span.cache["parts"]) == 3'
                  - 'replace_pattern(span.cache["parts"][0], "\\x{FDD0}", "****")'
                  - 'set(span.cache["result"], ParseJSON(span.cache["parts"][0])) where span.cache["marked"] != nil'
                  - 'set(span.cache["top"], span.cache["marked"][0]) where IsMatch(span.cache["marked"][0], "\\x{FDD0}")'
                  - 'replace_all_patterns(span.cache["top"], "key", "^", "\uFDD1") where span.cache["top"] != nil'
                  - 'set(span.cache["same"], Concat([TrimSuffix(String(span.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where span.cache["top"] != nil'
                  - 'replace_pattern(span.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(span.cache["same"], ParseJSON(span.cache["same"])) where span.cache["same"] != nil'
                  - 'merge_maps(span.cache["same"], span.attributes, "update") where span.cache["same"] != nil'
                  - 'merge_maps(span.cache["result"][0], span.cache["same"], "update") where span.cache["same"] != nil'
                  - 'set(span.attributes, span.cache["result"][0]) where span.cache["top"] != nil and span.cache["result"] != nil'
                  - 'keep_keys(span.attributes, ["myriarch.source"]) where span.cache["values"] != nil and span.cache["result"] == nil'
                  - 'set(span.attributes["myriarch.withheld"], true) where span.cache["values"] != nil and span.cache["result"] == nil'
                  - 'set(span.name, span.cache["result"][1]) where span.cache["result"] != nil and IsMatch(span.cache["marked"][1], "\\x{FDD0}")'
                  - 'set(span.name, "****") where span.cache["values"] != nil and span.cache["result"] == nil and span.name != nil and span.name != ""'
                  - 'set(span.status.message, span.cache["result"][2]) where span.cache["result"] != nil and IsMatch(span.cache["marked"][2], "\\x{FDD0}")'
                  - 'set(span.status.message, "****") where span.cache["values"] != nil and span.cache["result"] == nil and span.status.message != nil and span.status.message != ""'
                  - 'set(span.trace_state, span.cache["result"][3]) where span.cache["result"] != nil and IsMatch(span.cache["marked"][3], "\\x{FDD0}")'
                  - 'set(span.trace_state, "****") where span.cache["values"] != nil and span.cache["result"] == nil and span.trace_state != nil and span.trace_state != ""'
              - context: spanevent
                statements:
                  - 'set(spanevent.cache["all"], Concat([spanevent.attributes, spanevent.name], " "))'
                  - 'set(spanevent.cache["flat"]["x"], [spanevent.attributes, spanevent.name]) where spanevent.cache["all"] == nil'
                  - 'flatten(spanevent.cache["flat"]) where spanevent.cache["all"] == nil'
                  - 'set(spanevent.cache["all"], ToKeyValueString(spanevent.cache["flat"])) where spanevent.cache["all"] == nil'
                  - 'set(spanevent.cache["lower"], ToLowerCase(spanevent.cache["all"]))'
                  - 'set(spanevent.attributes["myriarch.search"], true) where spanevent.cache["lower"] == nil or IsMatch(spanevent.cache["lower"], "@[^ \"]*\\.") or Index(spanevent.cache["lower"], "%40") >= 0 or Index(spanevent.cache["lower"], "u0040") >= 0[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]spanevent.cache["all"] != nil[[ else ]]Index(spanevent.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(spanevent.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]]'
              - context: spanevent
                conditions: ['spanevent.attributes["myriarch.search"] != nil']
                statements:
                  - 'delete_key(spanevent.attributes, "myriarch.search")'
                  - 'set(spanevent.cache["values"], [spanevent.attributes, spanevent.name])'
                  - 'set(spanevent.cache["text"], Concat([spanevent.cache["values"], spanevent.cache["line"], "\"\""], "\uFDD2")) where spanevent.cache["values"] != nil'
                  - 'set(spanevent.cache["all"], spanevent.cache["text"]) where [[ if not .params.maskPatterns ]]false and [[ end ]]spanevent.cache["text"] != nil'
                  - 'set(spanevent.cache["low"], ToLowerCase(spanevent.cache["text"])) where spanevent.cache["text"] != nil'
                  - 'set(spanevent.cache["whole"], spanevent.cache["text"]) where not (spanevent.cache["text"] == nil or IsMatch(spanevent.cache["low"], "@[^ \"]*\\.") or IsMatch(spanevent.cache["low"], "%40") or IsMatch(spanevent.cache["low"], "u0040")[[ if .params.maskPatterns ]] or [[ $all := join " " .params.maskPatterns | replace "[^" "" ]][[ if or (contains "^" $all) (contains "$" $all) (contains `\A` $all) (contains `\z` $all) ]]spanevent.cache["all"] != nil[[ else ]]Index(spanevent.cache["all"], "\\") >= 0[[ range .params.maskPatterns ]] or IsMatch(spanevent.cache["all"], [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]])'
                  - 'replace_pattern(spanevent.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",") where spanevent.cache["whole"] == nil'
                  - 'set(spanevent.cache["pieces"]["x"], ParseJSON(Concat(["[", spanevent.cache["text"], "0]"], ""))) where spanevent.cache["text"] != nil and spanevent.cache["whole"] == nil'
                  - 'flatten(spanevent.cache["pieces"], "", 1) where spanevent.cache["pieces"] != nil and Len(spanevent.cache["pieces"]["x"]) <= 20000'
                  - 'replace_all_patterns(spanevent.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:''[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where IsMatch(spanevent.cache["low"], "@[^ \"]*\\.") or IsMatch(spanevent.cache["low"], "%40") or IsMatch(spanevent.cache["low"], "u0040")'
                  - 'replace_all_patterns(spanevent.cache["pieces"], "value", [[ join ")|(?:" .params.maskPatterns | printf "(?:%s)" | ottlQuote ]], "\uFDD0\uFDD3") where [[ if not .params.maskPatterns ]]false and [[ end ]]spanevent.cache["pieces"] != nil'
                  - 'set(spanevent.cache["masked"], String(Values(spanevent.cache["pieces"]))) where spanevent.cache["pieces"]["x.0"] != nil'
                  - 'set(spanevent.cache["masked"], spanevent.cache["whole"]) where spanevent.cache["whole"] != nil'
                  - 'keep_keys(spanevent.cache, []) where spanevent.cache["masked"] != nil and not IsMatch(spanevent.cache["masked"], "\\x{FDD0}")'
                  - 'replace_pattern(spanevent.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3") where spanevent.cache["whole"] == nil'
                  - 'replace_pattern(spanevent.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where [[ if not .params.maskPatterns ]]false and [[ end ]]spanevent.cache["pieces"] != nil'
                  - 'replace_pattern(spanevent.cache["masked"], "\\x{FDD3}", "") where [[ if not .params.maskPatterns ]]false and [[ end ]]spanevent.cache["pieces"] != nil'
                  - 'set(spanevent.cache["parts"], Split(spanevent.cache["masked"], "\uFDD2")) where spanevent.cache["masked"] != nil'
                  - 'replace_pattern(spanevent.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")'
                  - 'set(spanevent.cache["marked"], ParseJSON(spanevent.cache["parts"][0])) where spanevent.cache["parts"] != nil and Len(spanevent.cache["parts"]) == 3'
                  - 'replace_pattern(spanevent.cache["parts"][0], "\\x{FDD0}", "****")'
                  - 'set(spanevent.cache["result"], ParseJSON(spanevent.cache["parts"][0])) where spanevent.cache["marked"] != nil'
                  - 'set(spanevent.cache["top"], spanevent.cache["marked"][0]) where IsMatch(spanevent.cache["marked"][0], "\\x{FDD0}")'
                  - 'replace_all_patterns(spanevent.cache["top"], "key", "^", "\uFDD1") where spanevent.cache["top"] != nil'
                  - 'set(spanevent.cache["same"], Concat([TrimSuffix(String(spanevent.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where spanevent.cache["top"] != nil'
                  - 'replace_pattern(spanevent.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")'
                  - 'set(spanevent.cache["same"], ParseJSON(spanevent.cache["same"])) where spanevent.cache["same"] != nil'
                  - 'merge_maps(spanevent.cache["same"], spanevent.attributes, "update") where spanevent.cache["same"] != nil'
                  - 'merge_maps(spanevent.cache["result"][0], spanevent.cache["same"], "update") where spanevent.cache["same"] != nil'
                  - 'set(spanevent.attributes, spanevent.cache["result"][0]) where spanevent.cache["top"] != nil and spanevent.cache["result"] != nil'
                  - 'keep_keys(spanevent.attributes, ["myriarch.source"]) where spanevent.cache["values"] != nil and spanevent.cache["result"] == nil'
                  - 'set(spanevent.attributes["myriarch.withheld"], true) where spanevent.cache["values"] != nil and spanevent.cache["result"] == nil'
                  - 'set(spanevent.name, spanevent.cache["result"][1]) where spanevent.cache["result"] != nil and IsMatch(spanevent.cache["marked"][1], "\\x{FDD0}")'
                  - 'set(spanevent.name, "****") where spanevent.cache["values"] != nil and spanevent.cache["result"] == nil and spanevent.name != nil and spanevent.name != ""'
      lists:
        - path: service::pipelines::logs::processors
          add: [transform/mask]
        - path: service::pipelines::traces::processors
          add: [transform/mask]
    # Sample traces: Keeps a fixed share of traces, chosen by trace ID.
    # From the catalogue entry sample-traces, tested end to end with a real collector.
    # Needs: The same percentage for all services of a trace, or traces arrive incomplete. After
    #   an earlier sampler that wrote its share into the trace state, as this one does, the
    #   lower percentage applies.
    - name: sample-traces
      when: "[[ .params.sampleTracesEnabled ]]"
      config:
        processors:
          # Samples by a hash of the trace ID, which also suits IDs that an SDK has already selected by value.
          probabilistic_sampler/sample-traces:
            sampling_percentage: "[[ .params.sampleTracesPercent ]]"
            # Passes on the spans whose trace state shows an earlier sampler. The default drops them all.
            fail_closed: false
          # Reduces those spans to the same percentage, and keeps what the first sampler chose.
          probabilistic_sampler/sample-traces.presampled:
            mode: equalizing
            sampling_percentage: "[[ .params.sampleTracesPercent ]]"
            fail_closed: false
      lists:
        - path: service::pipelines::traces::processors
          add: [probabilistic_sampler/sample-traces]
        - path: service::pipelines::traces::processors
          add: [probabilistic_sampler/sample-traces.presampled]
    # Kubernetes attributes: Adds the workload, node and service name of the pod that the data
    #   is from.
    # From the catalogue entry kubernetes-attributes, tested end to end with a real collector.
    # Needs: A service account that may get, list and watch pods, namespaces and replica sets.
    # Needs: On a node, the variable K8S_NODE_NAME. It limits the watch to the pods of that
    #   node; elsewhere the collector holds all pods of the cluster in memory.
    - name: kubernetes-attributes
      when: "[[ .params.kubernetesAttributesEnabled ]]"
      config:
        processors:
          k8sattributes/kubernetes-attributes:
            auth_type: serviceAccount
            wait_for_metadata: "[[ .params.kubernetesAttributesWait ]]"
            wait_for_metadata_timeout: 20s
            pod_association:
              - sources: [{from: resource_attribute, name: k8s.pod.uid}]
              - sources: [{from: resource_attribute, name: k8s.pod.ip}]
            extract:
              metadata:
                - k8s.namespace.name
                - k8s.node.name
                - k8s.pod.name
                - k8s.pod.uid
                - k8s.deployment.name
                - k8s.statefulset.name
                - k8s.daemonset.name
                - k8s.cronjob.name
                - k8s.job.name
                - service.name
      lists:
        - path: service::pipelines::logs::processors
          add: [k8sattributes/kubernetes-attributes]
        - path: service::pipelines::metrics::processors
          add: [k8sattributes/kubernetes-attributes]
        - path: service::pipelines::traces::processors
          add: [k8sattributes/kubernetes-attributes]
    - name: kubernetes-attributes.connection
      when: "[[ and .params.kubernetesAttributesEnabled (or .params.kubernetesAttributesByConnection (hasAttr \"k8s.daemonset.name\")) ]]"
      config:
        processors:
          k8sattributes/kubernetes-attributes:
            pod_association:
              - sources: [{from: resource_attribute, name: k8s.pod.uid}]
              - sources: [{from: resource_attribute, name: k8s.pod.ip}]
              - sources: [{from: connection}]
    - name: kubernetes-attributes.node
      when: "[[ and .params.kubernetesAttributesEnabled (hasAttr \"k8s.daemonset.name\") ]]"
      config:
        processors:
          k8sattributes/kubernetes-attributes:
            filter:
              node: ${env:K8S_NODE_NAME}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: plain
spec:
  selector:
    matchAttributes: {os.type: linux}
  blueprint: plain
