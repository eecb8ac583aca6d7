# What is known of sites besides what the agents report. Labels are seen by selectors and templates
# as labels.<key>, parameters win over those of the fleet.
apiVersion: myriarch.dev/v1alpha1
kind: Inventory
metadata:
  name: sites
spec:
  entries:
    - name: production
      selector:
        matchAttributes: {env: prod}
      labels: {tier: production}
    - name: edge-sites
      selector:
        matchExpressions:
          - {key: site.type, operator: In, values: [edge]}
      labels: {tier: edge}
      # Low memory and bandwidth at the edge.
      parameters:
        memoryLimitPercent: 25
        hostmetricsInterval: 60s
