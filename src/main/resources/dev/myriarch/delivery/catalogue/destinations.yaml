# Destinations of the catalogue. docs/develop/changes.md describes the fields.
name: otlp-grpc
title: OTLP over gRPC
summary: Sends to a gateway or backend that accepts OTLP over gRPC.
signals: [traces, metrics, logs]
tested: end-to-end
needs:
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: Host and port of the backend., example: "otlp.example.com:4317", pattern: '[^@\s]+'}
  - {name: tls, type: bool, description: Connect with TLS and verify the server's certificate., default: true}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
# A collector accepts 4 MiB over gRPC by default.
maxRequestBytes: 4000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    otlp_grpc/<name>:
      endpoint: "[[ .params.endpoint ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
      # Time for the largest request; one that times out is sent again.
      timeout: 10s
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_grpc/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: otlp-http
title: OTLP over HTTP
summary: Sends to a gateway or backend that accepts OTLP over HTTP.
signals: [traces, metrics, logs]
tested: end-to-end
needs:
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: "Base URL, without /v1/traces or the like.", example: "https://otlp.example.com:4318", pattern: '(https?://|\$\{)\S+'}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
maxRequestBytes: 4000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: prometheus-remote-write
title: Prometheus remote write
summary: Sends metrics to Prometheus, Mimir, Thanos or another remote write receiver.
signals: [metrics]
tested: end-to-end
needs:
  - For Prometheus itself, the flag --web.enable-remote-write-receiver.
  - Cumulative metrics; the exporter drops delta metrics.
  - A backend that is up at restarts of the collector. This exporter cannot use a persistent queue.
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: URL of the remote write endpoint., example: "https://prometheus.example.com/api/v1/write", pattern: '(https?://|\$\{)\S+'}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
  - {name: resourceLabels, type: bool, description: "Make resource attributes labels. Without them, series that differ only in these collide.", default: true}
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    prometheusremotewrite/<name>:
      endpoint: "[[ .params.endpoint ]]"
      resource_to_telemetry_conversion:
        enabled: "[[ .params.resourceLabels ]]"
      # Prometheus rejects samples that are much older.
      retry_on_failure:
        max_elapsed_time: 1h
      # Keeps the series of two hosts apart, also for data without a host name. The chart's
      # gateways share a value, or a series would split when its sender connects to another one.
      external_labels:
        collector: '[[ if eq (attrOr "collector.workload" "") "gateway" ]]gateway[[ else ]][[ attrOr "host.name" "unknown" ]][[ end ]]'
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        prometheusremotewrite/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: loki
title: Loki
summary: Sends logs to the OTLP endpoint of Grafana Loki.
signals: [logs]
tested: validated
documentation: https://grafana.com/docs/loki/latest/send-data/otel/
needs:
  - Loki 3.0 or later, with allow_structured_metadata left on.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: "URL of Loki, ending in /otlp.", example: "http://loki.example.com:3100/otlp", pattern: 'https?://\S+/otlp|\$\{\S+'}
  - {name: tenant, type: string, description: Tenant ID of a multi-tenant Loki; empty for none., default: ""}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
# Loki passes on 4 MiB by default, after it has added resource attributes to each line.
maxRequestBytes: 2000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    # The exporter appends /v1/logs.
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
options:
  - name: tenant
    when: (ne .params.tenant "")
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            X-Scope-OrgID: "[[ .params.tenant ]]"
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: kafka
title: Kafka
summary: Writes OTLP protobuf messages to one Kafka topic per signal.
signals: [traces, metrics, logs]
tested: untested
needs:
  - The three topics, or brokers that create topics on demand.
  - With SASL, the user's password in the variable <NAME>_PASSWORD.
parameters:
  - {name: brokers, type: list, description: Host and port of each bootstrap broker., example: ["kafka.example.com:9093"]}
  - {name: topicPrefix, type: string, description: "The topics are this prefix followed by spans, metrics and logs.", default: otlp_}
  - {name: tls, type: bool, description: Connect with TLS and verify the brokers' certificates., default: true}
  - {name: sasl, type: string, description: SASL mechanism., default: none, enum: [none, PLAIN, SCRAM-SHA-256, SCRAM-SHA-512]}
  - {name: username, type: string, description: SASL user., default: otel}
# Brokers and this exporter accept messages of 1 MB by default.
maxRequestBytes: 900000
chart:
  secrets: [{variable: <NAME>_PASSWORD, with: sasl}]
config: |
  exporters:
    kafka/<name>:
      brokers: "[[ .params.brokers ]]"
      traces:
        topic: "[[ .params.topicPrefix ]]spans"
      metrics:
        topic: "[[ .params.topicPrefix ]]metrics"
      logs:
        topic: "[[ .params.topicPrefix ]]logs"
options:
  - name: tls
    when: .params.tls
    config: |
      exporters:
        kafka/<name>:
          # The exporter uses TLS only when this section is present.
          tls:
            insecure: false
  - name: sasl
    when: (ne .params.sasl "none")
    config: |
      exporters:
        kafka/<name>:
          auth:
            sasl:
              mechanism: "[[ .params.sasl ]]"
              username: "[[ .params.username ]]"
              password: ${env:<NAME>_PASSWORD}
---
name: grafana-cloud
title: Grafana Cloud
summary: Sends to the OTLP gateway of a Grafana Cloud stack.
signals: [traces, metrics, logs]
tested: validated
documentation: https://grafana.com/docs/grafana-cloud/send-data/otlp/send-data-otlp/
needs:
  - The endpoint, the instance ID and a token from the stack's OpenTelemetry card.
  - "INSTANCE_ID:TOKEN, encoded as Base64 on one line, in the variable <NAME>_CREDENTIALS."
parameters:
  - {name: endpoint, type: string, description: "URL of the stack's OTLP gateway, ending in /otlp.", example: "https://otlp-gateway-prod-us-west-0.grafana.net/otlp", pattern: 'https://\S+/otlp|\$\{\S+'}
# As for Loki.
maxRequestBytes: 2000000
chart:
  secrets: [{variable: <NAME>_CREDENTIALS}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        Authorization: Basic ${env:<NAME>_CREDENTIALS}
---
name: honeycomb
title: Honeycomb
summary: Sends to Honeycomb's OTLP endpoint.
signals: [traces, metrics, logs]
tested: validated
documentation: https://docs.honeycomb.io/send-data/otlp-application
needs:
  - An ingest API key in the variable <NAME>_API_KEY.
  - With Honeycomb Classic, also the header x-honeycomb-dataset in the exporter.
parameters:
  - {name: endpoint, type: string, description: "For the EU instance, https://api.eu1.honeycomb.io.", default: "https://api.honeycomb.io", pattern: '(https://|\$\{)\S+'}
maxRequestBytes: 4000000
chart:
  secrets: [{variable: <NAME>_API_KEY}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        x-honeycomb-team: ${env:<NAME>_API_KEY}
---
name: new-relic
title: New Relic
summary: Sends to New Relic's OTLP endpoint.
signals: [traces, metrics, logs]
tested: validated
documentation: https://docs.newrelic.com/docs/opentelemetry/best-practices/opentelemetry-otlp
needs:
  - The account's license key in the variable <NAME>_LICENSE_KEY.
parameters:
  - {name: endpoint, type: string, description: "For an EU account, https://otlp.eu01.nr-data.net.", default: "https://otlp.nr-data.net", pattern: '(https://|\$\{)\S+'}
# New Relic accepts 1 MB.
maxRequestBytes: 900000
chart:
  secrets: [{variable: <NAME>_LICENSE_KEY}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        api-key: ${env:<NAME>_LICENSE_KEY}
