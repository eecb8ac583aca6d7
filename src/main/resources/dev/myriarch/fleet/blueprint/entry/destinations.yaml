# Destinations of the catalogue. docs/develop/changes.md describes the fields.
name: otlp-grpc
title: OTLP over gRPC
summary: Sends to a gateway or backend that accepts OTLP over gRPC.
signals: [traces, metrics, logs]
tested: end-to-end
needs:
  - "If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as your longest outage. Without it, Prometheus rejects what arrives late through a second gateway, or after a collector restarts with a backlog."
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: Host and port of the backend., example: "otlp.example.com:4317", pattern: '[^@\s]+'}
  - {name: tls, type: bool, description: Connect with TLS and verify the server's certificate., default: true}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
# A collector accepts 4 MiB over gRPC by default.
maxRequestBytes: 4000000
ordered: true
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    otlp_grpc/<name>:
      endpoint: "[[ .params.endpoint ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
      # Time for the largest request; one that times out is sent again.
      timeout: 10s
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_grpc/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: otlp-http
title: OTLP over HTTP
summary: Sends to a gateway or backend that accepts OTLP over HTTP.
signals: [traces, metrics, logs]
tested: end-to-end
needs:
  - "For Prometheus itself: its flag --web.enable-otlp-receiver (before 3.0, --enable-feature=otlp-write-receiver), an endpoint that ends in /api/v1/otlp, and --pipeline metrics. Debian's package lacks this receiver."
  - "If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as your longest outage. Without it, Prometheus rejects what arrives late through a second gateway, or after a collector restarts with a backlog."
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: "Base URL, without /v1/traces or the like.", example: "https://otlp.example.com:4318", pattern: '(https?://|\$\{)\S+'}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
maxRequestBytes: 4000000
ordered: true
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: prometheus-remote-write
title: Prometheus remote write
summary: Sends metrics to Prometheus, Mimir, Thanos or another remote write receiver.
signals: [metrics]
tested: end-to-end
needs:
  - For Prometheus itself, the flag --web.enable-remote-write-receiver.
  - Cumulative metrics; the exporter drops delta metrics.
  - A backend that is up at restarts of the collector. This exporter cannot use a persistent queue.
  - "With two or more gateways: storage.tsdb.out_of_order_time_window in Prometheus, as long as your longest outage."
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: URL of the remote write endpoint., example: "https://prometheus.example.com/api/v1/write", pattern: '(https?://|\$\{)\S+'}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
  - {name: resourceLabels, type: bool, description: Make the listed resource attributes labels., default: true}
  - name: labels
    type: list
    description: The only resource attributes that become labels, besides job and instance. The catalogue's sources add their own; for other receivers, add what tells their series apart.
    default: [host.name, deployment.environment.name, k8s.cluster.name, k8s.namespace.name, k8s.node.name, k8s.pod.name, k8s.container.name, container.name, process.pid]
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    prometheusremotewrite/<name>:
      endpoint: "[[ .params.endpoint ]]"
      # Prometheus rejects samples that are much older.
      retry_on_failure:
        max_elapsed_time: 1h
      # Keeps the series of two hosts apart, also for data without a host name. The chart's
      # gateways share a value, or a series would split when its sender connects to another one.
      external_labels:
        collector: '[[ if eq (attrOr "collector.workload" "") "gateway" ]]gateway[[ else ]][[ attrOr "host.name" "unknown" ]][[ end ]]'
metricProcessors: |
  processors:
    # Does what the exporter's resource_constant_labels does, which 0.149 lacks.
    transform/<name>:
      error_mode: ignore
      metric_statements:
        - context: datapoint
          conditions: ["[[ str .params.resourceLabels ]]"]
          statements:
            - merge_maps(datapoint.cache, resource.attributes, "upsert")
            - keep_keys(datapoint.cache, [[ toJson .params.labels ]])
            - merge_maps(datapoint.attributes, datapoint.cache, "insert")
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        prometheusremotewrite/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: loki
title: Loki
summary: Sends logs to the OTLP endpoint of Grafana Loki.
signals: [logs]
tested: validated
documentation: https://grafana.com/docs/loki/latest/send-data/otel/
needs:
  - Loki 3.0 or later, with allow_structured_metadata left on.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: "URL of Loki, ending in /otlp.", example: "http://loki.example.com:3100/otlp", pattern: 'https?://\S+/otlp|\$\{\S+'}
  - {name: tenant, type: string, description: Tenant ID of a multi-tenant Loki; empty for none., default: ""}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
