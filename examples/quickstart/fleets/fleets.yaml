# The selectors exclude each other, so no agent is ambiguous and no priorities are needed.
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: linux-hosts
  labels:
    team: platform
spec:
  displayName: Linux hosts
  description: All Linux collectors except Kubernetes gateways.
  selector:
    matchAttributes: {os.type: linux}
    matchExpressions:
      - {key: site.type, operator: NotIn, values: [kubernetes]}
  blueprint: linux-host
  parameters:
    gatewayEndpoint: gateway.example.com:4317
  selfTelemetry: {enabled: true, interval: 10s, contents: {oneIn: 1}} # a demo; 30s and 10 suit real fleets
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: windows-hosts
  labels:
    team: platform
spec:
  displayName: Windows hosts
  description: Every collector on Windows.
  selector:
    matchAttributes: {os.type: windows}
  blueprint: windows-host
  parameters:
    gatewayEndpoint: gateway.example.com:4317
  selfTelemetry: {enabled: true, interval: 10s, contents: {oneIn: 1}}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: k8s-gateways
  labels:
    team: observability
spec:
  displayName: Kubernetes gateways
  description: Collectors that report site.type=kubernetes.
  selector:
    matchAttributes: {os.type: linux, site.type: kubernetes}
  blueprint: k8s-gateway
  parameters:
    memoryLimitPercent: 75
  selfTelemetry: {enabled: true, interval: 10s, contents: {oneIn: 10}}
  offlineRetention: 5m # a replaced pod does not come back
