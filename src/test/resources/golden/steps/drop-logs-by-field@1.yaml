# The SHA-256 for each set of arguments, then the configuration for the first.
# 1c41fcd6ffc746216c85ad565a105bad2a53139487d466d7a0324df1a24f6dc5 {"field":"http.path","value":"/health"}
# 7bd36ade5ef18a839bb4bab4316011cf2abb7fad9a12ea87b5d6e6194fcf0621 {"field":"name","value":"/health"}
# 4155ed9eebae012fb2d167fcf49a25f4b2d6696471ea71c740f6a47d3579044b {"field":"a.$b.c","value":"/health"}
# a9d6a97c8b1c2cd39cde9e7affe5949ed519a075a7aa3eb295f5362ad2eeb816 {"field":"http.path","match":"contains","value":"/health"}
# 1c41fcd6ffc746216c85ad565a105bad2a53139487d466d7a0324df1a24f6dc5 {"field":"http.path","match":"equals","value":"/health"}
# a9d6a97c8b1c2cd39cde9e7affe5949ed519a075a7aa3eb295f5362ad2eeb816 {"field":"http.path","match":"regex","value":"/health"}
# 69bb003be1d5b429b42ab0ae9d3b518650ced8d21cbe52baef86cdba2477e561 {"field":"http.path","source":"app","value":"/health"}
# 69a93ce3ab3cd5ef219283ce582ecd65156b86a5c8128bae3ab9a28d919a40a0 {"field":"http.path","value":"/health","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/drop-logs-by-field:
    error_mode: ignore
    log_conditions:
      - ( IsMatch(log.attributes["http.path"], "^/health$") or IsMap(log.attributes["http"]) and IsMatch(log.attributes["http"]["path"], "^/health$") or IsMap(log.body) and IsMatch(log.body["http.path"], "^/health$") or IsMap(log.body) and IsMap(log.body["http"]) and IsMatch(log.body["http"]["path"], "^/health$") or IsMatch(resource.attributes["http.path"], "^/health$") )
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
        - filter/drop-logs-by-field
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
