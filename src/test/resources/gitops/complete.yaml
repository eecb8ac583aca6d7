# Every field of every kind, with a value that is not its default. Tests hold the description of
# the format against it.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  displayName: Complete
  description: All fields.
  extends: parent
  parameters:
    - name: word
      type: string
      description: A word.
      required: true
      default: one
      enum: [one, two]
      pattern: "[a-z]+"
      fromAttribute: site.word
    - {name: number, type: int, min: 1, max: 9}
  config: {receivers: {nop: {}}}
  lists:
    - {path: "service::extensions", add: [a], before: b, remove: [c]}
    - {path: "service::extensions", add: [d], after: a}
  fragments:
    - name: extra
      when: "[[ true ]]"
      config: {exporters: {nop: {}}}
      lists:
        - {path: "service::extensions", add: [e], before: b, remove: [d]}
        - {path: "service::extensions", add: [f], after: e}
      remove: ["receivers::nop"]
  remove: ["exporters::debug"]
  sources:
    - {use: redis, name: cache, pipelines: [metrics], id: redis/cache, hostSecrets: true, with: {login: true}}
  destinations:
    - {use: datadog, name: vendor, pipelines: [logs], id: [otlphttp/vendor], hostSecrets: true, with: {queueMiB: 64}}
  steps:
    logs:
      - {use: parse-json@1, name: inner, when: "[[ true ]]", before: mask, source: app, where: a=b, with: {field: msg}, hostSecrets: true}
      - {processor: transform/ours}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  requireMoveApproval: true
  displayName: Complete
  description: All fields.
  priority: 7
  selector:
    matchAttributes: {os.type: linux}
    matchExpressions:
      - {key: site.type, operator: In, values: [edge]}
  blueprint: complete
  parameters: {word: two}
  collector: {distribution: otelcol-k8s, version: 0.161.0}
  host: {supervisorVersion: 0.162.0, updaterVersion: 1.2.0}
  update:
    executor: webhook
    executorRef: hook
    params: {channel: fast}
    selection:
      enabled: true
      versionRange: ">=0.160.0"
      allowDowngrade: true
      requireReason: true
      rolloutPolicy: complete
  rollout: {configPolicy: complete, versionPolicy: complete, senders: [listed], after: {fleets: [listed], soak: 2h}}
  temporaryChanges: {tap: true, tapBeforeProcessors: true, debugLog: true, role: operator}
  selfTelemetry:
    enabled: true
    interval: 1m
    logs: false
    bytes: true
    contents: {oneIn: 100}
    endpoint: https://edge.example.com/otlp
    tokenEnv: TOKEN
    caFile: /etc/ca.pem
    certFile: /etc/client.pem
    keyFile: /etc/client.key
  bridge: {manage: true}
  offlineRetention: 5m
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: listed}
spec:
  blueprint: complete
  update: {executor: manual, selection: {enabled: true, versions: [0.161.0, 0.162.0]}}
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  displayName: Complete
  waves:
    - name: canary
      selector:
        matchAttributes: {labels.ring: canary}
        matchExpressions:
          - {key: site.type, operator: NotIn, values: [edge]}
      requireApproval: true
    - name: few
      count: 3
      checks:
        - name: refused
          prometheus:
            url: https://prometheus.example
            secretEnv: PROM_PASSWORD
            user: reader
            headers: {X-Scope-OrgID: a}
            query: sum(rate(refused{host=~"[[ hosts ]]"}[5m]))
          passWhen: value <= 0.1
          interval: 30s
          passes: 5
          noData: fail
          timeout: 5m
        - name: volume
          prometheus:
            url: https://prometheus.example
            secretFile: prometheus
            query: sum(rate(sent{host=~"[[ hosts ]]"}[5m]))
          passWhen: ratio > 0.8
        - {name: errors, pipeline: {}}
    - {name: half, percent: 50, splitAbovePercent: 30}
  maxConcurrent: 20
  maxConcurrentPer: {attribute: site.id, limit: 2}
  approval: {differentPerson: true}
  dataFlow:
    enabled: false
    maxFailedPercent: 5
    maxRefusedPercent: 10
    maxVolumeDropPercent: 80
    failOnStalledQueue: false
    failOnMissingReports: false
    maxIncreaseFactor: 10
    pauseOnNewWarnings: false
    onInconclusive: pause
    onUndeclaredEffect: pause
  healthWait: 90s
  applyTimeout: 5m
  offlineGracePeriod: 1h
  failureThreshold: {maxFailed: 3, maxFailedPercent: 10}
  requireRunningProof: false
  onFailure: rollback
  rollbackFailedAgents: true
  joining: waves
  timezoneAttribute: zone
  defaultTimezone: Europe/Berlin
  maintenanceWindows:
    - {days: [mon, sun], start: "22:00", end: "04:00", timezone: Europe/Paris}
  freezes:
    - {name: year-end, from: 2026-12-20T00:00, to: 2027-01-04T06:00, timezone: Europe/Paris}
    - {name: fridays, days: [fri], start: "12:00", end: "00:00", timezone: agent}
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: hook, description: Whole., labels: {team: a}}
spec:
  type: webhook
  webhook:
    url: https://hook.example/x
    method: PUT
    headers: {X-Team: a}
    secretEnv: HOOK_SECRET
    batchSize: 5
    timeout: 9s
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: hook-with-file}
spec:
  type: webhook
  webhook: {url: "https://hook.example/x", secretFile: /run/secrets/hook}
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: awx}
spec:
  type: awx
  awx:
    url: https://awx.example
    apiPrefix: /api/controller/v2/
    caFile: awx-ca.pem
    jobTemplateId: 7
    tokenEnv: AWX_TOKEN
    limitAttribute: host.id
    extraVars: {channel: fast}
    batchSize: 5
    timeout: 9s
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: awx-with-file}
spec:
  type: awx
  awx: {url: "https://awx.example", jobTemplateId: 7, tokenFile: /run/secrets/awx}
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: requests}
spec:
  type: gitops-pr
  gitopsPr:
    provider: gitlab
    apiUrl: https://gitlab.example/api/v4
    repository: platform/clusters/edge
    baseBranch: production
    path: clusters/[[ attr "k8s.cluster.name" ]]/values.yaml
    field: images[0].tag
    valueFormat: tag
    labels: [collectors]
    reviewers: [ada]
    tokenEnv: GITLAB_TOKEN
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: requests-with-file}
spec:
  type: gitops-pr
  gitopsPr: {provider: github, repository: o/r, path: a.yaml, field: image, tokenFile: github}
