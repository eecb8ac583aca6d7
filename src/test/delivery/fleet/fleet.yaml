# Every collector prints the logs that it gets; the small collector of the tests can do that.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: printing}
spec:
  config:
    receivers:
      otlp: {protocols: {http: {endpoint: "${env:POD_IP}:4318"}}}
    exporters:
      debug: {verbosity: detailed}
    service:
      pipelines:
        logs: {receivers: [otlp], exporters: [debug]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: cluster}
spec:
  selector:
    matchAttributes: {site.type: kubernetes}
  blueprint: printing
