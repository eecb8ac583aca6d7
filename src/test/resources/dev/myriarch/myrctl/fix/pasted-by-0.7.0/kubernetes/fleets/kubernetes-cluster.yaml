# The pods of workloads.cluster in kubernetes/values.yaml.
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: kubernetes-cluster
spec:
  displayName: Kubernetes cluster collector
  # Wins over a fleet that selects all Linux hosts.
  priority: 10
  selector:
    matchAttributes: {site.type: kubernetes, collector.workload: cluster}
  # A commit that takes agents from this fleet, renames it or deletes it waits for "myrctl gitops approve-moves".
  requireMoveApproval: true
  blueprint: kubernetes-cluster
  rollout:
    configPolicy: kubernetes-agents
    versionPolicy: kubernetes-agents
  # Collectors report their throughput and errors to the server, which checks each wave against them.
  # They also count properties of one log record in 10, such as masked values. Only numbers leave the host.
  selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 10}}
