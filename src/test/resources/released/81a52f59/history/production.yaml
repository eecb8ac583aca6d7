# A hotfix takes whole files, so this fleet has its own.
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: production}
spec:
  selector: {matchAttributes: {site.type: production}}
  blueprint: base
  parameters: {timeout: 7s}
  rollout: {after: {fleets: [staging], soak: 20m}}
