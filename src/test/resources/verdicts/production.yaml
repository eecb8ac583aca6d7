# Unlike hosts with three signals, several sources and destinations, and uneven traffic. Every configuration starts
# cleanly. README.md describes the fields.
defaults:
  # Reports and the bake time are a sixth of what "myrctl init" has. A busy machine needs this long to start a collector.
  applyTimeout: 15
  policy:
    waves: [{name: canary, count: 1}, {name: few, percent: 50}, {name: all, percent: 100}]
    healthWait: 20s
    failureThreshold: {maxFailedPercent: 20}
  warmup: 40
  maxDelay: 8
  hosts: [{scale: 1}, {scale: 0.5, traces: 1.5}, {scale: 2.5, audit: 1}]
  sources:
    app: {via: logs, rate: 12, text: card=4111111111111111, to: [logs]}
    traces: {via: traces, rate: 8, every: 2, to: [apm]}
    metrics: {via: metrics, rate: 4, every: 5, to: [apm]}
    audit: {via: file, rate: 2, to: [logs, archive]}
    host: {via: scrape, text: system.memory.usage, to: [apm]}
  blueprint:
    parameters:
      - {name: role, type: string, fromAttribute: role, default: ""}
    config:
      extensions:
        file_storage: {directory: "${env:DATA}"}
      receivers:
        otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
        file_log/audit: {include: ["${env:DATA}/audit.log"], storage: file_storage, start_at: beginning, poll_interval: 2s}
        host_metrics: {collection_interval: 5s, scrapers: {memory: {}}}
      processors:
        memory_limiter: {check_interval: 5s, limit_mib: 2000}
        transform/mask:
          error_mode: ignore
          log_statements: ['replace_pattern(log.body, "card=[0-9]+", "card=*")']
        batch: {timeout: 1s}
      exporters:
        otlp_http/logs:
          endpoint: ${env:BACKEND}/logs
          headers: {api-key: "${env:API_KEY}"}
          compression: none
          retry_on_failure: {initial_interval: 1s, max_interval: 5s}
        otlp_http/archive:
          endpoint: ${env:BACKEND}/archive
          headers: {api-key: "${env:API_KEY}"}
          compression: none
          retry_on_failure: {initial_interval: 1s, max_interval: 5s}
        otlp_http/apm:
          endpoint: ${env:BACKEND}/apm
          headers: {api-key: "${env:API_KEY}"}
          compression: none
          retry_on_failure: {initial_interval: 1s, max_interval: 5s}
      service:
        extensions: [file_storage]
        telemetry:
          metrics:
            readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
        pipelines:
          logs: {receivers: [otlp], processors: [memory_limiter, transform/mask, batch], exporters: [otlp_http/logs]}
          logs/audit: {receivers: [file_log/audit], processors: [batch], exporters: [otlp_http/logs, otlp_http/archive]}
          traces: {receivers: [otlp], processors: [memory_limiter, batch], exporters: [otlp_http/apm]}
          metrics: {receivers: [otlp, host_metrics], processors: [memory_limiter, batch], exporters: [otlp_http/apm]}
  senderBlueprint:
    config:
      receivers:
        otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
      processors:
        batch: {timeout: 1s}
      exporters:
        otlp_http/gateway: {endpoint: "${env:GATEWAY}", retry_on_failure: {initial_interval: 1s, max_interval: 5s}}
      service:
        telemetry:
          metrics:
            readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
        pipelines:
          logs: {receivers: [otlp], processors: [batch], exporters: [otlp_http/gateway]}

