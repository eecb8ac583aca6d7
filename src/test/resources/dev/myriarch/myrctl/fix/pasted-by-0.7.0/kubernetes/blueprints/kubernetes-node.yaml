# What the agent on each node runs: pod logs, node and pod metrics, and OTLP from the node's pods, sent to
# the gateways. The fragments are from the catalogue, and add their components to the pipelines.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata:
  name: kubernetes-node
spec:
  displayName: Kubernetes node agent
  extends: kubernetes-base
  parameters:
    - name: kubernetesPodLogsEnabled
      type: bool
      description: Whether the fragment kubernetes-pod-logs applies.
      default: true
    - name: kubernetesPodLogsExclude
      type: list
      description: Glob patterns of log files to skip.
      default: ['${env:MYRIARCH_OWN_LOGS:-/var/log/pods/${env:K8S_NAMESPACE_NAME}_${env:K8S_POD_NAME}_*/*/*.log}']
    - name: kubernetesPodLogsStateDirectory
      type: string
      description: Directory for the read positions; empty for the shared state directory.
      default: ""
    - name: kubeletEnabled
      type: bool
      description: Whether the fragment kubelet applies.
      default: true
    - name: kubeletEndpoint
      type: string
      description: URL of the kubelet. An IPv6 address needs brackets.
      default: https://${env:K8S_NODE_HOST:-${env:K8S_NODE_IP:-${env:K8S_NODE_NAME}}}:10250
    - name: kubeletInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: kubeletInsecureSkipVerify
      type: bool
      description: Accept a kubelet certificate that the cluster's CA did not issue.
      default: false
    - name: hostMetricsEnabled
      type: bool
      description: Whether the fragment host-metrics applies.
      default: true
    - name: hostMetricsInterval
      type: duration
      description: Time between two collections.
      default: 30s
    - name: hostMetricsRootPath
      type: string
      description: In a container, where the host's root directory is mounted.
      default: /hostfs
      pattern: (/.*)?
    - name: hostMetricsNetwork
      type: bool
      description: Collect network metrics. A container sees only its own interfaces unless it uses the host's network.
      default: false
    - name: hostMetricsExtended
      type: bool
      description: Also collect paging, process counts, and the utilization of CPUs and file systems, which Datadog's host pages need.
      default: false
    - name: kubernetesAttributesEnabled
      type: bool
      description: Whether the fragment kubernetes-attributes applies.
      default: true
    - name: kubernetesAttributesByConnection
      type: bool
      description: Take data that names no pod to be from the pod that sent it. Node agents always do; on a gateway this is wrong for data from other collectors.
      default: false
    - name: kubernetesAttributesWait
      type: bool
      description: Start only when the pods are known, so that no data lacks the attributes. The collector exits if that takes over 20 seconds.
      default: true
    - name: gatewayEnabled
      type: bool
      description: Whether the fragment gateway applies.
      default: true
    - name: gatewayEndpoint
      type: string
      description: Host and port of the backend.
      default: ${env:MYRIARCH_GATEWAY_HOST}:4317
      pattern: '[^@\s]+'
    - name: gatewayTls
      type: bool
      description: Connect with TLS and verify the server's certificate.
      default: false
    - name: gatewayLogin
      type: bool
      description: Send an Authorization header.
      default: false
    - name: gatewayQueueMiB
      type: int
      description: Data that waits on disk, per signal. A full queue refuses new data.
      default: 256
      min: 32
    - name: gatewayMaxRequestBytes
      type: int
      description: Larger requests are split. A single record above this size is dropped.
      default: 4000000
      min: 262144
    - name: gatewayParallelRequests
      type: int
      description: Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.
      default: 1
      min: 1
  config:
    receivers:
      otlp:
        # An IPv6 address needs the brackets, and an IPv4 address accepts them.
        protocols:
          grpc:
            endpoint: "[${env:POD_IP}]:4317"
          http:
            endpoint: "[${env:POD_IP}]:4318"
    processors:
      memory_limiter:
        check_interval: 1s
        # Of the container's memory limit.
        limit_percentage: 75
      resource/host:
        attributes:
          - {key: host.name, action: insert, value: "${env:K8S_NODE_NAME}"}
          - {key: k8s.node.name, action: insert, value: "${env:K8S_NODE_NAME}"}
    connectors:
      forward/otlp: {}
    service:
      pipelines:
        metrics:
          receivers: [otlp]
          processors: [memory_limiter, resource/cluster, resource/host]
          exporters: []
        # Only senders that retry pass memory_limiter. A file receiver that is stopped while its lines are
        # refused skips them.
        logs/otlp:
          receivers: [otlp]
          processors: [memory_limiter]
          exporters: [forward/otlp]
        logs:
          receivers: [forward/otlp]
          processors: [resource/cluster, resource/host]
          exporters: []
  fragments:
    # Kubernetes pod logs: Container logs of the pods on a node, with namespace, pod and
    #   container names.
    # From the catalogue entry kubernetes-pod-logs, tested end to end with a real collector.
    # Needs: A DaemonSet that mounts /var/log/pods read-only and may read it, which usually
    #   takes root.
    # Needs: A hostPath volume at the state directory.
    # Needs: The variables K8S_NAMESPACE_NAME and K8S_POD_NAME. They exclude the collector's own
    #   log, whose lines about export errors would be exported too. The chart's
    #   MYRIARCH_OWN_LOGS extends that to the other collectors of its release.
    - name: kubernetes-pod-logs
      when: "[[ .params.kubernetesPodLogsEnabled ]]"
      config:
        receivers:
          file_log/kubernetes-pod-logs:
            include: [/var/log/pods/*/*/*.log]
            exclude: "[[ .params.kubernetesPodLogsExclude ]]"
            start_at: end
            # The container operator takes the pod's names from the path.
            include_file_path: true
            operators:
              - type: container
            # Keeps the read position across restarts.
            storage: file_storage/state
            # Waits while the pipeline refuses data, instead of skipping it.
            retry_on_failure: {enabled: true, max_elapsed_time: 0s}
      lists:
        - path: service::pipelines::logs::receivers
          add: [file_log/kubernetes-pod-logs]
    - name: kubernetes-pod-logs.directory
      when: "[[ and .params.kubernetesPodLogsEnabled (ne .params.kubernetesPodLogsStateDirectory \"\") ]]"
      config:
        extensions:
          file_storage/kubernetes-pod-logs:
            directory: "[[ .params.kubernetesPodLogsStateDirectory ]]"
            create_directory: true
        receivers:
          file_log/kubernetes-pod-logs:
            storage: file_storage/kubernetes-pod-logs
      lists:
        - path: service::extensions
          add: [file_storage/kubernetes-pod-logs]
    # Kubelet: Node, pod and container metrics from the kubelet of the collector's node.
    # From the catalogue entry kubelet, tested end to end with a real collector.
    # Needs: A DaemonSet whose service account may get nodes/stats.
    # Needs: The variable K8S_NODE_IP from status.hostIP. Without it, K8S_NODE_NAME must hold a
    #   name that resolves in the pod.
    - name: kubelet
      when: "[[ .params.kubeletEnabled ]]"
      config:
        receivers:
          kubelet_stats/kubelet:
            auth_type: serviceAccount
            endpoint: "[[ .params.kubeletEndpoint ]]"
            insecure_skip_verify: "[[ .params.kubeletInsecureSkipVerify ]]"
            collection_interval: "[[ .params.kubeletInterval ]]"
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/kubelet:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/kubeletstatsreceiver$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^k8s[.].+[.]name$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [kubelet_stats/kubelet]
        - path: service::pipelines::metrics::processors
          add: [transform/kubelet]
    # Host metrics: CPU, memory, load, disk, file system and network metrics of the host.
    # From the catalogue entry host-metrics, tested end to end with a real collector.
    # Needs: No extra permissions on Linux; on Windows the group Performance Monitor Users,
    #   which the installer adds. In a container, mount the host's root directory and name it in
    #   rootPath.
    - name: host-metrics
      when: "[[ .params.hostMetricsEnabled ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            collection_interval: "[[ .params.hostMetricsInterval ]]"
            scrapers:
              cpu: {}
              disk: {}
              filesystem:
                # These file systems use no disk space of their own.
                exclude_fs_types:
                  fs_types: [autofs, proc, sysfs, tmpfs, devtmpfs, overlay, squashfs, tracefs]
                  match_type: strict
              load: {}
              memory: {}
        processors:
          # Copies the names from the resource to each data point of this source. Backends such as
          # Prometheus would otherwise store all hosts, databases or pods as one series.
          transform/host-metrics:
            error_mode: ignore
            metric_statements:
              - context: datapoint
                conditions: ['IsMatch(scope.name, "/hostmetricsreceiver/.+$")']
                statements:
                  - merge_maps(datapoint.cache, resource.attributes, "upsert")
                  - keep_matching_keys(datapoint.cache, "^(host|k8s[.](cluster|node))[.]name$")
                  - merge_maps(datapoint.attributes, datapoint.cache, "insert")
      lists:
        - path: service::pipelines::metrics::receivers
          add: [host_metrics/host-metrics]
        - path: service::pipelines::metrics::processors
          add: [transform/host-metrics]
    - name: host-metrics.network
      when: "[[ and .params.hostMetricsEnabled .params.hostMetricsNetwork ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            scrapers:
              network: {}
    - name: host-metrics.container
      when: "[[ and .params.hostMetricsEnabled (ne .params.hostMetricsRootPath \"\") ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            root_path: "[[ .params.hostMetricsRootPath ]]"
            scrapers:
              filesystem:
                # The volumes of other containers come and go, and are not readable.
                exclude_mount_points:
                  mount_points: ['^/(dev|proc|run|snap|sys|var/lib/(containerd|containers|docker|kubelet|rancher))/']
                  match_type: regexp
    - name: host-metrics.extended
      when: "[[ and .params.hostMetricsEnabled .params.hostMetricsExtended ]]"
      config:
        receivers:
          host_metrics/host-metrics:
            scrapers:
              cpu:
                metrics: {system.cpu.utilization: {enabled: true}}
              filesystem:
                metrics: {system.filesystem.utilization: {enabled: true}}
              paging:
                metrics: {system.paging.utilization: {enabled: true}}
              processes: {}
    # Kubernetes attributes: Adds the workload, node and service name of the pod that the data
    #   is from.
    # From the catalogue entry kubernetes-attributes, tested end to end with a real collector.
    # Needs: A service account that may get, list and watch pods, namespaces and replica sets.
    # Needs: On a node, the variable K8S_NODE_NAME. It limits the watch to the pods of that
    #   node; elsewhere the collector holds all pods of the cluster in memory.
    - name: kubernetes-attributes
      when: "[[ .params.kubernetesAttributesEnabled ]]"
      config:
        processors:
          k8s_attributes/kubernetes-attributes:
            auth_type: serviceAccount
            wait_for_metadata: "[[ .params.kubernetesAttributesWait ]]"
            wait_for_metadata_timeout: 20s
            pod_association:
              - sources: [{from: resource_attribute, name: k8s.pod.uid}]
              - sources: [{from: resource_attribute, name: k8s.pod.ip}]
            extract:
              metadata:
                - k8s.namespace.name
                - k8s.node.name
                - k8s.pod.name
                - k8s.pod.uid
                - k8s.deployment.name
                - k8s.statefulset.name
                - k8s.daemonset.name
                - k8s.cronjob.name
                - k8s.job.name
                - service.name
      lists:
        - path: service::pipelines::metrics::processors
          add: [k8s_attributes/kubernetes-attributes]
        - path: service::pipelines::logs::processors
          add: [k8s_attributes/kubernetes-attributes]
    - name: kubernetes-attributes.connection
      when: "[[ and .params.kubernetesAttributesEnabled (or .params.kubernetesAttributesByConnection (hasAttr \"k8s.daemonset.name\")) ]]"
      config:
        processors:
          k8s_attributes/kubernetes-attributes:
            pod_association:
              - sources: [{from: resource_attribute, name: k8s.pod.uid}]
              - sources: [{from: resource_attribute, name: k8s.pod.ip}]
              - sources: [{from: connection}]
    - name: kubernetes-attributes.node
      when: "[[ and .params.kubernetesAttributesEnabled (hasAttr \"k8s.daemonset.name\") ]]"
      config:
        processors:
          k8s_attributes/kubernetes-attributes:
            filter:
              node: ${env:K8S_NODE_NAME}
    # OTLP over gRPC: Sends to a gateway or backend that accepts OTLP over gRPC.
    # From the catalogue entry otlp-grpc, tested end to end with a real collector.
    # Needs: If the metrics end in Prometheus: storage.tsdb.out_of_order_time_window, as long as
    #   your longest outage. Without it, Prometheus rejects what arrives late through a second
    #   gateway, or after a collector restarts with a backlog.
    # Needs: With authentication, the whole Authorization header, such as "Bearer ...", in the
    #   variable GATEWAY_AUTHORIZATION.
    - name: gateway
      when: "[[ .params.gatewayEnabled ]]"
      config:
        exporters:
          otlp_grpc/gateway:
            endpoint: "[[ .params.gatewayEndpoint ]]"
            tls:
              insecure: "[[ not .params.gatewayTls ]]"
            # Time for the largest request; one that times out is sent again.
            timeout: 10s
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.gatewayQueueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: "[[ div (mul .params.gatewayMaxRequestBytes 3) 4 ]]"
                max_size: "[[ .params.gatewayMaxRequestBytes ]]"
              num_consumers: "[[ .params.gatewayParallelRequests ]]"
      lists:
        - path: service::pipelines::metrics::exporters
          add: [otlp_grpc/gateway]
        - path: service::pipelines::logs::exporters
          add: [otlp_grpc/gateway]
    - name: gateway.login
      when: "[[ and .params.gatewayEnabled .params.gatewayLogin ]]"
      config:
        exporters:
          otlp_grpc/gateway:
            headers:
              Authorization: ${env:GATEWAY_AUTHORIZATION}
