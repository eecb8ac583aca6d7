# The SHA-256 for each set of arguments, then the configuration for the first.
# 40cda52e62c4c3537c4e2e3d5cfbddab623941021ab71a27e8febb25ca2d9eee {"function":"sum","labels":["user.id"],"names":["http.server.request.duration"]}
# 40cda52e62c4c3537c4e2e3d5cfbddab623941021ab71a27e8febb25ca2d9eee {"function":"sum","labels":["user.id"],"names":["http.server.request.duration"]}
# 7fe0391166dc39ebfe991b17038385b09435811a99d310450a4eab68eac1635c {"function":"mean","labels":["user.id"],"names":["http.server.request.duration"]}
# a81635b408d9dc21dcb1da8e951c7e8f3c1f03ffef94e2a363435d5f00122331 {"function":"min","labels":["user.id"],"names":["http.server.request.duration"]}
# 3ef36e93aad45ed19a7bb3d847cfb6d277ba0eeca2333b8562e0f3366c7a97c2 {"function":"max","labels":["user.id"],"names":["http.server.request.duration"]}
# e1c14cd4660fbb1638a7ba42505fa8e289695a7c019a90ceced4831d262ee36d {"function":"sum","labels":["user.id"],"names":["http.server.request.duration"],"source":"nop"}
# da5c983026560752c2121564554e48ec42fc5f1ea73198d93b2e1ebd0435af36 {"function":"sum","labels":["user.id"],"names":["http.server.request.duration"],"where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/drop-metric-labels:
    error_mode: silent
    metric_statements:
      - conditions:
          - IsMatch(metric.name, "^(?:http\\.server\\.request\\.duration)$") and metric.type != METRIC_DATA_TYPE_SUMMARY and metric.type != METRIC_DATA_TYPE_EXPONENTIAL_HISTOGRAM
        context: datapoint
        statements:
          - set(datapoint.cache["labels"], Len(datapoint.attributes))
          - delete_matching_keys(datapoint.attributes, "^(?:user\\.id)$")
          - set(metric.metadata["myriarch.merge"], true) where Len(datapoint.attributes) < datapoint.cache["labels"]
      - conditions:
          - metric.metadata["myriarch.merge"] != nil
        context: metric
        statements:
          - delete_key(metric.metadata, "myriarch.merge")
          - set(metric.cache["metadata"], metric.metadata)
          - aggregate_on_attributes("sum")
          - set(metric.metadata, metric.cache["metadata"])
  transform/ours: {}
receivers:
  file_log/app:
    include:
      - /a
  file_log/other:
    include:
      - /b
  nop: {}
service:
  pipelines:
    logs:
      exporters:
        - nop
      processors:
        - transform/ours
        - batch
      receivers:
        - file_log/app
        - file_log/other
    metrics:
      exporters:
        - nop
      processors:
        - transform/drop-metric-labels
      receivers:
        - nop
    traces:
      exporters:
        - nop
      receivers:
        - nop
