# Three identical hosts with one pipeline and steady traffic. README.md describes the fields.
defaults:
  applyTimeout: 30
  warmup: 12
  maxDelay: 6
  hosts: [{}, {}, {}]
  sources:
    app: {via: logs, rate: 10, to: [logs]}
  policy:
    waves: [{name: canary, count: 1}, {name: all, percent: 100}]
    healthWait: 15s
    joining: waves
  blueprint:
    config:
      receivers:
        otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
      processors:
        batch: {timeout: 250ms}
      exporters:
        otlp_http: {endpoint: "${env:BACKEND}", headers: {api-key: "${env:API_KEY}"}}
      service:
        telemetry:
          metrics:
            readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
        pipelines:
          logs: {receivers: [otlp], processors: [batch], exporters: [otlp_http]}

cannot-start:
  unknown-key:
    shows: "tiemout"
    change:
      config:
        processors: {batch: {tiemout: 2s}}

  invalid-value:
    shows: "send_batch_max_size"
    change:
      config:
        processors: {batch: {send_batch_size: 1000, send_batch_max_size: 10}}

  invalid-duration:
    shows: "unknown unit"
    change:
      config:
        exporters: {otlp_http: {timeout: 5 seconds}}

  unknown-compression:
    shows: "gzipped"
    change:
      config:
        exporters: {otlp_http: {compression: gzipped}}

  number-for-text:
    shows: "headers"
    change:
      config:
        exporters: {otlp_http: {headers: {X-Scope-OrgID: 4711}}}

  component-not-in-build:
    change:
      config:
        processors: {acme_scrubber: {}}
        service: {pipelines: {logs: {processors: [acme_scrubber, batch]}}}

  ottl-syntax:
    shows: "wher"
    change:
      config:
        processors: {transform: {log_statements: ['set(log.body, "x") wher log.body ==']}}
        service: {pipelines: {logs: {processors: [transform, batch]}}}

  ottl-unknown-function:
    shows: "IsMatched"
    change:
      config:
        processors: {filter: {logs: {log_record: ['IsMatched(log.body, "debug")']}}}
        service: {pipelines: {logs: {processors: [filter, batch]}}}

  invalid-regex:
    shows: "regex"
    change:
      config:
        receivers: {file_log: {include: ["${env:DATA}/*.log"], operators: [{type: regex_parser, regex: '(?P<level>[A-Z+'}]}}
        service: {pipelines: {logs: {receivers: [otlp, file_log]}}}

  missing-required-setting:
    shows: "check_interval"
    change:
      config:
        processors: {memory_limiter: {limit_mib: 400}}
        service: {pipelines: {logs: {processors: [memory_limiter, batch]}}}

  unset-endpoint-variable:
    shows: "endpoint"
    change:
      config:
        exporters: {otlp_http: {endpoint: "${env:NEW_BACKEND}"}}

  missing-file-reference:
    shows: "/nonexistent/api-key"
    change:
      config:
        exporters: {otlp_http: {headers: {api-key: "${file:/nonexistent/api-key}"}}}

  missing-ca-file:
    shows: "ca.pem"
    change:
      config:
        exporters: {otlp_http: {tls: {ca_file: /nonexistent/ca.pem}}}

  unreadable-certificate:
    shows: "PEM"
    change:
      config:
        receivers: {otlp: {protocols: {http: {tls: {cert_file: "${env:DATA}/site.txt", key_file: "${env:DATA}/site.txt"}}}}}

  port-in-use:
    shows: "address already in use"
    change:
      config:
        receivers: {otlp: {protocols: {grpc: {endpoint: "${env:BACKEND_ADDRESS}"}}}}

  same-port-twice:
    shows: "address already in use"
    change:
      config:
        receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}}

  missing-storage-directory:
    shows: "/nonexistent/queue"
    change:
      config:
        extensions: {file_storage: {directory: /nonexistent/queue}}
        exporters: {otlp_http: {sending_queue: {storage: file_storage}}}
        service: {extensions: [file_storage]}

  extension-not-started:
    shows: "storage"
    change:
      config:
        extensions: {file_storage: {directory: "${env:DATA}"}}
        exporters: {otlp_http: {sending_queue: {storage: file_storage}}}

  unknown-scraper:
    shows: "cpus"
    change:
      config:
        receivers: {host_metrics: {scrapers: {cpus: {}}}}
        service: {pipelines: {metrics: {receivers: [host_metrics], exporters: [otlp_http]}}}

  invalid-log-level:
    shows: "verbose"
    change:
      config:
        service: {telemetry: {logs: {level: verbose}}}

  own-opamp-extension:
    change:
      config:
        extensions: {opamp: {server: {ws: {endpoint: "ws://${env:CLOSED_ADDRESS}/v1/opamp"}}}}
        exporters: {debug: {}}
        service: {extensions: [opamp], pipelines: {logs: {exporters: [debug]}}}

  renamed-fleet:
    shows: "address already in use"
    renamesFleet: true
    change:
      config:
        receivers: {otlp: {protocols: {grpc: {endpoint: "${env:BACKEND_ADDRESS}"}}}}

  mostly-offline-fleet:
    shows: "tiemout"
    hosts: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}]
    offline: 7
    policy:
      waves: [{name: canary, percent: 30}, {name: all, percent: 100}]
      failureThreshold: {maxFailedPercent: 50}
      offlineGracePeriod: 10s
    change:
      config:
        processors: {batch: {tiemout: 2s}}

  # The processor reports itself as unhealthy, so the supervisor rejects the configuration.
  memory-limit-refuses-all:
    shows: "high memory usage"
    change:
      config:
        processors: {memory_limiter: {check_interval: 1s, limit_mib: 2, spike_limit_mib: 1}}
        service: {pipelines: {logs: {processors: [memory_limiter, batch]}}}

