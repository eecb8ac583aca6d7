# What the gateways run: OTLP from the cluster, sent to the backend. Only they have its credentials. The
# destinations add their components to the pipelines.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-gateway
spec:
  displayName: Kubernetes gateway
  extends: kubernetes-base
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
        traces:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster]
          exporters: []
        metrics:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster, transform/instance]
          exporters: []
        logs:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster]
          exporters: []
