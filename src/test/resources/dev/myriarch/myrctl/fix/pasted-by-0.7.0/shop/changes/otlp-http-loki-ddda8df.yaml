apiVersion: myriarch.dev/v1alpha1
kind: Change
metadata: {name: otlp-http-loki-ddda8df}
spec:
  fleets: [linux-hosts]
  expect:
    - {exporter: otlp_http/loki, signal: logs, effect: new}
