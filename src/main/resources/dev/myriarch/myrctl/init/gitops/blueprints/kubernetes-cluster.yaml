# What the one cluster collector runs: the state of workloads, and events, sent to the gateways. The
# sources and destinations add their components to the pipelines.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-cluster
spec:
  displayName: Kubernetes cluster collector
  extends: kubernetes-base
  config:
    service:
      pipelines:
        metrics:
          receivers: []
          processors: [resource/cluster]
          exporters: []
        logs:
          receivers: []
          processors: [resource/cluster]
          exporters: []