lossy:
  wrong-api-key:
    shows: "otlp_http: 401 Unauthorized, 100 % of logs dropped"
    change:
      config:
        exporters: {otlp_http: {headers: {api-key: expired}}}

  unset-key-variable:
    shows: "otlp_http: 401 Unauthorized, 100 % of logs dropped"
    change:
      config:
        exporters: {otlp_http: {headers: {api-key: "key-${env:NEW_API_KEY}"}}}

  wrong-endpoint:
    shows: "connection refused, logs were queued and none were sent"
    change:
      config:
        exporters: {otlp_http: {endpoint: "http://${env:CLOSED_ADDRESS}"}}

  filter-drops-all:
    shows: "logs stopped"
    change:
      config:
        processors: {filter: {logs: {log_record: ['log.severity_number < SEVERITY_NUMBER_FATAL']}}}
        service: {pipelines: {logs: {processors: [filter, batch]}}}

harmless:
  batch-timeout:
    change:
      config:
        processors: {batch: {timeout: 1000ms}}

  size-in-lower-case:
    change:
      config:
        receivers: {file_log: {include: ["${env:DATA}/*.log"], fingerprint_size: 1kb, max_log_size: 4mib}}
        service: {pipelines: {logs: {receivers: [otlp, file_log]}}}

  log-level-alias:
    change:
      config:
        service: {telemetry: {logs: {level: warning}}}

  url-path-without-slash:
    change:
      config:
        receivers: {otlp: {protocols: {http: {logs_url_path: v1/logs}}}}

  nested-reference:
    change:
      config:
        processors: {resource: {attributes: [{key: site, action: upsert, value: "${env:SITE:-${env:REGION:-eu}}"}]}}
        service: {pipelines: {logs: {processors: [resource, batch]}}}

  file-reference:
    change:
      config:
        processors: {resource: {attributes: [{key: site, action: upsert, value: "${file:${env:DATA}/${env:NAME:-site}.txt}"}]}}
        service: {pipelines: {logs: {processors: [resource, batch]}}}

  reference-before-unit:
    change:
      config:
        exporters: {otlp_http: {timeout: "${env:TIMEOUT:-2000}ms", retry_on_failure: {max_elapsed_time: "${env:MINUTES:-2}m"}}}

  header-added:
    change:
      config:
        exporters: {otlp_http: {headers: {X-Scope-OrgID: "4711"}}}

  headers-as-list:
    change:
      config:
        exporters: {otlp_http/list: {endpoint: "${env:BACKEND}", headers: [{name: api-key, value: "${env:API_KEY}"}]}}
        service: {pipelines: {logs: {exporters: [otlp_http/list]}}}

  json-without-compression:
    change:
      config:
        exporters: {otlp_http: {encoding: json, compression: none}}

  transform:
    change:
      config:
        processors:
          transform:
            error_mode: IGNORE
            log_statements: ['set(log.attributes["city"], "Köln")', 'replace_pattern(log.body, "password=(\\w+)", "$$1")']
        service: {pipelines: {logs: {processors: [transform, batch]}}}

  filter-debug-logs:
    change:
      config:
        processors: {filter: {logs: {log_record: ['log.severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [filter, batch]}}}

  attribute-actions:
    change:
      config:
        processors: {attributes: {actions: [{key: user.email, action: HASH}, {key: tier, action: insert, value: 3}]}}
        service: {pipelines: {logs: {processors: [attributes, batch]}}}

  host-metrics:
    change:
      config:
        receivers: {host_metrics: {collection_interval: 0.5m, scrapers: {cpu: {}, memory: {}, load: {}}}}
        service: {pipelines: {metrics: {receivers: [host_metrics], exporters: [otlp_http]}}}

  persistent-queue:
    change:
      config:
        extensions: {file_storage: {directory: "${env:DATA}/queue/", create_directory: true, directory_permissions: "0750"}}
        exporters: {otlp_http: {sending_queue: {storage: file_storage, sizer: items, queue_size: 5000}}}
        service: {extensions: [file_storage]}

  grpc-receiver:
    change:
      config:
        receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:${env:OTLP_GRPC_PORT}", max_recv_msg_size_mib: 16}}}}

  memory-limiter:
    change:
      config:
        processors: {memory_limiter: {check_interval: 1s, limit_mib: 400, spike_limit_mib: 100}}
        service: {pipelines: {logs: {processors: [memory_limiter, batch]}}}

  second-exporter:
    change:
      config:
        exporters: {debug: {verbosity: basic}}
        service: {pipelines: {logs: {exporters: [otlp_http, debug]}}}

  tls-settings:
    change:
      config:
        exporters: {otlp_http: {tls: {min_version: "1.3", reload_interval: 24h}}}

  renamed-fleet:
    renamesFleet: true
    change:
      config:
        processors: {batch: {timeout: 300ms}}

  proxy-restart:
    events: [baking+0 cut-connections]
    change:
      config:
        processors: {batch: {timeout: 300ms}}

  mostly-offline-fleet:
    hosts: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}]
    offline: 7
    policy:
      waves: [{name: canary, percent: 30}, {name: all, percent: 100}]
      failureThreshold: {maxFailedPercent: 50}
      offlineGracePeriod: 10s
    change:
      config:
        processors: {batch: {timeout: 300ms}}
