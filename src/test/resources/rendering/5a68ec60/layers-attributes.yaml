exporters:
  debug:
    verbosity: detailed
processors:
  probe/merge:
    dotted.key:
      kept: 2
    emptiedList: []
    iron-key: templated
    kept: parent
    lastLayer: verbose fragment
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
      fromAgent: hill
      fromDefault: default
      fromFleet: fleet
      fromInventory: hill
      headers:
        b: fleet
        c: fleet
      interval: 1h0m
      ratio: 2
      redeclared: 50
      tier: iron
      unset: null
      verbose: true
      workers: 8
    attributes:
      case: layers
      depot: hill
      interval: 1h0m
      ratio: "2.0"
      verbose: "true"
      workers: "8"
    fleet: layers/storage/child
    inText: 8 2 true 1h0m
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