---
apiVersion: myriarch.dev/v1alpha1
kind: Executor
metadata: {name: requests-of-an-app}
spec:
  type: gitops-pr
  gitopsPr:
    {provider: github, repository: o/r, path: a.yaml, field: a.b, appId: 7, privateKeyFile: app.pem}
---
apiVersion: myriarch.dev/v1alpha1
kind: Inventory
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  entries:
    - name: edge
      selector:
        matchAttributes: {site.type: edge}
        matchExpressions:
          - {key: host.name, operator: Glob, values: ["edge-*"]}
      labels: {ring: canary}
      parameters: {word: two}
    - {match: {site.id: 1001}, labels: {ring: pilot}}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  attributes: {os.type: linux}
  labels: {tier: edge}
  components:
    receiver: [nop]
    processor: [batch]
    exporter: [debug]
    connector: [forward]
    extension: [zpages]
  collectorVersion: 0.161.0
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: gateways}
spec:
  oneAtATime: true
---
apiVersion: myriarch.dev/v1alpha1
kind: Boundary
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  directory: teams/a
  agents:
    matchAttributes: {labels.team: a}
    matchExpressions:
      - {key: host.name, operator: Glob, values: ["edge-*"]}
  fleets: ["a-*"]
  after: {fleets: [a-staging], soak: 2h}
  policies: [gateways]
  executors: [hook]
  requiredProcessors:
    - {id: batch, blueprint: complete, signals: [logs], allowHostReferences: true}
    - {step: mask, name: pii, blueprint: complete}
---
apiVersion: myriarch.dev/v1alpha1
kind: Change
metadata: {name: complete, description: Whole., labels: {team: a}}
spec:
  fleets: [complete]
  expect:
    - {processor: filter/debug, signal: logs, factor: 0.4}
    - {receiver: filelog/old, effect: removed}
    - {exporter: file, effect: localSink}
    - {connector: count, effect: new}
    - {processor: filter/health, between: [0.4, 1]}
    - {receiver: filelog/crash, effect: new, mayBeIdle: true}
  drops:
    - {signal: logs, source: filelog/app, service: probe, dropped: 30, of: 30, all: true}
