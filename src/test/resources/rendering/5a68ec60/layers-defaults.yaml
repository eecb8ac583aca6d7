exporters:
  debug: {}
processors:
  probe/merge:
    dotted.key:
      kept: 2
    emptiedList: []
    iron-key: templated
    kept: parent
    lastLayer: parent fragment
    list:
      - z
    map:
      added: 30
      deep:
        kept: 3
        replaced: 40
      kept: 1
      replaced: 20
    mapToList:
      - 1
    mapToNull: null
    mapToScalar: text
    mapUnderEmptyMap:
      kept: 1
    nullToMap:
      a: 1
    removedLeaf: {}
    removedThenSet:
      new: 1
    scalar: child
    scalarToMap:
      a: 1
  probe/parameters:
    all:
      extra:
        - probe/merge
      fromAgent: fleet
      fromDefault: default
      fromFleet: fleet
      fromInventory: fleet
      headers:
        b: fleet
        c: fleet
      interval: 90s
      ratio: 0.5
      redeclared: 50
      tier: iron
      unset: null
      verbose: false
      workers: 2
    attributes:
      case: layers
    fleet: layers/storage/child
    inText: 2 0.5 false 90s
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: localhost:4317
service:
  pipelines:
    logs:
      exporters:
        - debug
      processors:
        - probe/parameters
        - probe/merge
      receivers:
        - otlp
    traces:
      exporters:
        - debug
      receivers:
        - otlp
