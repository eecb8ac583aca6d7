# A pod as it reports itself. Checks and pipeline tests render its configuration.
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata:
  name: kubernetes-cluster
spec:
  attributes:
    service.name: otelcol-contrib
    host.name: myriarch-collector-cluster-0
    os.type: linux
    site.type: kubernetes
    collector.workload: cluster
    k8s.cluster.name: main
    k8s.namespace.name: telemetry
    k8s.statefulset.name: myriarch-collector-cluster
    k8s.pod.name: myriarch-collector-cluster-0
    k8s.node.name: node-1
  collectorVersion: 0.166.0
