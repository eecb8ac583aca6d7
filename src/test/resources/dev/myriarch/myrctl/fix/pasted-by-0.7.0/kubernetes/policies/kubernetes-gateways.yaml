# How a change reaches gateways. All data passes through them, so the others run while one restarts.
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: kubernetes-gateways
spec:
  displayName: One gateway at a time
  waves:
    - {name: canary, count: 1}
    - {name: half, percent: 50}
    # The last wave also gets the offline agents. The split keeps it to half of the fleet too.
    - {name: all, percent: 100, splitAbovePercent: 50}
  # Unlike maxConcurrent, this also holds in rollbacks, and when a configuration and a version roll out together.
  oneAtATime: true
  healthWait: 2m
  # The others wait this long for a gateway that does not come back.
  applyTimeout: 5m
  failureThreshold:
    maxFailed: 1
  # What a change touches must keep its volume, unless the commit declares otherwise: see "myrctl plan".
  dataFlow:
    onUndeclaredEffect: pause
  onFailure: rollback
  # A new gateway starts on the last good revision.
  joining: waves
