apiVersion: myriarch.dev/v1alpha1
kind: Change
metadata: {name: file-log-log-files-a2352ee}
spec:
  fleets: [linux-hosts]
  expect:
    - {receiver: file_log/log-files, signal: logs, effect: new, mayBeIdle: true}
