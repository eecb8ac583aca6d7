# The SHA-256 for each set of arguments, then the configuration for the first.
# 283e2ad79abfa92078329155f7271789e8ea04e00246780301a1ee7a3674b15c {"field":"request.headers"}
# 5c2b926a36c3d531eb85e8a0cdde20a21fe77eaece3e3eb48b2def8c289a4bd6 {"field":"name"}
# 6e5d85d9d827154e5f53652e27ecb58897c5cf12595df176cc90a64795f0a27d {"field":"a.$b.c"}
# 7c42170dd1c00057871887e4901840d95fa88f0f126b12ab5672e0d51591330f {"field":"request.headers","source":"app"}
# 0af50e7f4bd95958ab862e1a1a0e5f1028d6e2a24443985d0765a0460adbe80c {"field":"request.headers","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/delete-field:
    error_mode: ignore
    log_statements:
      - context: log
        statements:
          - delete_key(log.attributes, "request.headers") where log.attributes["request.headers"] != nil
          - delete_key(log.attributes["request"], "headers") where IsMap(log.attributes["request"]) and log.attributes["request"]["headers"] != nil
          - delete_key(log.body, "request.headers") where IsMap(log.body) and log.body["request.headers"] != nil
          - delete_key(log.body["request"], "headers") where IsMap(log.body) and IsMap(log.body["request"]) and log.body["request"]["headers"] != nil
          - delete_key(resource.attributes, "request.headers") where resource.attributes["request.headers"] != nil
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
        - transform/delete-field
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