bad:
  # The new cluster ends a host's session after its bake time.
  late-loss:
    shows: 403 Forbidden
    reach: 2
    hosts: [{scale: 1}, {scale: 0.5}, {scale: 2.5}, {scale: 1.5}]
    change: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/expires-42"}}}}

  # The bench kills the canary's collector, as the kernel does when it runs out of memory.
  crash-after-bake-time:
    shows: crash_loop
    needsHealth: true
    reach: 2
    hosts: [{scale: 1}, {scale: 0.5}, {scale: 2.5}, {scale: 1.5}]
    events: [passed+1 kill-canary, passed+11 kill-canary, passed+21 kill-canary, passed+31 kill-canary, passed+41 kill-canary]
    change: {config: {processors: {batch: {send_batch_size: 100000}}}}

  canary-without-the-signal:
    shows: 401 Unauthorized
    reach: 2
    hosts: [{audit: 0}, {scale: 0.5}, {scale: 2.5}, {scale: 1.5}]
    policy:
      waves: [{name: canary, selector: {matchAttributes: {number: "1"}}}, {name: all, percent: 100}]
    change: {config: {exporters: {otlp_http/archive: {headers: {api-key: revoked}}}}}

  idle-canary:
    shows: 404 Not Found
    reach: 2
    hosts: [{scale: 0}, {scale: 0.5}, {scale: 2.5}, {scale: 1.5}]
    policy:
      waves: [{name: canary, selector: {matchAttributes: {number: "1"}}}, {name: all, percent: 100}]
    change: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/v1/logs"}}}}

  # The exporter's queue holds a batch in most reports.
  sampler-behind-long-batches:
    shows: otlp_http/apm
    maxDelay: 16
    change:
      config:
        processors:
          tail_sampling:
            decision_wait: 1s
            policies: [{name: few, type: probabilistic, probabilistic: {sampling_percentage: 5}}]
        exporters: {otlp_http/apm: {sending_queue: {batch: {flush_timeout: 11s, min_size: 8192, sizer: items}}}}
        service: {pipelines: {traces: {processors: [memory_limiter, tail_sampling, batch]}}}

  few-hosts-have-traces:
    shows: otlp_http/apm
    hosts: [{traces: 0}, {traces: 0, scale: 2}, {scale: 1.5}, {traces: 0, scale: 0.5}]
    change:
      config:
        processors: {probabilistic_sampler: {sampling_percentage: 0.9}}
        service: {pipelines: {traces: {processors: [memory_limiter, probabilistic_sampler, batch]}}}

  # The canary's kind of host gets a harmless change.
  two-kinds-of-host:
    shows: file_log/audit
    reach: 2
    hosts: [{role: web}, {role: db, scale: 0.5}, {role: db, scale: 2}, {role: db}]
    policy:
      waves: [{name: canary, selector: {matchAttributes: {number: "1"}}}, {name: all, percent: 100}]
    change:
      config: {processors: {batch: {send_batch_size: 4096}}}
      fragments:
        - name: db
          when: '[[ eq .params.role "db" ]]'
          config: {receivers: {file_log/audit: {exclude: ["${env:DATA}/a*.log"]}}}

  wrong-key-on-small-exporter:
    shows: "otlp_http/archive: 401 Unauthorized"
    change: {config: {exporters: {otlp_http/archive: {headers: {api-key: "key-${env:ARCHIVE_KEY}"}}}}}

  whole-signal-lost:
    shows: 404 Not Found
    change: {config: {exporters: {otlp_http/apm: {traces_endpoint: "${env:BACKEND}/apm/traces"}}}}

  signal-removed:
    shows: traces
    change: {remove: ["service::pipelines::traces"]}

  batches-too-large-at-peaks:
    shows: 413 Content Too Large
    sources: {app: {burst: {every: 12, factor: 10}}}
    hosts: [{scale: 1}, {scale: 0.8}, {scale: 1.3}]
    before:
      config:
        processors: {batch: {send_batch_size: 50, send_batch_max_size: 50}}
        exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/max-items-70"}}
    change: {config: {processors: {batch: {send_batch_size: 8192, send_batch_max_size: 0}}}}

  one-request-in-eight-fails:
    shows: 400 Bad Request
    change: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/fails-every-8"}}}}

  retries-turned-off:
    shows: 429 Too Many Requests
    before: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/throttles-every-4"}}}}
    change: {config: {exporters: {otlp_http/logs: {retry_on_failure: {enabled: false}}}}}

  unreachable-archive:
    shows: connection refused
    change: {config: {exporters: {otlp_http/archive: {endpoint: "http://${env:CLOSED_ADDRESS}"}}}}

  small-source-goes-silent:
    shows: file_log/audit
    change: {config: {receivers: {file_log/audit: {exclude: ["${env:DATA}/*.log"]}}}}

  source-left-out:
    shows: host_metrics
    change: {config: {service: {pipelines: {metrics: {receivers: [otlp]}}}}}

  destination-left-out:
    shows: otlp_http/archive
    change: {config: {service: {pipelines: {logs/audit: {exporters: [otlp_http/logs]}}}}}

  # The exporter keeps most of its traffic, from the other pipeline.
  destination-left-out-of-one-pipeline:
    shows: file_log/audit
    change: {config: {service: {pipelines: {logs/audit: {exporters: [otlp_http/archive]}}}}}

  debug-instead-of-exporter:
    shows: otlp_http/apm
    change:
      config:
        exporters: {debug: {}}
        service: {pipelines: {traces: {exporters: [debug]}}}

  new-source-cannot-scrape:
    shows: nginx
    sources: {nginx: {via: scrape, text: nginx.requests, added: [apm]}}
    change:
      config:
        receivers: {nginx: {endpoint: "http://${env:CLOSED_ADDRESS}/nginx_status", collection_interval: 5s}}
        service: {pipelines: {metrics: {receivers: [otlp, host_metrics, nginx]}}}

  parser-drops-every-line:
    shows: file_log/audit
    change: {config: {receivers: {file_log/audit: {operators: [{type: json_parser, on_error: drop}]}}}}

  filter-drops-most-logs:
    shows: otlp_http/logs
    change:
      config:
        processors: {filter: {logs: {log_record: ['IsMatch(log.body, "card")']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter, transform/mask, batch]}}}

  # The exporter keeps most of its traffic, from the other pipeline.
  filter-drops-small-pipeline:
    shows: filter
    sources: {audit: {to: [logs]}}
    before: {config: {service: {pipelines: {logs/audit: {exporters: [otlp_http/logs]}}}}}
    change:
      config:
        processors: {filter: {logs: {log_record: ['log.severity_number < SEVERITY_NUMBER_INFO']}}}
        service: {pipelines: {logs/audit: {processors: [filter, batch]}}}

  loss-during-fleet-wide-rise:
    shows: otlp_http/apm
    events: [canary+0 scale all 3]
    change:
      config:
        processors: {probabilistic_sampler: {sampling_percentage: 25}}
        service: {pipelines: {traces: {processors: [memory_limiter, probabilistic_sampler, batch]}}}

  partial-success-for-all:
    shows: timestamp too old
    change: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/rejects-100"}}}}

  partial-success-for-some-spans:
    shows: timestamp too old
    change: {config: {exporters: {otlp_http/apm: {traces_endpoint: "${env:BACKEND}/apm/rejects-20/v1/traces"}}}}

  masking-statement-fails:
    expect: [{processor: transform/mask, effect: leavesPath}]
    shows: transform/mask
    change:
      config:
        processors:
          transform/mask:
            log_statements: ['replace_pattern(log.body, "card=[0-9]+", "card=*") where ParseJSON(log.body)["pii"] == true']

  # One request at a time is about 70 % of what arrives.
  queue-grows:
    shows: queue
    before: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/slow-950"}}}}
    change: {config: {exporters: {otlp_http/logs: {sending_queue: {num_consumers: 1}}}}}

  tenfold-rise:
    shows: file_log/audit
    sources: {debug: {via: file, rate: 60}}
    before: {config: {receivers: {file_log/audit: {start_at: end}}}}
    change: {config: {receivers: {file_log/audit: {include: ["${env:DATA}/*.log"]}}}}

  filter-for-debug-logs-removed:
    shows: otlp_http/logs
    sources: {debug: {via: logs, rate: 120, text: DEBUG}}
    before:
      config:
        processors: {filter: {logs: {log_record: ['IsMatch(log.body, "DEBUG")']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter, transform/mask, batch]}}}
    change: {config: {service: {pipelines: {logs: {processors: [memory_limiter, transform/mask, batch]}}}}}

  # The number was meant for queue_size.
  memory-rises:
    shows: memory
    change: {config: {exporters: {otlp_http/apm: {sending_queue: {num_consumers: 40000}}}}}

  cpu-rises:
    shows: CPU
    change: {config: {receivers: {file_log/audit: {poll_interval: 100us}}}}

  # The gateways' own clients do not compress.
  gateway-rejects-senders:
    shows: began to drop
    senders: [{scale: 0.5}, {scale: 0.3}, {scale: 1}]
    change: {config: {receivers: {otlp: {protocols: {http: {compression_algorithms: ["", zstd]}}}}}}

  gateway-behind-load-balancer:
    shows: began to drop
    senders: [{scale: 0.5}, {scale: 0.3}, {scale: 1}]
    loadBalancer: true
    change: {config: {receivers: {otlp: {protocols: {http: {compression_algorithms: ["", zstd]}}}}}}

  self-telemetry-removed:
    shows: approval
    fleetChange: {selfTelemetry: {enabled: false}}
    change: {config: {exporters: {otlp_http/logs: {headers: {api-key: revoked}}}}}

  # The two versions are built from the same modules, so the fault is in the package's start script.
  version-loses-api-key:
    shows: 401 Unauthorized
    package: {to: otelcol-0.164.1, script: "export API_KEY=placeholder"}
    fleet: {collector: {version: 0.164.0}, update: {executor: manual}}
    fleetChange: {collector: {version: 0.164.1}}

  version-reads-another-directory:
    shows: file_log/audit
    package: {to: otelcol-0.164.1, script: 'export DATA="$DATA/new"; mkdir -p "$DATA"'}
    fleet: {collector: {version: 0.164.0}, update: {executor: manual}}
    fleetChange: {collector: {version: 0.164.1}}

