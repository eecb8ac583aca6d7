# Each name in angle brackets becomes a made-up secret. VERSION makes those of a revision differ.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: base
  description: "The key of the old backend was <header-VERSION>."
spec:
  parameters:
    - {name: account, type: string, default: "<default-VERSION>", pattern: '\S+'}
    - {name: store, type: string, default: "${env:STORE}"}
    - {name: login, type: string, fromAttribute: labels.login, default: "${env:LOGIN}"}
    - {name: extra, type: map, default: {x-auth-token: "<map-VERSION>"}}
    - {name: apiToken, type: string, default: "<named-VERSION>"}
  config:
    extensions:
      basicauth: {htpasswd: {inline: "ingest:<htpasswd-VERSION>"}}
    receivers:
      otlp: {protocols: {http: {endpoint: "127.0.0.1:4318", auth: {authenticator: basicauth}}}}
      redis: {endpoint: "cache:6379", password: "[[ .params.login ]]"}
      redis/word: {endpoint: "cache:6380", password: otlp}
      postgresql: {endpoint: "db:5432", username: me, password: "[[ .params.store ]]"}
    processors:
      transform:
        log_statements:
          - 'replace_pattern(log.body, "<header-VERSION>", "x")'
          - 'set(log.attributes["note"], "[[ .params.apiToken ]]")'
          - 'set(log.attributes["control"], "<control>")'
    exporters:
      otlphttp:
        endpoint: "https://me:<url-VERSION>@backend.example"
        headers:
          Authorization: "Bearer <header-VERSION>"
          x-api-key: "[[ .params.account ]]"
          x-license-key: "${env:KEY:-<reference-VERSION>}"
      otlphttp/extra: {endpoint: "https://extra.example", headers: "[[ .params.extra ]]"}
    service:
      extensions: [basicauth]
      pipelines:
        logs: {receivers: [otlp], processors: [transform], exporters: [otlphttp, otlphttp/extra]}
        metrics: {receivers: [redis, redis/word, postgresql], exporters: [otlphttp]}
  fragments:
    - name: unused
      when: '[[ hasAttr "no.such.attribute" ]]'
      config: {receivers: {redis: {password: "<fragment-VERSION>"}, redis/word: {password: "<typed>"}}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: shop}
spec:
  description: "Its account is <fleet-VERSION>."
  selector: {matchAttributes: {os.type: linux}}
  blueprint: base
  parameters: {account: "<fleet-VERSION>"}
  rollout: {configPolicy: careful}
  temporaryChanges: {tap: true, debugLog: true}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: later}
spec:
  selector: {matchAttributes: {host.name: later-1}}
  priority: 10
  blueprint: base
  parameters: {account: "<fleet-VERSION>"}
  rollout: {configPolicy: careful, after: {fleets: [shop], soak: 1h}}
---
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: careful}
spec: {waves: [{name: all, percent: 100}]}
---
apiVersion: myriarch.dev/v1alpha1
kind: Inventory
metadata: {name: hosts}
spec:
  entries:
    - match: {host.name: later-1}
      labels: {login: "<label-input-VERSION>"}
      parameters: {store: "<inventory-VERSION>"}
    - match: {host.name: shop-1}
      labels:
        site: north
        dsn: "postgres://app:<label-url-VERSION>@db.example/shop"
        db_pass: "<label-name-VERSION>"
        login: "<label-input-VERSION>"
        note: "the key is <header-VERSION>"
      parameters: {store: "<inventory-VERSION>"}
