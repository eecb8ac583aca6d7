apiVersion: myriarch.dev/v1alpha1
kind: Change
metadata: {name: otlp-http-otlp-http-e27c55b}
spec:
  fleets: [linux-hosts]
  expect:
    - {exporter: otlp_http/otlp-http, signal: logs, effect: new}
    - {exporter: otlp_http/otlp-http, signal: metrics, effect: new}
    - {exporter: otlp_http/otlp-http, signal: traces, effect: new}
