apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: logs}
spec:
  config:
    receivers: {otlp: {protocols: {grpc: {}}}}
    exporters: {debug: {}}
    service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: linux}
spec:
  description: Linux hosts
  priority: 7
  selector: {matchAttributes: {os.type: linux}}
  blueprint: logs
  collector: {distribution: otelcol-k8s, version: 0.161.0}
