# An application's errors and metrics reach the gateway with their service, host, time and labels.
# "myrctl test" checks that on a real collector; "myrctl diff --data" shows what a change does to them.
sample: linux
input:
  - receiver: otlp
    otlp:
      resourceLogs:
        - resource:
            attributes: [{key: service.name, value: {stringValue: shop}}]
          scopeLogs:
            - logRecords:
                - timeUnixNano: "1767225600000000000"
                  severityNumber: 17
                  body: {stringValue: order 1001 failed}
  - receiver: otlp
    otlp:
      resourceMetrics:
        - resource:
            attributes: [{key: service.name, value: {stringValue: shop}}]
          scopeMetrics:
            - metrics:
                - name: orders.open
                  gauge:
                    dataPoints:
                      - {asInt: "3", attributes: [{key: state, value: {stringValue: new}}]}
                      - {asInt: "5", attributes: [{key: state, value: {stringValue: paid}}]}
expect:
  otlp_grpc:
    contains:
      - {signal: logs, time: "2026-01-01T00:00:00Z", resource: {service.name: shop, host.name: test-host}}
      - {name: orders.open, attributes: {state: new}, resource: {service.name: shop}}
      - {name: orders.open, attributes: {state: paid}, resource: {service.name: shop}}
