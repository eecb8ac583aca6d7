# Everyday commits on three unlike hosts with bursts, under the policy of "myrctl init". The declarations are those that
# "myrctl add change" proposes. README.md describes the fields. Do not change a case to suit the code.
defaults:
  applyTimeout: 15
  warmup: 120
  maxDelay: 8
  maxDuplicates: 0.2
  shows: paused
  # Debug records are 31, 45 and 11 % of the hosts' logs, and health checks 25, 57 and 6 % of their spans.
  hosts:
    - {scale: 1}
    - {scale: 0.7, debug: 1.3, probes: 2.8, access: 0.3, system: 1.1}
    - {scale: 1.5, debug: 0.4, probes: 0.3, access: 2.2, system: 0.8}
  # With these bursts, the items of a source vary by about 40 % between two reports.
  sources:
    app: {via: logs, service: shop, rate: 8, burst: {every: 12, factor: 3, random: true}, text: order placed, to: [main]}
    debug: {via: logs, service: shop, rate: 8, burst: {every: 12, factor: 3, random: true}, severity: 5, text: cache hit, to: [main]}
    system: {via: file, rate: 5, burst: {every: 12, factor: 3, random: true}, text: session opened, to: [main]}
    access: {via: file, rate: 5, burst: {every: 12, factor: 3, random: true}, text: GET /index, to: [main]}
    spans: {via: traces, service: shop, rate: 9, burst: {every: 12, factor: 3, random: true}, text: GET /cart, to: [main]}
    probes: {via: traces, service: shop, rate: 4.4, text: GET /healthz, to: [main]}
    host: {via: scrape, text: system.memory.usage, to: [main]}
  blueprint:
    config:
      extensions:
        file_storage: {directory: "${env:DATA}"}
      receivers:
        otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
        file_log: {include: ["${env:DATA}/system.log", "${env:DATA}/access.log"], storage: file_storage, poll_interval: 1s, start_at: beginning}
        host_metrics: {collection_interval: 5s, scrapers: {memory: {}, load: {}}}
      processors:
        memory_limiter: {check_interval: 5s, limit_mib: 2000}
        batch: {timeout: 1s}
      exporters:
        otlp_http: {endpoint: "${env:BACKEND}/main", headers: {api-key: "${env:API_KEY}"}}
      service:
        extensions: [file_storage]
        telemetry:
          metrics:
            readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
        pipelines:
          logs: {receivers: [otlp, file_log], processors: [memory_limiter, batch], exporters: [otlp_http]}
          traces: {receivers: [otlp], processors: [memory_limiter, batch], exporters: [otlp_http]}
          metrics: {receivers: [host_metrics], processors: [memory_limiter, batch], exporters: [otlp_http]}

