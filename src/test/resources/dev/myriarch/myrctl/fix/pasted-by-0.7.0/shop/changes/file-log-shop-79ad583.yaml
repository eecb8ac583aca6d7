apiVersion: myriarch.dev/v1alpha1
kind: Change
metadata: {name: file-log-shop-79ad583}
spec:
  fleets: [linux-hosts]
  expect:
    - {receiver: file_log/shop, signal: logs, effect: new, mayBeIdle: true}
