# A container's log reaches the gateways with its pod, namespace and cluster. The gateways' own log does not.
sample: kubernetes-node
references:
  K8S_NODE_NAME: node-1
  K8S_NAMESPACE_NAME: telemetry
  K8S_POD_NAME: myriarch-collector-node-x7k2p
  MYRIARCH_OWN_LOGS: /var/log/pods/telemetry_myriarch-collector-*/myriarch-collector/*.log
# It needs a cluster.
skipProcessors: [k8s_attributes/kubernetes-attributes]
input:
  - receiver: file_log/kubernetes-pod-logs
    path: /var/log/pods/shop_checkout-5d8f7-abcde_0b1c2d3e-4f50-4172-8394-a5b6c7d8e9f0/payment-collector/0.log
    lines: |
      2026-01-05T10:00:00.000000000Z stdout F order 1001 paid
  - receiver: file_log/kubernetes-pod-logs
    path: /var/log/pods/telemetry_myriarch-collector-gateway-0_1b1c2d3e-4f50-4172-8394-a5b6c7d8e9f0/myriarch-collector/0.log
    lines: |
      2026-01-05T10:00:01.000000000Z stderr F Exporting failed
expect:
  otlp_grpc/gateway:
    count: 1
    contains:
      - body: order 1001 paid
        resource:
          k8s.cluster.name: CLUSTER_NAME
          k8s.namespace.name: shop
          k8s.pod.name: checkout-5d8f7-abcde
          k8s.container.name: payment-collector
    notContains: [Exporting failed]
