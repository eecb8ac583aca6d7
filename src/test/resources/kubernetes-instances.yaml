# A pipeline test for the files of init --kubernetes: each pod of an application is a series of its own.
sample: kubernetes-gateway
input:
  - receiver: otlp
    otlp:
      resourceMetrics:
        - resource:
            attributes:
              - {key: service.name, value: {stringValue: cart}}
              - {key: k8s.namespace.name, value: {stringValue: shop}}
              - {key: k8s.pod.name, value: {stringValue: cart-0}}
              - {key: k8s.container.name, value: {stringValue: app}}
          scopeMetrics: [{metrics: [{name: orders, gauge: {dataPoints: [{asInt: 1}]}}]}]
        - resource:
            attributes:
              - {key: service.name, value: {stringValue: cart}}
              - {key: k8s.namespace.name, value: {stringValue: shop}}
              - {key: k8s.pod.name, value: {stringValue: cart-1}}
          scopeMetrics: [{metrics: [{name: orders, gauge: {dataPoints: [{asInt: 2}]}}]}]
        - resource:
            attributes:
              - {key: service.name, value: {stringValue: cart}}
              - {key: service.instance.id, value: {stringValue: own}}
              - {key: k8s.pod.name, value: {stringValue: cart-2}}
          scopeMetrics: [{metrics: [{name: orders, gauge: {dataPoints: [{asInt: 3}]}}]}]
expect:
  otlp_grpc/otlp-grpc:
    count: 3
    contains:
      - {value: 1, resource: {service.instance.id: shop.cart-0.app}}
      - {value: 2, resource: {service.instance.id: shop.cart-1}}
      - {value: 3, resource: {service.instance.id: own}}