# Loki passes on 4 MiB by default, after it has added resource attributes to each line.
maxRequestBytes: 2000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    # The exporter appends /v1/logs.
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
options:
  - name: tenant
    when: (ne .params.tenant "")
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            X-Scope-OrgID: "[[ .params.tenant ]]"
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: victorialogs
title: VictoriaLogs
summary: Sends logs to the OTLP endpoint of VictoriaLogs.
keywords: [victoriametrics, victoria, logsql]
signals: [logs]
tested: end-to-end
documentation: https://docs.victoriametrics.com/victorialogs/data-ingestion/opentelemetry/
needs:
  - After a parser, the step extract-message. A record whose body is a map has no _msg, which a search for words reads.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
loses:
  - Records whose time is before the retention period, by default 7 days. VictoriaLogs accepts and discards them, and only its own metric vl_rows_dropped_total shows it.
parameters:
  - {name: endpoint, type: string, description: "URL of VictoriaLogs, ending in /insert/opentelemetry.", example: "http://victorialogs.example.com:9428/insert/opentelemetry", pattern: 'https?://\S+/insert/opentelemetry|\$\{\S+'}
  - {name: accountId, type: int, description: AccountID of the tenant., default: 0, min: 0, max: 4294967295}
  - {name: projectId, type: int, description: ProjectID of the tenant., default: 0, min: 0, max: 4294967295}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
maxRequestBytes: 4000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    # The exporter appends /v1/logs.
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        AccountID: "[[ str .params.accountId ]]"
        ProjectID: "[[ str .params.projectId ]]"
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_http/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: jaeger
title: Jaeger
summary: Sends traces to the OTLP endpoint of Jaeger, over gRPC.
keywords: [tracing, spans]
signals: [traces]
tested: end-to-end
needs:
  - Jaeger's OTLP receiver on an address that the hosts can reach, and a storage other than memory, which a restart of Jaeger empties.
  - With authentication, the whole Authorization header, such as "Bearer ...", in the variable <NAME>_AUTHORIZATION.