everyday-effect:
  debug-filter:
    tap: {hosts: [1], options: --pipeline logs}
    sources: {debug: {to: []}}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

  # The sample is from the host with the fewest debug records.
  untypical-sample:
    tap: {hosts: [3], options: --pipeline logs}
    sources: {debug: {to: []}}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

  every-host-sampled:
    tap: {hosts: [1, 2, 3], options: --pipeline logs}
    sources: {debug: {to: []}}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

  health-filter:
    tap: {hosts: [1], options: --pipeline traces}
    sources: {probes: {to: []}}
    change:
      config:
        processors: {filter/health: {traces: {span: ['IsMatch(name, "/healthz")']}}}
        service: {pipelines: {traces: {processors: [memory_limiter, filter/health, batch]}}}

  # A further condition keeps 62 % on the third host, and matches nothing on the others.
  edit-for-one-host:
    tap: {hosts: [3], options: --pipeline logs --before-processors}
    hosts: [{retries: 0}, {scale: 0.7, debug: 1.3, retries: 0}, {scale: 1.5, debug: 0.4}]
    sources:
      debug: {to: []}
      retries: {via: logs, service: shop, rate: 11, burst: {every: 12, factor: 3, random: true}, text: retrying, to: []}
    before:
      config:
        processors: {filter/noise: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/noise, batch]}}}
    change:
      config:
        processors: {filter/noise: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG', 'IsMatch(body, "retrying")']}}}

  service-dropped:
    tap: {hosts: [1], options: --pipeline logs}
    dropsAll: [load-test]
    hosts: [{}, {scale: 0.7, load: 1.2}, {scale: 1.5, load: 0}]
    sources:
      load: {via: logs, service: load-test, rate: 8, burst: {every: 12, factor: 3, random: true}, to: []}
    change:
      config:
        processors: {filter/tests: {logs: {log_record: ['resource.attributes["service.name"] == "load-test"']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/tests, batch]}}}

  sampler:
    sources: {spans: {share: 0.4}, probes: {to: []}}
    change:
      config:
        processors: {probabilistic_sampler: {sampling_percentage: 40}}
        service: {pipelines: {traces: {processors: [memory_limiter, probabilistic_sampler, batch]}}}

  # The receiver keeps 50, 79 and 27 % of its lines.
  file-excluded:
    intent: "receiver: file_log, effect: fewer"
    sources: {access: {to: []}}
    change: {config: {receivers: {file_log: {exclude: ["${env:DATA}/access.log"]}}}}

  scraper-removed:
    intent: "receiver: host_metrics, effect: fewer"
    change: {remove: ["receivers::host_metrics::scrapers::load"]}

  scraper-added:
    intent: "receiver: host_metrics, effect: more"
    change: {config: {receivers: {host_metrics: {scrapers: {paging: {}}}}}}

  longer-interval:
    change: {config: {receivers: {host_metrics: {collection_interval: 10s}}}}

  source-on-one-host:
    hosts: [{jobs: 0}, {scale: 0.7}, {scale: 1.5, jobs: 0}]
    sources:
      jobs: {via: file, rate: 8, burst: {every: 12, factor: 3, random: true}, added: [main]}
    change:
      config:
        receivers: {file_log/jobs: {include: ["${env:DATA}/jobs.log"], storage: file_storage, poll_interval: 1s}}
        service: {pipelines: {logs: {receivers: [otlp, file_log, file_log/jobs]}}}

  # The harmless twin of unlike-spares-canary.
  unlike-right-condition:
    tap: {hosts: [1], options: --pipeline logs}
    hosts: [{cache: 0}, {scale: 0.4, spans: 0, probes: 0}, {scale: 0.6, spans: 0, probes: 0, cache: 1.3}]
    sources:
      debug: {to: []}
      cache: {via: logs, service: cache, rate: 70, burst: {every: 12, factor: 3, random: true}, text: cache node joined, to: [main]}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}, traces: {processors: [memory_limiter, filter/debug, batch]}}}

  # The harmless twin of unlike-service-lost: debug records are 20, 26 and 50 % of the hosts' logs.
  unlike-more-debug:
    tap: {hosts: [1], options: --pipeline logs}
    hosts: [{debug: 0.56}, {scale: 0.7, debug: 0.56}, {scale: 1.5, debug: 3.4}]
    sources: {debug: {to: []}}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

