exporters:
  debug: {}
processors:
  probe/merge:
    dotted.key:
      kept: 2
      removed: 1
    emptiedList:
      - a
    kept: parent
    lastLayer: parent fragment
    list:
      - a
      - b
      - c
    map:
      deep:
        kept: 3
        replaced: 4
      kept: 1
      replaced: 2
    mapToList:
      a: 1
    mapToNull:
      a: 1
    mapToScalar:
      a: 1
    mapUnderEmptyMap:
      kept: 1
    nullToMap: null
    removed:
      a: 1
    removedLeaf:
      only: 1
    scalar: parent fragment
    scalarToMap: 1
  probe/parameters:
    all:
      extra:
        - probe/merge
      fromAgent: default
      fromDefault: default
      fromFleet: default
      fromInventory: default
      headers:
        a: default
        b: default
      interval: 90s
      ratio: 0.5
      redeclared: 1
      tier: gold
      unset: null
      verbose: false
      workers: 2
    attributes:
      case: layers
      labels.ring: canary
    fleet: preferred/network/parent
    inText: 2 0.5 false 90s
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: localhost:4317
      http: null
service:
  pipelines:
    logs:
      exporters:
        - debug
      receivers:
        - otlp
    traces:
      exporters:
        - debug
      receivers:
        - otlp
