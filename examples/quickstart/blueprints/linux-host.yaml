# A Linux host: its metrics and, where asked for, log files. Needs no root rights as it is.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: linux-host
spec:
  displayName: Linux host
  description: Host metrics, OTLP from local applications and optional log files.
  extends: base
  # "myrctl add" lists the catalogue. A fleet or the inventory sets an argument as a parameter, such as
  # hostmetricsInterval.
  sources:
    - use: host-metrics
      name: hostmetrics
      pipelines: [metrics]
      with: {interval: 30s}
    # Off unless filesEnabled is true. The user of the collector must be able to read the files.
    - use: log-files
      name: files
      pipelines: [logs]
      with: {enabled: false, include: [/var/log/app/*.log]}
