# What the gateways run: OTLP from the cluster, sent to the backend. Only they have its credentials. The
# fragments are from the catalogue, and add their components to the pipelines.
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
        protocols:
          grpc:
            endpoint: ${env:POD_IP}:4317
            # A Service balances connections, not requests. Without this limit the senders stay on one gateway,
            # and a canary that has restarted gets no data to prove a change with. Open requests still finish.
            keepalive:
              server_parameters:
                max_connection_age: 10s
          http:
            endpoint: ${env:POD_IP}:4318
    processors:
      memory_limiter:
        check_interval: 1s
        # Of the container's memory limit.
        limit_percentage: 75
    service:
      pipelines:
        traces:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster]
          exporters: []
        metrics:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster]
          exporters: []
        logs:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster]
          exporters: []
