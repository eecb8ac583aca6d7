# What the one cluster collector runs: the state of workloads, and events, sent to the gateways. The
# fragments are from the catalogue, and add their components to the pipelines.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-cluster
spec:
  displayName: Kubernetes cluster collector
  extends: kubernetes-base
  parameters:
    - name: kubernetesClusterEnabled
      type: bool
      description: Whether the fragment kubernetes-cluster applies.
      default: true
    - name: kubernetesClusterInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: kubernetesEventsEnabled
      type: bool
      description: Whether the fragment kubernetes-events applies.
      default: true
    - name: kubernetesEventsFieldSelector
      type: string
      description: Which events to read, such as type=Warning; empty for all.
      default: ""
    - name: gatewayEnabled
      type: bool
      description: Whether the fragment gateway applies.
      default: true
    - name: gatewayEndpoint
      type: string
      description: Host and port of the backend.
      default: ${env:MYRIARCH_GATEWAY_HOST}:4317
      pattern: '[^@\s]+'
    - name: gatewayTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: false
    - name: gatewayLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: gatewayQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: gatewayMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: gatewayParallelRequests
      type: int
      description: Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.
      default: 1
      min: 1
  config:
    service:
      pipelines:
        metrics:
          receivers: []
          processors: [resource/cluster]
          exporters: []
        logs:
          receivers: []
          processors: [resource/cluster]
          exporters: []
  fragments:
    # Kubernetes cluster: State of nodes, pods and workloads, from the Kubernetes API.
    # From the catalogue entry kubernetes-cluster, tested end to end with a real collector.
    # Needs: Exactly one collector per cluster; each further one reports the same metrics again.
    # Needs: A service account that may get, list and watch namespaces, nodes, pods, services,
    #   replication controllers, resource quotas, the workloads of apps and batch, and
    #   horizontal pod autoscalers.
    - name: kubernetes-cluster
      when: "[[ .params.kubernetesClusterEnabled ]]"
      config:
        receivers:
          k8s_cluster/kubernetes-cluster:
            auth_type: serviceAccount
            collection_interval: "[[ .params.kubernetesClusterInterval ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/kubernetes-cluster:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/k8sclusterreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^k8s[.].+[.]name$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [k8s_cluster/kubernetes-cluster]
        - path: service::pipelines::metrics::processors
          add: [transform/kubernetes-cluster]
    # Kubernetes events: Events of the cluster as log records, such as failed scheduling, image
    #   pulls and evictions.
    # From the catalogue entry kubernetes-events, tested end to end with a real collector.
    # Needs: Exactly one collector per cluster; each further one reports the same events again.
    #   Events from while it restarts are missed.
    # Needs: A service account that may list and watch the events of events.k8s.io.
    - name: kubernetes-events
      when: "[[ .params.kubernetesEventsEnabled ]]"
      config:
        receivers:
          k8s_objects/kubernetes-events:
            auth_type: serviceAccount
            objects:
              - name: events
                group: events.k8s.io
                mode: watch
                field_selector: "[[ .params.kubernetesEventsFieldSelector ]]"
                # Kubernetes deletes an event after an hour, which would report it again.
                exclude_watch_type: [DELETED]
      lists:
        - path: service::pipelines::logs::receivers
          add: [k8s_objects/kubernetes-events]
    # OTLP over gRPC: Sends to a gateway or backend that accepts OTLP over gRPC.
    # From the catalogue entry otlp-grpc, tested end to end with a real collector.
    # Needs: If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as
    #   your longest outage. Without it, Prometheus rejects what arrives late through a second
    #   gateway, or after a collector restarts with a backlog.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable GATEWAY_AUTHORIZATION.
    - name: gateway
      when: "[[ .params.gatewayEnabled ]]"
      config:
        exporters:
          otlp_grpc/gateway:
            endpoint: "[[ .params.gatewayEndpoint ]]"
            tls:
              insecure: "[[ not .params.gatewayTls ]]"
            # Time for the largest request; one that times out is sent again.
            timeout: 10s
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.gatewayQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: "[[ div (mul .params.gatewayMaxRequestBytes 3) 4 ]]"
                max_size: "[[ .params.gatewayMaxRequestBytes ]]"
              num_consumers: "[[ .params.gatewayParallelRequests ]]"
      lists:
        - path: service::pipelines::metrics::exporters
          add: [otlp_grpc/gateway]
        - path: service::pipelines::logs::exporters
          add: [otlp_grpc/gateway]
    - name: gateway.login
      when: "[[ and .params.gatewayEnabled .params.gatewayLogin ]]"
      config:
        exporters:
          otlp_grpc/gateway:
            headers:
              Authorization: ${env:GATEWAY_AUTHORIZATION}
