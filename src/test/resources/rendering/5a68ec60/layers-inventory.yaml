exporters:
  debug: {}
processors:
  probe/merge:
    dotted.key:
      kept: 2
    emptiedList: []
    gold-key: templated
    kept: parent
    lastLayer: depot fragment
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
      extra: []
      fromAgent: harbor
      fromDefault: default
      fromFleet: fleet
      fromInventory: second inventory, last entry
      headers:
        b: fleet
        c: fleet
      interval: 90s
      ratio: 0.5
      redeclared: 50
      tier: gold
      unset: null
      verbose: false
      workers: 2
    attributes:
      case: layers
      depot: harbor
      labels.power: grid
      labels.region: coast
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
      receivers:
        - otlp
