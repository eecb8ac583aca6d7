# A Windows host: its metrics, the event log and log files of applications.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: windows-host
spec:
  displayName: Windows host
  description: Host metrics, event log channels and application log files.
  extends: base
  parameters:
    - name: hostName
      type: string
      default: ${env:COMPUTERNAME}
  sources:
    - use: host-metrics
      name: hostmetrics
      pipelines: [metrics]
      with: {interval: 30s}
    - use: log-files
      name: app
      pipelines: [logs]
      with: {include: ['C:\ProgramData\ExampleApp\logs\*.log']}
    - use: windows-event-log
      name: application
      pipelines: [logs]
    - use: windows-event-log
      name: system
      pipelines: [logs]
      with: {channel: System}
