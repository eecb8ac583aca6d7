# Merge rules, fragments and the sources of parameters.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: parent}
spec:
  extends: root
  parameters:
    - {name: fromDefault, type: string, default: default}
    - {name: fromFleet, type: string, default: default}
    - {name: fromAgent, type: string, default: default, fromAttribute: depot}
    - {name: fromInventory, type: string, default: default, fromAttribute: depot}
    - {name: redeclared, type: int, default: 1, max: 5}
    - {name: workers, type: int, default: 2, fromAttribute: workers}
    - {name: ratio, type: number, default: 0.5, fromAttribute: ratio}
    - {name: verbose, type: bool, default: false, fromAttribute: verbose}
    - {name: interval, type: duration, default: 90s, fromAttribute: interval}
    - {name: tier, type: string, enum: [gold, iron], required: true}
    - {name: unset, type: string}
    - {name: extra, type: list, default: [probe/merge]}
    - {name: headers, type: map, default: {a: default, b: default}}
  config:
    processors:
      probe/merge:
        kept: parent
        scalar: parent
        list: [a, b, c]
        emptiedList: [a]
        map: {kept: 1, replaced: 2, deep: {kept: 3, replaced: 4}}
        mapUnderEmptyMap: {kept: 1}
        mapToScalar: {a: 1}
        mapToNull: {a: 1}
        mapToList: {a: 1}
        scalarToMap: 1
        nullToMap:
        removed: {a: 1}
        removedLeaf: {only: 1}
        removedThenSet: {old: 1}
        dotted.key: {removed: 1, kept: 2}
        lastLayer: parent
      probe/parameters:
        all: "[[ .params ]]"
        inText: "[[ .params.workers ]] [[ .params.ratio ]] [[ .params.verbose ]] [[ .params.interval ]]"
        attributes: "[[ .agent.attributes ]]"
        fleet: "[[ .fleet.name ]]/[[ .fleet.labels.owner ]]/[[ .blueprint.name ]]"
    service:
      pipelines:
        traces: {receivers: [otlp], exporters: [debug]}
  fragments:
    - name: always
      when: "[[ true ]]"
      config: {processors: {probe/merge: {lastLayer: parent fragment, scalar: parent fragment}}}
      remove: ["processors::probe/merge::removedThenSet"]
---
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: child}
spec:
  extends: parent
  parameters:
    - {name: redeclared, type: int, default: 50}
  config:
    processors:
      probe/merge:
        scalar: child
        list: [z]
        emptiedList: []
        map: {replaced: 20, added: 30, deep: {replaced: 40}}
        mapUnderEmptyMap: {}
        mapToScalar: text
        mapToNull: null
        mapToList: [1]
        scalarToMap: {a: 1}
        nullToMap: {a: 1}
        removedThenSet: {new: 1}
        setAndRemoved: 1
        '[[ .params.tier ]]-key': templated
    service:
      pipelines:
        logs:
          processors: '[[ concat (list "probe/parameters") .params.extra ]]'
  remove:
    - processors::probe/merge::removed
    - processors::probe/merge::removedLeaf::only
    - processors::probe/merge::setAndRemoved
    - processors::probe/merge::dotted.key::removed
    - receivers::otlp::protocols::http
  fragments:
    - name: depot
      when: '[[ hasAttr "depot" ]]'
      config: {processors: {probe/merge: {lastLayer: depot fragment}}}
      remove: ["service::pipelines::traces"]
    - name: verbose
      when: '[[ and .params.verbose (gt .params.workers 4) ]]'
      config:
        exporters: {debug: {verbosity: detailed}}
        processors: {probe/merge: {lastLayer: verbose fragment}}
