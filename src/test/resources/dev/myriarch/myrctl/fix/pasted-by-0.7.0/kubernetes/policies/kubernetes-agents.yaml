# How a change reaches node agents and cluster collectors.
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: kubernetes-agents
spec:
  displayName: One, a few, half, then all
  waves:
    - {name: canary, count: 1}
    - {name: few, percent: 10}
    - {name: half, percent: 50}
    # The last wave also gets the offline agents. The split keeps it to half of the fleet too.
    - {name: all, percent: 100, splitAbovePercent: 50}
  maxConcurrent: 50
  healthWait: 2m
  failureThreshold:
    maxFailedPercent: 20
  # What a change touches must keep its volume, unless the commit declares otherwise: see "myrctl plan".
  dataFlow:
    onUndeclaredEffect: pause
  onFailure: pause
  # A failed agent returns to its previous configuration at once, also while the rollout is paused.
  rollbackFailedAgents: true
  # The agent of a new node starts on the last good revision.
  joining: waves
