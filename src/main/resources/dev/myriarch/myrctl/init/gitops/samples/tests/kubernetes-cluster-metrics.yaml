# The state of a workload reaches the gateways with the names that identify its series.
sample: kubernetes-cluster
input:
  - receiver: k8s_cluster/kubernetes-cluster
    otlp:
      resourceMetrics:
        - resource:
            attributes:
              - {key: k8s.namespace.name, value: {stringValue: shop}}
              - {key: k8s.deployment.name, value: {stringValue: checkout}}
          scopeMetrics:
            - scope: {name: github.com/open-telemetry/opentelemetry-collector-contrib/receiver/k8sclusterreceiver}
              metrics: [{name: k8s.deployment.available, gauge: {dataPoints: [{asInt: 3}]}}]
expect:
  otlp_grpc/gateway:
    count: 1
    contains:
      - {value: 3, attributes: {k8s.cluster.name: CLUSTER_NAME, k8s.namespace.name: shop, k8s.deployment.name: checkout}}
