# The changes that contents.md lists, on fleets with selfTelemetry.contents. README.md describes the fields.
defaults:
  # On a busy machine, a collector with this many pipelines takes long to start.
  applyTimeout: 40
  # A canary is judged after a minute, and then has about as many sampled records as with the settings of "myrctl init".
  fleet: {selfTelemetry: {contents: {oneIn: 4}}}
  policy:
    waves: [{name: canary, count: 1}, {name: all, percent: 100}]
    healthWait: 20s
    failureThreshold: {maxFailedPercent: 20}
    dataFlow: {onUndeclaredEffect: pause}
  warmup: 60
  maxDelay: 8
  checksTime: true
  shows: contents_changed
  hosts: [{scale: 1}, {scale: 0.5, web: 2, payments: 1.5}, {scale: 2, web: 0.6, probes: 3}]
  sources:
    orders: {via: logs, rate: 12, service: orders, hostName: shop-7, text: order placed by ann@example.com, to: [main]}
    payments: {via: logs, rate: 3, service: payments, hostName: shop-7, text: card=4111111111111111 accepted, to: [main]}
    probes: {via: logs, rate: 6, every: 2, service: gateway, hostName: shop-7, text: GET /healthz, to: [main]}
    web:
      via: file
      rate: 12
      burst: {every: 40, factor: 3, random: true}
      text: '{"time": "<now>", "level": "info", "message": "<item> served"}'
      to: [main]
    web-errors: {via: file, rate: 2, text: '{"time": "<now>", "level": "error", "message": "<item> failed"}', to: [main]}
    system: {via: file, rate: 4, text: <now> warn disk is slow, to: [main]}
  blueprint:
    config:
      extensions:
        file_storage: {directory: "${env:DATA}"}
      receivers:
        otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
        file_log/system: {include: ["${env:DATA}/system.log"], storage: file_storage, start_at: beginning, poll_interval: 1s}
        file_log/web:
          include: ["${env:DATA}/web*.log"]
          storage: file_storage
          start_at: beginning
          poll_interval: 1s
          resource: {service.name: web}
          operators:
            - {type: json_parser, parse_to: body, on_error: send_quiet}
            - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
            - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}
      processors:
        memory_limiter: {check_interval: 5s, limit_mib: 2000}
        transform/mask:
          error_mode: ignore
          log_statements:
            - replace_pattern(log.body, "card=[0-9]+", "card=****") where IsString(log.body)
        batch: {timeout: 1s}
      exporters:
        otlp_http: {endpoint: "${env:BACKEND}/main", headers: {api-key: "${env:API_KEY}"}, encoding: json}
      service:
        extensions: [file_storage]
        telemetry:
          metrics:
            readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
        pipelines:
          logs:
            receivers: [otlp, file_log/web, file_log/system]
            processors: [memory_limiter, transform/mask, batch]
            exporters: [otlp_http]

contents-bad:
  severity-unreadable:
    damaged: 'Nano":"\d+",("severityText":"\w*",)?"body":\{"kvlistValue'
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, on_error: send_quiet, parse_from: body.severity}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}

  error-level-not-mapped:
    damaged: 'Nano":"\d+",("severityText":"\w*",)?"body":\{"kvlistValue'
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, on_error: send_quiet, parse_from: body.level, preset: none, mapping: {info: info, error: err}}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}

  errors-become-info:
    damaged: '"severityNumber":9,"severityText":"error"'
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, on_error: send_quiet, parse_from: body.level, preset: none, mapping: {info: [info, error]}}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}

  file-logs-become-errors:
    damaged: '"severityNumber":17,"severityText":"info"'
    change:
      config:
        processors:
          transform/stream: {log_statements: ['set(log.severity_number, SEVERITY_NUMBER_ERROR) where log.attributes["log.file.name"] != nil']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, transform/stream, batch]}}}

  wrong-time-zone:
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
              - {type: regex_parser, parse_from: body.time, regex: '^(?P<local>[^Z]+)'}
              - {type: time_parser, parse_from: attributes.local, layout: '%Y-%m-%dT%H:%M:%S', location: Asia/Tokyo, on_error: send_quiet}

  time-without-date:
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
              - {type: regex_parser, parse_from: body.time, regex: 'T(?P<clock>[0-9:]+)'}
              - {type: time_parser, parse_from: attributes.clock, layout: '%H:%M:%S', location: UTC, on_error: send_quiet}

  time-layout-mismatch:
    damaged: '\{"observedTimeUnixNano":"\d+","severityNumber":\d+,"severityText"'
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%d %H:%M:%S', location: UTC, on_error: send_quiet}

  json-not-parsed:
    damaged: '"stringValue":"\{'
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet, if: 'body startsWith "{\"timestamp"'}
              - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}

  service-overwritten:
    damaged: collector-agent
    change:
      config:
        processors:
          resource: {attributes: [{key: service.name, value: collector-agent, action: upsert}]}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, resource, batch]}}}

  one-service-overwritten:
    damaged: kubernetes-crd
    change:
      config:
        processors:
          transform/labels: {log_statements: ['set(resource.attributes["service.name"], "kubernetes-crd") where resource.attributes["service.name"] == "orders"']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, transform/labels, batch]}}}

  service-removed:
    damaged: '^(?!.*service\.name).*order placed'
    change:
      config:
        processors:
          transform/trim: {log_statements: ['keep_keys(resource.attributes, ["host.name"])']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, transform/trim, batch]}}}

  host-overwritten:
    damaged: collector-pod
    change:
      config:
        processors:
          resource: {attributes: [{key: host.name, value: collector-pod, action: upsert}]}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, resource, batch]}}}

  mask-on-wrong-field:
    expect: [{processor: transform/mask, effect: leavesPath}]
    change:
      config:
        processors:
          transform/mask:
            log_statements:
              - replace_pattern(log.attributes["body"], "card=[0-9]+", "card=****")

  mask-anchored:
    expect: [{processor: transform/mask, effect: leavesPath}]
    change:
      config:
        processors:
          transform/mask:
            log_statements:
              - replace_pattern(log.body, "card=[0-9]+\\z", "card=****") where IsString(log.body)

