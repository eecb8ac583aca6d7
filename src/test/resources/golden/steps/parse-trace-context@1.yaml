# The SHA-256 for each set of arguments, then the configuration for the first.
# bb37f02b1e6546d913c4de6a8cbea6f7c2b40d9501e3d33e8f68226ed9225e22 {}
# 44cf33be60c95620adb68128f998d0985c80cd4bc25335905881365217645c3d {"traceId":["pin","a.b.c"]}
# 191a249c2676ab605a3e1012ea3a8e933b1d34e84ed907dcb2240ced52e559b2 {"spanId":["pin","a.b.c"]}
# 081d9f93b2b6b5a66ee56a35c8c1ced3c60a2bf7312404fd9be921981dbac307 {"source":"app"}
# 71009affa1dc39f067e3cce2b7e8475911b617bb4c0abef2298273397365ee14 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/parse-trace-context:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["trace"], log.attributes["trace_id"]) where log.cache["trace"] == nil and IsMatch(log.attributes["trace_id"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.attributes["trace_id"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.body["trace_id"]) where log.cache["trace"] == nil and IsMap(log.body) and IsMatch(log.body["trace_id"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.body["trace_id"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.attributes["traceId"]) where log.cache["trace"] == nil and IsMatch(log.attributes["traceId"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.attributes["traceId"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.body["traceId"]) where log.cache["trace"] == nil and IsMap(log.body) and IsMatch(log.body["traceId"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.body["traceId"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.attributes["traceID"]) where log.cache["trace"] == nil and IsMatch(log.attributes["traceID"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.attributes["traceID"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.body["traceID"]) where log.cache["trace"] == nil and IsMap(log.body) and IsMatch(log.body["traceID"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.body["traceID"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.attributes["trace.id"]) where log.cache["trace"] == nil and IsMatch(log.attributes["trace.id"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.attributes["trace.id"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.attributes["trace"]["id"]) where log.cache["trace"] == nil and IsMap(log.attributes["trace"]) and IsMatch(log.attributes["trace"]["id"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.attributes["trace"]["id"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.body["trace.id"]) where log.cache["trace"] == nil and IsMap(log.body) and IsMatch(log.body["trace.id"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.body["trace.id"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.body["trace"]["id"]) where log.cache["trace"] == nil and IsMap(log.body) and IsMap(log.body["trace"]) and IsMatch(log.body["trace"]["id"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.body["trace"]["id"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.attributes["traceparent"]) where log.cache["trace"] == nil and IsMatch(log.attributes["traceparent"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.attributes["traceparent"], "^(00-)?0{32}")
          - set(log.cache["trace"], log.body["traceparent"]) where log.cache["trace"] == nil and IsMap(log.body) and IsMatch(log.body["traceparent"], "^(?i:[0-9a-f]{32}|00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2})$") and not IsMatch(log.body["traceparent"], "^(00-)?0{32}")
          - delete_key(log.cache, "trace") where log.trace_id.string != "" and log.trace_id.string != "00000000000000000000000000000000"
          - set(log.cache["parts"], Split(log.cache["trace"], "-")) where log.cache["trace"] != nil and Len(log.cache["trace"]) > 32
          - set(log.cache["trace"], log.cache["parts"][1]) where log.cache["parts"] != nil
          - set(log.cache["span"], log.cache["parts"][2]) where log.cache["parts"] != nil
          - set(log.flags, ParseInt(log.cache["parts"][3], 16)) where log.cache["parts"] != nil
          - set(log.cache["span"], log.attributes["span_id"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsString(log.attributes["span_id"]) and IsMatch(log.attributes["span_id"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.body["span_id"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsMap(log.body) and IsString(log.body["span_id"]) and IsMatch(log.body["span_id"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.attributes["spanId"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsString(log.attributes["spanId"]) and IsMatch(log.attributes["spanId"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.body["spanId"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsMap(log.body) and IsString(log.body["spanId"]) and IsMatch(log.body["spanId"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.attributes["spanID"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsString(log.attributes["spanID"]) and IsMatch(log.attributes["spanID"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.body["spanID"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsMap(log.body) and IsString(log.body["spanID"]) and IsMatch(log.body["spanID"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.attributes["span.id"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsString(log.attributes["span.id"]) and IsMatch(log.attributes["span.id"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.attributes["span"]["id"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsMap(log.attributes["span"]) and IsString(log.attributes["span"]["id"]) and IsMatch(log.attributes["span"]["id"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.body["span.id"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsMap(log.body) and IsString(log.body["span.id"]) and IsMatch(log.body["span.id"], "^(?i:[0-9a-f]{16})$")
          - set(log.cache["span"], log.body["span"]["id"]) where log.cache["trace"] != nil and log.cache["span"] == nil and IsMap(log.body) and IsMap(log.body["span"]) and IsString(log.body["span"]["id"]) and IsMatch(log.body["span"]["id"], "^(?i:[0-9a-f]{16})$")
          - set(log.trace_id.string, log.cache["trace"]) where log.cache["trace"] != nil
          - set(log.span_id.string, log.cache["span"]) where log.cache["span"] != nil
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
        - transform/parse-trace-context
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