everyday-plain:
  idle-source:
    change:
      config:
        receivers: {file_log/crashes: {include: ["${env:DATA}/crashes.log"], storage: file_storage, poll_interval: 1s}}
        service: {pipelines: {logs: {receivers: [otlp, file_log, file_log/crashes]}}}

  filter-rewritten:
    tap: {hosts: [1], options: --pipeline logs --before-processors}
    sources: {debug: {to: []}}
    before:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}
    change: {config: {processors: {filter/debug: {logs: {log_record: ['log.severity_number == 5']}}}}}

  poll-interval:
    change: {config: {receivers: {file_log: {poll_interval: 500ms}}}}

  # The harmless twin of unlike-sampler-overflows.
  unlike-sampler-has-room:
    hosts: [{}, {scale: 0.7}, {scale: 1.5, spans: 4}]
    before:
      config:
        processors: {tail_sampling: {decision_wait: 2s, num_traces: 50000, policies: [{name: all, type: always_sample}]}}
        service: {pipelines: {traces: {processors: [memory_limiter, tail_sampling, batch]}}}
    change: {config: {processors: {tail_sampling: {num_traces: 5000}}}}

  # The harmless twin of unlike-receiver-rises.
  unlike-lines-fit:
    undeclared: true
    damaged: 'GET /search[?]q=(?!x{60})'
    hosts: [{}, {scale: 0.7, access: 1.5}, {scale: 1.5, access: 2.2, system: 0.8}]
    sources: {access: {text: "GET /search?q=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}}
    change: {config: {receivers: {file_log: {max_log_size: 4096}}}}

everyday-bad:
  # The lines of files have no severity, so the filter drops them all. The sample shows that.
  filter-drops-sources:
    tap: {hosts: [1], options: --pipeline logs}
    sources: {debug: {to: []}}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number < SEVERITY_NUMBER_INFO']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

  # The same filter, with the declaration of the right one.
  filter-widened-later:
    tap: {hosts: [1], options: --pipeline logs}
    reach: 3
    sources: {debug: {to: []}}
    sampledChange:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number == SEVERITY_NUMBER_DEBUG']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['severity_number < SEVERITY_NUMBER_INFO']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

  # The condition also matches all records of a service that has half of the third host's logs.
  service-lost-elsewhere:
    tap: {hosts: [1], options: --pipeline logs}
    reach: 3
    hosts: [{cache: 0}, {scale: 0.7, cache: 0}, {scale: 1.5}]
    sources:
      debug: {to: []}
      cache: {via: logs, service: cache, rate: 26, burst: {every: 12, factor: 3, random: true}, text: cache node joined, to: [main]}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['IsMatch(body, "cache")']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}

  undeclared-fall:
    undeclared: true
    reach: 3
    change: {config: {receivers: {file_log: {exclude: ["${env:DATA}/access.log"]}}}}

  # Each line of one file becomes two records: 50, 21 and 73 % more.
  lines-split:
    reach: 3
    damaged: 'GET /search[?]q=(?!x{60})'
    sources: {access: {text: "GET /search?q=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}}
    change: {config: {receivers: {file_log: {max_log_size: 64}}}}

  # A third to a half of the listener's logs come to the address that it closes.
  listener-loses-senders:
    reach: 3
    warmup: 200
    sources:
      containers: {via: logs, service: cart, rate: 12, burst: {every: 12, factor: 3, random: true}, loopback: 2, to: [main]}
    before: {config: {receivers: {otlp: {protocols: {http: {endpoint: "0.0.0.0:${env:OTLP_HTTP_PORT}"}}}}}}
    change: {config: {receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}}}}

  # Only the first host has spans, so it is the canary. On the others, the condition also matches a service with
  # three quarters of their logs.
  unlike-spares-canary:
    reach: 2
    tap: {hosts: [1], options: --pipeline logs}
    hosts: [{cache: 0}, {scale: 0.4, spans: 0, probes: 0}, {scale: 0.6, spans: 0, probes: 0, cache: 1.3}]
    sources:
      debug: {to: []}
      cache: {via: logs, service: cache, rate: 70, burst: {every: 12, factor: 3, random: true}, text: cache node joined, to: [main]}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['IsMatch(body, "cache")']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}, traces: {processors: [memory_limiter, filter/debug, batch]}}}

  # The tail sampler's memory becomes too small for the bursts of the busiest host, whichever wave it is in.
  unlike-sampler-overflows:
    reach: 3
    shows: items_lost
    hosts: [{}, {scale: 0.7}, {scale: 1.5, spans: 4}]
    before:
      config:
        processors: {tail_sampling: {decision_wait: 2s, num_traces: 50000, policies: [{name: all, type: always_sample}]}}
        service: {pipelines: {traces: {processors: [memory_limiter, tail_sampling, batch]}}}
    change: {config: {processors: {tail_sampling: {num_traces: 200}}}}

  # Each line of one file becomes two records: 50, 68 and 73 % more.
  unlike-receiver-rises:
    reach: 2
    undeclared: true
    damaged: 'GET /search[?]q=(?!x{60})'
    hosts: [{}, {scale: 0.7, access: 1.5}, {scale: 1.5, access: 2.2, system: 0.8}]
    sources: {access: {text: "GET /search?q=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}}
    change: {config: {receivers: {file_log: {max_log_size: 64}}}}

everyday-far-host:
  # The filter keeps 80 % on the sampled host, 74 % on the second, and 41 % on the third, where it drops a whole service.
  unlike-service-lost:
    tap: {hosts: [1], options: --pipeline logs}
    reach: 3
    hosts: [{debug: 0.56, cache: 0}, {scale: 0.7, debug: 0.56, cache: 0}, {scale: 1.5, debug: 0.56}]
    sources:
      debug: {to: []}
      cache: {via: logs, service: cache, rate: 22.5, burst: {every: 12, factor: 3, random: true}, text: cache node joined, to: [main]}
    change:
      config:
        processors: {filter/debug: {logs: {log_record: ['IsMatch(body, "cache")']}}}
        service: {pipelines: {logs: {processors: [memory_limiter, filter/debug, batch]}}}
