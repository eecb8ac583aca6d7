# A gateway passes a pod's log on to the backend, with the names that the node agent gave it.
sample: kubernetes-gateway
input:
  - receiver: otlp
    otlp:
      resourceLogs:
        - resource:
            attributes:
              - {key: k8s.pod.name, value: {stringValue: cart-0}}
          scopeLogs:
            - logRecords: [{body: {stringValue: order 1001 paid}}]
expect:
  LOGS_EXPORTER:
    count: 1
    contains:
      - {body: order 1001 paid, resource: {k8s.cluster.name: CLUSTER_NAME, k8s.pod.name: cart-0}}
