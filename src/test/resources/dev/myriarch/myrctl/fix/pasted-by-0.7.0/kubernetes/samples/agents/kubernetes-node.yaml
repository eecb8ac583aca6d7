# A pod as it reports itself. Checks and pipeline tests render its configuration.
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata:
  name: kubernetes-node
spec:
  attributes:
    service.name: otelcol-contrib
    host.name: myriarch-collector-node-x7k2p
    os.type: linux
    site.type: kubernetes
    collector.workload: node
    k8s.cluster.name: main
    k8s.namespace.name: telemetry
    k8s.daemonset.name: myriarch-collector-node
    k8s.pod.name: myriarch-collector-node-x7k2p
    k8s.node.name: node-1
  collectorVersion: 0.166.0
