receivers:
  otlp: {protocols: {http: {endpoint: "127.0.0.1:4318"}}}
processors:
  attributes: {actions: [{key: team, value: shop, action: insert}]}
  batch: {}
exporters:
  debug: {}
service:
  pipelines:
    logs: {receivers: [otlp], processors: [attributes, batch], exporters: [debug]}
