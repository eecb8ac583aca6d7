apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: root}
spec:
  config:
    receivers:
      otlp:
        protocols:
          grpc: {endpoint: "localhost:4317"}
          http:
    exporters:
      debug: {}
    service:
      pipelines:
        logs: {receivers: [otlp], exporters: [debug]}
