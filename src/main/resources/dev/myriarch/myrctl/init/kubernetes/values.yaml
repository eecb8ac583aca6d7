# Values for the chart myriarch-collector. They grant mounts and permissions; what the collectors run is in
# gitops/blueprints. This file holds no secret: the command reads them from your environment.
#
#HELM_COMMAND
endpoint: SERVER_ENDPOINT
#CA
# The installation waits until the server has synced the fleets, or ends with the reason.
preflight: {fleet: fail}
# The fleets select site.type, and collector.workload, which the chart sets to the name of each workload.
attributes:
  site.type: kubernetes
  k8s.cluster.name: CLUSTER_NAME
# The release of the sample agents. Use the same version for both images.
collector: {tag: COLLECTOR_VERSION}
supervisor: {tag: COLLECTOR_VERSION}
hostFolders: []
workloads:
  node:
    # Also on control plane nodes and other tainted ones.
    tolerations: [{operator: Exists}]
    # An upgrade takes at most ten rounds, however many nodes the cluster has.
    updateStrategy: {rollingUpdate: {maxUnavailable: 10%}}
    # With SELinux, the default type may neither read pod logs nor write to the node. Other nodes ignore this.
    podSecurityContext: {seLinuxOptions: {type: spc_t}}
    # With Docker as the runtime, the pods' log files are links to this directory.
    hostFolders: [/var/lib/docker/containers]
    # Applications send OTLP to the Service myriarch-collector-node, which stays on their node.
    nodeLocal: {service: true}
    readiness: {ports: [otlp-grpc, otlp-http]}
#NEEDS node
  cluster:
#NEEDS cluster
  gateway:
    replicaCount: 2
    readiness: {ports: [otlp-grpc, otlp-http]}
    # For the queues: 256 MiB for each destination and signal, and the files are larger than their data.
    storage: {size: 5Gi}
#NEEDS gateway
