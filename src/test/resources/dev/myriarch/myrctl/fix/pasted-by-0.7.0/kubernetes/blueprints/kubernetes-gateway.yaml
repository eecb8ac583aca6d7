# What the gateways run: OTLP from the cluster, sent to the backend. Only they have its credentials. The
# fragments are from the catalogue, and add their components to the pipelines.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-gateway
spec:
  displayName: Kubernetes gateway
  extends: kubernetes-base
  parameters:
    - name: lokiEnabled
      type: bool
      description: Whether the fragment loki applies.
      default: true
    - name: lokiEndpoint
      type: string
      description: URL of Loki, ending in /otlp.
      default: https://loki.example.com/otlp
      pattern: https?://\S+/otlp|\$\{\S+
    - name: lokiTenant
      type: string
      description: Tenant ID of a multi-tenant Loki; empty for none.
      default: ""
    - name: lokiLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: lokiQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: lokiMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 2000000
      min: 262144
    - name: prometheusRemoteWriteEnabled
      type: bool
      description: Whether the fragment prometheus-remote-write applies.
      default: true
    - name: prometheusRemoteWriteEndpoint
      type: string
      description: URL of the remote write endpoint.
      default: https://prometheus.example.com/api/v1/write
      pattern: (https?://|\$\{)\S+
    - name: prometheusRemoteWriteLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: prometheusRemoteWriteResourceLabels
      type: bool
      description: Make the listed resource attributes labels.
      default: true
    - name: prometheusRemoteWriteLabels
      type: list
      description: The only resource attributes that become labels, besides job and instance. The catalogue's sources add their own; for other receivers, add what tells their series apart.
      default: [host.name, deployment.environment.name, k8s.cluster.name, k8s.namespace.name, k8s.node.name, k8s.pod.name, k8s.container.name, container.name, process.pid]
  config:
    receivers:
      otlp:
        # An IPv6 address needs the brackets, and an IPv4 address accepts them.
        protocols:
          grpc:
            endpoint: "[${env:POD_IP}]:4317"
            # A Service balances connections, not requests. Without this limit the senders stay on one gateway,
            # and a canary that has restarted gets no data to prove a change with. Open requests still finish.
            keepalive:
              server_parameters:
                max_connection_age: 10s
          http:
            endpoint: "[${env:POD_IP}]:4318"
    processors:
      memory_limiter:
        check_interval: 1s
        # Of the container's memory limit.
        limit_percentage: 75
      # Backends such as Prometheus identify an application by service.instance.id. Without one, the metrics
      # of its pods would be one series.
      transform/instance:
        error_mode: ignore
        metric_statements:
          - context: resource
            conditions:
              - resource.attributes["service.instance.id"] == nil and resource.attributes["k8s.pod.name"] != nil and resource.attributes["service.name"] != nil
            statements:
              - set(resource.attributes["service.instance.id"], Concat([resource.attributes["k8s.namespace.name"], resource.attributes["k8s.pod.name"]], "."))
              - set(resource.attributes["service.instance.id"], Concat([resource.attributes["service.instance.id"], resource.attributes["k8s.container.name"]], ".")) where resource.attributes["k8s.container.name"] != nil
    service:
      pipelines:
        metrics:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster, transform/instance]
          exporters: []
        logs:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster]
          exporters: []
  fragments:
    # Loki: Sends logs to the OTLP endpoint of Grafana Loki.
    # From the catalogue entry loki, validated by a real collector; no data was sent.
    # Needs: Loki 3.0 or later, with allow_structured_metadata left on.
    # Needs: With authentication, the whole Authorization header, such as "Basic ...", in the
    #   variable LOKI_AUTHORIZATION.
    - name: loki
      when: "[[ .params.lokiEnabled ]]"
      config:
        exporters:
          # The exporter appends /v1/logs.
          otlp_http/loki:
            endpoint: "[[ .params.lokiEndpoint ]]"
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.lokiQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: 262144
                max_size: "[[ .params.lokiMaxRequestBytes ]]"
      lists:
        - path: service::pipelines::logs::exporters
          add: [otlp_http/loki]
    - name: loki.tenant
      when: "[[ and .params.lokiEnabled (ne .params.lokiTenant \"\") ]]"
      config:
        exporters:
          otlp_http/loki:
            headers:
              X-Scope-OrgID: "[[ .params.lokiTenant ]]"
    - name: loki.login
      when: "[[ and .params.lokiEnabled .params.lokiLogin ]]"
      config:
        exporters:
          otlp_http/loki:
            headers:
              Authorization: ${env:LOKI_AUTHORIZATION}
    # Prometheus remote write: Sends metrics to Prometheus, Mimir, Thanos or another remote
    #   write receiver.
    # From the catalogue entry prometheus-remote-write, tested end to end with a real collector.
    # Needs: For Prometheus itself, the flag --web.enable-remote-write-receiver.
    # Needs: Cumulative metrics; the exporter drops delta metrics.
    # Needs: A backend that is up at restarts of the collector. This exporter cannot use a
    #   persistent queue.
    # Needs: With two or more gateways: storage.tsdb.out_of_order_time_window in Prometheus, as
    #   long as your longest outage.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable PROMETHEUS_REMOTE_WRITE_AUTHORIZATION.
    - name: prometheus-remote-write
      when: "[[ .params.prometheusRemoteWriteEnabled ]]"
      config:
        exporters:
          prometheus_remote_write/prometheus-remote-write:
            endpoint: "[[ .params.prometheusRemoteWriteEndpoint ]]"
            # Prometheus rejects samples that are much older.
            retry_on_failure:
              max_elapsed_time: 1h
            # Keeps the series of two hosts apart, also for data without a host name. The chart's
            # gateways share a value, or a series would split when its sender connects to another one.
            external_labels:
              collector: '[[ if eq (attrOr "collector.workload" "") "gateway" ]]gateway[[ else ]][[ attrOr "host.name" "unknown" ]][[ end ]]'
      lists:
        - path: service::pipelines::metrics::exporters
          add: [forward/prometheus-remote-write.export]
    - name: prometheus-remote-write.export
      when: "[[ .params.prometheusRemoteWriteEnabled ]]"
      config:
        processors:
          # Does what the exporter's resource_constant_labels does, which 0.149 lacks.
          transform/prometheus-remote-write:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ["[[ str .params.prometheusRemoteWriteResourceLabels ]]"]
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_keys(datapoint.cache, [[ toJson .params.prometheusRemoteWriteLabels ]])
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
        connectors:
          forward/prometheus-remote-write.export: {}
        service:
          pipelines:
            # A pipeline of its own, so that other exporters get the metrics unchanged.
            metrics/prometheus-remote-write.export:
              receivers: [forward/prometheus-remote-write.export]
              processors: [transform/prometheus-remote-write]
              exporters: [prometheus_remote_write/prometheus-remote-write]
    - name: prometheus-remote-write.login
      when: "[[ and .params.prometheusRemoteWriteEnabled .params.prometheusRemoteWriteLogin ]]"
      config:
        exporters:
          prometheus_remote_write/prometheus-remote-write:
            headers:
              Authorization: ${env:PROMETHEUS_REMOTE_WRITE_AUTHORIZATION}
