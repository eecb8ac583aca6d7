# The SHA-256 for each set of arguments, then the configuration for the first.
# 2d24df31b6d6a6a6feaba2178c5477e1ca5906eac5866abb77651916b94e9344 {"field":"url.path","value":"/health"}
# dbe16ec4a012f744ae00beea091bb84e4a3ca7b5a21d2a39d5f2f7ab40879413 {"field":"name","value":"/health"}
# 356d417534fd560f28fe29452a8e730810c304d1448fa2df1f80784f667b7c1d {"field":"a.$b.c","value":"/health"}
# ee0617dc80b1bf08386ac4b6f45d76932483c0622de132e8c496f10b487e9de2 {"field":"url.path","match":"contains","value":"/health"}
# 2d24df31b6d6a6a6feaba2178c5477e1ca5906eac5866abb77651916b94e9344 {"field":"url.path","match":"equals","value":"/health"}
# ee0617dc80b1bf08386ac4b6f45d76932483c0622de132e8c496f10b487e9de2 {"field":"url.path","match":"regex","value":"/health"}
# 51a8052b04314d4c36df906e2040f548b31f1e93a7148a51668e9bc109f2e838 {"field":"url.path","keepErrors":false,"value":"/health"}
# 7302c3eac8d30f6408fecffa2142062b350ffed134756453dad1ef29b29cacfe {"field":"url.path","source":"nop","value":"/health"}
# 2f5bfe5b075bb5379e787a3222c2e7a4d0beeb20df87aa32a15e5cdc1d3bb8e7 {"field":"url.path","value":"/health","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/drop-spans:
    error_mode: silent
    trace_conditions:
      - conditions:
          - span.status.code != STATUS_CODE_ERROR and ( IsMatch(span.attributes["url.path"], "^/health$") or IsMap(span.attributes["url"]) and IsMatch(span.attributes["url"]["path"], "^/health$") or IsMatch(resource.attributes["url.path"], "^/health$") )
        context: span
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
      processors:
        - filter/drop-spans
      receivers:
        - nop