parameters:
  - {name: endpoint, type: string, description: Host and port of Jaeger's OTLP receiver., example: "jaeger.example.com:4317", pattern: '[^@\s]+'}
  - {name: tls, type: bool, description: Connect with TLS and verify the server's certificate., default: true}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
# Jaeger accepts 4 MiB by default.
maxRequestBytes: 4000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  exporters:
    otlp_grpc/<name>:
      endpoint: "[[ .params.endpoint ]]"
      tls:
        insecure: "[[ not .params.tls ]]"
      # Time for the largest request; one that times out is sent again.
      timeout: 10s
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        otlp_grpc/<name>:
          headers:
            Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: kafka
title: Kafka
summary: Writes OTLP protobuf messages to one Kafka topic per signal.
signals: [traces, metrics, logs]
tested: untested
needs:
  - The three topics, or brokers that create topics on demand.
  - With SASL, the user's password in the variable <NAME>_PASSWORD.
parameters:
  - {name: brokers, type: list, description: Host and port of each bootstrap broker., example: ["kafka.example.com:9093"]}
  - {name: topicPrefix, type: string, description: "The topics are this prefix followed by spans, metrics and logs.", default: otlp_}
  - {name: tls, type: bool, description: Connect with TLS and verify the brokers' certificates., default: true}
  - {name: sasl, type: string, description: SASL mechanism., default: none, enum: [none, PLAIN, SCRAM-SHA-256, SCRAM-SHA-512]}
  - {name: username, type: string, description: SASL user., default: otel}
# Brokers and this exporter accept messages of 1 MB by default.
maxRequestBytes: 900000
chart:
  secrets: [{variable: <NAME>_PASSWORD, with: sasl}]
config: |
  exporters:
    kafka/<name>:
      brokers: "[[ .params.brokers ]]"
      traces:
        topic: "[[ .params.topicPrefix ]]spans"
      metrics:
        topic: "[[ .params.topicPrefix ]]metrics"
      logs:
        topic: "[[ .params.topicPrefix ]]logs"
options:
  - name: tls
    when: .params.tls
    config: |
      exporters:
        kafka/<name>:
          # The exporter uses TLS only when this section is present.
          tls:
            insecure: false
  - name: sasl
    when: (ne .params.sasl "none")
    config: |
      exporters:
        kafka/<name>:
          auth:
            sasl:
              mechanism: "[[ .params.sasl ]]"
              username: "[[ .params.username ]]"
              password: ${env:<NAME>_PASSWORD}
---
name: grafana-cloud
title: Grafana Cloud
summary: Sends to the OTLP gateway of a Grafana Cloud stack.
signals: [traces, metrics, logs]
tested: validated
documentation: https://grafana.com/docs/grafana-cloud/send-data/otlp/send-data-otlp/
needs:
  - The endpoint, the instance ID and a token from the stack's OpenTelemetry card.
  - "INSTANCE_ID:TOKEN, encoded as Base64 on one line, in the variable <NAME>_CREDENTIALS."
parameters:
  - {name: endpoint, type: string, description: "URL of the stack's OTLP gateway, ending in /otlp.", example: "https://otlp-gateway-prod-us-west-0.grafana.net/otlp", pattern: 'https://\S+/otlp|\$\{\S+'}
# As for Loki.
maxRequestBytes: 2000000
ordered: true
chart:
  secrets: [{variable: <NAME>_CREDENTIALS}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        Authorization: Basic ${env:<NAME>_CREDENTIALS}
---
name: honeycomb
title: Honeycomb
summary: Sends to Honeycomb's OTLP endpoint.
signals: [traces, metrics, logs]
tested: validated
documentation: https://docs.honeycomb.io/send-data/otlp-application
needs:
  - An ingest API key in the variable <NAME>_API_KEY.
  - With Honeycomb Classic, also the header x-honeycomb-dataset in the exporter.
parameters:
  - {name: endpoint, type: string, description: "For the EU instance, https://api.eu1.honeycomb.io.", default: "https://api.honeycomb.io", pattern: '(https://|\$\{)\S+'}
maxRequestBytes: 4000000
chart:
  secrets: [{variable: <NAME>_API_KEY}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        x-honeycomb-team: ${env:<NAME>_API_KEY}
---
name: new-relic
title: New Relic
summary: Sends to New Relic's OTLP endpoint.
signals: [traces, metrics, logs]
tested: validated
documentation: https://docs.newrelic.com/docs/opentelemetry/best-practices/opentelemetry-otlp
needs:
  - The account's license key in the variable <NAME>_LICENSE_KEY.
parameters:
  - {name: endpoint, type: string, description: "For an EU account, https://otlp.eu01.nr-data.net.", default: "https://otlp.nr-data.net", pattern: '(https://|\$\{)\S+'}
# New Relic accepts 1 MB.
maxRequestBytes: 900000
chart:
  secrets: [{variable: <NAME>_LICENSE_KEY}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        api-key: ${env:<NAME>_LICENSE_KEY}
---
name: datadog
title: Datadog
summary: Sends to Datadog's OTLP intake, with counters and histograms as deltas.
signals: [traces, metrics, logs]
tested: mock-backend
documentation: https://docs.datadoghq.com/opentelemetry/setup/collector_exporter/
needs:
  - An API key in the variable <NAME>_API_KEY.
  - All points of a series through one collector, which computes the deltas. Two gateways behind one address count an increase twice, so run one, or add this entry to the agents.
  - For APM's service pages, also the span_metrics connector from Datadog's documentation.
  - For Datadog's host pages, the entry host-metrics with extended=true.
loses:
  - Metrics that have waited in the queue for over an hour, unless Historical Metrics Ingestion is enabled in Datadog.
parameters:
  - {name: endpoint, type: string, description: "https://otlp. followed by your Datadog site, such as datadoghq.eu or us5.datadoghq.com.", default: "https://otlp.datadoghq.com", pattern: '(https://|\$\{)\S+'}
# Datadog accepts 512 KiB of metrics after compression.
maxRequestBytes: 2000000
chart:
  secrets: [{variable: <NAME>_API_KEY}]
config: |
  exporters:
    otlp_http/<name>:
      endpoint: "[[ .params.endpoint ]]"
      headers:
        dd-api-key: ${env:<NAME>_API_KEY}
        # Keeps series apart that differ only in their resource.
        dd-otel-metric-config: '{"resource_attributes_as_tags": true}'
      compression: zstd
      compression_params: {level: 3}
metricProcessors: |
  processors:
    # The intake rejects cumulative metrics.
    cumulativetodelta/<name>:
      # Forgets a series that has ended.
      max_staleness: 1h
---
name: splunk
title: Splunk
summary: Sends logs to the HTTP Event Collector (HEC) of Splunk Enterprise or Splunk Cloud Platform.
signals: [logs]
tested: mock-backend
documentation: https://github.com/open-telemetry/opentelemetry-collector-contrib/tree/main/exporter/splunkhecexporter
needs:
  - A HEC token without indexer acknowledgment, which may write to the index, in the variable <NAME>_TOKEN.
  - A certificate that the host trusts. For a private CA, set tls.ca_file in the exporter.
parameters:
  - {name: endpoint, type: string, description: URL of the HTTP Event Collector., example: "https://splunk.example.com:8088/services/collector", pattern: '(https?://|\$\{)\S+'}
  - {name: index, type: string, description: Event index; empty for the token's default., default: ""}
  - {name: sourcetype, type: string, description: Source type; empty for the token's default., default: ""}
maxRequestBytes: 2000000
chart:
  secrets: [{variable: <NAME>_TOKEN}]
config: |
  exporters:
    splunk_hec/<name>:
      endpoint: "[[ .params.endpoint ]]"
      token: ${env:<NAME>_TOKEN}
      index: "[[ .params.index ]]"
      sourcetype: "[[ .params.sourcetype ]]"
---
name: elasticsearch
title: Elasticsearch
summary: Writes to the OpenTelemetry data streams of Elasticsearch, with the bulk API.
signals: [traces, metrics, logs]
tested: untested
documentation: https://www.elastic.co/docs/reference/edot-collector/components/elasticsearchexporter
needs:
  - Elasticsearch 8.16 or later. For Elastic Cloud's managed OTLP endpoint, use the entry otlp-http.
  - An encoded API key with auto_configure and create_doc on logs-*, metrics-* and traces-*, in the variable <NAME>_API_KEY.
  - All points of a histogram through one collector, which computes the deltas. Two gateways behind one address count an increase twice, so run one, or add this entry to the agents.
  - A cluster that is back before the retries end. This exporter then drops the request, although its queue is on disk.
parameters:
  - {name: endpoint, type: string, description: URL of Elasticsearch., example: "https://elasticsearch.example.com:9200", pattern: '(https?://|\$\{)\S+'}
  - {name: queueMiB, type: int, description: "Data that waits on disk, per signal.", default: 256, min: 32}
state: "true"
chart:
  secrets: [{variable: <NAME>_API_KEY}]
config: |
  exporters:
    elasticsearch/<name>:
      endpoint: "[[ .params.endpoint ]]"
      api_key: ${env:<NAME>_API_KEY}
      # This exporter has no retry_on_failure.
      retry:
        max_retries: 30
        initial_interval: 1s
        max_interval: 1m
        retry_on_status: [429, 502, 503, 504]
      # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
      sending_queue:
        enabled: true
        storage: file_storage/state
        sizer: bytes
        queue_size: "[[ mul .params.queueMiB 1048576 ]]"
        batch: {sizer: bytes, flush_timeout: 5s, min_size: 1000000, max_size: 4000000}
metricProcessors: |
  processors:
    # The exporter drops cumulative histograms. Counters stay cumulative.
    cumulativetodelta/<name>:
      include:
        metric_types: [histogram, exponentialhistogram]
      # Forgets a series that has ended.
      max_staleness: 1h
---
name: opensearch
title: OpenSearch
summary: Writes logs to daily indexes of OpenSearch. Its exporter loses data in an outage.
keywords: [bulk, ss4o]
signals: [logs]
tested: end-to-end
documentation: https://github.com/open-telemetry/opentelemetry-collector-contrib/tree/main/exporter/opensearchexporter
needs:
  - An index template for ss4o_logs-* with index.mapping.ignore_malformed. Without it, OpenSearch rejects each record with a masked value in a field that it knows as a number.
  - After a parser, the step extract-message. A body that is a map is stored as one text.
  - With authentication, the whole Authorization header, such as "Basic ...", in the variable <NAME>_AUTHORIZATION.
loses:
  - Every record that is sent while OpenSearch cannot be reached. The exporter's version 0.146 does not retry it, although its queue is on disk; later versions were not tested.
  - All but one record of each request in flight when an index starts to refuse writes, as at a full disk. No counter shows this.
  - Records with a masked map, in an index that knows the field as an object.
parameters:
  - {name: endpoint, type: string, description: URL of OpenSearch., example: "https://opensearch.example.com:9200", pattern: '(https?://|\$\{)\S+'}
  - {name: inOutage, type: string, syntax: literal, description: Confirms that logs are lost while OpenSearch is down. No setting of the exporter keeps them., example: lose-data, enum: [lose-data]}
  - {name: dataset, type: string, description: "The indexes are ss4o_logs-DATASET-NAMESPACE-yyyy.MM.dd.", default: default, pattern: '[a-z0-9][a-z0-9_.]*'}
  - {name: namespace, type: string, description: Second part of the indexes' names., default: namespace, pattern: '[a-z0-9][a-z0-9_.]*'}
  - {name: login, type: bool, description: Send an Authorization header., default: false}
maxRequestBytes: 2000000
chart:
  secrets: [{variable: <NAME>_AUTHORIZATION, with: login}]
config: |
  processors:
    # The exporter would date a record without a time, such as a line that did not parse, to 1970.
    transform/<name>.logs.export:
      error_mode: silent
      log_statements:
        - context: log
          conditions: [log.time_unix_nano == 0]
          statements:
            - set(log.time_unix_nano, log.observed_time_unix_nano)
            - set(log.time, Now()) where log.time_unix_nano == 0
  exporters:
    opensearch/<name>:
      http:
        endpoint: "[[ .params.endpoint ]]"
      dataset: "[[ .params.dataset ]]"
      namespace: "[[ .params.namespace ]]"
      logs_index: "ss4o_logs-[[ .params.dataset ]]-[[ .params.namespace ]]"
      logs_index_time_format: yyyy.MM.dd
options:
  - name: login
    when: .params.login
    config: |
      exporters:
        opensearch/<name>:
          http:
            headers:
              Authorization: ${env:<NAME>_AUTHORIZATION}
---
name: s3
title: Amazon S3
summary: Archives compressed OTLP JSON in a bucket of S3 or of a compatible store. Tested with SeaweedFS.
keywords: [seaweedfs, archive, object storage]
signals: [traces, metrics, logs]
tested: end-to-end
documentation: https://github.com/open-telemetry/opentelemetry-collector-contrib/tree/main/exporter/awss3exporter
needs:
  - "The permission s3:PutObject on the bucket, from a role of the host or pod, or from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the collector's environment."
  - A collector whose awss3 exporter has retry_on_failure, such as 0.164.
  - Beside another destination, whenFull=drop, unless the archive must be complete. The exporter retries every error, so a lost permission fills its queue and then stops the other destination too.
parameters:
  - {name: bucket, type: string, description: Name of the bucket., example: telemetry-archive, pattern: '[^/\s]+'}
  - {name: region, type: string, description: Region of the bucket., example: eu-central-1, pattern: '\S+'}
  - {name: prefix, type: string, description: Start of each key; the time in UTC follows., default: otel}
  - {name: endpoint, type: string, description: URL of a compatible store; empty for Amazon S3., default: "", pattern: '((https?://|\$\{)\S+)?'}
  - {name: interval, type: duration, description: "Longest wait for an object to fill. Each collector writes its own objects, and S3 bills each.", default: 30s}
  - {name: queueMiB, type: int, description: "Data that waits on disk, per signal. A full queue refuses new data.", default: 256, min: 32}
state: "true"
config: |
  exporters:
    awss3/<name>:
      marshaler: otlp_json
      s3uploader:
        s3_bucket: "[[ .params.bucket ]]"
        region: "[[ .params.region ]]"
        s3_prefix: "[[ .params.prefix ]]"
        s3_partition_timezone: UTC
        endpoint: "[[ .params.endpoint ]]"
        s3_force_path_style: '[[ ne .params.endpoint "" ]]'
        compression: gzip
        # With the default, a short random number, one collector can overwrite another's object.
        unique_key_func_name: uuidv7
      timeout: 30s
      # Retries until the store is back.
      retry_on_failure:
        max_elapsed_time: 0s
      # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
      sending_queue:
        enabled: true
        storage: file_storage/state
        sizer: bytes
        queue_size: "[[ mul .params.queueMiB 1048576 ]]"
        batch: {sizer: bytes, flush_timeout: "[[ .params.interval ]]", min_size: 3000000, max_size: 4000000}
---
# CountTemplate replaces <metric>, <labels>, <batch> and <timeout>, and repeats a line for each <label> and each location
# of its <field>. The logs pass the processors named *.logs.export, in this order, to the first connector.
name: count-logs
title: Count logs into a metric
summary: Counts matching log records in a cumulative counter, and still sends the logs.
signals: [logs]
tested: end-to-end
keywords: [logs to metrics, counter, rate, aggregate]
needs:
  - Labels with few values. Each combination is a series, for each resource.
  - All logs of a resource through one collector. The totals of two gateways would collide in one series.
loses:
  - Records that a step of the pipeline drops or samples away are not counted; to drop them after the count, use then=drop or then=continue. Deduplicated records count once. A record that a source repeats, because a queue for logs is full, counts again.
  - A series has points only while records match. It starts again after a restart or an idle hour, and a crash loses the last interval.
  - Series beyond maxSeries are dropped, and the values of labels are cut at 128 bytes.
parameters:
  - {name: metric, type: string, syntax: literal, description: Name of the metric., example: log.errors, pattern: '[A-Za-z][\w./-]{0,254}'}
  - {name: labels, type: list, syntax: fields, description: "Fields that become labels, such as http.route. A missing field gives an empty label.", default: []}
  - {name: then, type: string, syntax: literal, description: "After the count. send: the destinations get the counted records. drop: they get only the others. continue: all records pass the new pipeline logs/<name>.after.export, where steps can sample or drop them.", default: send, enum: [send, drop, continue]}
  - {name: interval, type: duration, description: Longest time between a record and its data point., default: 10s}
  - {name: maxSeries, type: int, description: Most series that one collector keeps., default: 10000, min: 1}
  - {name: into, type: string, syntax: literal, description: Pipeline that gets the metric., default: metrics}
config: |
  processors:
    # Keeps only the labels, as attributes, where the connector reads them.
    transform/<name>.logs.export:
      error_mode: silent
      log_statements:
        - context: log
          statements:
            - set(log.cache[<label>], "")
            - set(log.cache[<label>], String(<field>)) where <guard and><field> != nil
            - set(log.attributes, log.cache)
            - truncate_all(log.attributes, 128)
            - set(log.body, "")
            # Points get the time of counting. With the records' times, late ones would be dropped.
            - set(log.time_unix_nano, 0)
    # Also discards errors, so that a full queue for metrics does not stop or repeat the logs.
    <batch>/<name>.logs.export:
      <timeout>: "[[ .params.interval ]]"
    # Merges equal resources, so that a series has one point for each batch.
    groupbyattrs/<name>.logs.export: {}
    # A conversion to deltas drops a first point that starts at its own time.
    transform/<name>.export:
      error_mode: silent
      metric_statements:
        - set(datapoint.start_time_unix_nano, datapoint.time_unix_nano - 1000000)
    # Prometheus does not accept the connector's deltas.
    deltatocumulative/<name>.export:
      max_stale: 1h
      max_streams: "[[ .params.maxSeries ]]"
  connectors:
    count/<name>.export:
      logs:
        <metric>:
          description: Number of log records.
          attributes: <labels>
    forward/<name>.export: {}
  service:
    pipelines:
      metrics/<name>.export:
        receivers: [count/<name>.export]
        processors: [transform/<name>.export, deltatocumulative/<name>.export]
        exporters: [forward/<name>.export]
