# Which agents run it.
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: linux-hosts
spec:
  displayName: Linux hosts
  selector:
    matchAttributes: {os.type: linux}
    # The pods of "myrctl init --kubernetes" report this attribute, and have fleets of their own.
    matchExpressions:
      - {key: collector.workload, operator: DoesNotExist}
  # A commit that takes agents from this fleet, renames it or deletes it waits for "myrctl gitops approve-moves".
  requireMoveApproval: true
  blueprint: linux-host
  parameters:
    gatewayEndpoint: gateway.example.com:4317
  # Collectors report their throughput and errors to the server, which checks each wave against them.
  # They also count properties of one log record in 10, such as masked values. Only numbers leave the host.
  selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 10}}
