# How a change reaches agents: this policy counts for every fleet that names no other. Without any, there
# is a single wave: 50 agents at a time, until the first one fails.
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: default
spec:
  displayName: One, a few, half, then all
  waves:
    - {name: canary, count: 1}
    - {name: few, percent: 10}
    - {name: half, percent: 50}
    # The last wave also gets the offline agents. The split keeps it to half of the fleet too.
    - {name: all, percent: 100, splitAbovePercent: 50}
  maxConcurrent: 50
  # An agent has to stay healthy for so long before the next ones follow.
  healthWait: 2m
  failureThreshold:
    maxFailedPercent: 20
  # What a change touches must keep its volume, unless the commit declares otherwise: see "myrctl plan".
  dataFlow:
    onUndeclaredEffect: pause
  onFailure: pause
  # A failed agent returns to its previous configuration at once, also while the rollout is paused.
  rollbackFailedAgents: true
  # Agents that a commit moves into a fleet change in these waves too. New agents start on the last
  # good revision.
  joining: waves
