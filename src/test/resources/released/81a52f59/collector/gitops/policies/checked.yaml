# The waves of "default" with checks: a collector can be healthy and lose everything, so these ask a
# Prometheus whether logs still arrive before the next wave begins. To use it:
# 1. Put the address of your Prometheus here. It needs the metrics that collectors have about themselves.
# 2. "myrctl rollout check gitops/policies/checked.yaml --host NAME" asks every check once.
# 3. Write "rollout: {configPolicy: checked}" into the spec of a fleet.
# For traces write "spans" instead of "log_records", for metrics "metric_points", and change "data_type".
# If your Prometheus rejects __name__=~, as Google's managed service may, write each metric's exact name.
apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata:
  name: checked
spec:
  displayName: One, a few, half, then all, while logs arrive
  waves:
    - name: canary
      count: 1
      checks:
        # Logs a second that collectors do not take.
        - name: refused
          prometheus:
            url: http://prometheus.example.com:9090
            query: >-
              sum(rate({__name__=~"otelcol_receiver_refused_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m]))
          passWhen: value <= 0.1
        # Logs a second that could not be sent. Who never failed has no such metric, hence the second line.
        - name: exporter-failures
          prometheus:
            url: http://prometheus.example.com:9090
            query: >-
              sum(rate({__name__=~"otelcol_exporter_send_failed_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m]))
              or 0 * sum(rate({__name__=~"otelcol_exporter_sent_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m]))
          passWhen: value <= 0.1
        # How full the fullest queue is.
        - name: queue
          prometheus:
            url: http://prometheus.example.com:9090
            query: >-
              max(max by (instance, exporter) (otelcol_exporter_queue_size{instance=~"[[ hosts ]]([.:].*)?"})
              / max by (instance, exporter) (otelcol_exporter_queue_capacity{instance=~"[[ hosts ]]([.:].*)?"}))
          passWhen: value <= 0.5
        # Exporters that hold logs and send none. While they retry, they count no failures.
        - name: stalled
          prometheus:
            url: http://prometheus.example.com:9090
            query: >-
              count(min_over_time(otelcol_exporter_queue_size{data_type="logs", instance=~"[[ hosts ]]([.:].*)?"}[2m]) > 0
              unless on (instance, exporter)
              rate({__name__=~"otelcol_exporter_sent_log_records(_total)?", instance=~"[[ hosts ]]([.:].*)?"}[2m]) > 0)
              or 0 * count(otelcol_exporter_queue_size{instance=~"[[ hosts ]]([.:].*)?"})
          passWhen: value <= 0
    - name: few
      percent: 10
      checks: &volume-checks
        # The share of what comes in that goes out again, compared with the same before the wave.
        - name: dropped
          prometheus:
            url: http://prometheus.example.com:9090
            query: >-
              sum(rate({__name__=~"otelcol_exporter_sent_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m]))
              / sum(rate({__name__=~"otelcol_receiver_accepted_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m]))
          passWhen: ratio >= 0.9
          # Until the five minutes of the query are all after the change.
          passes: 5
        # What is sent, compared with the same time yesterday.
        - name: volume
          prometheus:
            url: http://prometheus.example.com:9090
            query: >-
              sum(rate({__name__=~"otelcol_exporter_sent_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m]))
              / sum(rate({__name__=~"otelcol_exporter_sent_log_records(_total)?",
              instance=~"[[ hosts ]]([.:].*)?"}[5m] offset 1d))
          passWhen: value >= 0.5
          passes: 5
    # In a small fleet, "few" has no agents, and its checks do not run.
    - {name: half, percent: 50, checks: *volume-checks}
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
  rollbackFailedAgents: true
  joining: waves
