# gateway: a StatefulSet that takes telemetry from others. node: a collector on every node.
# cluster: one collector, for what the Kubernetes API reports.
mode: gateway

# Several workloads in one release, instead of one. Each overrides the values of this file, and its pods report its
# name as the attribute collector.workload. The names gateway, node and cluster also set the mode.
workloads: {}
#  node: {presets: {logsCollection: {enabled: true}}}
#  gateway: {replicaCount: 3}

# Where collectors connect, such as wss://myriarch.example.com/v1/opamp. Required.
endpoint: ""

# Secret with an enrollment token, or the token itself: --set-file token.value=FILE. Required.
token: {secret: "", key: token, value: ""}

# ConfigMap with the server's CA certificates, or --set-file ca.pem=FILE; not needed for a public CA.
ca: {configMap: "", key: ca.crt, pem: ""}

# Secret with tls.crt and tls.key, for a server that requires client certificates.
clientCertificate: {secret: ""}

preflight:
  # Rejects the installation while one of those Secrets or the ConfigMap is missing, and an upgrade that would replace
  # the only ready gateway. False also skips the fleet check.
  enabled: true
  # Before a workload is created, a pod asks the server whether a fleet matches it. If none does:
  # warn prints the reason, and fail waits 90 seconds for one, then ends the installation. skip does not ask.
  fleet: warn

# What fleets are selected by, besides the names of pod, workload, namespace and node.
attributes:
  site.type: kubernetes
#  site.id: "0042"
#  k8s.cluster.name: prod-eu-1
#  deployment.environment.name: production

# Unchanged images of the OpenTelemetry project. A digest wins over the tag, which still has to tell the version.
# Use the same version for both.
collector:
  repository: ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-contrib
  tag: 0.164.0
  digest: ""
  binary: otelcol-contrib
supervisor:
  repository: ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-opampsupervisor
  tag: 0.164.0
  digest: ""
imagePullSecrets: []

# Lets rollouts of myriarch change the collector's version inside of the pod. Without it the tag above is the version.
updater:
  enabled: false
  repository: ""
  tag: ""
  digest: ""

# Of a gateway.
replicaCount: 2

# Where a gateway receives, and a node with nodeLocal. With [], a workload that only scrapes or polls has no Service.
ports:
  - {name: otlp-grpc, port: 4317}
  - {name: otlp-http, port: 4318}

# The Service's annotations, and fields of its spec such as type, clusterIP or ipFamilyPolicy.
service: {}

# A DaemonSet's or StatefulSet's updateStrategy; by default, one pod at a time.
updateStrategy: {}
#  rollingUpdate: {maxUnavailable: 10%}
# The same in the form of upstream's chart: {strategy, rollingUpdate}.
rollout: {}

# Lets applications send to the collector of their own node: through a Service, or at the node's address.
nodeLocal: {service: false, hostPort: false}

# Runs the pods of mode node in the node's network, which the network scraper of host_metrics needs.
hostNetwork: false

readiness:
  # A pod is ready while its collector runs a configuration with a receiver. False: while its supervisor runs.
  enabled: true
  # Names of ports that must all be open on the pod's address. Empty: one of the ports where it receives.
  ports: []

# Each grants the mounts and rules that one component needs. The configuration comes from the fleet.
presets:
  # /var/log/pods, for file_log. Mode node. With Docker, also add /var/lib/docker/containers to hostFolders.
  logsCollection: {enabled: false}
  # The node's root directory at /hostfs, for host_metrics. Mode node.
  hostMetrics: {enabled: false}
  # For kubelet_stats. Mode node.
  kubeletMetrics: {enabled: false}
  # For k8s_attributes.
  kubernetesAttributes: {enabled: false}
  # For k8s_cluster. Mode cluster.
  clusterMetrics: {enabled: false}
  # For k8s_objects or k8s_events. Mode cluster.
  kubernetesEvents: {enabled: false}

# By default each workload has an account with its own name. Annotations give it a cloud identity.
serviceAccount: {create: true, name: "", annotations: {}}

# What collectors may read in the whole cluster, besides what the presets grant.
clusterRole:
  # Pods, namespaces, nodes and replica sets, as k8s_attributes does.
  enabled: false
  # The kubelets' statistics, for the catalogue entry kubelet.
  kubeletStats: false
  # Workloads, services, volumes, quotas and events, for the catalogue entry kubernetes-cluster.
  clusterMetrics: false
  # Further rules, as in a ClusterRole.
  rules: []

# For what configurations read with ${env:NAME}, besides the chart's variables, such as POD_IP and K8S_NODE_IP.
env: []
envFrom: []
# Variables that the chart keeps in a Secret: --set-file secretEnv.NAME=FILE.
secretEnv: {}
# Measures the bytes of each receiver, in fleets with selfTelemetry.bytes. It enables a feature gate of the collector
# with which a Prometheus reader needs scope labels; in any other fleet, the default one on port 8888 fails.
sourceBytes: false

# Keeps a collector's identity, configuration, read positions and queues. A StatefulSet has a volume for each pod,
# a node a folder below hostPath; without one, each new pod on a node is a new collector.
storage:
  size: 1Gi
  className: ""
  hostPath: /var/lib/myriarch-collector

# Folders of the node that configurations read, such as the logs of its pods.
hostFolders: [/var/log/pods]

# Further volumes of the pod, and their mounts in the collector's container.
extraVolumes: []
extraVolumeMounts: []

resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}
podAnnotations: {}
podLabels: {}
# The chart adds kubernetes.io/os: linux, and keeps node agents off virtual nodes.
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
# Empty: 10001, or root without rights where folders of the node are used, which belong to root. On OpenShift: null.
runAsUser: ""
# Merged over the chart's settings for the pod, and for each of its containers.
podSecurityContext: {}
securityContext: {}
