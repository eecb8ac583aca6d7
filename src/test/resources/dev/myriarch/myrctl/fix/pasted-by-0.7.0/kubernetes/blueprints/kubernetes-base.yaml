# What all collectors in a cluster share.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-base
spec:
  displayName: Kubernetes base
  config:
    extensions:
      # Queues and read positions, on the volume that outlives a pod.
      file_storage/state:
        directory: ${env:MYRIARCH_STATE_DIRECTORY:-/data/collector-state}
        create_directory: true
        # Sets some corrupt files aside. On Linux hosts, the updater does so for the others.
        recreate: true
    processors:
      # The name is an attribute in the Helm values, so several clusters can share these fleets.
      resource/cluster:
        attributes:
          - {key: k8s.cluster.name, action: insert, value: '[[ attrOr "k8s.cluster.name" "unknown" ]]'}
    exporters:
      # No destination, and in no pipeline here. It gives processors a copy of each batch of log lines, so
      # that a receiver's retry sends the original lines.
      nop/copy-for-retry: {}
    service:
      extensions: [file_storage/state]