good:
  fleet-wide-fall:
    events: [canary+0 scale all 0.25]
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  fleet-wide-fall-in-last-wave:
    events: [passed+40 scale all 0.3]
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  fleet-wide-rise:
    events: [canary+2 scale all 5]
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  # The job runs less often than the bake time.
  periodic-job:
    warmup: 80
    sources: {job: {via: logs, rate: 30, every: 35, to: [logs]}}
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  rare-audit-lines:
    sources: {audit: {rate: 0.08}}
    change: {config: {receivers: {file_log/audit: {include_file_path: true}}}}

  bursts:
    sources:
      app: {burst: {every: 23, factor: 20}}
      traces: {burst: {every: 41, factor: 10}}
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  backlog-just-sent:
    warmup: 70
    events: [start+0 respond logs 503, start+58 respond logs 200]
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  short-503:
    events: [baking+3 respond logs 503, baking+15 respond logs 200]
    change: {config: {exporters: {otlp_http/logs: {timeout: 20s}}}}

  # The backend has always throttled, and retries succeed.
  throttling-backend:
    before: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/throttles-every-4"}}}}
    change: {config: {exporters: {otlp_http/logs: {timeout: 20s}}}}

  # The archive has rejected its key for a long time.
  broken-before:
    sources: {audit: {to: [logs]}}
    before: {config: {exporters: {otlp_http/archive: {headers: {api-key: revoked}}}}}
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  repair:
    sources: {audit: {to: [logs], added: [archive]}}
    before: {config: {exporters: {otlp_http/archive: {headers: {api-key: revoked}}}}}
    change: {config: {exporters: {otlp_http/archive: {headers: {api-key: "${env:API_KEY}"}}}}}

  clients-move:
    events: [canary+0 move-clients]
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  canary-reboots:
    events: [baking+8 reboot-canary]
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  renamed-components:
    change:
      remove: ["receivers::otlp", "exporters::otlp_http/logs", "service::pipelines::logs"]
      config:
        receivers:
          otlp/apps: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
        exporters:
          otlp_http/main: {endpoint: "${env:BACKEND}/logs", headers: {api-key: "${env:API_KEY}"}}
        service:
          pipelines:
            logs/apps: {receivers: [otlp/apps], processors: [memory_limiter, transform/mask, batch], exporters: [otlp_http/main]}
            logs/audit: {exporters: [otlp_http/main, otlp_http/archive]}
            traces: {receivers: [otlp/apps]}
            metrics: {receivers: [otlp/apps, host_metrics]}

  exporter-split-in-two:
    change:
      config:
        exporters:
          otlp_http/audit: {endpoint: "${env:BACKEND}/logs", headers: {api-key: "${env:API_KEY}"}}
          otlp_http/apps: {endpoint: "${env:BACKEND}/logs", headers: {api-key: "${env:API_KEY}"}}
        service:
          pipelines:
            logs: {exporters: [otlp_http/apps]}
            logs/audit: {exporters: [otlp_http/audit, otlp_http/archive]}

  # The old exporter stays, with a seventh of its traffic.
  pipeline-gets-own-exporter:
    change:
      config:
        exporters:
          otlp_http/apps: {endpoint: "${env:BACKEND}/logs", headers: {api-key: "${env:API_KEY}"}}
        service: {pipelines: {logs: {exporters: [otlp_http/apps]}}}

  connector-inserted:
    change:
      config:
        connectors: {forward: {}}
        service:
          pipelines:
            logs: {processors: [memory_limiter, transform/mask], exporters: [forward]}
            logs/audit: {exporters: [forward, otlp_http/archive]}
            logs/out: {receivers: [forward], processors: [batch], exporters: [otlp_http/logs]}

  slower-backend:
    change: {config: {exporters: {otlp_http/logs: {endpoint: "${env:BACKEND}/logs/slow-2500"}}}}

  longer-batches:
    maxDelay: 22
    change: {config: {exporters: {otlp_http/logs: {sending_queue: {batch: {flush_timeout: 18s, min_size: 8192, sizer: items}}}}}}

  new-source-doubles-logs:
    sources: {access: {via: file, rate: 16, added: [logs]}}
    change:
      config:
        receivers: {file_log/access: {include: ["${env:DATA}/access.log"], poll_interval: 1s}}
        service: {pipelines: {logs: {receivers: [otlp, file_log/access]}}}

  new-scraped-source:
    sources: {nginx: {via: scrape, text: nginx.requests, added: [apm]}}
    change:
      config:
        receivers: {nginx: {endpoint: "http://${env:BACKEND_ADDRESS}/nginx_status", collection_interval: 5s}}
        service: {pipelines: {metrics: {receivers: [otlp, host_metrics, nginx]}}}

  new-destination:
    sources: {app: {added: [archive]}}
    change: {config: {service: {pipelines: {logs: {exporters: [otlp_http/logs, otlp_http/archive]}}}}}

  filter-for-health-checks:
    tap: {hosts: [1], options: --pipeline logs}
    sources: {probes: {via: logs, rate: 5, text: GET /healthz}}
    change:
      config:
        processors: {filter: {logs: {log_record: ['IsMatch(log.body, "healthz")']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter, transform/mask, batch]}}}

  tail-sampling-keeps-all:
    maxDelay: 16
    change:
      config:
        processors: {tail_sampling: {decision_wait: 10s, policies: [{name: all, type: always_sample}]}}
        service: {pipelines: {traces: {processors: [memory_limiter, tail_sampling, batch]}}}

  # A statement has always failed on lines that are not JSON.
  old-warning:
    before:
      config:
        processors: {transform/parse: {error_mode: ignore, log_statements: ['merge_maps(log.attributes, ParseJSON(log.body), "upsert")']}}
        service: {pipelines: {logs/audit: {processors: [transform/parse, batch]}}}
    change: {config: {processors: {batch: {send_batch_size: 4096}}}}

  persistent-queue:
    change: {config: {exporters: {otlp_http/logs: {sending_queue: {storage: file_storage}}}}}

  idle-canary:
    hosts: [{scale: 0}, {scale: 0.5}, {scale: 2.5}]
    policy:
      waves: [{name: canary, selector: {matchAttributes: {number: "1"}}}, {name: all, percent: 100}]
    change: {config: {exporters: {otlp_http/logs: {compression: gzip}}}}

  two-kinds-of-host:
    hosts: [{role: web}, {role: db, scale: 0.5}, {role: db, scale: 2}]
    change:
      config: {processors: {batch: {send_batch_size: 4096}}}
      fragments:
        - name: db
          when: '[[ eq .params.role "db" ]]'
          config: {receivers: {file_log/audit: {include_file_path: true}}}

  gateway-restarts:
    senders: [{scale: 0.5}, {scale: 0.3}, {scale: 1}]
    change: {config: {receivers: {otlp: {protocols: {http: {max_request_body_size: 10000000}}}}}}

  version:
    package: {to: otelcol-0.164.1}
    fleet: {collector: {version: 0.164.0}, update: {executor: manual}}
    fleetChange: {collector: {version: 0.164.1}}

  version-during-fleet-wide-fall:
    events: [canary+0 scale all 0.3]
    package: {to: otelcol-0.164.1}
    fleet: {collector: {version: 0.164.0}, update: {executor: manual}}
    fleetChange: {collector: {version: 0.164.1}}
