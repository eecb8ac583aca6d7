# What the collector runs when the server cannot be reached at the very first start. Yours to change:
# an installation leaves this file alone. Supervisors before 0.159.0 do not use it.
receivers:
  nop:
exporters:
  nop:
service:
  pipelines:
    metrics:
      receivers: [nop]
      exporters: [nop]
