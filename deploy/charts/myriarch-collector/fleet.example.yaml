# The fleet of this chart's pods, for your Git repository. examples/quickstart has the blueprint.
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata:
  name: k8s-gateways
spec:
  selector:
    matchAttributes: {os.type: linux, site.type: kubernetes}
  blueprint: k8s-gateway
  # No offlineRetention: gateways that it removed would return as new agents, and change together.
