# The repository of HistoryRecorder. Its commits replace text, so fleets with equal values change together.
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: default}
spec:
  healthWait: 1s
  waves: [{name: all, percent: 100}]
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: declared}
spec:
  healthWait: 1s
  dataFlow: {onUndeclaredEffect: pause}
  waves: [{name: canary, percent: 50}, {name: rest, percent: 100, requireApproval: true}]
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: staging}
spec:
  selector: {matchAttributes: {site.type: staging}}
  blueprint: base
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: lab}
spec:
  selector: {matchAttributes: {site.type: lab}}
  blueprint: base
  parameters: {size: 202}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: offices}
spec:
  selector: {matchAttributes: {site.type: offices}}
  blueprint: base
  parameters: {size: 202}
  rollout: {after: {fleets: [lab], soak: 5s}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: edge}
spec:
  selector: {matchAttributes: {site.type: edge}}
  blueprint: sampled
  selfTelemetry: {enabled: true, interval: 5s}
  rollout: {configPolicy: declared}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: stores}
spec:
  selector: {matchAttributes: {site.type: stores}}
  blueprint: sampled
  selfTelemetry: {enabled: true, interval: 5s}
  rollout: {after: {fleets: [edge], soak: 20m}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: base}
spec:
  parameters:
    - {name: timeout, type: duration, default: 5s}
    - {name: size, type: int, default: 101}
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    processors:
      batch: {timeout: "[[ .params.timeout ]]", send_batch_size: "[[ .params.size ]]"}
    exporters:
      otlp_grpc: {endpoint: "gateway.example.com:4317"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [batch], exporters: [otlp_grpc]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: sampled}
spec:
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    exporters:
      otlp_grpc: {endpoint: "gateway.example.com:4317"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [probabilistic_sampler], exporters: [otlp_grpc]}
    # Last, so that one replacement changes it and appends the declaration.
    processors:
      probabilistic_sampler: {sampling_percentage: 10}
---
apiVersion: myriarch.dev/v1alpha1
kind: Change
metadata: {name: sample-logs}
spec:
  fleets: [edge, stores]
  expect: [{exporter: otlp_grpc, signal: logs, factor: 0.1}]
