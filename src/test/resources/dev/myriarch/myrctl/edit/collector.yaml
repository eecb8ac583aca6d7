receivers:
  otlp: {protocols: {http: {endpoint: "127.0.0.1:4318"}}}
processors:
  transform/team: {log_statements: ['set(log.attributes["team"], "shop")']}
  batch: {}
exporters:
  otlp_http: {endpoint: "https://otlp.example.com"}
service:
  pipelines:
    logs: {receivers: [otlp], processors: [transform/team, batch], exporters: [otlp_http]}
