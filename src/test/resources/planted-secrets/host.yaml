# The password is <host-password>.
extensions:
  basicauth: {htpasswd: {inline: "ingest:<host-htpasswd>"}}
receivers:
  otlp: {protocols: {http: {endpoint: "127.0.0.1:4318", auth: {authenticator: basicauth}}}}
  postgresql: {endpoint: "db:5432", username: "<host-password>", password: "<host-password>"}
processors:
  transform: {log_statements: ['replace_pattern(log.body, "<host-header>", "x")']}
exporters:
  otlphttp:
    endpoint: "https://me:<host-url>@backend.example"
    headers: {Authorization: "Bearer <host-header>", x-api-key: "${env:KEY:-<host-reference>}"}
service:
  extensions: [basicauth]
  pipelines:
    logs: {receivers: [otlp], processors: [transform], exporters: [otlphttp]}
    metrics: {receivers: [postgresql], exporters: [otlphttp]}
