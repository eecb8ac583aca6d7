# Processing steps of the catalogue. docs/develop/changes.md describes the fields.
name: kubernetes-attributes
title: Kubernetes attributes
summary: Adds the workload, node and service name of the pod that the data is from.
keywords: [k8s, enrich, metadata]
signals: [traces, metrics, logs]
tested: end-to-end
needs:
  - A service account that may get, list and watch pods, namespaces and replica sets.
  - On a node, the variable K8S_NODE_NAME. It limits the watch to the pods of that node; elsewhere the collector holds all pods of the cluster in memory.
parameters:
  - {name: byConnection, type: bool, description: "Take data that names no pod to be from the pod that sent it. Node agents always do; on a gateway this is wrong for data from other collectors.", default: false}
  - {name: wait, type: bool, description: "Start only when the pods are known, so that no data lacks the attributes. The collector exits if that takes over 20 seconds.", default: true}
chart:
  preset: kubernetesAttributes
  modes: [node, cluster, gateway]
  rules:
    - {group: "", resources: [namespaces, pods], verbs: [get, list, watch]}
    - {group: apps, resources: [replicasets], verbs: [get, list, watch]}
  variables: [K8S_NODE_NAME]
config: |
  processors:
    k8sattributes/<name>:
      auth_type: serviceAccount
      wait_for_metadata: "[[ .params.wait ]]"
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
options:
  - name: connection
    when: (or .params.byConnection (hasAttr "k8s.daemonset.name"))
    config: |
      processors:
        k8sattributes/<name>:
          pod_association:
            - sources: [{from: resource_attribute, name: k8s.pod.uid}]
            - sources: [{from: resource_attribute, name: k8s.pod.ip}]
            - sources: [{from: connection}]
  - name: node
    when: (hasAttr "k8s.daemonset.name")
    config: |
      processors:
        k8sattributes/<name>:
          filter:
            node: ${env:K8S_NODE_NAME}
---
name: drop-debug-logs
title: Drop debug logs
summary: Drops log records below a severity.
keywords: [filter, level, verbose, noise]
signals: [logs]
tested: end-to-end
stage: records
needs:
  - Records with a severity number; others are kept. For lines of log files, also add parse-json, parse-logfmt or parse-regex.
loses:
  - Every record below minSeverity.
parameters:
  - {name: minSeverity, type: string, description: Lowest severity to keep., default: INFO, enum: [DEBUG, INFO, WARN, ERROR]}
config: |
  processors:
    filter/<name>:
      error_mode: ignore
      # A record that matches is dropped.
      log_conditions:
        - <limit and>log.severity_number != SEVERITY_NUMBER_UNSPECIFIED and log.severity_number < SEVERITY_NUMBER_[[ .params.minSeverity ]]
---
name: sample-traces
title: Sample traces
summary: Keeps a fixed share of traces, chosen by trace ID.
keywords: [sampling, probabilistic, spans, percent, cost]
signals: [traces]
tested: end-to-end
needs:
  - The same percentage for all services of a trace, or traces arrive incomplete. After an earlier sampler that wrote its share into the trace state, as this one does, the lower percentage applies.
loses:
  - The other traces, also those with errors.
parameters:
  - {name: percent, type: number, description: Share of traces to keep., default: 10, min: 0, max: 100}
config: |
  processors:
    # Samples by a hash of the trace ID, which also suits IDs that an SDK has already selected by value.
    probabilistic_sampler/<name>:
      sampling_percentage: "[[ .params.percent ]]"
      # Passes on the spans whose trace state shows an earlier sampler. The default drops them all.
      fail_closed: false
    # Reduces those spans to the same percentage, and keeps what the first sampler chose.
    probabilistic_sampler/<name>.presampled:
      mode: equalizing
      sampling_percentage: "[[ .params.percent ]]"
      fail_closed: false
---
name: persistent-queue
title: Persistent queue
summary: Keeps the queues of OTLP and Kafka exporters on disk, so that a restart does not lose them.
keywords: [buffer, outage, retry]
signals: []
tested: end-to-end
needs:
  - Disk space for the queue_size of each exporter and signal.
  - The fragment covers the exporters that the blueprint has now. Those with a stored queue keep it, as the catalogue's destinations do.
parameters:
  - {name: directory, type: string, description: Directory for the queues; empty for the shared state directory., default: ""}
state: (eq .params.directory "")
config: ""
options:
  - name: directory
    when: (ne .params.directory "")
    config: |
      extensions:
        file_storage/<name>:
          directory: "[[ .params.directory ]]"
          create_directory: true
          # Frees disk space after a backlog is sent.
          compaction:
            on_rebound: true
            directory: "[[ .params.directory ]]"
exporterConfig: |
  retry_on_failure:
    enabled: true
    max_elapsed_time: 0s
  sending_queue:
    enabled: true
    storage: "file_storage/[[ if .params.directory ]]<name>[[ else ]]state[[ end ]]"
