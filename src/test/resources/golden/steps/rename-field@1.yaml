# The SHA-256 for each set of arguments, then the configuration for the first.
# ca73cfd044b7b59b33489124ec3f5a5747b10b3589cd80bdc9f603228147842c {"field":"msg","to":"message"}
# 6b214b4ba15fbda587a55c8c3bb9a8aaaf29e7e076bd98899708078ebb6ea4be {"field":"name","to":"message"}
# d13dd3688f9a8c88570ff4ce4e0211ba5c4145894d9d6b94254141dc93362cf6 {"field":"a.$b.c","to":"message"}
# dc05d33c5769a0eb8b3147977abb31fb9ce52069bc118e4d3a747694675a4da5 {"field":"msg","source":"app","to":"message"}
# ea535ae89842f5e99de22f137e3598dc1915825afec0573f176f47bbb3851832 {"field":"msg","to":"message","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
  transform/rename-field:
    error_mode: ignore
    log_statements:
      - context: log
        statements:
          - set(log.attributes["message"], log.attributes["msg"]) where log.attributes["msg"] != nil and log.attributes["message"] == nil
          - set(log.body["message"], log.body["msg"]) where IsMap(log.body) and log.body["msg"] != nil and log.body["message"] == nil
          - set(resource.attributes["message"], resource.attributes["msg"]) where resource.attributes["msg"] != nil and resource.attributes["message"] == nil
          - delete_key(log.attributes, "msg") where log.attributes["msg"] != nil and String(log.attributes["msg"]) == String(log.attributes["message"])
          - delete_key(log.body, "msg") where IsMap(log.body) and log.body["msg"] != nil and String(log.body["msg"]) == String(log.body["message"])
          - delete_key(resource.attributes, "msg") where resource.attributes["msg"] != nil and String(resource.attributes["msg"]) == String(resource.attributes["message"])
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
        - transform/rename-field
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
