# The SHA-256 for each set of arguments, then the configuration for the first.
# de5586e490d79854676ad6fa7b94ac7f43d3c1f5612f7732a25c654b46447d2d {}
# 5800df057ef630b9df0ca87c95eec06d5f99759fc7341f22e355e780cba21972 {"keepFrom":"INFO"}
# de5586e490d79854676ad6fa7b94ac7f43d3c1f5612f7732a25c654b46447d2d {"keepFrom":"WARN"}
# 1c0d5115c5d7239693ce0527711608d2facf591cbea2109d42fecbfcaa7fd9d8 {"keepFrom":"ERROR"}
# d5e7fbf4eb7471f0466c3270204735673446fa347964f6961fbd69f1521e9dc3 {"keepFrom":"FATAL"}
# 88581ef5585bbe983936eafdd0f6be96fe9fbf3bf44fe3c624542f83183e6593 {"keepFrom":"none"}
# fe66f2d5004af2c512c7719f22ed3f9a36621bb29021f59ae975060683f5993e {"source":"app"}
# 62876cab010c3bce9aa0bd9bb0aa33c91b83873284ff3f328c5b443b9f7bd3d9 {"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  filter/sample-logs:
    error_mode: ignore
    log_conditions:
      - conditions:
          - log.severity_number < SEVERITY_NUMBER_WARN and Double(ParseInt(Substring(UUID(), 0, 8), 16)) / 42949672.96 >= 10.000000
        context: log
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
        - filter/sample-logs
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
