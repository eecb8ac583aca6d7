# The SHA-256 for each set of arguments, then the configuration for the first.
# 0b785fd0bd717bd25bb23c5aec3484a0dcf462baa9d77cd23971414dba106493 {}
# 2d89e94e6efbf3d99ea7a439a57cebf0abd9c3bf780a130a90d99ceb48bf7f2d {"from":["pin","a.b.c"]}
# 526fa6e6d00ca002ec5590e954c88ed692d00e9bfd0933549f60a52620a3da90 {"source":"app"}
# 2544b6bc7dc0639708a2e07b3f8d0953d6eb27ca31080938eb91ef1ed5f0ecb3 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/extract-message:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.cache["all"], log.body) where IsMap(log.body)
          - merge_maps(log.cache["all"], log.attributes, "insert") where log.cache["all"] != nil
          - set(log.cache["distinct"], true) where log.cache["all"] != nil and Len(log.cache["all"]) == Len(log.body) + Len(log.attributes)
          - set(log.cache["message"], log.body["message"]) where log.cache["distinct"] == true and log.cache["message"] == nil and IsMap(log.body) and IsString(log.body["message"])
          - set(log.cache["message"], log.body["msg"]) where log.cache["distinct"] == true and log.cache["message"] == nil and IsMap(log.body) and IsString(log.body["msg"])
          - set(log.cache["message"], log.body["MESSAGE"]) where log.cache["distinct"] == true and log.cache["message"] == nil and IsMap(log.body) and IsString(log.body["MESSAGE"])
          - delete_key(log.body, "message") where log.cache["message"] != nil and IsMap(log.body) and log.body["message"] == log.cache["message"]
          - delete_key(log.body, "msg") where log.cache["message"] != nil and IsMap(log.body) and log.body["msg"] == log.cache["message"]
          - delete_key(log.body, "MESSAGE") where log.cache["message"] != nil and IsMap(log.body) and log.body["MESSAGE"] == log.cache["message"]
          - merge_maps(log.attributes, log.body, "insert") where log.cache["message"] != nil
          - set(log.body, log.cache["message"]) where log.cache["message"] != nil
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
        - transform/extract-message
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
