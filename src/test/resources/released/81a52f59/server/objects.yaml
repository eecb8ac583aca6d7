apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: base}
spec:
  parameters:
    - {name: timeout, type: duration, default: 5s}
    - {name: memoryPercent, type: int, default: 50}
    - {name: insecure, type: bool, default: false}
    - {name: host, type: string, default: unknown, fromAttribute: host.name}
    - {name: site, type: string, default: unknown, fromAttribute: site.name}
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    processors:
      memory_limiter:
        check_interval: 1s
        limit_percentage: "[[ .params.memoryPercent ]]"
        spike_limit_percentage: "[[ div .params.memoryPercent 4 ]]"
      resource:
        attributes:
          - {key: origin, value: "[[ .params.host ]] in [[ .params.site ]]", action: upsert}
      batch: {timeout: "[[ .params.timeout ]]"}
    exporters:
      otlp_grpc:
        endpoint: gateway.example.com:4317
        tls: {insecure: "[[ .params.insecure ]]"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [memory_limiter, resource, batch], exporters: [otlp_grpc]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: stores}
spec:
  selector: {matchAttributes: {site.type: stores}}
  blueprint: base
  parameters: {timeout: 2s}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: gateways}
spec:
  selector: {matchAttributes: {site.type: gateways}}
  blueprint: base
  parameters: {timeout: 3s, memoryPercent: 80}
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: default}
spec:
  healthWait: 1s
  applyTimeout: 1h
  waves:
    - {name: canary, percent: 30}
    - {name: more, percent: 60}
    - {name: rest, percent: 100, requireApproval: true}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: kiosks}
spec:
  selector: {matchAttributes: {site.type: kiosks}}
  blueprint: base
  parameters: {memoryPercent: 20, timeout: 1s}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: branches}
spec:
  selector: {matchAttributes: {site.type: branches}}
  blueprint: base
  parameters: {memoryPercent: 20, timeout: 1s}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: sampled}
spec:
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    processors:
      probabilistic_sampler: {sampling_percentage: 5}
      batch: {timeout: 1s}
    exporters:
      otlp_grpc: {endpoint: "gateway.example.com:4317"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [probabilistic_sampler, batch], exporters: [otlp_grpc]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: edge}
spec:
  selector: {matchAttributes: {site.type: edge}}
  blueprint: sampled
  selfTelemetry: {enabled: true, interval: 5s}
