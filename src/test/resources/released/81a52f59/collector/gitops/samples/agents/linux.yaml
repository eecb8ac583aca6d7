# An agent as it reports itself. Checks render its configuration, so a mistake shows before a real
# agent meets it. Keep one sample for each kind of agent.
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata:
  name: linux
spec:
  attributes:
    service.name: otelcol-contrib
    host.name: host-1
    os.type: linux
  # The settings of components are checked for this release.
  collectorVersion: 0.164.0