contents-good:
  severity-parsed:
    change:
      config:
        receivers:
          file_log/system:
            operators:
              - {type: regex_parser, regex: '^\S+ (?P<time>\S+) (?P<level>\S+)'}
              - {type: severity_parser, parse_from: attributes.level}

  time-parsed:
    change:
      config:
        receivers:
          file_log/system:
            operators:
              - {type: regex_parser, regex: '^\S+ (?P<time>\S+) (?P<level>\S+)'}
              - {type: time_parser, parse_from: attributes.time, layout: '%Y-%m-%dT%H:%M:%SZ'}

  json-parsed:
    before:
      config: {receivers: {file_log/web: {operators: []}}}
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}

  message-becomes-body:
    change:
      config:
        receivers:
          file_log/web:
            operators:
              - {type: json_parser, parse_to: body, on_error: send_quiet}
              - {type: severity_parser, parse_from: body.level, on_error: send_quiet}
              - {type: time_parser, parse_from: body.time, layout: '%Y-%m-%dT%H:%M:%SZ', location: UTC, on_error: send_quiet}
              - {type: move, from: body.message, to: attributes.message}
              - {type: move, from: attributes.message, to: body}

  mask-extended:
    expect: [{processor: transform/mask, effect: leavesPath}]
    change:
      config:
        processors:
          transform/mask:
            log_statements:
              - replace_pattern(log.body, "card=[0-9]+", "card=****") where IsString(log.body)
              - replace_pattern(log.body, "[a-z]+@[a-z.]+", "****") where IsString(log.body)

  redaction-added:
    change:
      config:
        processors:
          redaction: {allow_all_keys: true, blocked_values: ['[a-z]+@[a-z.]+'], summary: silent}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, redaction, batch]}}}

  health-checks-dropped:
    expect: [{processor: filter/noise, between: [0.4, 1]}]
    sources: {probes: {to: []}}
    change:
      config:
        processors:
          filter/noise: {error_mode: ignore, log_conditions: ['IsMatch(log.body, "/healthz")']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, filter/noise, batch]}}}

  masked-service-dropped:
    expect: [{processor: filter/noise, between: [0.7, 1]}]
    sources: {payments: {to: []}}
    change:
      config:
        processors:
          filter/noise: {error_mode: ignore, log_conditions: ['resource.attributes["service.name"] == "payments"']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, filter/noise, batch]}}}

  parsed-service-dropped:
    expect: [{processor: filter/noise, between: [0.2, 1]}]
    sources: {web: {to: []}, web-errors: {to: []}}
    change:
      config:
        processors:
          filter/noise: {error_mode: ignore, log_conditions: ['resource.attributes["service.name"] == "web"']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, filter/noise, batch]}}}

  only-errors-kept:
    expect: [{processor: filter/noise, between: [0.01, 0.2]}]
    sources: {orders: {to: []}, payments: {to: []}, probes: {to: []}, web: {to: []}, system: {to: []}}
    change:
      config:
        processors:
          filter/noise: {error_mode: ignore, log_conditions: ['log.severity_number < SEVERITY_NUMBER_ERROR']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, filter/noise, batch]}}}

  service-name-added:
    change:
      config:
        processors:
          resource: {attributes: [{key: service.name, value: system, action: insert}]}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, resource, batch]}}}

  host-name-added:
    change:
      config:
        processors:
          resource: {attributes: [{key: host.name, value: node-3, action: insert}]}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, resource, batch]}}}

  mask-extended-while-service-triples:
    expect: [{processor: transform/mask, effect: leavesPath}]
    events: [canary+2 scale probes 3]
    change:
      config:
        processors:
          transform/mask:
            log_statements:
              - replace_pattern(log.body, "card=[0-9]+", "card=****") where IsString(log.body)
              - replace_pattern(log.body, "[a-z]+@[a-z.]+", "****") where IsString(log.body)

  services-renamed-as-declared:
    expect: [{processor: transform/names, effect: changesService}]
    change:
      config:
        processors:
          transform/names: {log_statements: ['set(resource.attributes["service.name"], "shop")']}
        service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, transform/names, batch]}}}
