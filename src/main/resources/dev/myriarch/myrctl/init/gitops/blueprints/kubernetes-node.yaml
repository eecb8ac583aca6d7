# What the agent on each node runs: pod logs, node and pod metrics, and OTLP from the node's pods, sent to
# the gateways. The sources, destinations and fragments add their components to the pipelines.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-node
spec:
  displayName: Kubernetes node agent
  extends: kubernetes-base
  config:
    receivers:
      otlp:
        # An IPv6 address needs the brackets, and an IPv4 address accepts them.
        protocols:
          grpc:
            endpoint: "[${env:POD_IP}]:4317"
          http:
            endpoint: "[${env:POD_IP}]:4318"
    processors:
      memory_limiter:
        check_interval: 1s
        # Of the container's memory limit.
        limit_percentage: 75
      resource/host:
        attributes:
          - {key: host.name, action: insert, value: "${env:K8S_NODE_NAME}"}
          - {key: k8s.node.name, action: insert, value: "${env:K8S_NODE_NAME}"}
    connectors:
      forward/otlp: {}
    service:
      pipelines:
        traces:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster, resource/host]
          exporters: []
        metrics:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster, resource/host]
          exporters: []
        # Only senders that retry pass memory_limiter. A file receiver that is stopped while its lines are
        # refused skips them.
        logs/otlp:
          receivers: [otlp]
          processors: [memory_limiter]
          exporters: [forward/otlp]
        logs:
          receivers: [forward/otlp]
          processors: [resource/cluster, resource/host]
          exporters: []
