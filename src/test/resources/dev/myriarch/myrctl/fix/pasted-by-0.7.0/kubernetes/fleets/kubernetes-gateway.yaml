# The pods of workloads.gateway in kubernetes/values.yaml.
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: kubernetes-gateway
spec:
  displayName: Kubernetes gateways
  # Wins over a fleet that selects all Linux hosts.
  priority: 10
  selector:
    matchAttributes: {site.type: kubernetes, collector.workload: gateway}
  # A commit that takes agents from this fleet, renames it or deletes it waits for "myrctl gitops approve-moves".
  requireMoveApproval: true
  blueprint: kubernetes-gateway
  rollout:
    configPolicy: kubernetes-gateways
    versionPolicy: kubernetes-gateways
    # A rollout of the gateways stops when these begin to drop data.
    senders: [kubernetes-node, kubernetes-cluster]
  # Collectors report their throughput and errors to the server, which checks each wave against them.
  # They also count properties of one log record in 100, such as masked values. Only numbers leave the host.
  selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 100}}
  # No offlineRetention: gateways that were cut off would return as new agents, and change all at once.
