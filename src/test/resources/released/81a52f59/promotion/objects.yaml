# The repository of PromotionRecorder. Its commits replace text, so fleets with equal values change together.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: base}
spec:
  parameters:
    - {name: timeout, type: duration, default: 5s}
    - {name: size, type: int, default: 500}
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    processors:
      resource: {attributes: [{key: team, value: test, action: upsert}]}
      batch: {timeout: "[[ .params.timeout ]]", send_batch_size: "[[ .params.size ]]"}
    exporters:
      otlp_grpc: {endpoint: "gateway.example.com:4317"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [resource, batch], exporters: [otlp_grpc]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: sampled}
spec:
  parameters:
    - {name: timeout, type: duration, default: 5s}
    - {name: size, type: int, default: 500}
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    processors:
      probabilistic_sampler: {sampling_percentage: 100}
      batch: {timeout: "[[ .params.timeout ]]", send_batch_size: "[[ .params.size ]]"}
    exporters:
      otlp_grpc: {endpoint: "gateway.example.com:4317"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [probabilistic_sampler, batch], exporters: [otlp_grpc]}
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: default}
spec:
  healthWait: 1s
  waves: [{name: all, percent: 100}]
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: approved}
spec:
  healthWait: 1s
  waves: [{name: canary, percent: 50}, {name: rest, percent: 100, requireApproval: true}]
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: staging}
spec:
  selector: {matchAttributes: {site.type: staging}}
  blueprint: base
  parameters: {timeout: 2s, size: 101}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: production}
spec:
  selector: {matchAttributes: {site.type: production}}
  blueprint: base
  parameters: {timeout: 2s, size: 101}
  rollout: {after: {fleets: [staging], soak: 20m}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: retail}
spec:
  selector: {matchAttributes: {site.type: retail}}
  blueprint: base
  parameters: {timeout: 3s, size: 101}
  rollout: {after: {fleets: [staging], soak: 20m}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: lab}
spec:
  selector: {matchAttributes: {site.type: lab}}
  blueprint: base
  parameters: {size: 201}
  temporaryChanges: {tap: true}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: offices}
spec:
  selector: {matchAttributes: {site.type: offices}}
  blueprint: base
  parameters: {size: 201}
  rollout: {after: {fleets: [lab], soak: 20m}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: qa}
spec:
  selector: {matchAttributes: {site.type: qa}}
  blueprint: sampled
  parameters: {size: 301}
  selfTelemetry: {enabled: true, interval: 5s}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: warehouses}
spec:
  selector: {matchAttributes: {site.type: warehouses}}
  blueprint: base
  parameters: {size: 301}
  rollout: {after: {fleets: [qa], soak: 20m}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: payments}
spec:
  selector: {matchAttributes: {site.type: payments}}
  blueprint: base
  parameters: {size: 400}
  rollout: {configPolicy: approved}
