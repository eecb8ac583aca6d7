# The data points of two pods differ in their own attributes, so no backend merges their series.
sample: kubernetes-node
references: {K8S_NODE_NAME: node-1}
# It needs a cluster.
skipProcessors: [k8s_attributes/kubernetes-attributes]
input:
  - receiver: kubelet_stats/kubelet
    otlp:
      resourceMetrics:
        - resource:
            attributes:
              - {key: k8s.namespace.name, value: {stringValue: shop}}
              - {key: k8s.pod.name, value: {stringValue: cart-0}}
          scopeMetrics:
            - scope: {name: github.com/open-telemetry/opentelemetry-collector-contrib/receiver/kubeletstatsreceiver}
              metrics: [{name: k8s.pod.memory.usage, gauge: {dataPoints: [{asInt: 100}]}}]
        - resource:
            attributes:
              - {key: k8s.namespace.name, value: {stringValue: shop}}
              - {key: k8s.pod.name, value: {stringValue: cart-1}}
          scopeMetrics:
            - scope: {name: github.com/open-telemetry/opentelemetry-collector-contrib/receiver/kubeletstatsreceiver}
              metrics: [{name: k8s.pod.memory.usage, gauge: {dataPoints: [{asInt: 200}]}}]
expect:
  otlp_grpc/gateway:
    count: 2
    contains:
      - {value: 100, attributes: {k8s.cluster.name: CLUSTER_NAME, k8s.namespace.name: shop, k8s.pod.name: cart-0}}
      - {value: 200, attributes: {k8s.cluster.name: CLUSTER_NAME, k8s.namespace.name: shop, k8s.pod.name: cart-1}}
