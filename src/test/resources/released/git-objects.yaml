# The first commit of GitRecorder. It stores each document in a file named after the object, because a hotfix takes whole files.
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: quick}
spec:
  healthWait: 1s
  waves: [{name: all, percent: 100}]
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: approved}
spec:
  healthWait: 1s
  dataFlow: {onUndeclaredEffect: pause}
  waves: [{name: canary, percent: 50}, {name: rest, percent: 100, requireApproval: true}]
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: base}
spec:
  parameters:
    - {name: timeout, type: duration, default: 5s}
    - {name: size, type: int, default: 100}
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
metadata: {name: web}
spec:
  extends: base
  config:
    exporters:
      otlp_grpc: {endpoint: "web-1.example.com:4317"}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: tills}
spec:
  extends: base
  config:
    exporters:
      otlp_grpc: {endpoint: "tills-1.example.com:4317"}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: masked}
spec:
  extends: base
  steps:
    logs:
      - {use: mask@1, with: {find: [emails]}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: sampled}
spec:
  config:
    receivers:
      otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
    processors:
      probabilistic_sampler: {sampling_percentage: 100}
    exporters:
      otlp_grpc: {endpoint: "gateway.example.com:4317"}
    service:
      pipelines:
        logs: {receivers: [otlp], processors: [probabilistic_sampler], exporters: [otlp_grpc]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: shops}
spec:
  selector: {matchAttributes: {site.type: shops}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: offices}
spec:
  selector: {matchAttributes: {site.type: offices}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: stores}
spec:
  selector: {matchAttributes: {site.type: stores}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: lab}
spec:
  selector: {matchAttributes: {site.type: lab}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: qa}
spec:
  selector: {matchAttributes: {site.type: qa}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: kiosks}
spec:
  selector: {matchAttributes: {site.type: kiosks}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: approved}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: branches}
spec:
  selector: {matchAttributes: {site.type: branches}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: approved}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: gateways}
spec:
  selector: {matchAttributes: {site.type: gateways}}
  blueprint: base
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: approved}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: payments}
spec:
  selector: {matchAttributes: {site.type: payments}}
  blueprint: masked
  parameters: {size: 100, timeout: 5s}
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: edge}
spec:
  selector: {matchAttributes: {site.type: edge}}
  blueprint: sampled
  selfTelemetry: {enabled: true, interval: 5s}
  rollout: {configPolicy: approved}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: web-staging}
spec:
  selector: {matchAttributes: {site.type: web-staging}}
  blueprint: web
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: web-production}
spec:
  selector: {matchAttributes: {site.type: web-production}}
  blueprint: web
  rollout: {configPolicy: quick, after: {fleets: [web-staging], soak: 2h}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: tills-staging}
spec:
  selector: {matchAttributes: {site.type: tills-staging}}
  blueprint: tills
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: tills-production}
spec:
  selector: {matchAttributes: {site.type: tills-production}}
  blueprint: tills
  rollout: {configPolicy: quick, after: {fleets: [tills-staging], soak: 2h}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: depot}
spec:
  extends: base
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: checkout}
spec:
  extends: depot
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: depots}
spec:
  selector: {matchAttributes: {site.type: depots}}
  blueprint: depot
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: checkout-staging}
spec:
  selector: {matchAttributes: {site.type: checkout-staging}}
  blueprint: checkout
  rollout: {configPolicy: quick}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: checkout-production}
spec:
  selector: {matchAttributes: {site.type: checkout-production}}
  blueprint: checkout
  rollout: {configPolicy: quick, after: {fleets: [checkout-staging], soak: 2h}}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: offices-host}
spec:
  attributes: {site.type: offices, host.name: offices-1, os.type: linux}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: stores-host}
spec:
  attributes: {site.type: stores, host.name: stores-1, os.type: linux}
